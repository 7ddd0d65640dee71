import { type AppVersion, selectAppVersion } from "../../app/version.ts";
import { getObjectName } from "../../fleet/helm-op.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { formatHistoryAppVersion } from "../display-texts.ts";
import type { CurrentState, RunningCommit } from "../rollout-history.ts";
import type { HistoryStage } from "./apps.ts";
import { selectClusterVersions } from "./on-cluster.ts";

/**
 * A change that has not reached every cluster of a stage. The board and `status` show it next to what runs, never in its place.
 */
export interface PendingChange {
  /** The app's version in the last commit that reached every cluster. */
  readonly deployed?: AppVersion | undefined;
  /** The version that the change brings. Absent if it does not change the version, or that is not known. */
  readonly version?: AppVersion | undefined;
  /** Why `deployed` may not be what every cluster runs. Absent if it is, and while the change is simply deploying. */
  readonly caveat?: string | undefined;
}

const pendingStates: ReadonlySet<CurrentState> = new Set(["deploying", "waiting", "failed"]);

/** The last commit that reached every cluster of the stage, and the change that has come since. */
export function findWhatRuns(appName: string, stage: HistoryStage): { runs: RunningCommit | undefined; pending?: PendingChange } {
  const { current, running } = stage.history;
  const runs = stage.onCluster === undefined ? running : stage.onCluster.runs;
  // "degraded" normally means that the current commit has run. Other versions than the running ones show that it has not, as when
  // a change arrives behind a failed Job and then fails too.
  const hasNotRun = current.state === "degraded" && !isSameValue(current.versions, running?.versions);
  if (!(pendingStates.has(current.state) || hasNotRun) || runs?.commit === current.commit) return { runs };
  const [deployed, version] = [runs, current].map(
    (it) => it && selectAppVersion(getObjectName(appName), selectClusterVersions(it, stage).versions),
  );
  if (deployed === undefined) return { runs, pending: { version } };
  if (version && formatHistoryAppVersion(deployed) === formatHistoryAppVersion(version)) return { runs, pending: { deployed } };
  if (current.state === "deploying" || isRejected(stage)) return { runs, pending: { deployed, version } };
  return { runs, pending: { deployed, version, caveat: describeCaveat(stage, deployed, version) } };
}

/** A change that is stuck or has failed may still have replaced the `deployed` version on some clusters. */
function describeCaveat({ history, onCluster }: HistoryStage, deployed: AppVersion, version: AppVersion | undefined): string {
  const { ready, total } = history.current.clusters;
  const isWholeStage = onCluster === undefined;
  if (isWholeStage && ready > 0)
    return `${version ? formatHistoryAppVersion(version) : "The change"} is ready on ${ready} of ${total} clusters`;
  return `${formatHistoryAppVersion(deployed)} may no longer be running${isWholeStage && total > 1 ? " on every cluster" : ""}`;
}

/**
 * Errors that leave the workload as it was: Helm cannot build the release, or the API server rejects the workload itself. After
 * any other error, Helm may have updated the workload.
 */
const rejectionPattern =
  /resource mapping not found|no matches for kind|(?:parse|execution) error (?:at|on) |executing "[^"]*" at <|^(?:Deployment|StatefulSet|DaemonSet)\.apps "/;

/** True if the change is known to have replaced nothing. Only the error of Helm or the API server can show that. */
function isRejected({ history, onCluster }: HistoryStage): boolean {
  const { cause, clusters } = history.current;
  // The error must apply to all clusters in question: those of the stage or, in a query for one cluster, all that are not ready.
  const hasFailedOnAll = clusters.failed + (onCluster === undefined ? 0 : clusters.ready) === clusters.total;
  const isUnapplied = history.blocked !== undefined || (hasFailedOnAll && rejectionPattern.test(cause));
  // Other bundles of the GitRepo, or an earlier change that failed too, may have been applied.
  return isUnapplied && history.bundleCount === undefined && history.rollouts[1]?.deployedMs !== undefined;
}
