import type { Inventory } from "../../fleet/inventory.ts";
import type { ClusterRecord, RecordChange } from "../../fleet/record.ts";
import { isSameRecord } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import type { RolloutMemory } from "./memory.ts";

/**
 * The cluster, if the change is only a punctual check-in of its agent; otherwise null. 1,000 clusters make one every second, and
 * each would have every GitRepo judged on all of its clusters.
 */
export function routineCheckinOf(change: RecordChange, inventory: Inventory): ClusterRecord | null {
  if (change.kind !== "put" || change.record.kind !== "Cluster") return null;
  const after = change.record;
  const { lastSeenMs, backMs, checkinIntervalMs } = after;
  const before = inventory.cluster(after.namespace, after.name);
  if (before === null || lastSeenMs < before.lastSeenMs) return null;
  const isPunctual = lastSeenMs - before.lastSeenMs <= checkinIntervalMs + limits.checkinLateMs;
  return isPunctual && isSameRecord({ ...before, lastSeenMs, backMs }, after) ? after : null;
}

/** True if a check-in can change a verdict: it shows that the agent stands by a problem that it has reported, or not answered. */
export function awaitsCheckin(memory: RolloutMemory | undefined, { name }: ClusterRecord): boolean {
  if (memory === undefined) return true;
  for (const [uid, { place, health }] of memory.deployments)
    if (place.clusterName === name && (health.code !== null || memory.unanswered.has(uid))) return true;
  return false;
}
