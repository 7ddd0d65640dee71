import type { ClusterRecord, GitRepoRecord } from "../../fleet/record.ts";
import type { Assignment } from "../tracking/assignment.ts";

/** A cluster is often registered before its workers, its storage and its operators are ready. Its apps get this long to start. */
export const newClusterGraceMs = 1_800_000;
/** Rancher registers a cluster before it creates the machines. So the agent's first work can come this much later. */
const newForMs = 3_600_000;

/**
 * Since when a bundle has been trying to start on a cluster that joined after its GitRepo was created; Infinity if it has run
 * there, or if the cluster was not new then. No change is blamed for such a problem.
 */
export function getStartingSinceMs(
  { hasRun, hasEverRun, health, earlier }: Assignment,
  { cluster, gitRepo }: { readonly cluster: ClusterRecord | null; readonly gitRepo: GitRepoRecord },
): number {
  const hasStarted = hasRun || hasEverRun || health.code === null;
  const hasJoinedLater = cluster !== null && cluster.creationMs > gitRepo.creationMs;
  if (hasStarted || !hasJoinedLater) return Infinity;
  const sinceMs = Math.min(earlier?.sinceMs ?? Infinity, health.brokenMs);
  return sinceMs < cluster.creationMs + newForMs ? sinceMs : Infinity;
}
