import { getGateStateName } from "../../../core/history/queries/state-names.ts";
import { formatHistoryAppVersion, formatChangeNumber, cleanUpTitle, formatVersion } from "../../../core/history/display-texts.ts";
import { formatRoughDuration } from "../../explain/duration.ts";
import { toHref } from "../address.ts";
import type { PageSummary, StageView } from "../views.ts";
import { StateBadge, getStateTone, getStateLabel } from "./state-badge.tsx";
import { countNoun, formatFullVersion, ExternalLink, Sha, Since, Time, VersionList } from "./texts.tsx";
import { isShownInSummary } from "../shown-in-summary.ts";

/** The stages of an app side by side, in promotion order. */
export function StageCards({ stages, summary }: { stages: readonly StageView[]; summary: PageSummary }) {
  return (
    <ol class="stages">
      {stages.map((it) => (
        <StageCard key={it.name} stage={it} summary={summary} />
      ))}
    </ol>
  );
}

/** The stage's cause is shown in the page's summary. */
function StageCard({ stage, summary }: { stage: StageView; summary: PageSummary }) {
  const { name, state, problem, unseenSinceMs, current, pending, gate, lacks, remark } = stage;
  const { commit } = current;
  const hasEnded = state === "removed" || state === "unknown";
  return (
    <li class={`stage ${getStateTone(state)} ${pending ? "split" : ""} ${unseenSinceMs === undefined ? "" : "unseen"}`}>
      <p class="stage-name">{name}</p>
      {pending ? <LastDeployed stage={stage} /> : !hasEnded && <VersionList {...current} listedMax={Infinity} />}
      <p class="row">
        <StateBadge state={state} text={formatPendingState(stage)} />
        <AgeAndReadiness stage={stage} />
      </p>
      <LastChangeLink stage={stage} />
      {problem && !isShownInSummary(problem, summary) && <p class="cause trouble">{problem}</p>}
      {remark && <p class="soft">{remark}</p>}
      {pending?.caveat && <p class="soft">{pending.caveat}</p>}
      {gate !== undefined && state !== "unknown" && <Gate gate={gate} commit={commit} />}
      {lacks !== undefined && <MissingChanges lacks={lacks} />}
    </li>
  );
}

export function AgeAndReadiness({ stage: { state, current, present } }: { stage: StageView }) {
  return (
    <span class="soft">
      {state === current.state && <Since ms={current.sinceMs} />}
      {state === current.state && present && " · "}
      {present && `${present.ready}/${present.total} ready`}
    </span>
  );
}

/** The state of the change that has not reached every cluster: "2.5.0 failed". */
export function formatPendingState({ state, pending: { deployed, version } = {} }: StageView): string {
  if (version !== undefined)
    return `${formatHistoryAppVersion(version)}${version.isSetInValues ? "*" : ""} ${getStateLabel(state).toLowerCase()}`;
  return deployed !== undefined && state === "failed" ? "A change failed" : getStateLabel(state);
}

function LastDeployed({ stage: { app, bundle, target, running, pending } }: { stage: StageView }) {
  if (running === undefined) return null;
  return (
    <>
      {pending?.caveat && <p class="soft">Last deployed:</p>}
      <VersionList {...running} listedMax={Infinity} />
      <a class="commit" href={toHref({ app, bundle, target, commit: running.commit })} title={running.title}>
        <Sha commit={running.commit} /> <bdi>{running.title}</bdi>
      </a>
    </>
  );
}

export function LastChangeLink({ stage: { app, bundle, target, current, troubledCommit } }: { stage: StageView }) {
  const { title, lastChange, versions = [] } = current;
  const commit = troubledCommit ?? current.commit;
  const href = toHref({ app, bundle, target, commit });
  // The only change of a HelmOp is its version, which the cell already shows.
  if (versions.some((it) => it.version === commit))
    return (
      <p class="soft">
        <a href={href}>View rollout</a>
      </p>
    );
  const number = lastChange && formatChangeNumber(lastChange);
  return (
    <>
      <a class="commit" href={href} title={title}>
        {number ? <span class="sha">{number}</span> : <Sha commit={lastChange?.commit ?? commit} />} <bdi>{title}</bdi>
        {title === "" && lastChange === undefined && troubledCommit === undefined && (
          <span class="soft">Last change unknown</span>
        )}
      </a>
      {lastChange?.author && (
        <p class="commit soft">
          by <bdi>{lastChange.author}</bdi>
        </p>
      )}
    </>
  );
}

/** Only Signalman opens a gate, so the gate is not shown as open just because the browser's clock has passed its time. */
function Gate({ gate, commit }: { gate: NonNullable<StageView["gate"]>; commit: string }) {
  const { state, opensAtMs, healthyForMs } = gate;
  const subject =
    gate.commit === commit ? (
      "Gate"
    ) : (
      <>
        Gate for <Sha commit={gate.commit} />
      </>
    );
  const now = Date.now();
  const name = getGateStateName(gate, now);
  if (state !== "pending" || opensAtMs === undefined)
    return (
      <p class="gate soft">
        {subject} {name}
        {state === "pending" && `, soak time ${formatRoughDuration(healthyForMs)}`}
      </p>
    );
  const remainingMs = opensAtMs - now;
  return (
    <p class="gate soft">
      {subject} {name}, {name === "soaking" ? `${formatRoughDuration(remainingMs)} left, until ` : "was due to open "}
      <Time ms={opensAtMs} />
      <progress aria-hidden="true" max={healthyForMs} value={healthyForMs - remainingMs} />
    </p>
  );
}

export function formatBehind({ from, count, versions, isComplete }: NonNullable<StageView["lacks"]>): string {
  if (count === 0) return `Differences from ${from} are unknown`;
  return `${isComplete ? "" : "At least "}${countNoun(count, versions === undefined ? "change" : "version")} behind ${from}`;
}

function MissingChanges({ lacks }: { lacks: NonNullable<StageView["lacks"]> }) {
  const { count, changes, versions } = lacks;
  if (count === 0) return <p class="soft">{formatBehind(lacks)}</p>;
  const moreCount = count - changes.length - (versions?.length ?? 0);
  return (
    <div class="lacks">
      <strong>{formatBehind(lacks)}</strong>
      <ul>
        {changes.map((it) => (
          <li key={it.number ?? it.commit} title={it.title}>
            <ExternalLink url={it.url}>{formatChangeNumber(it) || <Sha commit={it.commit} />}</ExternalLink>{" "}
            <bdi>{cleanUpTitle(it)}</bdi>
          </li>
        ))}
        {versions?.map(({ version, instead }) => (
          <li key={formatVersion(version)} title={version.name}>
            <code>{formatFullVersion(version)}</code> (this stage {version.isSetInValues ? "has" : "runs"}{" "}
            <code>{instead.join(", ")}</code>)
          </li>
        ))}
        {moreCount > 0 && <li>and {moreCount} more</li>}
      </ul>
    </div>
  );
}
