import { duration } from "../../explain/duration.ts";
import { linkTo } from "../address.ts";
import type { StageNow } from "../views.ts";
import { Mark, toneOf } from "./marks.tsx";
import { counted, Outside, Sha, Since, Time } from "./texts.tsx";

/** The stages of an app side by side, in the order in which a change passes them. */
export function Stages({ stages }: { stages: readonly StageNow[] }) {
  return (
    <ol class="stages">
      {stages.map((it) => (
        <Stage key={it.name} stage={it} />
      ))}
    </ol>
  );
}

function Stage({ stage }: { stage: StageNow }) {
  const { name, current, running, gate, lacks, app, target } = stage;
  const { state, clusters, commit, title, cause } = current;
  // The counts do not follow the progress of a rollout.
  const isCounted = state === "deployed" || state === "failed" || state === "degraded";
  return (
    <li class={`stage ${toneOf(state)}`}>
      <p class="stage-name">{name}</p>
      <p class="row">
        <Mark state={state} />
        <span class="soft">
          <Since ms={current.sinceMs} />
          {isCounted && ` · ${clusters.ready}/${clusters.total} ready`}
          {isCounted && clusters.offline > 0 && `, ${clusters.offline} offline`}
        </span>
      </p>
      <a class="commit" href={linkTo({ app, target, commit })} title={title}>
        <Sha commit={commit} /> <bdi>{title}</bdi>
      </a>
      {cause !== "" && <p class="cause">{cause}</p>}
      {running !== undefined && running.commit !== commit && (
        <p class="commit soft">
          Last deployed:{" "}
          <a href={linkTo({ app, target, commit: running.commit })} title={running.title}>
            <Sha commit={running.commit} />
          </a>
        </p>
      )}
      {gate !== undefined && state !== "unknown" && <Gate gate={gate} commit={commit} />}
      {lacks !== undefined && <Lacks lacks={lacks} />}
    </li>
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
        Gate of <Sha commit={gate.commit} />
      </>
    );
  if (state !== "pending" || opensAtMs === undefined) {
    const texts = { passed: "is open", failed: "is closed", pending: `needs ${duration(healthyForMs)} of health` };
    return (
      <p class="gate soft">
        {subject} {texts[state]}
      </p>
    );
  }
  const leftMs = opensAtMs - Date.now();
  return (
    <p class="gate soft">
      {subject} {leftMs > 0 ? `opens in ${duration(leftMs)}, ` : "is not open yet, due "}
      <Time ms={opensAtMs} />
      <progress aria-hidden="true" max={healthyForMs} value={healthyForMs - leftMs} />
    </p>
  );
}

function Lacks({ lacks: { from, count, changes, isComplete } }: { lacks: NonNullable<StageNow["lacks"]> }) {
  if (count === 0) return <p class="lacks soft">What it lacks of {from} is not known</p>;
  return (
    <div class="lacks">
      <strong>
        Lacks {isComplete ? "" : "at least "}
        {counted(count, "change")} of {from}
      </strong>
      <ul>
        {changes.map(({ number, commit, title, url }) => (
          <li key={number ?? commit} title={title}>
            <Outside url={url}>{number === undefined ? <Sha commit={commit} /> : `#${number}`}</Outside> <bdi>{title}</bdi>
          </li>
        ))}
        {count > changes.length && <li>and {count - changes.length} more</li>}
      </ul>
    </div>
  );
}
