import { type AlertedReceiver, forgetAlerted, noteAlerted, receiverKey, receiverOf } from "../delivery/stream/alerted.ts";
import { finishByRule, followRule } from "../delivery/stream/attachment.ts";
import { alertCleanupIdentityOf, isAlertCleanup } from "../delivery/stream/cleanup-identity.ts";
import { beginOrphanhood } from "../delivery/stream/orphanhood.ts";
import { append } from "../delivery/stream/queue.ts";
import { type DeliveryState, addStream, markUnsaved } from "../delivery/stream/state.ts";
import { type StreamState, newStream, streamKey } from "../delivery/stream/stream.ts";
import { adoptThread } from "../delivery/stream/thread.ts";
import { isWebhook } from "../destination/kinds.ts";
import type { Message } from "../message/message.ts";
import { isFailure } from "../message/webhook/webhook-thread.ts";
import type { Rule } from "../notification/rule.ts";
import { parseNotification } from "../notification/schema/parse-notification.ts";
import { apiVersion } from "../notification/schema/schema.ts";
import type { CoreEffect } from "../state/core-effect.ts";
import type { CoreState } from "../state/core-state.ts";
import { keyOf } from "../state/notification-set.ts";
import { isRuleOf } from "../state/rule-for-deleted-git-repo.ts";
import { escalationsMax } from "../app/extent.ts";

// An override can give a stream another receiver while an alert is open. The former receiver would then wait for ever. So a stream
// remembers who got its failure, and each former receiver gets a copy of the end. The copy has a cleanup stream of its own, so that
// neither receiver can delay the other.

/** Remembers the receiver of a failure that has arrived, or may have. `effects` are those of the send's outcome. */
export function noteAlerts({ delivery }: CoreState, effects: readonly CoreEffect[], now: number): void {
  for (const note of effects.flatMap((it) => (it.kind === "note" ? it.note : []))) {
    if (note.kind !== "delivered" && note.kind !== "unknown") continue;
    const stream = delivery.streams.get(note.stream);
    if (stream !== undefined && isFailure(note.message) && !isEnd(note.message))
      remember(delivery, { stream, rule: note.rule }, now);
  }
}

/** Copies each end that is being sent, for the former receivers of its stream. */
export function endFormerAlerts(state: CoreState, effects: readonly CoreEffect[], now: number): void {
  for (const { stream: key, message, rule } of effects.flatMap((it) => (it.kind === "send" ? (it.send.parts ?? it.send) : []))) {
    const stream = state.delivery.streams.get(key);
    if (stream?.alerted !== undefined && isEnd(message) && !isAlertCleanup(stream.identity))
      copyEnds(state, { stream, rule }, now);
  }
}

/** 0.4.0 did not store who got a failure. So before a Notification changes, its present receivers are taken for them. */
export function assumeAlerted({ delivery }: CoreState, now: number): void {
  for (const stream of delivery.streams.values()) {
    const { rule, alerted, hasOpenFailure, acknowledged, queue } = stream;
    const isOpen = queue.length === 0 && (hasOpenFailure || acknowledged?.event === "ClusterOffline");
    if (isOpen && rule !== null && alerted === undefined) remember(delivery, { stream, rule }, now);
  }
}

/** Gives a cleanup stream its rule after a restart, or after the default has changed. */
export function renewFormerRule(state: CoreState, cleanup: StreamState): void {
  const [receiver] = cleanup.alerted ?? [];
  if (receiver !== undefined) finishByRule(cleanup, formerRule(state, cleanup, receiver) ?? null);
}

interface Sending {
  readonly stream: StreamState;
  readonly rule: Rule;
}

function isEnd({ endsFailure, event }: Message): boolean {
  return endsFailure === true || event === "ClusterOnline";
}

