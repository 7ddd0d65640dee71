import { selectAppVersion } from "../../core/app/version.ts";
import { getObjectName } from "../../core/fleet/helm-op.ts";
import { getProblemExceptBlock } from "../../core/history/queries/blocks.ts";
import { getShownOutcome } from "../../core/history/queries/past-rollouts.ts";
import { formatChangedClusters } from "../../core/history/queries/stage-names.ts";
import type { PastRollout, CommitDescription, StoredCause } from "../../core/history/rollout-history.ts";
import { getUnhealthyCommit } from "./own-changes.ts";
import type { AppInStage } from "./page-stage.ts";
import { getAppAddress } from "./stage-views.ts";
import type { PageSummaryApp } from "./views.ts";

/** What a lead says of one app in one stage, before the rows are grouped by their causes. */
export interface PageSummaryRow extends Omit<PageSummaryApp, "detail">, StoredCause {
  /** Fleet's whole message; "" if it is not known. */
  readonly error: string;
}

/** True if the app fails, waits or is not ready. A rollout that simply goes on is no trouble. */
export function hasStageProblem({ stage: { state, history } }: AppInStage): boolean {
  if (state === "deploying") return history.current.cause !== "";
  return state !== "deployed" && state !== "removed" && state !== "unknown";
}

/** The app as it is now. */
export function buildCurrentRow(app: AppInStage): PageSummaryRow {
  const { history, state } = app.stage;
  const { current, running, target, rollouts } = history;
  // Fleet's present status can give the stage another state than its history has. The history's details are then not about it.
  const isAsStored = state === current.state;
  const failure = isAsStored ? rollouts[0]?.failure : undefined;
  return {
    ...getNamesAndVersions(app, { before: running, now: current }),
    address: { ...getAppAddress(history), target, commit: getUnhealthyCommit(history) ?? current.commit },
    state,
    sinceMs: isAsStored ? current.sinceMs : undefined,
    cause: current.cause || (getProblemExceptBlock(app.stage) ?? ""),
    causeFields: current.causeFields,
    error: failure?.untilMs === undefined ? (failure?.error ?? "") : "",
  };
}

/** What one of its own rollouts did to the app. */
export function buildRolloutRow(app: AppInStage, rollout: PastRollout): PageSummaryRow {
  const { history, state } = app.stage;
  const { failure, startedMs, deployedMs, removedMs } = rollout;
  const isStillFailing = failure !== undefined && failure.untilMs === undefined;
  // A rollout records only failures. So a wait, or trouble that is no failure yet, is taken from the present.
  const hasUnrecordedProblem = !isStillFailing && hasStageProblem(app) && state !== "behind";
  if (rollout === history.rollouts[0] && hasUnrecordedProblem) return buildCurrentRow(app);
  const before = history.rollouts.find((it) => it.startedMs < startedMs && it.deployedMs !== undefined);
  const isRemoval = removedMs !== undefined && removedMs === deployedMs;
  const named = getNamesAndVersions(app, { before, now: isRemoval ? {} : rollout });
  return {
    ...named,
    stages: named.stages.map((it) => formatChangedClusters(it, rollout)),
    address: getAppAddress(history),
    state: isRemoval ? "removed" : getShownOutcome(rollout, history.rollouts),
    cause: failure?.cause ?? "",
    causeFields: failure?.causeFields,
    error: failure?.error ?? "",
  };
}

/** The former version is given only if the app has moved on from it. */
function getNamesAndVersions(
  { name, stage }: AppInStage,
  versions: { before: CommitDescription | undefined; now: CommitDescription },
) {
  const appName = getObjectName(name);
  const before = selectAppVersion(appName, versions.before?.versions);
  const version = selectAppVersion(appName, versions.now.versions);
  const isComparable = version !== undefined && before !== undefined && before.of === version.of;
  const versionChange = isComparable && (before.version === version.version ? { keepsVersion: true as const } : { before });
  return { name: appName, stages: stage.name === "" ? [] : [stage.name], version, ...versionChange };
}
