import type { JudgedDeployment } from "./judged.ts";
import type { ClusterCounts } from "../rollout.ts";
import type { Scope } from "../scope.ts";

/**
 * The BundleDeployments that an outcome has to wait for, under the scope's `maxOffline`. Offline clusters are left out all
 * together or not at all, so that the words "offline: c10" account for every cluster that is missing from a success.
 */
export function leaveOutOffline(
  judged: readonly JudgedDeployment[],
  counts: ClusterCounts,
  scope: Scope,
): readonly JudgedDeployment[] {
  const { maxOffline = 0, memory } = scope;
  const allowed = typeof maxOffline === "number" ? maxOffline : (counts.total * Number.parseInt(maxOffline, 10)) / 100;
  if (counts.offline === 0 || counts.offline > allowed || counts.offline === counts.total) return judged;
  const kept = judged.filter(({ reason, verdict }) => reason?.code !== "Offline" || verdict.showsError);
  // A change that is meant only for offline clusters has run nowhere, so the outcome must wait for these clusters.
  const isOwn = (it: JudgedDeployment) => it.changedBy === memory.key?.commit;
  return judged.some(isOwn) && !kept.some(isOwn) ? judged : kept;
}
