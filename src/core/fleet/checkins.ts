import type { ClusterRecord } from "./record.ts";

/** An agent that did not check in for this long is offline (fleet-facts §2.4). */
export const offlineMinMs = 2_700_000;

/** The time in ms without a check-in after which a cluster is offline. This is Fleet's own proposal (fleet-facts §2.4). */
export function silenceMaxMs({ checkinIntervalMs }: ClusterRecord): number {
  return Math.max(3 * checkinIntervalMs, offlineMinMs);
}

/** The time at which a cluster last came back from being offline (`ClusterRecord.backMs`). `before` is its previous record. */
export function backMsOf({ lastSeenMs }: ClusterRecord, before: ClusterRecord | undefined): number {
  if (before === undefined || before.lastSeenMs === 0) return 0;
  return lastSeenMs - before.lastSeenMs >= silenceMaxMs(before) ? lastSeenMs : before.backMs;
}
