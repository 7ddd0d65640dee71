import { escalationsMax } from "../app/extent.ts";
import { findAlertSuccessor, transferReceivers } from "../delivery/sending/alert-resolves.ts";
import type { HeadMessage } from "../delivery/sending/joining.ts";
import {
  type AlertedReceiver,
  clearAlertedReceivers,
  isResolveMessage,
  getReceiverLevelsKey,
  addAlertedReceiver,
  getAlertedReceiverKey,
  buildAlertedReceiver,
} from "../delivery/stream/alerted-receivers.ts";
import { setOrphanRule, attachRule } from "../delivery/stream/attachment.ts";
import { toAlertCleanupIdentity, isAlertCleanupStream } from "../delivery/stream/cleanup-identity.ts";
import { markOrphaned } from "../delivery/stream/orphan-state.ts";
import { appendMessage } from "../delivery/stream/queue.ts";
import { type DeliveryState, addStream, markUnsaved } from "../delivery/stream/state.ts";
import { type StreamState, newStream, toStreamKey } from "../delivery/stream/stream.ts";
import { adoptThread } from "../delivery/stream/thread.ts";
import { isWebhook } from "../destination/kinds.ts";
import { isPager, isSameReceiver } from "../destination/receiver.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { Message } from "../message/message.ts";
import { isFailureMessage } from "../message/webhook/webhook-thread.ts";
import type { Rule } from "../notification/rule.ts";
import type { CoreEffect } from "../state/core-effect.ts";
import type { CoreState } from "../state/core-state.ts";
import { describeReceiver, rebuildPreviousRule, withSecretsHash } from "../state/previous-rule.ts";
import { listNeededSecrets } from "../state/secret-needs.ts";

// Editing a Notification, or a label of a GitRepo or a cluster, can change a stream's receiver while an alert is open. The alert
// at the previous receiver would then never be resolved. So a stream records which receivers got its failure, and each previous
// receiver gets a copy of the resolve. The copy has its own cleanup stream, so that neither receiver can delay the other.

/**
 * Records the receiver of a failure that was or may have been delivered, until the resolve is delivered. `effects` are those of a
 * send's outcome.
 */
export function recordAlertedReceivers(state: CoreState, effects: readonly CoreEffect[], now: number): void {
  for (const note of effects.flatMap((it) => (it.kind === "note" ? it.note : []))) {
    if (note.kind !== "delivered" && note.kind !== "unknown") continue;
    const stream = state.delivery.streams.get(note.stream);
    if (stream === undefined) continue;
    if (isResolveMessage(note.message)) {
      // An alert with several keys has one consecutive resolve for each key.
      if (note.kind === "delivered" && !isResolveMessage(stream.queue[0])) clearAlertedReceivers(stream);
    } else if (isFailureMessage(note.message)) {
      const secretsHash = note.kind === "delivered" ? note.secretsHash : undefined;
      recordReceiver(state.delivery, { stream, rule: note.rule, secretsHash }, now);
      // The stream has lost its rule while the failure was in flight.
      if (stream.orphanedFor === "unreported") state.checksAllForOrphans = true;
    }
  }
}

/** Copies each resolve that is being sent, for the previous receivers of its stream. */
export function resolvePreviousAlerts(state: CoreState, effects: readonly CoreEffect[], now: number): void {
  for (const { stream: key, message, rule } of effects.flatMap((it) => (it.kind === "send" ? (it.send.parts ?? it.send) : []))) {
    const stream = state.delivery.streams.get(key);
    if (stream?.alerted !== undefined && isResolveMessage(message) && !isAlertCleanupStream(stream.identity))
      copyResolves(state, { stream, rule, message }, now);
  }
}

/**
 * 0.4.0 did not store the receiver of a failure, and 0.5.0 stored only the overrides. So before a Notification changes, these
 * records are completed from its current receivers.
 */
export function backfillAlertedReceivers({ delivery }: CoreState, now: number): void {
  for (const stream of delivery.streams.values()) {
    const { rule, identity, alerted, hasOpenFailure, acknowledged, queue, sequence } = stream;
    // The failure was sent, and no resolve is queued. A rule with `isPrevious` no longer describes the current receiver.
    const isOpen = sequence > 0 && queue.length === 0 && (hasOpenFailure || acknowledged?.event === "ClusterOffline");
    if (!isOpen || rule === null || rule.isPrevious === true) continue;
    const current = buildAlertedReceiver(rule, identity);
    const hasOnlyOverrides = (it: AlertedReceiver) => (it.pager ?? it.isMessageOnly ?? it.target) === undefined;
    const isIncomplete = (it: AlertedReceiver) => hasOnlyOverrides(it) && isSameValue(it.overrides, current.overrides);
    // A stream without a record always gets one. An existing record is replaced only if that adds the fields of a pager.
    const isUnrecorded = alerted === undefined;
    const needsRecord = isUnrecorded || (current.pager !== undefined && alerted.some(isIncomplete));
    if (!needsRecord) continue;
    const kept = alerted?.filter((it) => !isIncomplete(it));
    clearAlertedReceivers(stream, kept); // Removes all but `kept`.
    recordReceiver(delivery, { stream, rule }, now);
  }
}

/** Gives a cleanup stream its rule after a restart, or after the default has changed. */
export function restoreCleanupRule(state: CoreState, cleanup: StreamState): void {
  const [receiver] = cleanup.alerted ?? [];
  if (receiver !== undefined) setOrphanRule(cleanup, rebuildPreviousRule(state, cleanup, receiver) ?? null);
}

