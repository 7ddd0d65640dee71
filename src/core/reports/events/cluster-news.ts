import { stageOf } from "../../app/stage.ts";
import { finishByRule } from "../../delivery/stream/attachment.ts";
import { isCleanup } from "../../delivery/stream/cleanup-identity.ts";
import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { closeStream, markUnsaved, openStream } from "../../delivery/stream/state.ts";
import { type StreamIdentity, type StreamState, streamKey } from "../../delivery/stream/stream.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { mayAskFor } from "../../message/asks-for.ts";
import { composeNews } from "../../message/compose-news.ts";
import type { Message, MessageCluster } from "../../message/message.ts";
import { joinsOfNews } from "../../notification/presets/joins.ts";
import { type EventType, type Rule, sendingEvery } from "../../notification/rule.ts";
import { clusterEvents } from "../../notification/schema/destination-events.ts";
import type { AppsByGitRepo, Departure } from "../../state/cluster-watch.ts";
import type { CoreState } from "../../state/core-state.ts";
import { isRuleOf } from "../../state/rule-for-deleted-git-repo.ts";
import type { Stage } from "../../verdict/stage.ts";
import { orphan } from "../commits/orphan.ts";
import { findingApps, reportedApps } from "./cluster-apps.ts";
import { clusterIdentity, clusterNameIn } from "./news-identity.ts";
import { lastTold, rememberNews, reportNews, reportOrRemember, takeRule } from "./news.ts";
import { type Hearing, allowedSilences, togetherMs } from "./silences.ts";

interface Checked {
  /** The registered clusters, by namespace. */
  readonly workspaces: ReadonlyMap<string, readonly Hearing[]>;
  readonly departures: readonly Departure[];
}

/**
 * Reports the clusters that are silent, are back, or have left. A Notification covers the Clusters of its namespace, and a
 * ClusterNotification all (`clusterRulesOf`).
 */
export function reportClusters(state: CoreState, { workspaces, departures }: Checked, now: number): DeliveryEffect[] {
  const pass = { open: new Set<string>(), appsOn: findingApps(state, now) };
  const effects = departures.flatMap((it) => reportDeparture(state, it, now));
  for (const [namespace, hearings] of workspaces)
    for (const rules of destinationsIn(state, namespace))
      effects.push(...reportToRules(state, { ...pass, rules, hearings }, now));
  return [...effects, ...leaveOthers(state, { open: pass.open, workspaces }, now)];
}

/** For each destination that asks for clusters, its rules in all targets. */
function destinationsIn({ notifications }: CoreState, namespace: string): readonly (readonly Rule[])[] {
  const rules = notifications.resolution.clusterRulesOf(namespace).filter((it) => !it.suspended && asksForClusters(it));
  return [...Map.groupBy(rules, nameOf).values()];
}

function ruleOn({ clusterClaims, inventory }: CoreState, { rules, cluster }: Claimed, now: number): Rule | undefined {
  return rules.find((it) => it.target === clusterClaims.targetOf(it.targets, { cluster, inventory }, now));
}

interface Claimed {
  readonly rules: readonly Rule[];
  readonly cluster: ClusterRecord;
}

interface ClustersToReport extends Pick<Claimed, "rules"> {
  /** Never empty. */
  readonly hearings: readonly Hearing[];
  readonly appsOn: (cluster: ClusterRecord) => AppsByGitRepo;
  /** Keys of the streams that have a cluster and a rule. */
  readonly open: Set<string>;
}

function reportToRules(state: CoreState, toReport: ClustersToReport, now: number): DeliveryEffect[] {
  const { rules, hearings, open, appsOn } = toReport;
  const [{ targets: own }] = rules as [Rule];
  const effects: DeliveryEffect[] = [];
  const isFirstPass = !markSeen(state, toReport, now);
  const allowed = allowedSilences(state, { hearings, own }, now);
  let count = 0;
  for (const hearing of hearings) {
    const { cluster, heardMs } = hearing;
    const rule = ruleOn(state, { rules, cluster }, now);
    if (rule === undefined) continue;
    const identity = clusterIdentity(rule, cluster);
    const known = state.delivery.streams.get(streamKey(identity));
    open.add(streamKey(identity));
    // Whoever lists the events wants each cluster.
    const isAllowed = rule.hasPresetEvents === true && allowed.has(hearing);
    const isSilent = !isAllowed && (isSilentFor(rule, hearing) || (isFirstPass && hearing.state === "unproven"));
    if (known === undefined && (!isSilent || count >= limits.newsStreamsMax)) continue;
    count += 1;
    const isNewlySilent = isSilent && (known === undefined || lastTold(known)?.event !== "ClusterOffline");
    const ofReturn = isBack(hearing, known) ? messageOf(state, { rule, cluster, event: "ClusterOnline", apps: null }, now) : null;
    const message = isNewlySilent ? silenceOf(state, { rule, cluster, apps: appsOn(cluster) }, now) : ofReturn;
    const likeness = { facts: [], sinceMs: heardMs, togetherMs: togetherMs(cluster) };
    if (isFirstPass && known === undefined && message !== null) rememberNews(state.delivery, { identity, rule, message }, now);
    else effects.push(...reportOrRemember(state.delivery, { identity, rule, message, isQuiet: !isSilent, likeness }, now));
  }
  return effects;
}

/** A cluster that was named early is only late, although it has not checked in since. */
function isBack({ state, heardMs }: Hearing, stream: StreamState | undefined): boolean {
  return state === "heard" || (state === "late" && heardMs > (stream?.sharedAlert?.openedMs ?? -Infinity));
}

