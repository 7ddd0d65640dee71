import { lacksPage } from "../../delivery/stream/alerted.ts";
import { isCleanup } from "../../delivery/stream/cleanup-identity.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { markUnsaved, openStream } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, streamKey } from "../../delivery/stream/stream.ts";
import { addressOf } from "../../destination/receiver.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { mayAskFor } from "../../message/asks-for.ts";
import { joinsOfNews } from "../../notification/presets/joins.ts";
import type { ClusterReceiver } from "../../notification/resolving/rules-of-family.ts";
import type { Rule } from "../../notification/rule.ts";
import { clusterEvents } from "../../notification/schema/destination-events.ts";
import type { Departure } from "../../state/cluster-watch.ts";
import type { CoreState } from "../../state/core-state.ts";
import { type ReportedApp, findingApps, ruleOn, sortByReceiver } from "./cluster-apps.ts";
import { composeClusterMessage, isBack, isNewSilence, reportEnd, reportSilence, withFilterOfApps } from "./cluster-stream.ts";
import { leaveOthers } from "./left-clusters.ts";
import { clusterIdentity, clusterIn, isOfCluster, watchIdentity } from "./news-identity.ts";
import { takeRule } from "./news.ts";
import { type Hearing, allowedSilences } from "./silences.ts";

interface Checked {
  /** The registered clusters, by namespace. */
  readonly workspaces: ReadonlyMap<string, readonly Hearing[]>;
  readonly departures: readonly Departure[];
}

/** The apps of one cluster. */
interface Apps {
  readonly isEmpty: boolean;
  readonly reportedBy: (rule: Rule) => readonly ReportedApp[];
}

interface Pass {
  /** The keys of the streams that have a cluster and a rule. */
  readonly open: Set<string>;
  /** By `seenKey`: the destinations that have watched clusters before this pass, and the silences that they have got. */
  readonly seen: () => ReadonlyMap<string, readonly StreamState[]>;
  readonly appsOn: (cluster: ClusterRecord) => Apps;
  /** The clusters of one workspace, and those of them that are away or have a stream. */
  readonly hearings: readonly Hearing[];
  readonly concerned: readonly Hearing[];
}

/**
 * Reports the clusters that are silent, are back, or have left. A Notification covers the Clusters of its namespace, and a
 * ClusterNotification all. Each receiver gets the clusters whose apps it reports (`appsToName`).
 */
export function reportClusters(state: CoreState, { workspaces, departures }: Checked, now: number): DeliveryEffect[] {
  const [open, find, found] = [new Set<string>(), findingApps(state, now), new Map<ClusterRecord, Apps>()];
  const appsOn = (cluster: ClusterRecord) => {
    const apps = found.get(cluster) ?? sortApps(state, { cluster, apps: find(cluster) }, now);
    found.set(cluster, apps);
    return apps;
  };
  const effects = departures.flatMap((it) => reportDeparture(state, it, now));
  const streams = [...state.delivery.streams.values()].filter((it) => isOfCluster(it.identity) && !isCleanup(it.identity));
  const followed = new Set(streams.map((it) => clusterIn(it.identity).name));
  let grouped: ReturnType<Pass["seen"]> | undefined;
  const seen = () => (grouped ??= groupSeen(streams));
  for (const [namespace, hearings] of workspaces) {
    const concerned = hearings.filter((it) => it.state !== "heard" || followed.has(it.cluster.name));
    for (const receivers of activeReceiversIn(state, namespace))
      effects.push(...reportToDestination(state, { open, seen, appsOn, hearings, concerned, receivers }, now));
  }
  return [...effects, ...leaveOthers(state, { open, workspaces }, now)];
}

function groupSeen(streams: readonly StreamState[]): ReadonlyMap<string, readonly StreamState[]> {
  const seen = streams.filter((it) => clusterIn(it.identity).name === "" || it.acknowledged?.event === "ClusterOffline");
  return Map.groupBy(seen, ({ identity }) => seenKey(identity, clusterIn(identity).name));
}

/** The same for all receivers of a destination. */
function seenKey({ notification, destination, gitRepoNamespace }: StreamIdentity, clusterName = ""): string {
  return [notification.name, destination, gitRepoNamespace, clusterName].join("/");
}

function sortApps(state: CoreState, onCluster: Departure, now: number): Apps {
  return { isEmpty: onCluster.apps.size === 0, reportedBy: sortByReceiver(state, onCluster, now) };
}

/** For each destination, its receivers with the rules that are active. */
function activeReceiversIn({ notifications }: CoreState, namespace: string): readonly (readonly ClusterReceiver[])[] {
  const isActive = (rule: Rule) => !rule.suspended && clusterEvents.some((type) => mayAskFor(rule, { type }));
  return notifications.resolution.clusterReceiversOf(namespace).map((receivers) =>
    receivers.flatMap((receiver) => {
      const rules = receiver.rules.filter(isActive);
      return rules.length === 0 ? [] : { ...receiver, rules };
    }),
  );
}

interface Receiving {
  readonly receiver: ClusterReceiver;
  readonly rule: Rule;
  readonly identity: StreamIdentity;
}

