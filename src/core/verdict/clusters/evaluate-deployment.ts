import type { BundleDeploymentRecord } from "../../fleet/bundle-record.ts";
import { getClusterKey } from "../../fleet/record-key.ts";
import type { WakeTimer } from "../wake-timer.ts";
import type { Assignment } from "../tracking/assignment.ts";
import { type Blame, assignBlame } from "../failures/blame.ts";
import { isMissingDependency } from "../reasons/reason-codes.ts";
import type { Reason } from "../rollout.ts";
import { type Scope, getBundleAssignment } from "../scope.ts";
import { type Verdict, updatingVerdict, computeVerdict } from "./compute-verdict.ts";
import { explainWait } from "../reasons/explain-wait.ts";
import { noCauseCommit } from "../empty-values.ts";
import { getStartingSinceMs } from "./new-cluster.ts";

/** The result of the rollout's commit for one bundle on one cluster, under the settings of one scope. */
export interface ClusterEvaluation {
  /** The cluster's display name. */
  readonly cluster: string;
  /**
   * Unique among the scope's clusters. "" if no cluster of the scope can be named; the value is then excluded from the counts.
   */
  readonly clusterId: string;
  /** See `Assignment.labelledMs`. */
  readonly labelledMs: number;
  readonly verdict: Verdict;
  /** Why the cluster does not run the commit; null if it does. */
  readonly reason: Reason | null;
  /** Set if the cluster is held back or missing, so that nothing on the cluster itself can end its wait (waits.ts). */
  readonly waitsFor: ClusterWait | null;
}

export interface ClusterWait {
  /**
   * - failure: a fix, because the bundle has failed on some cluster.
   * - excused: something else that may take any time, such as a cluster that is paused or offline.
   * - fleet: only Fleet's next step. No other wait has a deadline.
   */
  readonly on: "failure" | "excused" | "fleet";
  /** Replaces the reason's message, because Fleet has none about the wait. */
  readonly message: string;
}

/** The usual case: the BundleDeployment exists, and its cluster belongs to the scope. */
export interface EvaluatedDeployment extends ClusterEvaluation, Blame {
  readonly deployment: BundleDeploymentRecord;
  readonly assignment: Assignment;
  /** Like `Assignment.changedBy`, but also set while Fleet holds the change back; "" if no commit has a change here. */
  readonly changedBy: string;
}

/** A BundleDeployment that Fleet has not created yet, or whose Cluster was not seen yet. */
export function evaluateAbsent(about: Pick<Reason, "bundle" | "cluster" | "sinceMs">, waitsFor: ClusterWait): ClusterEvaluation {
  const { bundle, cluster, sinceMs } = about;
  const reason: Reason = { code: "ClusterMissing", bundle, cluster, message: "", sinceMs };
  return { cluster, clusterId: "", labelledMs: Infinity, verdict: updatingVerdict, reason, waitsFor };
}

/** Evaluates one BundleDeployment alone. `waitsFor` depends on the other BundleDeployments, so `addWaits` sets it later. */
export function evaluateDeployment(
  { deployment, assignment, scope }: Pick<EvaluatedDeployment, "deployment" | "assignment"> & { scope: Scope },
  timer: WakeTimer,
): EvaluatedDeployment {
  const { view, memory } = scope;
  const { health, labelledMs } = assignment;
  const { bundleName: bundle } = deployment;
  const record = view.getCluster(deployment);
  const {
    uid: clusterId = getClusterKey(deployment),
    displayName: cluster = deployment.clusterName,
    reconnectedMs = 0,
    lastSeenMs = 0,
  } = record ?? {};
  const startingMs = getStartingSinceMs(assignment, { cluster: record, gitRepo: view.gitRepo });
  const verdict = computeVerdict({ health, cluster: record, scope, bundleName: bundle, startingMs }, timer);
  const changedBy = findResponsibleCommit(scope, assignment, bundle);
  const brokenMs = health.errorMs === Infinity ? Math.max(health.brokenMs, reconnectedMs) : health.errorMs;
  const problemSinceMs = verdict.status === "ready" ? Infinity : brokenMs;
  // A new `dependsOn` changes no id, so only the Bundle's assignment shows which commit introduced it.
  const cause = changedBy || (isMissingDependency(health) ? (getBundleAssignment(scope, bundle)?.givenBy ?? "") : "");
  // No commit is blamed for a bundle that has never started on a new cluster.
  const hasFailedToStart = startingMs !== Infinity && verdict.status === "failed";
  const blame = hasFailedToStart
    ? { preexistingSinceMs: startingMs, causeCommit: noCauseCommit }
    : assignBlame(assignment, { changedBy: cause, sinceMs: problemSinceMs }, memory);
  let reason: Reason | null = null;
  if (labelledMs === Infinity) reason = { bundle, cluster, message: "", code: "ClusterCommit", sinceMs: memory.startedMs };
  // The last message of an offline agent may be out of date.
  else if (verdict.status === "offline") reason = { bundle, cluster, message: "", code: "Offline", sinceMs: lastSeenMs };
  else if (verdict.status !== "ready" && health.code !== null)
    reason = { bundle, cluster, message: health.errorMessage || health.message, code: health.code, sinceMs: health.codeMs };
  reason &&= explainWait(reason, { deployment, assignment, verdict, lastSeenMs }, timer);
  // This runs for each BundleDeployment in each verdict, and a spread would take V8 several times as long.
  const { preexistingSinceMs, causeCommit } = blame;
  return {
    cluster,
    clusterId,
    labelledMs,
    verdict,
    reason,
    waitsFor: null,
    deployment,
    assignment,
    changedBy,
    preexistingSinceMs,
    causeCommit,
  };
}

/**
 * The commit that is responsible for a BundleDeployment's state; "" if there is none. This is the commit that changed its ids
 * (`Assignment.changedBy`), except in three cases where the Bundle shows more.
 */
function findResponsibleCommit(scope: Scope, assignment: Assignment, bundleName: string): string {
  const { memory } = scope;
  const { health, changedBy, staged } = assignment;
  // Fleet holds the change back, so the cluster still has its old ids.
  if (hasOutdatedIds(assignment)) return getBundleAssignment(scope, bundleName)?.changedBy ?? "";
  // A new `dependsOn` changes the Bundle, but no id.
  if (health.code === "DependencyWait") return getBundleAssignment(scope, bundleName)?.changedBy || changedBy;
  // Commit A breaks the cluster, and B follows before a poll confirms A. Since A's Job may have cloned B, `carryOverAssignment`
  // attributes the change to B. If B's own Job then changes the Bundle, A's Job had other content, and B is not responsible.
  const hasCarriedError = changedBy === memory.key?.commit && staged === "no" && health.errorMs < memory.commitMs;
  if (!hasCarriedError) return changedBy;
  const bundle = getBundleAssignment(scope, bundleName);
  const hasBundleChanged = bundle !== undefined && bundle.staged !== "no";
  return hasBundleChanged ? "" : changedBy;
}

/** True if Fleet delays the change for this cluster, or may do so. */
export function hasOutdatedIds({ health }: Assignment): boolean {
  return health.code === "ContentNotCurrent" || health.code === "BundlePartitions";
}

export function hasCommitLabel({ labelledMs }: ClusterEvaluation): boolean {
  return labelledMs !== Infinity;
}

/** Since when all these BundleDeployments run the commit; Infinity if any of them does not. */
export function getAllOkSinceMs(evaluated: readonly ClusterEvaluation[]): number {
  return evaluated.reduce((ms, { verdict, labelledMs }) => Math.max(ms, verdict.okMs, labelledMs), -Infinity);
}
