import { needsToPage } from "../../delivery/stream/alerted-receivers.ts";
import { isCleanupStream } from "../../delivery/stream/cleanup-identity.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { markUnsaved, openStream } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, toStreamKey } from "../../delivery/stream/stream.ts";
import { getReceiverAddress } from "../../destination/receiver.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { mayAcceptEvent } from "../../message/rule-filter.ts";
import { getEventJoinMode } from "../../notification/presets/joins.ts";
import type { ClusterReceiver } from "../../notification/resolving/rules-of-family.ts";
import type { Rule } from "../../notification/rule.ts";
import { clusterEvents } from "../../notification/schema/destination-events.ts";
import type { ClusterDeparture } from "../../state/cluster-watch.ts";
import type { CoreState } from "../../state/core-state.ts";
import { type RoutedApp, createClusterAppFinder, findClusterRule, createReceiverAppFilter } from "./cluster-apps.ts";
import {
  composeClusterMessage,
  isBackOnline,
  shouldReportOffline,
  reportOfflineEnd,
  reportClusterOffline,
  applyAppFilters,
} from "./cluster-stream.ts";
import { orphanClusterStreams } from "./orphaned-cluster-streams.ts";
import { buildClusterIdentity, parseClusterSubject, isClusterStream, buildWatchIdentity } from "./event-identity.ts";
import { applyStreamRule } from "./report-event.ts";
import { type ClusterLiveness, findAllowedOffline } from "./liveness.ts";

// Decides which receivers get a cluster's events. A **workspace** is a namespace with Clusters. A receiver has one stream for
// each of its offline clusters, and one **watch stream** for each workspace, which sends nothing and only records that the
// receiver was checked before. For example, a new Notification has no watch stream yet, so a cluster that has been offline for
// a week is recorded as offline, but no message is sent.

interface ClusterCheck {
  /** The registered clusters, by namespace. */
  readonly workspaces: ReadonlyMap<string, readonly ClusterLiveness[]>;
  readonly departures: readonly ClusterDeparture[];
}

/** The apps of one cluster. */
interface ClusterApps {
  readonly isEmpty: boolean;
  readonly reportedBy: (rule: Rule) => readonly RoutedApp[];
}

interface EarlierStreams {
  /** The `getDestinationKey` of each watch stream. */
  readonly watching: ReadonlySet<string>;
  /** The streams that have delivered a cluster's offline event, by `getDestinationKey` with the cluster's name. */
  readonly offlineByCluster: ReadonlyMap<string, readonly StreamState[]>;
}

interface ClusterReportContext {
  /** The keys of the streams that have a cluster and a rule. */
  readonly open: Set<string>;
  /** The streams from before this check, grouped at the first call. */
  readonly getEarlierStreams: () => EarlierStreams;
  readonly getApps: (cluster: ClusterRecord) => ClusterApps;
  /** The clusters of one workspace, and those of them that have missed check-ins or have a stream. */
  readonly statuses: readonly ClusterLiveness[];
  readonly affected: readonly ClusterLiveness[];
}

/**
 * Reports the clusters that are offline, are back, or were removed. A Notification covers the Clusters of its namespace, and a
 * ClusterNotification covers all. Each receiver gets the clusters whose apps it reports (`selectAppsToName`).
 */
export function reportClusters(state: CoreState, { workspaces, departures }: ClusterCheck, now: number): DeliveryEffect[] {
  const open = new Set<string>();
  const findApps = createClusterAppFinder(state, now);
  const appsCache = new Map<ClusterRecord, ClusterApps>();
  const getApps = (cluster: ClusterRecord) => {
    const apps = appsCache.get(cluster) ?? routeApps(state, { cluster, apps: findApps(cluster) }, now);
    appsCache.set(cluster, apps);
    return apps;
  };
  const effects = departures.flatMap((it) => reportDeparture(state, it, now));
  const streams = [...state.delivery.streams.values()].filter(
    (it) => isClusterStream(it.identity) && !isCleanupStream(it.identity),
  );
  const withStream = new Set(streams.map((it) => parseClusterSubject(it.identity).name));
  let earlier: EarlierStreams | undefined;
  const getEarlierStreams = () => (earlier ??= groupEarlierStreams(streams));
  for (const [namespace, statuses] of workspaces) {
    const affected = statuses.filter((it) => it.state !== "online" || withStream.has(it.cluster.name));
    for (const receivers of listActiveReceivers(state, namespace))
      effects.push(...reportToDestination(state, { open, getEarlierStreams, getApps, statuses, affected, receivers }, now));
  }
  return [...effects, ...orphanClusterStreams(state, { open, workspaces }, now)];
}