/** Only a joined message gains from naming a cluster early. */
function isSilentFor(rule: Rule, { state, isEarly }: Hearing): boolean {
  return state === "silent" && (isEarly !== true || joinsOfNews(rule) !== undefined);
}

/** null if the cluster has only the apps of others, and the destination has not listed the event. */
function silenceOf(
  state: CoreState,
  { rule, cluster, apps: all }: Departure & { readonly rule: Rule },
  now: number,
): Message | null {
  const apps = reportedApps(state, { rule, apps: all });
  return apps === null && rule.hasPresetEvents === true
    ? null
    : messageOf(state, { rule, cluster, event: "ClusterOffline", apps }, now);
}

/** The likeness of a message that begins no trouble is not compared. */
const noLikeness = { facts: [], sinceMs: 0, togetherMs: 0 };

/** Reports a cluster that has left with apps, or whose silence was reported. */
function reportDeparture(state: CoreState, { cluster, apps: all }: Departure, now: number): DeliveryEffect[] {
  return destinationsIn(state, cluster.namespace).flatMap((rules) => {
    const rule = ruleOn(state, { rules, cluster }, now);
    if (rule === undefined || !rule.events.has("ClusterRemoved")) return [];
    const identity = clusterIdentity(rule, cluster);
    const apps = reportedApps(state, { rule, apps: all });
    if (!apps?.appCount && !state.delivery.streams.has(streamKey(identity))) return [];
    const message = messageOf(state, { rule, cluster, event: "ClusterRemoved", apps }, now);
    return reportNews(state.delivery, { identity, rule, message, isQuiet: true, likeness: noLikeness }, now).effects;
  });
}

/**
 * Records that the destination watches this namespace's clusters, and returns whether it did before. Clusters that are silent at
 * first sight are remembered but not reported.
 */
function markSeen(state: CoreState, { rules, hearings, open }: ClustersToReport, now: number): boolean {
  const [[rule], [{ cluster }]] = [rules as [Rule], hearings as [Hearing]];
  const identity = { ...clusterIdentity(rule, cluster), subject: watchSubject };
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
  { open, workspaces }: Pick<Checked, "workspaces"> & { open: ReadonlySet<string> },
  now: number,
): DeliveryEffect[] {
  const effects: DeliveryEffect[] = [];
  let gone = 0;
  for (const stream of state.delivery.streams.values()) {
    const { identity, key, front, queue } = stream;
    if (!isOfCluster(identity) || isCleanup(identity) || open.has(key)) continue;
    const isWatch = identity.subject === watchSubject;
    const cluster = isWatch ? null : state.inventory.cluster(identity.gitRepoNamespace, clusterNameIn(identity));
    if (isWatch ? workspaces.has(identity.gitRepoNamespace) : cluster !== null && cluster.deleting !== true) {
      const isMuted = rulesFor(state, identity).some((it) => it.suspended);
      orphan(state.delivery, { stream, reason: isMuted ? "muted" : "unreported" }, now);
      continue;
    }
    if (!isWatch) gone += 1;
    const isForgotten = isWatch || (gone > limits.newsStreamsMax && queue.length === 0);
    if (!isForgotten) effects.push(...endUnseen(state, stream, now));
    if (!isForgotten) leaveGone(state, stream, now);
    else if (front.phase !== "sending") closeStream(state.delivery, stream, now);
  }
  return effects;
}

/** Ends the alert of a cluster that was deleted while no process watched. Only its name in Fleet is known. */
function endUnseen(state: CoreState, { identity, sharedAlert }: StreamState, now: number): DeliveryEffect[] {
  const rule = sharedAlert && rulesFor(state, identity).findLast((it) => !it.suspended);
  if (rule === undefined) return [];
  const cluster = { namespace: identity.gitRepoNamespace, name: clusterNameIn(identity) };
  const content = { target: rule.target, gitRepo: null, key: null, startedMs: now, cluster, failure: "" };
  const message = composeNews({ ...content, event: "ClusterRemoved" }, now);
  return reportNews(state.delivery, { identity, rule, message, isQuiet: true, likeness: noLikeness }, now).effects;
}

/** Orphans a deleted cluster's stream. Its queue is still sent if that stays true; after a restart the rule is set only here. */
function leaveGone(state: CoreState, stream: StreamState, now: number): void {
  const written = rulesFor(state, stream.identity).find((it) => it.target === stream.queue[0]?.target);
  const saysGone = stream.queue.at(-1)?.event === "ClusterRemoved";
  const rule = written && (saysGone || joinsOfNews(written) !== undefined ? sendingEvery(written) : written);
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

export function stageOfCluster({ stagings, notifications }: CoreState, cluster: ClusterRecord, target = ""): Stage {
  const sources = notifications.resolution.stageSourcesOf(cluster.namespace);
  return stageOf({ target, cluster: stagings.clustersBy(sources).of(cluster) });
}

interface ClusterNews {
  readonly rule: Rule;
  readonly cluster: ClusterRecord;
  readonly event: EventType;
  readonly apps: Pick<MessageCluster, "apps" | "appCount"> | null;
}

function messageOf(state: CoreState, { rule: { target }, cluster, event, apps }: ClusterNews, now: number): Message {
  const named = { namespace: cluster.namespace, name: cluster.displayName, ...apps };
  const stages = [stageOfCluster(state, cluster, target)];
  return composeNews(
    { event, target, stages, gitRepo: null, key: null, startedMs: cluster.lastSeenMs, cluster: named, failure: "" },
    now,
  );
}
