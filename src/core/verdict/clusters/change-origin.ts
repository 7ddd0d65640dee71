import type { EvaluatedDeployment } from "./evaluate-deployment.ts";
import type { Failure } from "../failures/failure.ts";
import type { Scope } from "../scope.ts";

// This file covers only what Fleet's deployment ids show of a change. bundle-difference.ts uses the result to decide whether a
// bundle was touched, and core/reports/changes decides what that means for a commit and its pull requests.

/** Whose change a target's clusters get with a rollout: the commit's own, an earlier commit's, or none. */
export type ChangeOrigin = "own" | "inherited" | "none";

/**
 * Decides whose change these BundleDeployments get. An earlier commit's change that has not run yet arrives with this rollout,
 * and so is inherited. The exception is a change that has had its outcome: it failed, or `maxOffline` excluded its cluster.
 */
export function getChangeOrigin(evaluated: readonly EvaluatedDeployment[], scope: Scope): ChangeOrigin {
  const { memory } = scope;
  if (evaluated.some((it) => it.changedBy === memory.key?.commit)) return "own";
  // Every desired id has changed in this rollout, as for a target whose clusters have all just joined.
  if (evaluated.every((it) => it.assignment.staged !== "no")) return "own";
  // Only changes of earlier commits are left. A failure from before this commit was already their outcome.
  if (evaluated.some((it) => it.verdict.status === "failed" && it.preexistingSinceMs !== Infinity)) return "none";
  return evaluated.some((it) => receivesChange(it, scope)) ? "inherited" : "none";
}

/**
 * True if the cluster gets a change of the bundle with this rollout. An earlier commit's change does not count if `maxOffline`
 * has excluded the cluster from that commit's outcome.
 */
export function receivesChange(
  { changedBy, verdict, deployment }: EvaluatedDeployment,
  { memory, view, maxOffline = 0 }: Scope,
): boolean {
  if (changedBy === "") return false;
  if (changedBy === memory.key?.commit || maxOffline === 0) return true;
  // The cluster counts as excluded if it is offline, or has come back only after this commit arrived.
  return verdict.status !== "offline" && (view.getCluster(deployment)?.reconnectedMs ?? 0) < memory.commitMs;
}

/**
 * Corrects `byIds` for a commit that Fleet cannot apply, because the deployment ids do not show what such a commit changes. The
 * commit counts as a change if its failure is new.
 */
export function adjustForUnappliedCommit(byIds: ChangeOrigin, failure: Failure | null, { memory }: Scope): ChangeOrigin {
  // The ids need no correction if nothing has failed, if the failure is on a cluster, or if the commit has already run.
  if (failure === null || failure.kind === "cluster" || memory.hasMetRule) return byIds;
  const isNewFailure = failure.standingSinceMs === undefined;
  const hasChangedBrokenBundle = failure.kind === "bundle" && failure.hasOpenChange === true;
  if (isNewFailure || hasChangedBrokenBundle) return "own";
  // The failure is pre-existing. If the Job failed as before and wrote no Bundle, nothing reaches the clusters.
  const hasJobWrittenNothing = failure.kind === "job" && memory.writtenMs === Infinity;
  return hasJobWrittenNothing ? "none" : byIds;
}
