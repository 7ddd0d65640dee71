import type { Inventory } from "../../fleet/inventory.ts";
import type { ClusterRecord, RecordChange } from "../../fleet/record.ts";
import { isSameRecord } from "../../fleet/same-record.ts";
import { getCheckinGapMaxMs } from "../../fleet/checkins.ts";
import type { RolloutMemory } from "./memory.ts";

/**
 * The cluster, if the change is only an on-time check-in of its agent; otherwise null. 1,000 clusters make one check-in every
 * second. Without this filter, each would cause a new verdict on every GitRepo with all of its clusters.
 */
export function detectRoutineCheckin(change: RecordChange, inventory: Inventory): ClusterRecord | null {
  if (change.kind !== "put" || change.record.kind !== "Cluster") return null;
  const after = change.record;
  const { lastSeenMs, reconnectedMs } = after;
  const before = inventory.cluster(after.namespace, after.name);
  if (before === null || lastSeenMs < before.lastSeenMs) return null;
  const isOnTime = lastSeenMs - before.lastSeenMs <= getCheckinGapMaxMs(after);
  return isOnTime && isSameRecord({ ...before, lastSeenMs, reconnectedMs }, after) ? after : null;
}

/**
 * True if a check-in of the cluster can change a verdict. That is so if one of its bundles has a problem or awaits the agent's
 * response, because the check-in shows that the agent is online and its last report is still valid.
 */
export function isAwaitingCheckin(memory: RolloutMemory | undefined, { name }: ClusterRecord): boolean {
  if (memory === undefined) return true;
  for (const [uid, { clusterName, health }] of memory.deployments)
    if (clusterName === name && (health.code !== null || memory.awaitingAgent.has(uid))) return true;
  return false;
}
