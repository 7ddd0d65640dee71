import type { DeliveryEffect } from "../delivery/stream/effect.ts";
import { withEarlierCheckins } from "../fleet/checkins.ts";
import type { ClusterRecord, FleetRecord, RecordChange } from "../fleet/record.ts";
import { findingApps, stageOfCluster } from "../reports/events/cluster-apps.ts";
import { reportClusters } from "../reports/events/cluster-news.ts";
import { type Hearing, allowedSilences, hearingsOf, togetherMs } from "../reports/events/silences.ts";
import { type ClusterSeries, touchClusters } from "../state/cluster-watch.ts";
import type { CoreState } from "../state/core-state.ts";
import { clustersWake } from "../state/watched.ts";
import { Alarm } from "../verdict/alarm.ts";

interface ClusterChange {
  readonly before: FleetRecord | undefined;
  readonly change: RecordChange;
  /** True if it is only a punctual check-in. */
  readonly isRoutine: boolean;
}

/** Notes a check-in or a deletion. Call this before the inventory gets the change. A routine check-in costs O(1). */
export function noteClusterChange(state: CoreState, { before, change, isRoutine }: ClusterChange, now: number): void {
  const { clusterWatch } = state;
  if (!isRoutine || clusterWatch.late.has(before?.uid ?? "")) touchClusters(state);
  if (before?.kind !== "Cluster" || state.delivery.shard !== "") return;
  const known = state.inventory.cluster(before.namespace, before.name) ?? before;
  const after = change.kind === "put" && change.record.kind === "Cluster" ? withEarlierCheckins(change.record, known) : undefined;
  if (after === undefined || after.lastSeenMs < known.lastSeenMs) clusterWatch.heardMs.delete(before.uid);
  else if (after.lastSeenMs > known.lastSeenMs) clusterWatch.heardMs.set(before.uid, now);
  if (state.isSynced && isRegistered(before) && !(after && isRegistered(after)))
    clusterWatch.departures.push({ cluster: before, apps: findingApps(state, now)(before) });
}

function isRegistered({ deleting }: ClusterRecord): boolean {
  return deleting !== true;
}

/** Finds the silent clusters, and passes them to their streams and to the gauge. Costs O(clusters × rules that ask). */
export function checkClusters(state: CoreState, now: number): DeliveryEffect[] {
  const { clusterWatch, inventory, watched } = state;
  if (clusterWatch.dueMs > now) return [];
  const alarms = { alarm: new Alarm(now), watched: new Alarm(watched.span.untilMs) };
  const byNamespace = Map.groupBy([...inventory.clusters()].filter(isRegistered), (it) => it.namespace);
  const workspaces = new Map([...byNamespace].map(([namespace, own]) => [namespace, hearingsOf(state, own, alarms)]));
  const all = [...workspaces.values()].flat();
  clusterWatch.lookedMs = now;
  clusterWatch.dueMs = alarms.alarm.nextMs;
  clusterWatch.late = new Set(all.flatMap((it) => (it.state === "heard" ? [] : it.cluster.uid)));
  if (alarms.watched.nextMs === Infinity) watched.wakes.delete(clustersWake);
  else watched.wakes.set(clustersWake, alarms.watched.nextMs);
  if (state.failingApps !== undefined) {
    const series = [...workspaces.values()].flatMap((it) => seriesOf(state, it, now));
    clusterWatch.gauge = { series, isComplete: series.length === all.length };
  }
  return reportClusters(state, { workspaces, departures: clusterWatch.departures.splice(0) }, now);
}

function seriesOf(state: CoreState, hearings: readonly Hearing[], now: number): readonly ClusterSeries[] {
  const allowed = allowedSilences(state, { hearings }, now);
  const silent = hearings.filter((it) => it.state === "silent" && !allowed.has(it));
  const outages = new Map<Hearing, number>();
  let outageMs = -Infinity;
  for (const it of silent.toSorted((one, other) => one.heardMs - other.heardMs)) {
    if (it.heardMs > outageMs + togetherMs(it.cluster)) outageMs = it.heardMs;
    outages.set(it, outageMs);
  }
  return hearings
    .filter((it) => it.state !== "unproven" && it.state !== "redeployed")
    .map((it) => ({ cluster: it.cluster, stage: stageOfCluster(state, it.cluster), outageMs: outages.get(it) }));
}
