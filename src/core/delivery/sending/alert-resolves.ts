import { isPager, isSameReceiver } from "../../destination/receiver.ts";
import type { Message } from "../../message/message.ts";
import {
  type AlertedReceiver,
  clearAlertedReceivers,
  isResolveMessage,
  addAlertedReceiver,
  getAlertedReceiverKey,
} from "../stream/alerted-receivers.ts";
import { isAlertCleanupStream, isCleanupStream } from "../stream/cleanup-identity.ts";
import { getMessageCause, listSharedAlertKeys, siblingNames } from "../stream/siblings.ts";
import { type DeliveryState, markUnsaved, listStreamsByName } from "../stream/state.ts";
import { type StreamState, getStreamGitRepoName, isStreamMuted, toStreamKey } from "../stream/stream.ts";
import { isAppStream } from "../stream/reported-apps.ts";
import { type HeadMessage, type SendAction, getJoinMode } from "./joining.ts";

// Decides which stream resolves an alert, for both apps and clusters. A stream **holds** an alert while it has the alert open, or
// has a queued message with its key. Every holder except the last delegates the resolve to another holder, its successor.
// For example, one commit breaks the apps web and api, which share a pager alert. When web recovers, its resolve is acknowledged
// without a request ("leave"). When api recovers, no other holder is left, so its resolve is sent.

type PendingResolve = Pick<HeadMessage, "stream" | "message">;

/** How long the resolve of an app that may have moved waits for another stream to take over its alert. */
const takeOverMs = 60_000;

/** Decides what to do with a stored message that opens or resolves an alert. */
export function decideAlertAction(state: DeliveryState, pending: HeadMessage, now: number): SendAction {
  const { message } = pending;
  const isResolve = message.appUpdate === undefined ? message.endsFailure === true : message.rollout.failure === null;
  if (!isResolve) return isWaitingForResolveCopy(state, pending) ? "wait" : "send";
  return isOnlyLastResolveSent(pending) ? decideSharedResolve(state, pending, now) : "send";
}

function isOnlyLastResolveSent(pending: HeadMessage): boolean {
  const { stream, message } = pending;
  // A message without a cause shares no alert, and a cleanup stream only copies a resolve to a previous receiver.
  if (getMessageCause(message) === undefined || isCleanupStream(stream.identity)) return false;
  // A chat, which joins whole messages, gets a resolve for each cluster and each app, but only one for a whole repository.
  const isAboutRepository = message.sharedUpdate !== undefined && message.cluster === undefined;
  return getJoinMode(pending) !== "message" || isAboutRepository;
}

/** The resolve is left only to a stream that has stored its reference to the alert, or a crash would lose the resolve. */
function decideSharedResolve(state: DeliveryState, pending: HeadMessage, now: number): SendAction {
  const { stream, message } = pending;
  // This stream has joined the alert again since it queued the resolve, so the alert stays open.
  if (hasOpenAlert(stream, getMessageCause(message))) return isStored(stream) ? "leave" : "wait";
  if (now < message.createdMs + takeOverMs && mayBeTakenOver(state, pending)) return "wait";
  if (findAlertSuccessor(state, pending, isStored) !== undefined) return "leave";
  // No holder qualifies as a successor yet. A muted holder counts here if its GitRepo awaits evaluation, which may resume it.
  const maySendSoon = (it: StreamState) => maySend(it) || state.toEvaluate.has(it.gitRepoUid);
  return findHolder(state, pending, maySendSoon) === undefined ? "send" : "wait";
}

/**
 * Finds another holder of the alert that will send its own resolve later. A holder whose resolve is in flight does not qualify,
 * because it has already notified its receivers.
 */
export function findAlertSuccessor(
  state: DeliveryState,
  pending: PendingResolve,
  matches: (holder: StreamState) => boolean = () => true,
): StreamState | undefined {
  return findHolder(
    state,
    pending,
    (it) => maySend(it) && !(state.inFlight.has(it.key) && isResolveMessage(it.queue[0])) && matches(it),
  );
}

/**
 * Passes this stream's alerted receivers to the successor, which may never have paged them. Call this before the resolve is
 * removed from the queue.
 */
export function handOverReceivers(state: DeliveryState, { stream, message }: PendingResolve, now: number): void {
  if (!isResolveMessage(message) || hasOpenAlert(stream, getMessageCause(message))) return;
  const successor = findAlertSuccessor(state, { stream, message }, isStored);
  if (successor !== undefined) transferReceivers(state, { receivers: stream.alerted ?? [], successor }, now);
  // If the next message is a resolve too, it still needs the receivers.
  if (!isResolveMessage(stream.queue[1])) clearAlertedReceivers(stream);
}