/** A destination's streams for one cluster: one for each address in the cluster's target. */
function streamsOn(state: CoreState, { receivers, cluster }: ReceiversAndCluster, now: number): readonly Receiving[] {
  const served = new Set<string>();
  return receivers.flatMap((receiver) => {
    const rule = ruleOn(state, { rules: receiver.rules, cluster }, now);
    if (rule === undefined || served.has(addressOf(rule.config))) return [];
    served.add(addressOf(rule.config));
    return { receiver, rule, identity: clusterIdentity(rule, cluster, receiver.override) };
  });
}

interface ReceiversAndCluster {
  readonly receivers: readonly ClusterReceiver[];
  readonly cluster: ClusterRecord;
}

function reportToDestination(
  state: CoreState,
  pass: Pass & Pick<ReceiversAndCluster, "receivers">,
  now: number,
): DeliveryEffect[] {
  const { receivers, hearings, concerned, open, seen, appsOn } = pass;
  const fresh = new Set(receivers.filter((receiver) => !markSeen(state, { ...pass, receiver }, now)));
  const allowed = new Map<string, ReadonlySet<Hearing>>();
  const isAllowed = (hearing: Hearing, { targets: own, hasPresetEvents }: Rule) => {
    if (!allowed.has(own.key)) allowed.set(own.key, allowedSilences(state, { hearings, own }, now));
    // Whoever lists the events wants each silence.
    return hasPresetEvents === true && allowed.get(own.key)?.has(hearing) === true;
  };
  const effects: DeliveryEffect[] = [];
  let count = 0;
  for (const hearing of concerned) {
    const { cluster } = hearing;
    for (const { receiver, rule, identity } of streamsOn(state, { receivers, cluster }, now)) {
      const known = state.delivery.streams.get(streamKey(identity));
      const isFirstPass = fresh.has(receiver) && !isUndelivered(seen(), { identity, rule, cluster });
      const isSilent = (isSilentFor(rule, hearing) || (isFirstPass && hearing.state === "unproven")) && !isAllowed(hearing, rule);
      if (known === undefined && (!isSilent || count >= limits.newsStreamsMax)) continue;
      const apps = isSilent && isNewSilence(known, rule) ? appsToName(state, { receiver, rule, apps: appsOn(cluster) }) : null;
      if (known === undefined && apps === null) continue;
      open.add(streamKey(identity));
      count += 1;
      const message = isBack(hearing, known)
        ? composeClusterMessage(state, { rule, cluster, event: "ClusterOnline" }, now)
        : null;
      if (apps === null) effects.push(...reportEnd(state, { identity, rule, message }, now));
      else effects.push(...reportSilence(state, { identity, rule, hearing, apps, isFirstPass }, now));
    }
  }
  return effects;
}

/** True if a new receiver must get a silence from before its time: its destination has watched, and has not delivered it. */
function isUndelivered(
  seen: ReturnType<Pass["seen"]>,
  { identity, rule, cluster }: Omit<Receiving, "receiver"> & { cluster: ClusterRecord },
): boolean {
  return seen.has(seenKey(identity)) && (seen.get(seenKey(identity, cluster.name)) ?? []).every((it) => lacksPage(it, rule));
}

/** Only a joined message gains from naming a cluster early. */
function isSilentFor(rule: Rule, { state, isEarly }: Hearing): boolean {
  return state === "silent" && (isEarly !== true || joinsOfNews(rule) !== undefined);
}

/** The apps that the receiver reports; null if it reports none of them, and does not get every cluster. */
function appsToName(state: CoreState, { receiver, rule, apps }: Omit<Receiving, "identity"> & { apps: Apps }) {
  const reported = apps.reportedBy(rule);
  // This shard does not see the apps of the others.
  const mayHaveUnseenApps = apps.isEmpty && receiver.isFirst && state.gitReposElsewhere.size > 0;
  return reported.length > 0 || receiver.getsAll || mayHaveUnseenApps ? reported : null;
}

/** Reports a cluster that has left with apps, or whose silence was reported. */
function reportDeparture(state: CoreState, departure: Departure, now: number): DeliveryEffect[] {
  const { cluster } = departure;
  const { reportedBy } = sortApps(state, departure, now);
  const streams = activeReceiversIn(state, cluster.namespace).flatMap((receivers) =>
    streamsOn(state, { receivers, cluster }, now),
  );
  return streams.flatMap(({ rule, identity }) => {
    const apps = reportedBy(rule);
    if (!rule.events.has("ClusterRemoved") || (apps.length === 0 && !state.delivery.streams.has(streamKey(identity)))) return [];
    const message = composeClusterMessage(state, { rule, cluster, event: "ClusterRemoved", apps }, now);
    return reportEnd(state, { identity, rule: withFilterOfApps(rule, message, apps), message }, now);
  });
}

/** Records that the receiver watches this namespace's clusters, and returns whether it did before. */
function markSeen(state: CoreState, { receiver, hearings, open }: Pass & Pick<Receiving, "receiver">, now: number): boolean {
  const [[rule], [{ cluster }]] = [receiver.rules as [Rule], hearings as [Hearing]];
  const identity = watchIdentity(rule, cluster.namespace, receiver.override);
  open.add(streamKey(identity));
  const isKnown = state.delivery.streams.has(streamKey(identity));
  const stream = openStream(state.delivery, identity);
  takeRule(state.delivery, { stream, rule }, now);
  if (!isKnown) markUnsaved(state.delivery, stream, { isUrgent: false, now });
  return isKnown;
}
