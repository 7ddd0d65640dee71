import { appVersionOf } from "../../core/app/version.ts";
import { objectNameOf } from "../../core/fleet/helm-op.ts";
import { troubleBesideBlock } from "../../core/history/questions/blocks.ts";
import { shownOutcome } from "../../core/history/questions/past-rollouts.ts";
import { changedPartOf } from "../../core/history/questions/stage-names.ts";
import type { PastRollout, Recognised, StoredCause } from "../../core/history/rollout-history.ts";
import { troubledCommitOf } from "./own-changes.ts";
import type { AppInStage } from "./page-stage.ts";
import { appAddressOf } from "./stages-now.ts";
import type { LeadApp } from "./views.ts";

/** What a lead says of one app in one stage, before the rows are grouped by their causes. */
export interface LeadRow extends Omit<LeadApp, "detail">, StoredCause {
  /** Fleet's whole message; "" if it is not known. */
  readonly error: string;
}

/** True if the app fails, waits or is not ready. A rollout that simply goes on is no trouble. */
export function isTroubled({ stage: { state, history } }: AppInStage): boolean {
  if (state === "deploying") return history.current.cause !== "";
  return state !== "deployed" && state !== "removed" && state !== "unknown";
}

/** The app as it is now. */
export function presentRow(app: AppInStage): LeadRow {
  const { history, state } = app.stage;
  const { current, running, target, rollouts } = history;
  // Fleet's present status can give the stage another state than its history has. The history's details are then not about it.
  const isAsStored = state === current.state;
  const failure = isAsStored ? rollouts[0]?.failure : undefined;
  return {
    ...namesAndVersions(app, { before: running, now: current }),
    address: { ...appAddressOf(history), target, commit: troubledCommitOf(history) ?? current.commit },
    state,
    sinceMs: isAsStored ? current.sinceMs : undefined,
    cause: current.cause || (troubleBesideBlock(app.stage) ?? ""),
    causeFields: current.causeFields,
    error: failure?.untilMs === undefined ? (failure?.error ?? "") : "",
  };
}

/** What one of its own rollouts did to the app. */
export function rolloutRow(app: AppInStage, rollout: PastRollout): LeadRow {
  const { history, state } = app.stage;
  const { failure, startedMs, deployedMs, removedMs } = rollout;
  const isStillFailing = failure !== undefined && failure.untilMs === undefined;
  // A rollout records only failures. So a wait, or trouble that is no failure yet, is taken from the present.
  const hasUnrecordedTrouble = !isStillFailing && isTroubled(app) && state !== "behind";
  if (rollout === history.rollouts[0] && hasUnrecordedTrouble) return presentRow(app);
  const before = history.rollouts.find((it) => it.startedMs < startedMs && it.deployedMs !== undefined);
  const isRemoval = removedMs !== undefined && removedMs === deployedMs;
  const named = namesAndVersions(app, { before, now: isRemoval ? {} : rollout });
  return {
    ...named,
    stages: named.stages.map((it) => changedPartOf(it, rollout)),
    address: appAddressOf(history),
    state: isRemoval ? "removed" : shownOutcome(rollout, history.rollouts),
    cause: failure?.cause ?? "",
    causeFields: failure?.causeFields,
    error: failure?.error ?? "",
  };
}

/** The former version is given only if the app has moved on from it. */
function namesAndVersions({ name, stage }: AppInStage, versions: { before: Recognised | undefined; now: Recognised }) {
  const own = objectNameOf(name);
  const before = appVersionOf(own, versions.before?.versions);
  const version = appVersionOf(own, versions.now.versions);
  const isComparable = version !== undefined && before !== undefined && before.of === version.of;
  const moved = isComparable && (before.version === version.version ? { keepsVersion: true as const } : { before });
  return { name: own, stages: stage.name === "" ? [] : [stage.name], version, ...moved };
}
