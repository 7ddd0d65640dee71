import type { EvaluatedDeployment } from "./evaluate-deployment.ts";
import type { ClusterCounts } from "../rollout.ts";
import type { Scope } from "../scope.ts";

/**
 * The BundleDeployments that an outcome has to wait for, under the scope's `maxOffline`. Either all offline clusters are excluded
 * or none, so that the text "offline: c10" accounts for every cluster that is missing from a success.
 */
export function excludeOffline(
  evaluated: readonly EvaluatedDeployment[],
  counts: ClusterCounts,
  scope: Scope,
): readonly EvaluatedDeployment[] {
  const { maxOffline = 0, memory } = scope;
  if (counts.offline === 0 || counts.offline > getAllowedOffline(maxOffline, counts.total) || counts.offline === counts.total)
    return evaluated;
  // An offline cluster is not excluded for a bundle that had failed there, or was about to fail.
  const kept = evaluated.filter(({ reason, verdict }) => reason?.code !== "Offline" || verdict.showsError);
  // A change that is meant only for offline clusters has run nowhere, so the outcome must wait for these clusters.
  const isChangedByCommit = (it: EvaluatedDeployment) => it.changedBy === memory.key?.commit;
  return evaluated.some(isChangedByCommit) && !kept.some(isChangedByCommit) ? evaluated : kept;
}

/** How many of `total` clusters may be offline. */
export function getAllowedOffline(maxOffline: number | string, total: number): number {
  return typeof maxOffline === "number" ? maxOffline : Math.floor((total * Number.parseInt(maxOffline, 10)) / 100);
}
