import { escalationsMax } from "../app/extent.ts";
import { findHeir, passOnReceivers } from "../delivery/sending/alert-ends.ts";
import type { Part } from "../delivery/sending/joining.ts";
import {
  type AlertedReceiver,
  forgetAlerted,
  isEnd,
  levelsKey,
  noteAlerted,
  receiverKey,
  receiverOf,
} from "../delivery/stream/alerted.ts";
import { finishByRule, followRule } from "../delivery/stream/attachment.ts";
import { alertCleanupIdentityOf, isAlertCleanup } from "../delivery/stream/cleanup-identity.ts";
import { beginOrphanhood } from "../delivery/stream/orphanhood.ts";
import { append } from "../delivery/stream/queue.ts";
import { type DeliveryState, addStream, markUnsaved } from "../delivery/stream/state.ts";
import { type StreamState, newStream, streamKey } from "../delivery/stream/stream.ts";
import { adoptThread } from "../delivery/stream/thread.ts";
import { isWebhook } from "../destination/kinds.ts";
import { isPager, isSameReceiver } from "../destination/receiver.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { Message } from "../message/message.ts";
import { isFailure } from "../message/webhook/webhook-thread.ts";
import type { Rule } from "../notification/rule.ts";
import type { CoreEffect } from "../state/core-effect.ts";
import type { CoreState } from "../state/core-state.ts";
import { describeReceiver, formerRule, withSecretsHash } from "../state/former-rule.ts";
import { secretsOf } from "../state/secret-needs.ts";

// An edit, or a label of a GitRepo or a cluster, can give a stream another receiver while an alert is open. The former receiver
// would then wait for ever. So a stream remembers who got its failure, and each former receiver gets a copy of the end. The copy
// has a cleanup stream of its own, so that neither receiver can delay the other.

/** Remembers the receiver of a failure that has arrived, or may have, until its end has. `effects` are those of a send's outcome. */
export function noteAlerts(state: CoreState, effects: readonly CoreEffect[], now: number): void {
  for (const note of effects.flatMap((it) => (it.kind === "note" ? it.note : []))) {
    if (note.kind !== "delivered" && note.kind !== "unknown") continue;
    const stream = state.delivery.streams.get(note.stream);
    if (stream === undefined) continue;
    if (isEnd(note.message)) {
      // An alert with several keys has as many ends in a row.
      if (note.kind === "delivered" && !isEnd(stream.queue[0])) forgetAlerted(stream);
    } else if (isFailure(note.message)) {
      remember(
        state.delivery,
        { stream, rule: note.rule, secretsHash: note.kind === "delivered" ? note.secretsHash : undefined },
        now,
      );
      // The stream has lost its rule while the failure was in flight.
      if (stream.orphanedFor === "unreported") state.checksAllForOrphans = true;
    }
  }
}

/** Copies each end that is being sent, for the former receivers of its stream. */
export function endFormerAlerts(state: CoreState, effects: readonly CoreEffect[], now: number): void {
  for (const { stream: key, message, rule } of effects.flatMap((it) => (it.kind === "send" ? (it.send.parts ?? it.send) : []))) {
    const stream = state.delivery.streams.get(key);
    if (stream?.alerted !== undefined && isEnd(message) && !isAlertCleanup(stream.identity))
      copyEnds(state, { stream, rule, message }, now);
  }
}

/**
 * 0.4.0 did not store who got a failure, and 0.5.0 stored only the overrides. So before a Notification changes, its present
 * receivers complete these records.
 */
export function assumeAlerted({ delivery }: CoreState, now: number): void {
  for (const stream of delivery.streams.values()) {
    const { rule, identity, alerted, hasOpenFailure, acknowledged, queue, sequence } = stream;
    const isOpen = sequence > 0 && queue.length === 0 && (hasOpenFailure || acknowledged?.event === "ClusterOffline");
    if (!isOpen || rule === null || rule.isFormer === true) continue;
    const present = receiverOf(rule, identity);
    const isIncomplete = (it: AlertedReceiver) =>
      (it.pager ?? it.isMessageOnly ?? it.target) === undefined && isSameValue(it.overrides, present.overrides);
    if (alerted !== undefined && (present.pager === undefined || !alerted.some(isIncomplete))) continue;
    forgetAlerted(
      stream,
      alerted?.filter((it) => !isIncomplete(it)),
    );
    remember(delivery, { stream, rule }, now);
  }
}

/** Gives a cleanup stream its rule after a restart, or after the default has changed. */
export function renewFormerRule(state: CoreState, cleanup: StreamState): void {
  const [receiver] = cleanup.alerted ?? [];
  if (receiver !== undefined) finishByRule(cleanup, formerRule(state, cleanup, receiver) ?? null);
}

