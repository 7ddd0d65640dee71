import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { needsToPage } from "../../delivery/stream/alerted-receivers.ts";
import { clearPositions } from "../../delivery/stream/received.ts";
import { type StreamIdentity, type StreamState, toStreamKey } from "../../delivery/stream/stream.ts";
import { isPager } from "../../destination/receiver.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import { buildAppData } from "../../message/app-update.ts";
import { evaluateRuleFilter, mayAcceptEvent } from "../../message/rule-filter.ts";
import { composeEventMessage } from "../../message/compose-event.ts";
import { buildFilterData } from "../../message/event-document.ts";
import type { Message } from "../../message/message.ts";
import { type EventType, type Rule, withOrderEvery } from "../../notification/rule.ts";
import type { CoreState } from "../../state/core-state.ts";
import { type RoutedApp, getClusterStage } from "./cluster-apps.ts";
import { getLastReported, recordUnsentEvent, reportEvent } from "./report-event.ts";
import { type ClusterLiveness, getOutageWindowMs } from "./liveness.ts";

// The messages of one cluster's stream. cluster-events.ts decides which streams exist.

/** The most apps that a message names. Each offline cluster stores its message, and there may be a thousand clusters. */
const listedMax = 20;

interface ClusterStream {
  readonly identity: StreamIdentity;
  readonly rule: Rule;
}

interface OfflineCluster extends ClusterStream {
  readonly status: ClusterLiveness;
  /** The cluster's apps that the receiver reports. */
  readonly apps: readonly RoutedApp[];
  /** True if the receiver is new. A cluster that is already offline at the first check is recorded but not reported. */
  readonly isFirstCheck: boolean;
}

/** True if the receiver has been notified that the cluster is offline, or is about to be. */
export function isReportedOffline(stream: StreamState | undefined): boolean {
  return stream !== undefined && getLastReported(stream)?.event === "ClusterOffline";
}

export function shouldReportOffline(stream: StreamState | undefined, rule: Rule): boolean {
  return stream === undefined || !isReportedOffline(stream) || needsToPage(stream, rule);
}

/**
 * True if the cluster has checked in again. A cluster that was reported early (`ClusterLiveness.isEarly`) can have the state
 * "late" without a new check-in. So a late cluster is back only if it has checked in since its shared alert opened.
 */
export function isBackOnline({ state, lastCheckinMs }: ClusterLiveness, stream: StreamState | undefined): boolean {
  if (stream !== undefined && isReportedOffline(stream)) {
    // A longer check-in interval changes the state too, without a check-in. The margin covers one that crossed the report.
    const reportedMs = stream.queue.at(-1)?.createdMs ?? stream.lastSentMs;
    if (lastCheckinMs < reportedMs - limits.checkinLateMs) return false;
  }
  return state === "online" || (state === "late" && lastCheckinMs > (stream?.sharedAlert?.openedMs ?? -Infinity));
}

export function reportClusterOffline(state: CoreState, offline: OfflineCluster, now: number): DeliveryEffect[] {
  const { identity, status, apps, isFirstCheck } = offline;
  const { cluster, lastCheckinMs } = status;
  const existing = state.delivery.streams.get(toStreamKey(identity));
  const message = composeClusterMessage(state, { rule: offline.rule, cluster, event: "ClusterOffline", apps }, now);
  const rule = keepPagerOrder(applyAppFilters(offline.rule, message, apps));
  if (existing === undefined && (isFirstCheck || evaluateRuleFilter(rule, message).kind === "no")) {
    // An offline event that the filter rejects is not recorded, so it is reported if a label or an edit lets it pass later.
    const wantsReturn = evaluateRuleFilter(rule, { ...message, event: "ClusterOnline" }).kind !== "no";
    if (isFirstCheck || wantsReturn) recordUnsentEvent(state.delivery, { identity, rule, message }, now);
    return [];
  }
  // The destination has become a pager. Clear what it has received, so that the event is sent again.
  if (existing !== undefined && needsToPage(existing, rule)) clearPositions(existing);
  const joinCriteria = { facts: [], sinceMs: lastCheckinMs, windowMs: getOutageWindowMs(cluster) };
  return reportEvent(state.delivery, { identity, rule, message, isNormal: false, joinCriteria }, now).effects;
}

/** Join criteria are compared only for a message that begins a problem. */
const noJoinCriteria = { facts: [], sinceMs: 0, windowMs: 0 };

/** Reports that the cluster is back or was removed. Without a message, only the stream's rule is updated. */
export function reportOfflineEnd(
  { delivery }: CoreState,
  { identity, rule: configured, message }: ClusterStream & { readonly message: Message | null },
  now: number,
): DeliveryEffect[] {
  const existing = delivery.streams.get(toStreamKey(identity));
  // An event that was only recorded (`recordUnsentEvent`) has no sequence number, and is not in the queue.
  const wasSent = existing !== undefined && isReportedOffline(existing) && (existing.sequence > 0 || existing.queue.length > 0);
  // The cluster's labels may have changed since `when` accepted its offline event, so `when` must not block the resolve.
  const skipsFilter =
    wasSent && message !== null && (isPager(configured.config) || mayAcceptEvent(configured, { type: message.event }));
  const rule = keepPagerOrder(skipsFilter ? { ...configured, when: null } : configured);
  return reportEvent(delivery, { identity, rule, message, isNormal: true, joinCriteria: noJoinCriteria }, now).effects;
}

/** A pager does not page for a key that is still open, so an offline event must not replace the resolve of the last one. */
function keepPagerOrder(rule: Rule): Rule {
  return isPager(rule.config) ? withOrderEvery(rule) : rule;
}

/**
 * The rule without its `when`, if the filter of one of the cluster's apps accepts the message for that app. The rule's own filter
 * may need an app, or an override may have replaced it.
 */
export function applyAppFilters(rule: Rule, message: Message, apps: readonly RoutedApp[]): Rule {
  if (evaluateRuleFilter(rule, message).kind === "yes") return rule;
  const document = buildFilterData(message, rule.installation);
  const accepts = ({ app, rule: { events, when } }: RoutedApp) =>
    events.has(message.event) &&
    (when === null || when.evaluate({ ...document, ...buildAppData({ listed: [app], count: 1 }) }).kind === "yes");
  return apps.some(accepts) ? { ...rule, when: null } : rule;
}

interface ClusterEvent {
  readonly rule: Rule;
  readonly cluster: ClusterRecord;
  readonly event: EventType;
  readonly apps?: readonly RoutedApp[];
}

export function composeClusterMessage(state: CoreState, { rule, cluster, event, apps }: ClusterEvent, now: number): Message {
  const { target } = rule;
  const names = apps && [...new Set(apps.map((it) => it.app.name))].sort();
  const listed = names && { apps: names.slice(0, listedMax), appCount: names.length };
  const named = { namespace: cluster.namespace, name: cluster.displayName, ...listed };
  const stages = [getClusterStage(state, cluster, { target })];
  return composeEventMessage(
    { event, target, stages, gitRepo: null, key: null, startedMs: cluster.lastSeenMs, cluster: named, failure: "" },
    now,
  );
}
