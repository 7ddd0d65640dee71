import { getCheckinGapMaxMs, getMissedCheckinsMs } from "../../fleet/checkins.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import type { TargetSet } from "../../notification/rule.ts";
import type { CoreState } from "../../state/core-state.ts";
import { findOfflineAllowance } from "../../state/offline-allowance.ts";
import type { WakeTimer } from "../../verdict/wake-timer.ts";
import { getAllowedOffline } from "../../verdict/clusters/exclude-offline.ts";

// Decides which clusters are offline, for both the cluster events and their gauge.

/** What a cluster's check-ins show. */
export interface ClusterLiveness {
  readonly cluster: ClusterRecord;
  /** The time of its last check-in, by the core's clock. */
  readonly lastCheckinMs: number;
  /**
   * - joining: it has never checked in.
   * - online: it is checking in.
   * - late: it has missed a check-in, which proves nothing yet.
   * - redeployed: only the time of its agent's redeploy is known. It may have been offline before that, so it is not back.
   * - unproven: its deadline has passed, but its agent may have been unable to check in, or Signalman unable to observe it.
   * - offline: it has missed enough check-ins.
   */
  readonly state: "joining" | "online" | "late" | "redeployed" | "unproven" | "offline";
  /** Set with "offline" if it has missed only two check-ins, but stopped together with a cluster that has missed three. */
  readonly isEarly?: true;
}

/** `timer` has the clock's time. `watched` has the time up to which the watches are known to have delivered all changes. */
export interface LivenessTimers {
  readonly timer: WakeTimer;
  readonly watched: WakeTimer;
}

/** Agents need this long to connect again after the management cluster was down. */
const reconnectMs = 300_000;
/** The nodes of one outage can fail this far apart. */
const outageSpreadMs = 120_000;

/** Clusters whose last check-ins are within this interval count as one outage. */
export function getOutageWindowMs({ checkinIntervalMs }: ClusterRecord): number {
  return checkinIntervalMs + outageSpreadMs;
}

export function evaluateWorkspaceLiveness(
  state: CoreState,
  clusters: readonly ClusterRecord[],
  timers: LivenessTimers,
): readonly ClusterLiveness[] {
  const statuses = clusters.map((it) => evaluateLiveness(state, it, timers));
  if (statuses.every((it) => it.state !== "late")) return statuses;
  // Each agent checks in at its own offset within the interval. Without this, clusters that fail together would be detected one
  // by one. So a late cluster counts as offline if it stopped no later than one interval after the last offline cluster.
  const lastMs = statuses.reduce((ms, it) => (it.state === "offline" ? Math.max(ms, it.lastCheckinMs) : ms), -Infinity);
  const isSameOutage = (it: ClusterLiveness) => it.state === "late" && it.lastCheckinMs <= lastMs + it.cluster.checkinIntervalMs;
  return statuses.map((it) => (isSameOutage(it) ? { ...it, state: "offline", isEarly: true } : it));
}

function evaluateLiveness(
  { clusterWatch }: CoreState,
  cluster: ClusterRecord,
  { timer, watched }: LivenessTimers,
): ClusterLiveness {
  const { lastSeenMs, checkinIntervalMs, uid } = cluster;
  const lastCheckinMs = clusterWatch.checkinSeenMs.get(uid) ?? lastSeenMs + clusterWatch.aheadMs;
  if (lastSeenMs === 0) return { cluster, lastCheckinMs, state: "joining" };
  const offlineMs = lastCheckinMs + getMissedCheckinsMs(cluster);
  const isLate = timer.now >= lastCheckinMs + Math.max(2 * checkinIntervalMs, getCheckinGapMaxMs(cluster));
  if (!timer.hasPassed(offlineMs)) {
    if (cluster.isLastSeenEstimated === true) return { cluster, lastCheckinMs, state: "redeployed" };
    return { cluster, lastCheckinMs, state: isLate ? "late" : "online" };
  }
  // This process may have started because the management cluster is back, so the agents first get time to reconnect.
  const dueMs = Math.max(offlineMs, clusterWatch.syncedMs + Math.max(getCheckinGapMaxMs(cluster), reconnectMs));
  return { cluster, lastCheckinMs, state: timer.hasPassed(dueMs) && watched.hasPassed(dueMs) ? "offline" : "unproven" };
}

/**
 * The clusters that are not checking in, but that `maxOffline` tolerates. Once the limit is exceeded, only those that were
 * offline before that outage stay tolerated. Otherwise the clusters that are always offline would keep the outage's alert open.
 * For example, with `maxOffline: 2`, one cluster has been offline for a week and three fail today: only the first is tolerated.
 */
export function findAllowedOffline(
  state: CoreState,
  { statuses, own }: { readonly statuses: readonly ClusterLiveness[]; readonly own?: TargetSet },
  now: number,
): ReadonlySet<ClusterLiveness> {
  if (!statuses.some(hasMissedCheckins)) return new Set();
  const withAllowance = statuses.map((status) => ({
    status,
    allowance: findOfflineAllowance(state, { cluster: status.cluster, own }, now),
  }));
  const allowed = [...Map.groupBy(withAllowance, (it) => it.allowance?.key).values()].flatMap((group) => {
    const { maxOffline = 0 } = group[0]?.allowance ?? {};
    const missing = group.map((it) => it.status).filter(hasMissedCheckins);
    const offline = missing.filter((it) => it.state === "offline").sort((one, other) => one.lastCheckinMs - other.lastCheckinMs);
    // `group` has the clusters that share one `maxOffline`. At least one of them is never tolerated.
    const allowedCount = Math.min(getAllowedOffline(maxOffline, group.length), group.length - 1);
    const firstOverLimit = offline[allowedCount];
    if (allowedCount === 0) return [];
    return missing.filter(
      (it) => firstOverLimit === undefined || it.lastCheckinMs < firstOverLimit.lastCheckinMs - getOutageWindowMs(it.cluster),
    );
  });
  return new Set(allowed);
}

function hasMissedCheckins({ state }: ClusterLiveness): boolean {
  return state === "offline" || state === "unproven";
}
