import { limits } from "../limits.ts";
import type { ClusterRecord } from "./record.ts";

// A cluster whose agent has missed three check-ins is **silent**, and people are told so. It is **offline** once a success may
// leave it out, which takes longer if check-ins are frequent. A cluster that has never had an agent is **joining**.

type Interval = Pick<ClusterRecord, "checkinIntervalMs">;

/** An agent that did not check in for this long is offline (fleet-facts §2.4). */
export const offlineMinMs = 2_700_000;
/** A node reboots within this time, and its agent with it. */
const silentMinMs = 300_000;

/** The time without a check-in after which a cluster is silent. */
export function silentAfterMs({ checkinIntervalMs }: Interval): number {
  return Math.max(3 * checkinIntervalMs, silentMinMs);
}

/** The time without a check-in after which a cluster is offline. This is Fleet's own proposal (fleet-facts §2.4). */
export function offlineAfterMs(cluster: Interval): number {
  return Math.max(silentAfterMs(cluster), offlineMinMs);
}

/** The longest time between two check-ins of an agent that has been running. */
export function punctualMs({ checkinIntervalMs }: Interval): number {
  return checkinIntervalMs + limits.checkinLateMs;
}

/** True if the cluster has checked in once, and is silent by its last check-in. */
export function isSilent(cluster: Interval & Pick<ClusterRecord, "lastSeenMs">, now: number): boolean {
  return cluster.lastSeenMs !== 0 && now >= cluster.lastSeenMs + silentAfterMs(cluster);
}

/** The last check-in that proves that the agent was running; 0 if there is none. An estimate only dates a silence. */
export function provenCheckinMs(cluster: ClusterRecord | null): number {
  return cluster === null || cluster.isLastSeenEstimated === true ? 0 : cluster.lastSeenMs;
}

/** Adds what only the cluster's previous record shows: the check-in that a redeploy has cleared, and `backMs`. */
export function withEarlierCheckins(cluster: ClusterRecord, before: ClusterRecord | null): ClusterRecord {
  if (before?.uid !== cluster.uid || before.lastSeenMs === 0) return cluster;
  if (provenCheckinMs(cluster) !== 0) {
    const isBack = cluster.lastSeenMs - before.lastSeenMs >= offlineAfterMs(before);
    return { ...cluster, backMs: isBack ? cluster.lastSeenMs : before.backMs };
  }
  const { isLastSeenEstimated: _replaced, ...rest } = cluster;
  const { lastSeenMs, backMs, isLastSeenEstimated } = before;
  return { ...rest, lastSeenMs, backMs, ...(isLastSeenEstimated && { isLastSeenEstimated }) };
}
