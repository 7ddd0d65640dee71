import { gateStateName } from "../../../core/history/questions/state-names.ts";
import { appVersionText, numberText, plainTitle, versionText } from "../../../core/history/recognised.ts";
import { duration } from "../../explain/duration.ts";
import { linkTo } from "../address.ts";
import type { Lead, StageNow } from "../views.ts";
import { Mark, toneOf, wordOf } from "./marks.tsx";
import { counted, fullText, Outside, Sha, Since, Time, Versions } from "./texts.tsx";
import { isSaidInLead } from "../said-in-lead.ts";

/** The stages of an app side by side, in the order in which a change passes them. */
export function Stages({ stages, lead }: { stages: readonly StageNow[]; lead: Lead }) {
  return (
    <ol class="stages">
      {stages.map((it) => (
        <Stage key={it.name} stage={it} lead={lead} />
      ))}
    </ol>
  );
}

/** The cause of a stage is in the lead. */
function Stage({ stage, lead }: { stage: StageNow; lead: Lead }) {
  const { name, state, trouble, unseenSinceMs, current, pending, gate, lacks, remark } = stage;
  const { commit } = current;
  const hasEnded = state === "removed" || state === "unknown";
  return (
    <li class={`stage ${toneOf(state)} ${pending ? "split" : ""} ${unseenSinceMs === undefined ? "" : "unseen"}`}>
      <p class="stage-name">{name}</p>
      {pending ? <Deployed stage={stage} /> : !hasEnded && <Versions {...current} listedMax={Infinity} />}
      <p class="row">
        <Mark state={state} text={pendingText(stage)} />
        <Standing stage={stage} />
      </p>
      <LastChange stage={stage} />
      {trouble && !isSaidInLead(trouble, lead) && <p class="cause trouble">{trouble}</p>}
      {remark && <p class="soft">{remark}</p>}
      {pending?.caveat && <p class="soft">{pending.caveat}</p>}
      {gate !== undefined && state !== "unknown" && <Gate gate={gate} commit={commit} />}
      {lacks !== undefined && <Lacks lacks={lacks} />}
    </li>
  );
}

export function Standing({ stage: { state, current, present } }: { stage: StageNow }) {
  return (
    <span class="soft">
      {state === current.state && <Since ms={current.sinceMs} />}
      {state === current.state && present && " · "}
      {present && `${present.ready}/${present.total} ready`}
    </span>
  );
}

/** The state, as that of the change which has not reached every cluster: "2.5.0 failed". */
export function pendingText({ state, pending: { deployed, version } = {} }: StageNow): string {
  if (version !== undefined)
    return `${appVersionText(version)}${version.isSetInValues ? "*" : ""} ${wordOf(state).toLowerCase()}`;
  return deployed !== undefined && state === "failed" ? "A change failed" : wordOf(state);
}

function Deployed({ stage: { app, bundle, target, running, pending } }: { stage: StageNow }) {
  if (running === undefined) return null;
  return (
    <>
      {pending?.caveat && <p class="soft">Last deployed:</p>}
      <Versions {...running} listedMax={Infinity} />
      <a class="commit" href={linkTo({ app, bundle, target, commit: running.commit })} title={running.title}>
        <Sha commit={running.commit} /> <bdi>{running.title}</bdi>
      </a>
    </>
  );
}

export function LastChange({ stage: { app, bundle, target, current, troubledCommit } }: { stage: StageNow }) {
  const { title, lastChange, versions = [] } = current;
  const commit = troubledCommit ?? current.commit;
  const href = linkTo({ app, bundle, target, commit });
  // A HelmOp has no change but its version, which the cell shows already.
  if (versions.some((it) => it.version === commit))
    return (
      <p class="soft">
        <a href={href}>View rollout</a>
      </p>
    );
  const number = lastChange && numberText(lastChange);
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

/** Only Signalman opens a gate. A time that has gone by in the browser does not. */
function Gate({ gate, commit }: { gate: NonNullable<StageNow["gate"]>; commit: string }) {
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
  const name = gateStateName(gate, now);
  if (state !== "pending" || opensAtMs === undefined)
    return (
      <p class="gate soft">
        {subject} {name}
        {state === "pending" && `, soak time ${duration(healthyForMs)}`}
      </p>
    );
  const leftMs = opensAtMs - now;
  return (
    <p class="gate soft">
      {subject} {name}, {name === "soaking" ? `${duration(leftMs)} left, until ` : "was due to open "}
      <Time ms={opensAtMs} />
      <progress aria-hidden="true" max={healthyForMs} value={healthyForMs - leftMs} />
    </p>
  );
}

export function lacksText({ from, count, versions, isComplete }: NonNullable<StageNow["lacks"]>): string {
  if (count === 0) return `Differences from ${from} are unknown`;
  return `${isComplete ? "" : "At least "}${counted(count, versions === undefined ? "change" : "version")} behind ${from}`;
}

function Lacks({ lacks }: { lacks: NonNullable<StageNow["lacks"]> }) {
  const { count, changes, versions } = lacks;
  if (count === 0) return <p class="soft">{lacksText(lacks)}</p>;
  const moreCount = count - changes.length - (versions?.length ?? 0);
  return (
    <div class="lacks">
      <strong>{lacksText(lacks)}</strong>
      <ul>
        {changes.map((it) => (
          <li key={it.number ?? it.commit} title={it.title}>
            <Outside url={it.url}>{numberText(it) || <Sha commit={it.commit} />}</Outside> <bdi>{plainTitle(it)}</bdi>
          </li>
        ))}
        {versions?.map(({ version, instead }) => (
          <li key={versionText(version)} title={version.name}>
            <code>{fullText(version)}</code> (this stage {version.isSetInValues ? "has" : "runs"}{" "}
            <code>{instead.join(", ")}</code>)
          </li>
        ))}
        {moreCount > 0 && <li>and {moreCount} more</li>}
      </ul>
    </div>
  );
}