function remember(delivery: DeliveryState, { stream, rule }: Sending, now: number): void {
  // A failed status stays true of its commit, so it waits for no end.
  if (!isWebhook(rule.config) || rule.config.perCommit === true) return;
  noteAlerted(stream, { ...receiverOf(rule), thread: stream.thread ?? undefined });
  markUnsaved(delivery, stream, { isUrgent: false, now });
}

function copyEnds(state: CoreState, { stream, rule }: Sending, now: number): void {
  // An alert with several keys has as many ends in a row.
  const ends = stream.queue.slice(0, 1 + escalationsMax).filter(isEnd);
  const served = new Set([addressOf(rule)]);
  for (const receiver of stream.alerted ?? []) {
    const former = receiverKey(receiver) === receiverKey(receiverOf(rule)) ? undefined : formerRule(state, stream, receiver);
    if (former === undefined || served.has(addressOf(former))) continue;
    served.add(addressOf(former));
    const cleanup = openCleanup(state.delivery, { stream, rule: former, receiver }, now);
    // The copy keeps its sequence number, which follows that of the failure.
    for (const end of ends) if (former.events.has(end.event)) append(cleanup, { ...end, id: "" });
    state.delivery.active.add(cleanup);
    markUnsaved(state.delivery, cleanup, { isUrgent: true, now });
  }
  forgetAlerted(stream);
}

/** What tells two receivers apart. A pager has one URL for all its services, and a key for each. */
function addressOf({ config }: Rule): string {
  return isWebhook(config) ? JSON.stringify([config.urlSecret ?? config.url, config.query, config.channel, config.auth]) : "";
}

function openCleanup(
  state: DeliveryState,
  { stream, rule, receiver }: Sending & { receiver: AlertedReceiver },
  now: number,
): StreamState {
  const delivery = state.deliveryOf.get(stream.key);
  if (delivery === undefined) throw new Error(`stream ${stream.key} is not in any Delivery`);
  const identity = alertCleanupIdentityOf(stream.identity, receiverKey(receiver));
  const known = state.streams.get(streamKey(identity));
  const cleanup = known ?? newStream(identity);
  // Both streams are in one Delivery, so the write that forgets the receiver also stores its copy.
  if (known === undefined) addStream(state, cleanup, delivery);
  followRule(cleanup, rule);
  noteAlerted(cleanup, receiver);
  adoptThread(cleanup, { thread: receiver.thread ?? null });
  // A vacant stream sends its queue, and is then forgotten.
  beginOrphanhood(cleanup, "vacant", now);
  return cleanup;
}

/** Applies the remembered overrides to the present default. They get no more of its secrets or grants than a Notification would. */
function formerRule(
  { notifications: { resolution } }: CoreState,
  stream: StreamState,
  receiver: AlertedReceiver,
): Rule | undefined {
  const { notification, gitRepoNamespace: namespace, gitRepoName: name } = stream.identity;
  const [end] = stream.queue;
  const top = resolution.levels.in(namespace).filter((it) => !receiver.isAdded && keyOf(it.identity) === keyOf(notification));
  const overrides = receiver.overrides.flatMap((it, index) => {
    // Of two overrides, the first was the workspace's. `rulesUnder` asks only whether a level selects all GitRepos or some.
    const selection = index === 0 ? {} : { gitRepos: { names: ["some"] } };
    const spec = { overrides: notification.name, ...selection, destinations: [it.written] };
    const parsed = parseNotification({ apiVersion, kind: "Notification", metadata: { namespace, name: it.name }, spec });
    return parsed.kind === "valid" ? parsed.notification : [];
  });
  if (end === undefined || overrides.length < receiver.overrides.length) return undefined;
  const gitRepo = { ...end.gitRepo, namespace, name, labels: {} };
  const { rules } = resolution.rulesUnder([...top, ...overrides], gitRepo);
  // A target that only an override had is gone with it.
  const [rule] = [end.target, ""].flatMap((target) => rules.filter((it) => isRuleOf(it, { ...stream.identity, target })));
  return rule !== undefined && isWebhook(rule.config) ? { ...rule, order: "every" } : undefined;
}
