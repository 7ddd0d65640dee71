/** The schedule for checking clusters. */
export interface ClusterWatch {
  /** Infinity if no check is due. */
  dueMs: number;
  /** The time of the last check. */
  lookedMs: number;
  /** Since when this process knows the clusters. */
  syncedMs: number;
  /** How far the core's time is ahead of the system clock, by which check-ins are dated. */
  aheadMs: number;
}
