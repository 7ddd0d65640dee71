import type { CoreState } from "../../state/core-state.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { takeRule, rememberNews, reportOrRemember } from "./news.ts";
import { clusterIdentity, clusterSubject } from "./news-identity.ts";
import { orphan } from "../commits/orphan.ts";
import { closeStream, openStream, markUnsaved } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, streamKey } from "../../delivery/stream/stream.ts";
import { silenceMaxMs } from "../../fleet/checkins.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { mayAskFor } from "../../message/asks-for.ts";
import { composeNews } from "../../message/compose-news.ts";
import type { Message } from "../../message/message.ts";
import { clusterEvents } from "../../notification/schema/destination-events.ts";
import type { EventType, Rule } from "../../notification/rule.ts";
import { isRuleOf } from "../../state/rule-for-deleted-git-repo.ts";
import { finishByRule } from "../../delivery/stream/attachment.ts";
import { stageOf } from "../../app/stage.ts";
import { isCleanup } from "../../delivery/stream/cleanup-identity.ts";

/** The minimum pause between two checks of all clusters. A thousand clusters may each check in every 15 min. */
const clustersPauseMs = 1_000;

/** Schedules `reportClusters`, because a cluster or a rule about clusters may have changed. */
export function touchClusters({ clusterWatch, delivery }: CoreState): void {
  if (delivery.shard !== "") return;
  clusterWatch.dueMs = Math.min(clusterWatch.dueMs, clusterWatch.lookedMs + clustersPauseMs);
}

/**
 * Reports clusters whose agent's last check-in is older than max(3 × its interval, 45 min), and clusters that came back
 * (fleet-facts §2.4). Agents cannot check in while the management cluster is down, so each gets one interval after this process
 * starts. An agent that never checked in is being installed.
 *
 * A Notification covers the Clusters of its namespace, a ClusterNotification all (`clusterRulesOf`). Only the empty
 * shard reports, to avoid duplicates. Costs O(clusters × rules that ask).
 */
export function reportClusters(state: CoreState, now: number): DeliveryEffect[] {
  const { clusterWatch, notifications, inventory } = state;
  if (clusterWatch.dueMs > now) return [];
  clusterWatch.lookedMs = now;
  clusterWatch.dueMs = Infinity;
  const effects: DeliveryEffect[] = [];
  const clusters = Map.groupBy(inventory.clusters(), (it) => it.namespace);
  const open = new Set<string>();
  for (const [namespace, list] of clusters) {
    const rules = notifications.resolution.clusterRulesOf(namespace).filter((it) => !it.suspended && asksForClusters(it));
    for (const [, group] of Map.groupBy(rules, nameOf))
      effects.push(...reportToRules(state, { rules: group, namespace, clusters: list, open }, now));
  }
  leaveOthers(state, { open, clusters }, now);
  return effects;
}

interface ClustersToReport {
  /** One destination of one Notification, in each target. */
  readonly rules: readonly Rule[];
  readonly namespace: string;
  readonly clusters: readonly ClusterRecord[];
  /** Keys of the streams that have a cluster and a rule. */
  readonly open: Set<string>;
}

function reportToRules(state: CoreState, { rules, namespace, clusters, open }: ClustersToReport, now: number): DeliveryEffect[] {
  const effects: DeliveryEffect[] = [];
  const isFirstPass = !markSeen(state, { rules, namespace, open }, now);
  let count = 0;
  for (const cluster of clusters) {
    const rule = rules.find(
      (it) => it.target === state.clusterClaims.targetOf(it.targets, { cluster, inventory: state.inventory }, now),
    );
    if (rule === undefined) continue;
    const identity = clusterIdentity(rule, cluster);
    const key = streamKey(identity);
    const isKnown = state.delivery.streams.has(key);
    open.add(key);
    const isOffline = isOfflineAt(state, { cluster, skipsGrace: isKnown || isFirstPass }, now);
    if (!isKnown && (!isOffline || count >= limits.newsStreamsMax)) continue;
    count += 1;
    const event = isOffline ? "ClusterOffline" : "ClusterOnline";
    // A cluster that was registered again under its name is online only after its agent has checked in.
    const message = cluster.lastSeenMs === 0 ? null : messageOf(state, { rule, cluster, event }, now);
    if (isFirstPass && !isKnown && message !== null) rememberNews(state.delivery, { identity, rule, message }, now);
    else effects.push(...reportOrRemember(state.delivery, { identity, rule, message, isQuiet: !isOffline }, now));
  }
  return effects;
}

/**
 * True if the cluster is offline. Otherwise, schedules a check for the time when it would be. `skipsGrace` skips the extra
 * interval that agents get after Signalman starts.
 */