function groupEarlierStreams(streams: readonly StreamState[]): EarlierStreams {
  const getClusterName = (it: StreamState) => parseClusterSubject(it.identity).name;
  const watchStreams = streams.filter((it) => getClusterName(it) === "");
  const offline = streams.filter((it) => it.acknowledged?.event === "ClusterOffline");
  return {
    watching: new Set(watchStreams.map((it) => getDestinationKey(it.identity))),
    offlineByCluster: Map.groupBy(offline, (it) => getDestinationKey(it.identity, getClusterName(it))),
  };
}

/** The key is the same for all receivers of a destination. */
function getDestinationKey({ notification, destination, gitRepoNamespace }: StreamIdentity, clusterName = ""): string {
  return [notification.name, destination, gitRepoNamespace, clusterName].join("/");
}

function routeApps(state: CoreState, onCluster: ClusterDeparture, now: number): ClusterApps {
  return { isEmpty: onCluster.apps.size === 0, reportedBy: createReceiverAppFilter(state, onCluster, now) };
}

/** For each destination, its receivers with the rules that are active. */
function listActiveReceivers({ notifications }: CoreState, namespace: string): readonly (readonly ClusterReceiver[])[] {
  const isActive = (rule: Rule) => !rule.suspended && clusterEvents.some((type) => mayAcceptEvent(rule, { type }));
  return notifications.resolution.getClusterReceivers(namespace).map((receivers) =>
    receivers.flatMap((receiver) => {
      const rules = receiver.rules.filter(isActive);
      return rules.length === 0 ? [] : { ...receiver, rules };
    }),
  );
}

interface ReceiverStream {
  readonly receiver: ClusterReceiver;
  readonly rule: Rule;
  readonly identity: StreamIdentity;
}

/** A destination's streams for one cluster: one for each address in the cluster's target. */
function listClusterStreams(
  state: CoreState,
  { receivers, cluster }: ReceiversAndCluster,
  now: number,
): readonly ReceiverStream[] {
  const served = new Set<string>();
  return receivers.flatMap((receiver) => {
    const rule = findClusterRule(state, { rules: receiver.rules, cluster }, now);
    if (rule === undefined || served.has(getReceiverAddress(rule.config))) return [];
    served.add(getReceiverAddress(rule.config));
    return { receiver, rule, identity: buildClusterIdentity(rule, cluster, receiver.override) };
  });
}

interface ReceiversAndCluster {
  readonly receivers: readonly ClusterReceiver[];
  readonly cluster: ClusterRecord;
}

/** Passes each cluster of one workspace to the streams of one destination's receivers. */
function reportToDestination(
  state: CoreState,
  context: ClusterReportContext & Pick<ReceiversAndCluster, "receivers">,
  now: number,
): DeliveryEffect[] {
  const { receivers, statuses, affected, open, getEarlierStreams, getApps } = context;
  const newReceivers = new Set(receivers.filter((receiver) => !recordWatching(state, { ...context, receiver }, now)));
  const allowed = new Map<string, ReadonlySet<ClusterLiveness>>();
  const isToleratedOffline = (status: ClusterLiveness, { targets: own, hasPresetEvents }: Rule) => {
    if (!allowed.has(own.key)) allowed.set(own.key, findAllowedOffline(state, { statuses, own }, now));
    // A rule that lists its events explicitly gets every offline cluster, regardless of `maxOffline`.
    return hasPresetEvents === true && allowed.get(own.key)?.has(status) === true;
  };
  const effects: DeliveryEffect[] = [];
  let streamCount = 0;
  for (const status of affected) {
    const { cluster } = status;
    for (const { receiver, rule, identity } of listClusterStreams(state, { receivers, cluster }, now)) {
      const existing = state.delivery.streams.get(toStreamKey(identity));
      const isFirstCheck = newReceivers.has(receiver) && !isUndelivered(getEarlierStreams(), { identity, rule, cluster });
      // At a first check, an "unproven" cluster is recorded as offline too, so that it is not reported as a new outage later.
      const isOffline =
        (isOfflineForRule(rule, status) || (isFirstCheck && status.state === "unproven")) && !isToleratedOffline(status, rule);
      if (existing === undefined && (!isOffline || streamCount >= limits.eventStreamsMax)) continue;
      const isUnreportedOutage = isOffline && shouldReportOffline(existing, rule);
      const apps = isUnreportedOutage ? selectAppsToName(state, { receiver, rule, apps: getApps(cluster) }) : null;
      const isOfflineEventDue = apps !== null;
      if (existing === undefined && !isOfflineEventDue) continue;
      open.add(toStreamKey(identity));
      streamCount += 1;
      const message = isBackOnline(status, existing)
        ? composeClusterMessage(state, { rule, cluster, event: "ClusterOnline" }, now)
        : null;
      if (message === null) state.clusterWatch.late.add(cluster.uid);
      if (isOfflineEventDue) effects.push(...reportClusterOffline(state, { identity, rule, status, apps, isFirstCheck }, now));
      else effects.push(...reportOfflineEnd(state, { identity, rule, message }, now));
    }
  }
  return effects;
}

