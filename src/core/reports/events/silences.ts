import { punctualMs, silentAfterMs } from "../../fleet/checkins.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import type { TargetSet } from "../../notification/rule.ts";
import type { CoreState } from "../../state/core-state.ts";
import { allowanceOf } from "../../state/offline-allowance.ts";
import type { Alarm } from "../../verdict/alarm.ts";
import { allowedOffline } from "../../verdict/clusters/leave-out-offline.ts";

// Decides which clusters are silent, for both the cluster events and their gauge.

/** What a cluster's check-ins show. */
export interface Hearing {
  readonly cluster: ClusterRecord;
  /** The time of its last check-in, by the core's clock. */
  readonly heardMs: number;
  /**
   * - late: it has missed a check-in, which says nothing yet.
   * - redeployed: only the time of its agent's redeploy is known. It may have been silent before that, so it is not back.
   * - unproven: it is silent by the clock, but its agent may have had no way to check in, or Signalman none to see that.
   */
  readonly state: "joining" | "heard" | "late" | "redeployed" | "unproven" | "silent";
  /** Set with "silent" if it has missed only two check-ins, but stopped together with a cluster that has missed three. */
  readonly isEarly?: true;
}

/** The deadlines that the clock must reach, and those that the watches must. */
export interface Alarms {
  readonly alarm: Alarm;
  readonly watched: Alarm;
}

/** Agents need this long to connect again after the management cluster was down. */
const reconnectMs = 300_000;
/** The nodes of one outage can fail this far apart. */
const failingMs = 120_000;

/** Clusters whose last check-ins are no further apart have gone silent together. */
export function togetherMs({ checkinIntervalMs }: ClusterRecord): number {
  return checkinIntervalMs + failingMs;
}

/** Judges the clusters of one workspace. */
export function hearingsOf(state: CoreState, clusters: readonly ClusterRecord[], alarms: Alarms): readonly Hearing[] {
  const hearings = clusters.map((it) => hearingOf(state, it, alarms));
  if (hearings.every((it) => it.state !== "late")) return hearings;
  // Each agent has its own moment within the interval. So clusters that die together would be found one by one, over that time.
  const lastMs = hearings.reduce((ms, it) => (it.state === "silent" ? Math.max(ms, it.heardMs) : ms), -Infinity);
  const isAlike = (it: Hearing) => it.state === "late" && it.heardMs <= lastMs + it.cluster.checkinIntervalMs;
  return hearings.map((it) => (isAlike(it) ? { ...it, state: "silent", isEarly: true } : it));
}

function hearingOf({ clusterWatch }: CoreState, cluster: ClusterRecord, { alarm, watched }: Alarms): Hearing {
  const { lastSeenMs, checkinIntervalMs, uid } = cluster;
  const heardMs = clusterWatch.heardMs.get(uid) ?? lastSeenMs + clusterWatch.aheadMs;
  if (lastSeenMs === 0) return { cluster, heardMs, state: "joining" };
  const silentMs = heardMs + silentAfterMs(cluster);
  const isLate = alarm.now >= heardMs + Math.max(2 * checkinIntervalMs, punctualMs(cluster));
  if (!alarm.passed(silentMs)) {
    if (cluster.isLastSeenEstimated === true) return { cluster, heardMs, state: "redeployed" };
    return { cluster, heardMs, state: isLate ? "late" : "heard" };
  }
  // This process may have begun because the management cluster is back.
  const dueMs = Math.max(silentMs, clusterWatch.syncedMs + Math.max(punctualMs(cluster), reconnectMs));
  return { cluster, heardMs, state: alarm.passed(dueMs) && watched.passed(dueMs) ? "silent" : "unproven" };
}

/**
 * The clusters that are not heard, but whose silence `maxOffline` allows. Once more are silent, only those stay allowed that were
 * silent before that outage. Otherwise the clusters that are always away would keep its alert open.
 */
export function allowedSilences(
  state: CoreState,
  { hearings, own }: { readonly hearings: readonly Hearing[]; readonly own?: TargetSet },
  now: number,
): ReadonlySet<Hearing> {
  if (!hearings.some(isAway)) return new Set();
  const placed = hearings.map((hearing) => ({ hearing, allowance: allowanceOf(state, { cluster: hearing.cluster, own }, now) }));
  const allowed = [...Map.groupBy(placed, (it) => it.allowance?.key).values()].flatMap((group) => {
    const { maxOffline = 0 } = group[0]?.allowance ?? {};
    const away = group.map((it) => it.hearing).filter(isAway);
    const silent = away.filter((it) => it.state === "silent").sort((one, other) => one.heardMs - other.heardMs);
    const count = Math.min(allowedOffline(maxOffline, group.length), group.length - 1);
    const firstBeyond = silent[count];
    if (count === 0) return [];
    return away.filter((it) => firstBeyond === undefined || it.heardMs < firstBeyond.heardMs - togetherMs(it.cluster));
  });
  return new Set(allowed);
}

function isAway({ state }: Hearing): boolean {
  return state === "silent" || state === "unproven";
}