function isOfflineAt(
  { clusterWatch }: CoreState,
  { cluster, skipsGrace }: { cluster: ClusterRecord; skipsGrace: boolean },
  now: number,
): boolean {
  const { lastSeenMs, checkinIntervalMs } = cluster;
  if (lastSeenMs === 0) return false;
  const silentMs = lastSeenMs + clusterWatch.aheadMs + silenceMaxMs(cluster);
  const atMs = skipsGrace ? silentMs : Math.max(silentMs, clusterWatch.syncedMs + checkinIntervalMs);
  if (atMs <= now) return true;
  clusterWatch.dueMs = Math.min(clusterWatch.dueMs, atMs);
  return false;
}

/**
 * Records that the destination watches this namespace's clusters, and returns whether it did before. Clusters that are offline at
 * first sight are remembered but not reported.
 */
function markSeen(state: CoreState, { rules, namespace, open }: Omit<ClustersToReport, "clusters">, now: number): boolean {
  const [rule] = rules;
  if (rule === undefined) return true;
  const identity = { ...clusterIdentity(rule, { namespace, name: "" }), subject: watchSubject };
  open.add(streamKey(identity));
  const isKnown = state.delivery.streams.has(streamKey(identity));
  const stream = openStream(state.delivery, identity);
  takeRule(state.delivery, { stream, rule }, now);
  if (!isKnown) markUnsaved(state.delivery, stream, { isUrgent: false, now });
  return isKnown;
}

/**
 * Handles the streams that lost their rule or cluster. If the rule is suspended or gone, the receiver's position is kept as for
 * GitRepos: otherwise a cluster that came back meanwhile would stay offline for the receiver. If the cluster is gone, the
 * position is kept for a day, because the cluster may be registered again under its name.
 */
function leaveOthers(
  state: CoreState,
  { open, clusters }: { open: ReadonlySet<string>; clusters: ReadonlyMap<string, readonly ClusterRecord[]> },
  now: number,
): void {
  let gone = 0;
  for (const stream of state.delivery.streams.values()) {
    const { identity, key, front, queue } = stream;
    if (!isOfCluster(identity) || isCleanup(identity) || open.has(key)) continue;
    const there = clusters.get(identity.gitRepoNamespace) ?? [];
    const isWatch = identity.subject === watchSubject;
    const isThere = isWatch ? there.length > 0 : there.some((it) => clusterSubject(it) === identity.subject);
    if (isThere) {
      const isMuted = rulesFor(state, identity).some((it) => it.suspended);
      orphan(state.delivery, { stream, reason: isMuted ? "muted" : "unreported" }, now);
      continue;
    }
    if (!isWatch) gone += 1;
    const isForgotten = isWatch || (gone > limits.newsStreamsMax && queue.length === 0);
    if (!isForgotten) leaveGone(state, stream, now);
    else if (front.phase !== "sending") closeStream(state.delivery, stream, now);
  }
}

/** Orphans a deleted cluster's stream. Under `every` its queue is still sent; after a restart the rule is set only here. */
function leaveGone(state: CoreState, stream: StreamState, now: number): void {
  const rule = rulesFor(state, stream.identity).find((it) => it.target === stream.queue[0]?.target);
  if (rule !== undefined) finishByRule(stream, rule);
  const sendsQueue = rule?.order === "every" && !rule.suspended;
  orphan(state.delivery, { stream, reason: sendsQueue ? "vacant" : "unreported" }, now);
}

/** The rules of the stream's destination, in each target. */
function rulesFor({ notifications }: CoreState, identity: StreamIdentity): readonly Rule[] {
  const rules = notifications.resolution.clusterRulesOf(identity.gitRepoNamespace);
  return rules.filter((it) => asksForClusters(it) && isRuleOf(it, { ...identity, target: it.target }));
}

/** The subject of a stream that only records that its destination has asked for clusters. */
const watchSubject = "clusters";

/** True for streams about clusters, which belong to no GitRepo. */
export function isOfCluster({ gitRepoName }: StreamIdentity): boolean {
  return gitRepoName === "";
}

function asksForClusters(rule: Rule): boolean {
  return clusterEvents.some((it) => mayAskFor(rule, { type: it }));
}

function nameOf({ notification, destination }: Rule): string {
  return [notification.kind, notification.namespace, notification.name, destination].join("/");
}

function messageOf(
  { stagings, notifications }: CoreState,
  { rule, cluster, event }: { rule: Rule; cluster: ClusterRecord; event: EventType },
  now: number,
): Message {
  const { namespace, displayName } = cluster;
  const named = { namespace, name: displayName };
  const { target } = rule;
  const stages = [
    stageOf({ target, cluster: stagings.clustersBy(notifications.resolution.stageSourcesOf(namespace)).of(cluster) }),
  ];
  return composeNews(
    { event, target, stages, gitRepo: null, key: null, startedMs: cluster.lastSeenMs, cluster: named, failure: "" },
    now,
  );
}
