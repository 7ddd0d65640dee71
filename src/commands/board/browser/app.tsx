import { formatRoughDuration } from "../../explain/duration.ts";
import { type BoardAddress, toHref, boardPeriods } from "../address.ts";
import type { AppStage, AppView, ListedRollout } from "../views.ts";
import { groupRollouts } from "../rollout-rows.ts";
import { StateBadge } from "./state-badge.tsx";
import { StageCards } from "./stage.tsx";
import { countNoun, ExternalLink, Section, Sha, Time, VersionList } from "./texts.tsx";
import { Timeline } from "./timeline.tsx";
import { SummaryCards } from "./summary.tsx";
import { isShownInSummary } from "../shown-in-summary.ts";

export function AppPage({ view, address }: { view: AppView; address: BoardAddress }) {
  const { name, namespace, repos, lead: summary, stages } = view;
  const periodLinks = (
    <nav class="periods" aria-label="Period">
      {[...Object.keys(boardPeriods), ""].map((period) => (
        <a key={period} href={toHref({ ...address, period })} aria-current={period === (address.period ?? "")}>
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
            <a href={toHref({})}>All apps</a> / {namespace}
          </nav>
          <h1>{name}</h1>
          <p class="row soft">
            {repos.map((it) => (
              <ExternalLink key={it} url={it}>
                {it.replace(/^https:\/\//, "")}
              </ExternalLink>
            ))}
            <code>{[...new Set(stages.map((it) => it.branch))].join(", ")}</code>
          </p>
        </div>
      </div>
      <SummaryCards summary={summary} />
      <div class="card app">
        <StageCards stages={stages} summary={summary} />
      </div>
      <Section id="timeline" title="Timeline" aside={periodLinks}>
        <Timeline view={view} />
      </Section>
      <Section id="figures" title="Metrics" aside={<span class="soft">Last 30 days. Times are medians.</span>}>
        <table>
          <thead>
            <tr>
              {["Stage", ...metricNames].map((it) => (
                <th key={it}>{it}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {stages.map((it) => (
              <MetricsRow key={it.name} stage={it} />
            ))}
          </tbody>
        </table>
      </Section>
      <RolloutTable view={view} />
    </>
  );
}

const metricNames = ["Deployments", "Duration", "Lead time", "Failure rate", "Time to recover"] as const;

function MetricsRow({ stage: { name, figures } }: { stage: AppStage }) {
  const { deployments, deploymentsPerDay, durationMs, leadTimeMs, failureRate, failures, finished, recoveryMs, fromMs } = figures;
  const total = `${deployments} in ${formatRoughDuration(Date.now() - fromMs)}`;
  // A rate above zero is never rounded to 0 %.
  const formatPercent = (rate: number) => `${Math.max(Math.sign(failures), Math.round(rate * 100))} %`;
  const cells = [
    deploymentsPerDay === null
      ? [String(deployments), `in ${formatRoughDuration(Date.now() - fromMs)}`]
      : [formatRate(deploymentsPerDay), total],
    durationMs === null ? ["–", "no rollouts without failures"] : [formatRoughDuration(durationMs), "from start to success"],
    leadTimeMs === null ? ["–", "no merges recorded"] : [formatRoughDuration(leadTimeMs), "from merge to deployment"],
    failureRate === null
      ? ["–", "no finished rollouts"]
      : [formatPercent(failureRate), `${failures} of ${countNoun(finished, "rollout")}`],
    recoveryMs === null
      ? ["–", failures === 0 ? "no failures" : "not recovered yet"]
      : [formatRoughDuration(recoveryMs), "after a failure"],
  ];
  return (
    <tr>
      <th scope="row" class="wide">
        {name}
      </th>
      {cells.map(([value, caption], index) => (
        <td key={index} data-label={metricNames[index]}>
          <strong>{value}</strong> <span class="soft">{caption}</span>
        </td>
      ))}
    </tr>
  );
}

function formatRate(perDay: number): string {
  return perDay >= 1 ? `${Number(perDay.toFixed(1))} per day` : `${Number((perDay * 7).toFixed(1))} per week`;
}

function RolloutTable({ view: { stages, lead: summary } }: { view: AppView }) {
  const isInPageSummary = ({ failure }: ListedRollout, cause: string) =>
    failure?.untilMs === undefined && isShownInSummary(cause, summary);
  const rows = groupRollouts(stages);
  const knownSinceMs = Math.max(...stages.map((it) => it.knownSinceMs));
  const recordedSince = (
    <span class="soft">
      Recorded since <Time ms={knownSinceMs} />
    </span>
  );
  return (
    <Section id="rollouts" title={countNoun(rows.length, "rollout")} aside={recordedSince}>
      <table>
        <thead>
          <tr>
            {["Outcome", ...(stages.length > 1 ? ["Stage"] : []), "Change", "Author", "Started", "Duration"].map((it) => (
              <th key={it}>{it}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ first: it, stages: rowStages, causes, tookMs }) => (
            <tr key={`${rowStages[0]?.name} ${it.startedMs} ${it.commit}`}>
              <td class="tight">
                <StateBadge state={it.outcome} />
              </td>
              {stages.length > 1 && (
                <td class="names">
                  {rowStages.map(({ name, address }) => [
                    <a key={name} href={toHref(address)}>
                      {name}
                    </a>,
                    " ",
                  ])}
                </td>
              )}
              <td class="wide">
                <a class="commit" href={toHref(it.address)}>
                  <Sha commit={it.commit} /> {it.rolledBackFrom !== undefined && "Rollback to: "}
                  <bdi>{it.title}</bdi>
                </a>
                <VersionList versions={it.versions} />
                {causes.map(
                  (cause) =>
                    !isInPageSummary(it, cause) && (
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
                {it.wasFound === true ? "already deployed" : it.endedMs !== undefined && formatRoughDuration(tookMs)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  );
}
