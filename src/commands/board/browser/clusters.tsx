import { buildShellCommand } from "../../../core/text/shell-command.ts";
import type { ExplanationByCluster } from "../../explain/explanation-by-cluster.ts";
import { toHref, toQueryString } from "../address.ts";
import type { ClustersResponse, RolloutView } from "../views.ts";
import { StateBadge } from "./state-badge.tsx";
import { Section, Sha } from "./texts.tsx";
import { usePolling } from "./use-polling.ts";
import { omitRepeatedNotes, groupWaitingClusters } from "../waiting-clusters.ts";

/** Every cluster of the stage. It is fetched separately, because it needs other permissions and more time than the history. */
export function ClusterStatus({ view, commit }: { view: RolloutView; commit: string }) {
  const { app, target, bundle } = view.stage;
  const { data, failure } = usePolling<ClustersResponse>(`clusters.json${toQueryString({ app, target })}`);
  const shown = failure === "" ? (data ?? { problem: "Loading cluster status…" }) : { problem: failure };
  const remedies = "problem" in shown ? [] : shown.remedies.filter((it) => it.bundle === (bundle ?? it.bundle));
  return (
    <>
      {remedies.length > 0 && <Remedies remedies={remedies} />}
      <Section
        id="clusters"
        title="Current cluster status"
        aside={<code class="soft">{buildShellCommand(["signalman", "explain", app])}</code>}
      >
        {"problem" in shown ? <p class="soft">{shown.problem}</p> : <ClusterVerdicts view={shown} page={view} commit={commit} />}
      </Section>
    </>
  );
}

function Remedies({ remedies }: Pick<ExplanationByCluster, "remedies">) {
  return (
    <Section id="remedies" title="If a controller manages these fields">
      <div class="list">
        <p>{remedies[0]?.advice}</p>
        {remedies.map(({ bundle, place, yaml }) => (
          <div key={bundle}>
            <p>{place}</p>
            <pre>{yaml}</pre>
          </div>
        ))}
      </div>
    </Section>
  );
}

function ClusterVerdicts({ view, page, commit }: { view: ExplanationByCluster; page: RolloutView; commit: string }) {
  const waiting = groupWaitingClusters(view, page);
  const ready = view.clusters.filter((it) => it.status === "ready");
  return (
    <div class="list">
      <p>
        {view.commit !== commit && "Fleet is on a different commit. "}
        <Sha commit={view.commit} /> <strong>{view.verdict}</strong>
      </p>
      {omitRepeatedNotes(view, page).map((it) => (
        <p key={it}>{it}</p>
      ))}
      {waiting.length > 0 && (
        <table>
          <thead>
            <tr>
              <th>State</th>
              <th>Cluster</th>
              <th>Waiting for</th>
            </tr>
          </thead>
          <tbody>
            {waiting.map(({ names, status, waitsFor }) => (
              <tr key={names[0]}>
                <td class="tight">
                  <StateBadge state={status} />
                </td>
                <th scope="row" class="names">
                  {names.map((name) => (
                    <a key={name} href={toHref({ cluster: name })}>
                      {name}
                    </a>
                  ))}
                </th>
                <td class="wide">
                  {waitsFor.map((it) => (
                    <p key={it}>{it}</p>
                  ))}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {ready.length > 0 && (
        <div class="ready">
          <StateBadge state="ready" />
          <ul>
            {ready.map(({ name }) => (
              <li key={name}>
                <a href={toHref({ cluster: name })}>{name}</a>
              </li>
            ))}
          </ul>
        </div>
      )}
    </div>
  );
}
