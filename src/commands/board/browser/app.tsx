import { duration } from "../../explain/duration.ts";
import { type Address, linkTo, periods } from "../address.ts";
import type { AppStage, AppView, ListedRollout } from "../views.ts";
import { groupRollouts } from "../rollout-rows.ts";
import { Mark } from "./marks.tsx";
import { Stages } from "./stage.tsx";
import { counted, Outside, Section, Sha, Time, Versions } from "./texts.tsx";
import { Timeline } from "./timeline.tsx";
import { Lead } from "./lead.tsx";
import { isSaidInLead } from "../said-in-lead.ts";

export function App({ view, address }: { view: AppView; address: Address }) {
  const { name, namespace, repos, lead, stages } = view;
  const choices = (
    <nav class="periods" aria-label="Period">
      {[...Object.keys(periods), ""].map((period) => (
        <a key={period} href={linkTo({ ...address, period })} aria-current={period === (address.period ?? "")}>
          {period.replace("h", " hours").replace("d", " days") || "All"}
        </a>
      ))}
    </nav>
  );
  return (
    <>
      <div class="heading">
        <div>
          <nav class="soft" aria-label="Breadcrumb">
            <a href={linkTo({})}>All apps</a> / {namespace}
          </nav>
          <h1>{name}</h1>
          <p class="row soft">
            {repos.map((it) => (
              <Outside key={it} url={it}>
                {it.replace(/^https:\/\//, "")}
              </Outside>
            ))}
            <code>{[...new Set(stages.map((it) => it.branch))].join(", ")}</code>
          </p>
        </div>
      </div>
      <Lead lead={lead} />
      <div class="card app">
        <Stages stages={stages} lead={lead} />
      </div>
      <Section id="timeline" title="Timeline" aside={choices}>
        <Timeline view={view} />
      </Section>
      <Section id="figures" title="Metrics" aside={<span class="soft">Last 30 days. Times are medians.</span>}>
        <table>
          <thead>
            <tr>
              {["Stage", ...figureNames].map((it) => (
                <th key={it}>{it}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {stages.map((it) => (
              <Figures key={it.name} stage={it} />
            ))}
          </tbody>
        </table>
      </Section>
      <Rollouts view={view} />
    </>
  );
}

const figureNames = ["Deployments", "Duration", "Lead time", "Failure rate", "Time to recover"] as const;

function Figures({ stage: { name, figures } }: { stage: AppStage }) {
  const { deployments, deploymentsPerDay, durationMs, leadTimeMs, failureRate, failures, finished, recoveryMs, fromMs } = figures;
  const total = `${deployments} in ${duration(Date.now() - fromMs)}`;
  const cells = [
    deploymentsPerDay === null ? [String(deployments), `in ${duration(Date.now() - fromMs)}`] : [rate(deploymentsPerDay), total],
    durationMs === null ? ["–", "no rollouts without failures"] : [duration(durationMs), "from start to success"],
    leadTimeMs === null ? ["–", "no merges recorded"] : [duration(leadTimeMs), "from merge to deployment"],
    failureRate === null
      ? ["–", "no finished rollouts"]
      : [`${Math.max(Math.sign(failures), Math.round(failureRate * 100))} %`, `${failures} of ${counted(finished, "rollout")}`],
    recoveryMs === null ? ["–", failures === 0 ? "no failures" : "not recovered yet"] : [duration(recoveryMs), "after a failure"],
  ];
  return (
    <tr>
      <th scope="row" class="wide">
        {name}
      </th>
      {cells.map(([figure, words], index) => (
        <td key={index} data-label={figureNames[index]}>
          <strong>{figure}</strong> <span class="soft">{words}</span>
        </td>
      ))}
    </tr>
  );
}

function rate(perDay: number): string {
  return perDay >= 1 ? `${Number(perDay.toFixed(1))} per day` : `${Number((perDay * 7).toFixed(1))} per week`;
}

function Rollouts({ view: { stages, lead } }: { view: AppView }) {
  const isInLead = ({ failure }: ListedRollout, cause: string) => failure?.untilMs === undefined && isSaidInLead(cause, lead);
  const rows = groupRollouts(stages);
  const knownSinceMs = Math.max(...stages.map((it) => it.knownSinceMs));
  const known = (
    <span class="soft">
      Recorded since <Time ms={knownSinceMs} />
    </span>
  );
  return (
    <Section id="rollouts" title={counted(rows.length, "rollout")} aside={known}>
      <table>
        <thead>
          <tr>
            {["Outcome", ...(stages.length > 1 ? ["Stage"] : []), "Change", "Author", "Started", "Duration"].map((it) => (
              <th key={it}>{it}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ first: it, stages: own, causes, tookMs }) => (
            <tr key={`${own[0]?.name} ${it.startedMs} ${it.commit}`}>
              <td class="tight">
                <Mark state={it.outcome} />
              </td>
              {stages.length > 1 && (
                <td class="names">
                  {own.map(({ name, address }) => [
                    <a key={name} href={linkTo(address)}>
                      {name}
                    </a>,
                    " ",
                  ])}
                </td>
              )}
              <td class="wide">
                <a class="commit" href={linkTo(it.address)}>
                  <Sha commit={it.commit} /> {it.rolledBackFrom !== undefined && "Rollback to: "}
                  <bdi>{it.title}</bdi>
                </a>
                <Versions versions={it.versions} />
                {causes.map(
                  (cause) =>
                    !isInLead(it, cause) && (
                      <p key={cause} class="cause bad">
                        {cause}
                      </p>
                    ),
                )}
              </td>
              <td class="soft author">{it.author}</td>
              <td class="tight soft">
                <Time ms={it.startedMs} />
              </td>
              <td class="tight soft">
                {it.wasFound === true ? "already deployed" : it.endedMs !== undefined && duration(tookMs)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  );
}