interface Sending extends Pick<Part, "stream" | "rule"> {
  readonly secretsHash?: string | undefined;
}

function remember(delivery: DeliveryState, { stream, rule, secretsHash }: Sending, now: number): void {
  // A failed status stays true of its commit, so it waits for no end.
  if (!isWebhook(rule.config) || rule.config.perCommit === true) return;
  noteAlerted(stream, describeReceiver(stream, rule, secretsHash));
  markUnsaved(delivery, stream, { isUrgent: false, now });
}

/** The present receiver stays in `alerted` until it has the end, because it can be replaced before a retry. */
function copyEnds(state: CoreState, part: Part, now: number): void {
  const { stream, rule } = part;
  const presentLevels = levelsKey(receiverOf(rule, stream.identity));
  const [kept, served]: [AlertedReceiver[], Rule[]] = [[], []];
  for (const receiver of stream.alerted ?? []) {
    const isEdited = levelsKey(receiver) === presentLevels;
    const former = isEdited && receiver.isMessageOnly === true ? rule : formerRule(state, stream, receiver);
    if (former === undefined || isSameReceiver(former.config, rule.config)) kept.push(receiver);
    else if (!served.some((it) => isSameReceiver(it.config, former.config))) {
      served.push(former);
      // No hash is "", so values that are not known count as changed.
      const secretsHash = isEdited && hasMovedSecret(former, rule) ? (receiver.secretsHash ?? "") : undefined;
      sendCopies(state.delivery, { ...part, rule: { ...former, secretsHash }, receiver }, now);
    }
  }
  forgetAlerted(stream, kept);
}

/** True if the destination has got another URL and kept a Secret, which may hold the new receiver's token by now. */
function hasMovedSecret({ config: former }: Rule, { config: present }: Rule): boolean {
  if (!isWebhook(former) || !isWebhook(present) || isSameValue(former.urlSecret ?? former.url, present.urlSecret ?? present.url))
    return false;
  const credentialsOf = (webhook: typeof former) => secretsOf({ key: "", webhook: { ...webhook, urlSecret: null } });
  return credentialsOf(former).some((one) => credentialsOf(present).some((other) => isSameValue(one, other)));
}

interface Copying extends Part {
  readonly receiver: AlertedReceiver;
}

function sendCopies(state: DeliveryState, copying: Copying, now: number): void {
  const { stream, rule, receiver } = copying;
  const firstOther = stream.queue.findIndex((it) => !isEnd(it));
  for (const end of stream.queue.slice(0, firstOther === -1 ? 1 + escalationsMax : firstOther)) {
    // A chat gets each end. A pager that was replaced by it still waits for the last member of a shared alert.
    const heir = isPager(rule.config) ? findHeir(state, { stream, message: end }) : undefined;
    const event = eventFor(rule, end);
    if (heir !== undefined) passOnReceivers(state, { receivers: [receiver], heir }, now);
    if (heir !== undefined || event === undefined) continue;
    const cleanup = openCleanup(state, copying, now);
    // The copy keeps its sequence number, which follows that of the failure.
    append(cleanup, { ...end, event, id: "" });
    state.active.add(cleanup);
    markUnsaved(state, cleanup, { isUrgent: true, now });
  }
}

/** If a new version ends the failure, a receiver that asks only for recoveries gets AppRecovered. */
function eventFor({ events }: Rule, { event }: Message): Message["event"] | undefined {
  const isFix = event === "AppDeployed" || event === "AppRolledBack";
  return [event, ...(isFix ? (["AppRecovered"] as const) : [])].find((it) => events.has(it));
}

function openCleanup(state: DeliveryState, { stream, rule, receiver }: Copying, now: number): StreamState {
  const delivery = state.deliveryOf.get(stream.key);
  if (delivery === undefined) throw new Error(`stream ${stream.key} is not in any Delivery`);
  const identity = alertCleanupIdentityOf(stream.identity, receiverKey(receiver));
  const known = state.streams.get(streamKey(identity));
  const cleanup = known ?? newStream(identity);
  // Both streams are in one Delivery, so the write that forgets the receiver also stores its copy.
  if (known === undefined) addStream(state, cleanup, delivery);
  followRule(cleanup, rule);
  noteAlerted(cleanup, withSecretsHash(receiver, rule.secretsHash));
  adoptThread(cleanup, { thread: receiver.thread ?? null });
  // A vacant stream sends its queue, and is then forgotten.
  beginOrphanhood(cleanup, "vacant", now);
  return cleanup;
}
