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

/** One app in one stage of a page's summary, before the rows are grouped by cause. */
export interface PageSummaryRow extends Omit<PageSummaryApp, "detail">, StoredCause {
  /** Fleet's full message; "" if it is unknown. */
  readonly error: string;
}

/** True if the app is failing, waiting or not ready. A rollout that is progressing normally is not a problem. */
export function hasStageProblem({ stage: { state, history } }: AppInStage): boolean {
  if (state === "deploying") return history.current.cause !== "";
  return state !== "deployed" && state !== "removed" && state !== "unknown";
}

/** The app as it is now. */
export function buildCurrentRow(app: AppInStage): PageSummaryRow {
  const { history, state } = app.stage;
  const { current, running, target, rollouts } = history;
  // Fleet's current status can give the stage a different state than its history has. The history's details then do not apply.
  const isAsStored = state === current.state;
  const failure = isAsStored ? rollouts[0]?.failure : undefined;
  const isResolved = failure?.untilMs !== undefined;
  return {
    ...getNamesAndVersions(app, { before: running, now: current }),
    address: { ...getAppAddress(history), target, commit: getUnhealthyCommit(history) ?? current.commit },
    state,
    sinceMs: isAsStored ? current.sinceMs : undefined,
    cause: current.cause || (getProblemExceptBlock(app.stage) ?? ""),
    causeFields: current.causeFields,
    error: isResolved ? "" : (failure?.error ?? ""),
  };
}

/** The result of one of the app's own rollouts. */
export function buildRolloutRow(app: AppInStage, rollout: PastRollout): PageSummaryRow {
  const { history, state } = app.stage;
  const { failure, startedMs, deployedMs, removedMs } = rollout;
  const isStillFailing = failure !== undefined && failure.untilMs === undefined;
  // A rollout records only failures. So a wait, or a problem that is not yet a failure, is taken from the current state.
  const hasUnrecordedProblem = !isStillFailing && hasStageProblem(app) && state !== "behind";
  if (rollout === history.rollouts[0] && hasUnrecordedProblem) return buildCurrentRow(app);
  const before = history.rollouts.find((it) => it.startedMs < startedMs && it.deployedMs !== undefined);
  // A rollout that removed the app has the same time for both. A later `removedMs` only ends an ordinary rollout.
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

/** The previous version is included only if the version has changed. */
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
