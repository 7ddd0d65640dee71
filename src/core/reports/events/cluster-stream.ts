import type { DeliveryEffect } from "../../delivery/stream/effect.ts";
import { lacksPage } from "../../delivery/stream/alerted.ts";
import { forgetPositions } from "../../delivery/stream/received.ts";
import { type StreamIdentity, type StreamState, streamKey } from "../../delivery/stream/stream.ts";
import { isPager } from "../../destination/receiver.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import { appData } from "../../message/app-news.ts";
import { asksFor, mayAskFor } from "../../message/asks-for.ts";
import { composeNews } from "../../message/compose-news.ts";
import { eventDocument } from "../../message/event-document.ts";
import type { Message } from "../../message/message.ts";
import { type EventType, type Rule, sendingEvery } from "../../notification/rule.ts";
import type { CoreState } from "../../state/core-state.ts";
import { type ReportedApp, stageOfCluster } from "./cluster-apps.ts";
import { lastTold, rememberNews, reportNews } from "./news.ts";
import { type Hearing, togetherMs } from "./silences.ts";

// The messages of one cluster's stream. cluster-news.ts decides which streams there are.

/** Each silent cluster stores its message, and there may be a thousand. */
const listedMax = 20;

interface ClusterStream {
  readonly identity: StreamIdentity;
  readonly rule: Rule;
}

interface Silence extends ClusterStream {
  readonly hearing: Hearing;
  /** The cluster's apps that the receiver reports. */
  readonly apps: readonly ReportedApp[];
  /** True if the receiver is new. A cluster that is silent at first sight is remembered but not reported. */
  readonly isFirstPass: boolean;
}

/** True if the receiver knows that the cluster is silent, or is about to. */
export function knowsSilence(stream: StreamState | undefined): boolean {
  return stream !== undefined && lastTold(stream)?.event === "ClusterOffline";
}

/** True if the silence is news to the receiver. */
export function isNewSilence(stream: StreamState | undefined, rule: Rule): boolean {
  return stream === undefined || !knowsSilence(stream) || lacksPage(stream, rule);
}

/** A cluster that was named early is only late, although it has not checked in since. */
export function isBack({ state, heardMs }: Hearing, stream: StreamState | undefined): boolean {
  return state === "heard" || (state === "late" && heardMs > (stream?.sharedAlert?.openedMs ?? -Infinity));
}

export function reportSilence(state: CoreState, silence: Silence, now: number): DeliveryEffect[] {
  const { identity, hearing, apps, isFirstPass } = silence;
  const { cluster, heardMs } = hearing;
  const known = state.delivery.streams.get(streamKey(identity));
  const message = composeClusterMessage(state, { rule: silence.rule, cluster, event: "ClusterOffline", apps }, now);
  const rule = inOrder(withFilterOfApps(silence.rule, message, apps));
  if (known === undefined && (isFirstPass || asksFor(rule, message).kind === "no")) {
    // A silence that the filter rejects is not remembered, so it is reported if a label or an edit lets it pass later.
    const wantsReturn = asksFor(rule, { ...message, event: "ClusterOnline" }).kind !== "no";
    if (isFirstPass || wantsReturn) rememberNews(state.delivery, { identity, rule, message }, now);
    return [];
  }
  if (known !== undefined && lacksPage(known, rule)) forgetPositions(known);
  const likeness = { facts: [], sinceMs: heardMs, togetherMs: togetherMs(cluster) };
  return reportNews(state.delivery, { identity, rule, message, isQuiet: false, likeness }, now).effects;
}

/** The likeness of a message that begins no trouble is not compared. */
const noLikeness = { facts: [], sinceMs: 0, togetherMs: 0 };

/** Reports that the cluster is back or has left. Without a message, the stream only gets its present rule. */
export function reportEnd(
  { delivery }: CoreState,
  { identity, rule: written, message }: ClusterStream & { readonly message: Message | null },
  now: number,
): DeliveryEffect[] {
  const known = delivery.streams.get(streamKey(identity));
  const wasSent = known !== undefined && knowsSilence(known) && (known.sequence > 0 || known.queue.length > 0);
  // The cluster's labels may have changed since `when` accepted its silence.
  const passes = wasSent && message !== null && (isPager(written.config) || mayAskFor(written, { type: message.event }));
  const rule = inOrder(passes ? { ...written, when: null } : written);
  return reportNews(delivery, { identity, rule, message, isQuiet: true, likeness: noLikeness }, now).effects;
}

/** A pager pages nobody for a key that is still open, so no silence may replace the resolve of the last one. */
function inOrder(rule: Rule): Rule {
  return isPager(rule.config) ? sendingEvery(rule) : rule;
}

/**
 * The rule without its `when`, if the filter of one of the cluster's apps accepts the message for that app. The rule's own filter
 * may need an app, or an override may have replaced it.
 */
export function withFilterOfApps(own: Rule, message: Message, apps: readonly ReportedApp[]): Rule {
  if (asksFor(own, message).kind === "yes") return own;
  const document = eventDocument(message, own.installation);
  const accepts = ({ app, rule: { events, when } }: ReportedApp) =>
    events.has(message.event) &&
    (when === null || when.ask({ ...document, ...appData({ listed: [app], count: 1 }) }).kind === "yes");
  return apps.some(accepts) ? { ...own, when: null } : own;
}

interface ClusterNews {
  readonly rule: Rule;
  readonly cluster: ClusterRecord;
  readonly event: EventType;
  readonly apps?: readonly ReportedApp[];
}

export function composeClusterMessage(state: CoreState, { rule, cluster, event, apps }: ClusterNews, now: number): Message {
  const { target } = rule;
  const names = apps && [...new Set(apps.map((it) => it.app.name))].sort();
  const listed = names && { apps: names.slice(0, listedMax), appCount: names.length };
  const named = { namespace: cluster.namespace, name: cluster.displayName, ...listed };
  const stages = [stageOfCluster(state, cluster, { target })];
  return composeNews(
    { event, target, stages, gitRepo: null, key: null, startedMs: cluster.lastSeenMs, cluster: named, failure: "" },
    now,
  );
}