/**
 * True if a new receiver must be notified of a cluster that went offline earlier: its destination was already watching, and has
 * not delivered the event. An event that went only to a chat does not count if the new receiver is a pager (`needsToPage`).
 */
function isUndelivered(
  { watching, offlineByCluster }: EarlierStreams,
  { identity, rule, cluster }: Omit<ReceiverStream, "receiver"> & { cluster: ClusterRecord },
): boolean {
  const delivered = offlineByCluster.get(getDestinationKey(identity, cluster.name)) ?? [];
  return watching.has(getDestinationKey(identity)) && delivered.every((it) => needsToPage(it, rule));
}

/** A cluster with `isEarly` counts only for a rule that joins the clusters of one outage into one message. */
function isOfflineForRule(rule: Rule, { state, isEarly }: ClusterLiveness): boolean {
  return state === "offline" && (isEarly !== true || getEventJoinMode(rule) !== undefined);
}

/** The apps that the receiver reports; null if it reports none of them, and does not get every cluster. */
function selectAppsToName(state: CoreState, { receiver, rule, apps }: Omit<ReceiverStream, "identity"> & { apps: ClusterApps }) {
  const reported = apps.reportedBy(rule);
  // This shard does not watch the apps of other shards.
  const mayHaveUnseenApps = apps.isEmpty && receiver.isFirst && state.gitReposElsewhere.size > 0;
  return reported.length > 0 || receiver.getsAll || mayHaveUnseenApps ? reported : null;
}

/** Reports a removed cluster that had apps, or that was reported as offline. */
function reportDeparture(state: CoreState, departure: ClusterDeparture, now: number): DeliveryEffect[] {
  const { cluster } = departure;
  const { reportedBy } = routeApps(state, departure, now);
  const streams = listActiveReceivers(state, cluster.namespace).flatMap((receivers) =>
    listClusterStreams(state, { receivers, cluster }, now),
  );
  return streams.flatMap(({ rule, identity }) => {
    const apps = reportedBy(rule);
    if (!rule.events.has("ClusterRemoved") || (apps.length === 0 && !state.delivery.streams.has(toStreamKey(identity))))
      return [];
    const message = composeClusterMessage(state, { rule, cluster, event: "ClusterRemoved", apps }, now);
    return reportOfflineEnd(state, { identity, rule: applyAppFilters(rule, message, apps), message }, now);
  });
}

/** Records that the receiver watches this namespace's clusters, and returns whether it did before. */
function recordWatching(
  state: CoreState,
  { receiver, statuses, open }: ClusterReportContext & Pick<ReceiverStream, "receiver">,
  now: number,
): boolean {
  // `listActiveReceivers` returns no receiver without a rule, and each workspace has a cluster.
  const [rule] = receiver.rules as [Rule];
  const [{ cluster }] = statuses as [ClusterLiveness];
  const identity = buildWatchIdentity(rule, cluster.namespace, receiver.override);
  open.add(toStreamKey(identity));
  const wasWatching = state.delivery.streams.has(toStreamKey(identity));
  const stream = openStream(state.delivery, identity);
  applyStreamRule(state.delivery, { stream, rule }, now);
  if (!wasWatching) markUnsaved(state.delivery, stream, { isUrgent: false, now });
  return wasWatching;
}
