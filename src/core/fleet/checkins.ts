import { limits } from "../limits.ts";
import type { ClusterRecord } from "./record.ts";

// There are two thresholds. After three **missed check-ins**, users are notified. A cluster is **offline** once a success may
// exclude it, which takes longer if check-ins are frequent. A cluster that has never had an agent is **joining**.

type CheckinInterval = Pick<ClusterRecord, "checkinIntervalMs">;

/** An agent that did not check in for this long is offline (fleet-facts §2.4). */
export const offlineMinMs = 2_700_000;
/** A node reboots within this time, and its agent with it. */
const missedCheckinsMinMs = 300_000;

/** The time without a check-in after which a cluster is reported for missed check-ins. */
export function getMissedCheckinsMs({ checkinIntervalMs }: CheckinInterval): number {
  return Math.max(3 * checkinIntervalMs, missedCheckinsMinMs);
}

/** The time without a check-in after which a cluster is offline. This is Fleet's own proposal (fleet-facts §2.4). */
export function getOfflineAfterMs(cluster: CheckinInterval): number {
  return Math.max(getMissedCheckinsMs(cluster), offlineMinMs);
}

/** The longest time between two check-ins of an agent that has been running. */
export function getCheckinGapMaxMs({ checkinIntervalMs }: CheckinInterval): number {
  return checkinIntervalMs + limits.checkinLateMs;
}

/** True if the cluster has checked in at least once, and its last check-in is older than `getMissedCheckinsMs`. */
export function hasMissedCheckins(cluster: CheckinInterval & Pick<ClusterRecord, "lastSeenMs">, now: number): boolean {
  return cluster.lastSeenMs !== 0 && now >= cluster.lastSeenMs + getMissedCheckinsMs(cluster);
}

/** The last check-in that proves that the agent was running; 0 if there is none. An estimated time is no proof. */
export function getProvenCheckinMs(cluster: ClusterRecord | null): number {
  return cluster === null || cluster.isLastSeenEstimated === true ? 0 : cluster.lastSeenMs;
}

/** Adds what only the cluster's previous record shows: the check-in that a redeploy has cleared, and `reconnectedMs`. */
export function mergeEarlierCheckins(cluster: ClusterRecord, before: ClusterRecord | null): ClusterRecord {
  if (before?.uid !== cluster.uid || before.lastSeenMs === 0) return cluster;
  if (getProvenCheckinMs(cluster) !== 0) {
    const isBack = cluster.lastSeenMs - before.lastSeenMs >= getOfflineAfterMs(before);
    return { ...cluster, reconnectedMs: isBack ? cluster.lastSeenMs : before.reconnectedMs };
  }
  const { isLastSeenEstimated: _replaced, ...rest } = cluster;
  const { lastSeenMs, reconnectedMs, isLastSeenEstimated } = before;
  return { ...rest, lastSeenMs, reconnectedMs, ...(isLastSeenEstimated && { isLastSeenEstimated }) };
}
