import type { AppIdentity } from "../app/app-resolver.ts";
import type { ClusterRecord } from "../fleet/record.ts";
import type { Stage } from "../verdict/stage.ts";

/** What is kept between two checks of all clusters. */
export interface ClusterWatch {
  /** Infinity if no check is due. */
  dueMs: number;
  /** The time of the last check. */
  checkedMs: number;
  /** When this process finished listing the clusters. */
  syncedMs: number;
  /** How far the core's time is ahead of the system clock, by which check-ins are dated. */
  aheadMs: number;
  /** When this process saw the last check-in, by the Cluster's uid. An agent dates its check-in by its own clock, which may be wrong. */
  readonly checkinSeenMs: Map<string, number>;
  /** The uids of the clusters that had missed a check-in, or were not reported as back, at the last check. A check-in of any other cluster changes nothing. */
  late: Set<string>;
  /** The clusters whose deletion has begun since the last check. */
  readonly departures: ClusterDeparture[];
  /** The gauge of offline clusters. It is empty unless the operator has turned the gauges on. */
  gauge: ClusterGauge;
}

/** A cluster's apps, by the uid of their GitRepo. */
export type AppsByGitRepo = ReadonlyMap<string, readonly AppIdentity[]>;

export interface ClusterDeparture {
  readonly cluster: ClusterRecord;
  readonly apps: AppsByGitRepo;
}

export interface ClusterGauge {
  readonly series: readonly ClusterSeries[];
  /** False while it is unknown whether some cluster is offline. That cluster has no series. */
  readonly isComplete: boolean;
}

export interface ClusterSeries {
  readonly cluster: ClusterRecord;
  readonly stage: Stage;
  /** Set if the cluster is offline: the earliest last check-in among the clusters that went offline together. */
  readonly outageMs: number | undefined;
}

export function newClusterWatch(): ClusterWatch {
  const times = { dueMs: Infinity, checkedMs: -Infinity, syncedMs: 0, aheadMs: 0 };
  return { ...times, checkinSeenMs: new Map(), late: new Set(), departures: [], gauge: { series: [], isComplete: false } };
}

/** The minimum pause between two checks of all clusters. */
const clustersPauseMs = 1_000;

/** Schedules `checkClusters`, because a cluster or a rule about clusters may have changed. Only the empty shard checks them. */
export function scheduleClusterCheck({
  clusterWatch,
  delivery,
}: {
  clusterWatch: ClusterWatch;
  delivery: { shard: string };
}): void {
  if (delivery.shard !== "") return;
  clusterWatch.dueMs = Math.min(clusterWatch.dueMs, clusterWatch.checkedMs + clustersPauseMs);
}