interface SentFailure extends Pick<HeadMessage, "stream" | "rule"> {
  readonly secretsHash?: string | undefined;
}

function recordReceiver(delivery: DeliveryState, { stream, rule, secretsHash }: SentFailure, now: number): void {
  // A failed status remains correct for its commit, so it needs no resolve.
  if (!isWebhook(rule.config) || rule.config.perCommit === true) return;
  addAlertedReceiver(stream, describeReceiver(stream, rule, secretsHash));
  markUnsaved(delivery, stream, { isUrgent: false, now });
}

/**
 * Queues copies of the resolves for each previous receiver, and removes that receiver from `alerted`. The current receiver stays
 * there until it has received the resolve, because it can be replaced before a retry. So does one whose rule cannot be rebuilt.
 */
function copyResolves(state: CoreState, head: HeadMessage, now: number): void {
  const { stream, rule } = head;
  const currentOverridesKey = getReceiverLevelsKey(buildAlertedReceiver(rule, stream.identity));
  const kept: AlertedReceiver[] = [];
  const served: Rule[] = [];
  for (const receiver of stream.alerted ?? []) {
    // If the same overrides configure both receivers, they can differ only because the default or one of those overrides was
    // edited.
    const hasSameOverrides = getReceiverLevelsKey(receiver) === currentOverridesKey;
    // A chat has no alert to resolve. After an edit, nothing is sent to its previous address.
    const countsAsCurrent = hasSameOverrides && receiver.isMessageOnly === true;
    const previous = countsAsCurrent ? rule : rebuildPreviousRule(state, stream, receiver);
    if (previous === undefined || isSameReceiver(previous.config, rule.config)) kept.push(receiver);
    else if (!served.some((it) => isSameReceiver(it.config, previous.config))) {
      served.push(previous);
      // With a `secretsHash`, the copy is sent only if the Secret's values still have that hash. "" never matches.
      const secretsHash = hasSameOverrides && hasMovedSecret(previous, rule) ? (receiver.secretsHash ?? "") : undefined;
      enqueueCopies(state.delivery, { ...head, rule: { ...previous, secretsHash }, receiver }, now);
    }
  }
  clearAlertedReceivers(stream, kept); // Removes all but `kept`.
}

/** True if the destination has a new URL but the same Secret, which may now hold the new receiver's token. */
function hasMovedSecret({ config: previous }: Rule, { config: current }: Rule): boolean {
  if (!isWebhook(previous) || !isWebhook(current)) return false;
  if (isSameValue(previous.urlSecret ?? previous.url, current.urlSecret ?? current.url)) return false;
  const listCredentials = (webhook: typeof previous) => listNeededSecrets({ key: "", webhook: { ...webhook, urlSecret: null } });
  return listCredentials(previous).some((one) => listCredentials(current).some((other) => isSameValue(one, other)));
}

interface ResolveCopy extends HeadMessage {
  readonly receiver: AlertedReceiver;
}

function enqueueCopies(state: DeliveryState, copy: ResolveCopy, now: number): void {
  const { stream, rule, receiver } = copy;
  // The resolves at the head of the queue are copied. An alert has one for its first page, and one for each escalation.
  const resolvesOfAlertMax = 1 + escalationsMax;
  const firstOther = stream.queue.findIndex((it) => !isResolveMessage(it));
  for (const resolve of stream.queue.slice(0, firstOther === -1 ? resolvesOfAlertMax : firstOther)) {
    // Several streams can share one alert at a pager. While another stream (the successor) still has the alert open, the pager
    // gets no copy: the successor takes over the receiver, and resolves the alert later.
    const successor = isPager(rule.config) ? findAlertSuccessor(state, { stream, message: resolve }) : undefined;
    const event = selectResolveEvent(rule, resolve);
    if (successor !== undefined) transferReceivers(state, { receivers: [receiver], successor }, now);
    if (successor !== undefined || event === undefined) continue;
    const cleanup = openCleanupStream(state, copy, now);
    // The copy keeps its sequence number, which follows that of the failure.
    appendMessage(cleanup, { ...resolve, event, id: "" });
    state.active.add(cleanup);
    markUnsaved(state, cleanup, { isUrgent: true, now });
  }
}

/** If a new version fixes the failure, a receiver that subscribes only to recoveries gets AppRecovered. */
function selectResolveEvent({ events }: Rule, { event }: Message): Message["event"] | undefined {
  if (events.has(event)) return event;
  const isFix = event === "AppDeployed" || event === "AppRolledBack";
  return isFix && events.has("AppRecovered") ? "AppRecovered" : undefined;
}

function openCleanupStream(state: DeliveryState, { stream, rule, receiver }: ResolveCopy, now: number): StreamState {
  const delivery = state.deliveryByStream.get(stream.key);
  if (delivery === undefined) throw new Error(`stream ${stream.key} is not in any Delivery`);
  const identity = toAlertCleanupIdentity(stream.identity, getAlertedReceiverKey(receiver));
  const existing = state.streams.get(toStreamKey(identity));
  const cleanup = existing ?? newStream(identity);
  // Both streams are in one Delivery, so the write that removes the receiver also stores its copy.
  if (existing === undefined) addStream(state, cleanup, delivery);
  attachRule(cleanup, rule);
  addAlertedReceiver(cleanup, withSecretsHash(receiver, rule.secretsHash));
  adoptThread(cleanup, { thread: receiver.thread ?? null });
  // A "vacant" stream sends its queue, and is then deleted.
  markOrphaned(cleanup, "vacant", now);
  return cleanup;
}
