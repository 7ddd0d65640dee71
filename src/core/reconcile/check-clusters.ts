import type { DeliveryEffect } from "../delivery/stream/effect.ts";
import { mergeEarlierCheckins } from "../fleet/checkins.ts";
import type { ClusterRecord, FleetRecord, RecordChange } from "../fleet/record.ts";
import { createClusterAppFinder, getClusterStage } from "../reports/events/cluster-apps.ts";
import { reportClusters } from "../reports/events/cluster-events.ts";
import {
  type ClusterLiveness,
  findAllowedOffline,
  evaluateWorkspaceLiveness,
  getOutageWindowMs,
} from "../reports/events/liveness.ts";
import { type ClusterSeries, scheduleClusterCheck } from "../state/cluster-watch.ts";
import type { CoreState } from "../state/core-state.ts";
import { clustersWakeKey } from "../state/watched.ts";
import { WakeTimer } from "../verdict/wake-timer.ts";

interface ClusterChange {
  readonly before: FleetRecord | undefined;
  readonly change: RecordChange;
  /** True if the change is only an on-time check-in. */
  readonly isRoutine: boolean;
}

/** Records a check-in or a deletion. Call this before the change is applied to the inventory. A routine check-in costs O(1). */
export function recordClusterChange(state: CoreState, { before, change, isRoutine }: ClusterChange, now: number): void {
  const { clusterWatch } = state;
  if (!isRoutine || clusterWatch.late.has(before?.uid ?? "")) scheduleClusterCheck(state);
  // Only the shard with the empty name checks clusters.
  if (before?.kind !== "Cluster" || state.delivery.shard !== "") return;
  const current = state.inventory.cluster(before.namespace, before.name) ?? before;
  const after =
    change.kind === "put" && change.record.kind === "Cluster" ? mergeEarlierCheckins(change.record, current) : undefined;
  if (after === undefined || after.lastSeenMs < current.lastSeenMs) clusterWatch.checkinSeenMs.delete(before.uid);
  else if (after.lastSeenMs > current.lastSeenMs) clusterWatch.checkinSeenMs.set(before.uid, now);
  const hasDeletionBegun = isRegistered(before) && !(after && isRegistered(after));
  if (state.isSynced && hasDeletionBegun)
    clusterWatch.departures.push({ cluster: before, apps: createClusterAppFinder(state, now)(before) });
}

function isRegistered({ deleting }: ClusterRecord): boolean {
  return deleting !== true;
}

/**
 * Finds the offline clusters, and passes them to their streams and to the gauge. Costs O(clusters × rules with cluster events).
 */
export function checkClusters(state: CoreState, now: number): DeliveryEffect[] {
  const { clusterWatch, inventory, watched } = state;
  if (clusterWatch.dueMs > now) return [];
  const timers = { timer: new WakeTimer(now), watched: new WakeTimer(watched.interval.untilMs) };
  const byNamespace = Map.groupBy([...inventory.clusters()].filter(isRegistered), (it) => it.namespace);
  const workspaces = new Map(
    [...byNamespace].map(([namespace, own]) => [namespace, evaluateWorkspaceLiveness(state, own, timers)]),
  );
  const all = [...workspaces.values()].flat();
  clusterWatch.checkedMs = now;
  clusterWatch.dueMs = timers.timer.nextMs;
  clusterWatch.late = new Set(all.flatMap((it) => (it.state === "online" ? [] : it.cluster.uid)));
  if (timers.watched.nextMs === Infinity) watched.wakes.delete(clustersWakeKey);
  else watched.wakes.set(clustersWakeKey, timers.watched.nextMs);
  if (state.failingApps !== undefined) {
    const series = [...workspaces.values()].flatMap((it) => buildClusterSeries(state, it, now));
    clusterWatch.gauge = { series, isComplete: series.length === all.length };
  }
  return reportClusters(state, { workspaces, departures: clusterWatch.departures.splice(0) }, now);
}

function buildClusterSeries(state: CoreState, statuses: readonly ClusterLiveness[], now: number): readonly ClusterSeries[] {
  const allowed = findAllowedOffline(state, { statuses }, now);
  const offline = statuses.filter((it) => it.state === "offline" && !allowed.has(it));
  const outages = new Map<ClusterLiveness, number>();
  // Clusters whose last check-ins are close together form one outage, which is dated by the earliest of them.
  let outageMs = -Infinity;
  for (const it of offline.toSorted((one, other) => one.lastCheckinMs - other.lastCheckinMs)) {
    if (it.lastCheckinMs > outageMs + getOutageWindowMs(it.cluster)) outageMs = it.lastCheckinMs;
    outages.set(it, outageMs);
  }
  // It is unknown whether an unproven or redeployed cluster is offline, so it gets no series.
  return statuses
    .filter((it) => it.state !== "unproven" && it.state !== "redeployed")
    .map((it) => ({ cluster: it.cluster, stage: getClusterStage(state, it.cluster), outageMs: outages.get(it) }));
}