export function transferReceivers(
  state: DeliveryState,
  { receivers, successor }: { readonly receivers: readonly AlertedReceiver[]; readonly successor: StreamState },
  now: number,
): void {
  const existingKeys = new Set(successor.alerted?.map(getAlertedReceiverKey));
  for (const receiver of receivers.filter((it) => !existingKeys.has(getAlertedReceiverKey(it)))) {
    addAlertedReceiver(successor, receiver);
    markUnsaved(state, successor, { isUrgent: true, now });
  }
}

/** The GitRepo's cleanup streams, and its streams of other targets or destinations, that send to the same pager. */
export function listStreamsAtPager(
  state: DeliveryState,
  { stream, rule }: Pick<HeadMessage, "stream" | "rule">,
): readonly StreamState[] {
  if (!isPager(rule.config)) return [];
  const gitRepoStreamKey = toStreamKey({ ...stream.identity, subject: "" });
  const isOfSameRule = ({ key, identity }: StreamState) =>
    (key === gitRepoStreamKey || key.startsWith(`${gitRepoStreamKey}:`)) && !isCleanupStream(identity);
  const others = listStreamsByName(state, getStreamGitRepoName(stream)).filter((it) => !isOfSameRule(it) && maySend(it));
  // A stream's receiver may have changed since it paged, or the stream may have no rule yet after a restart.
  const hasPagedThere = ({ alerted = [] }: StreamState) =>
    alerted.some((it) => JSON.stringify(it.pager) === JSON.stringify(rule.pager));
  return others.filter((it) => (it.rule !== null && isSameReceiver(it.rule.config, rule.config)) || hasPagedThere(it));
}

function findHolder(state: DeliveryState, { stream, message }: PendingResolve, matches: (holder: StreamState) => boolean) {
  const cause = getMessageCause(message);
  // In a chat, messages with the same cause have different keys, and none of them resolves another.
  const isOfAlert = (it: Message) => getMessageCause(it) === cause && getMessageAlertKey(it) === getMessageAlertKey(message);
  const holds = (it: StreamState) => mayResolveAlert(it) && (hasOpenAlert(it, cause) || it.queue.some(isOfAlert));
  return state.siblings.find(siblingNames.holding(cause ?? ""), (it) => it !== stream && holds(it) && matches(it));
}

function hasOpenAlert({ sharedAlert }: StreamState, cause: string | undefined): boolean {
  return sharedAlert !== undefined && listSharedAlertKeys(sharedAlert).some((it) => it.cause === cause);
}

function getMessageAlertKey({ appUpdate, sharedUpdate }: Message): string | undefined {
  return (appUpdate ?? sharedUpdate)?.alertKey;
}

/** True if all of the stream's numbered messages are stored, and with them its shared alert. */
function isStored({ stored, sequence }: StreamState): boolean {
  return stored.sequence >= sequence;
}

/** A muted or suspended stream must not keep the alert of the other streams open. */
function maySend(stream: StreamState): boolean {
  return !isStreamMuted(stream) && stream.rule?.suspended !== true;
}

function mayResolveAlert({ identity, orphanedFor, queue }: StreamState): boolean {
  // An app's stream resolves its alert even when its GitRepo is deleted.
  if (isAppStream(identity)) return true;
  if (isCleanupStream(identity)) return false;
  // Once the GitRepo is deleted, other streams send only what they have already queued.
  return orphanedFor !== "removed" || queue.length > 0;
}

/** True if the app may still fail at this pager, under another target or destination (reports/apps/moved-alerts.ts). */
function mayBeTakenOver(state: DeliveryState, pending: HeadMessage): boolean {
  if (pending.message.appUpdate?.mayHaveMoved !== true) return false;
  const isStillEvaluated = (it: StreamState) => it.orphanedFor === "";
  return pending.rule.targets.targets.length > 1 || listStreamsAtPager(state, pending).some(isStillEvaluated);
}

/**
 * All of an app's own alerts have the same key. A new alert must therefore wait until a cleanup stream has delivered its copy of
 * the last resolve.
 */
function isWaitingForResolveCopy(state: DeliveryState, pending: HeadMessage): boolean {
  const { stream, message } = pending;
  if (message.appUpdate === undefined || isCleanupStream(stream.identity)) return false;
  return listStreamsAtPager(state, pending).some(
    (it) =>
      isAlertCleanupStream(it.identity) && it.queue.some((queued) => getMessageAlertKey(queued) === getMessageAlertKey(message)),
  );
}
