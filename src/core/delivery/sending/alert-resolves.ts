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

// Decides which stream resolves an alert, for apps and clusters alike. A stream **holds** an alert while it has the alert open,
// or has a message with its key. Each holder but the last leaves the resolve to another one, its **heir**.

type PendingResolve = Pick<HeadMessage, "stream" | "message">;

/** How long the resolve of an app that may have moved waits for another stream to take over its alert. */
const takeOverMs = 60_000;

/** What becomes of a stored message that opens or ends an alert. An heir must have stored its share, or a crash loses the resolve. */
export function decideAlertAction(state: DeliveryState, pending: HeadMessage, now: number): SendAction {
  const { stream, message } = pending;
  const isResolve = message.appUpdate === undefined ? message.endsFailure === true : message.rollout.failure === null;
  if (!isResolve) return isWaitingForResolveCopy(state, pending) ? "wait" : "send";
  const cause = getMessageCause(message);
  // A chat gets a message about each cluster and each app, but about a repository only one.
  const isOnlyLastSent =
    getJoinMode(pending) !== "message" || (message.sharedUpdate !== undefined && message.cluster === undefined);
  if (cause === undefined || !isOnlyLastSent || isCleanupStream(stream.identity)) return "send";
  if (hasOpenAlert(stream, cause)) return isStored(stream) ? "leave" : "wait";
  if (now < message.createdMs + takeOverMs && mayBeTakenOver(state, pending)) return "wait";
  if (findAlertSuccessor(state, pending, isStored) !== undefined) return "leave";
  // A muted stream may be about to resume.
  return findHolder(state, pending, (it) => maySend(it) || state.toEvaluate.has(it.gitRepoUid)) === undefined ? "send" : "wait";
}

/** Another holder of the alert that will send its own end later. One whose end is in flight has already served its receivers. */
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

/** The heir may never have paged the receivers that this stream has. Call this before the end leaves the queue. */
export function handOverReceivers(state: DeliveryState, { stream, message }: PendingResolve, now: number): void {
  if (!isResolveMessage(message) || hasOpenAlert(stream, getMessageCause(message))) return;
  const successor = findAlertSuccessor(state, { stream, message }, isStored);
  if (successor !== undefined) transferReceivers(state, { receivers: stream.alerted ?? [], successor }, now);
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
  const ownKey = toStreamKey({ ...stream.identity, subject: "" });
  const isOfRule = ({ key, identity }: StreamState) =>
    (key === ownKey || key.startsWith(`${ownKey}:`)) && !isCleanupStream(identity);
  const others = listStreamsByName(state, getStreamGitRepoName(stream)).filter((it) => !isOfRule(it) && maySend(it));
  // A stream may have another receiver by now, or no rule yet after a restart.
  const hasPagedThere = ({ alerted = [] }: StreamState) =>
    alerted.some((it) => JSON.stringify(it.pager) === JSON.stringify(rule.pager));
  return others.filter((it) => (it.rule !== null && isSameReceiver(it.rule.config, rule.config)) || hasPagedThere(it));
}

function findHolder(state: DeliveryState, { stream, message }: PendingResolve, matches: (holder: StreamState) => boolean) {
  const cause = getMessageCause(message);
  // In a chat, the messages of one cause have different keys, and none ends another.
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

function isStored({ stored, sequence }: StreamState): boolean {
  return stored.sequence >= sequence;
}

/** What a destination no longer reports must not keep the alert of the others open. */
function maySend(stream: StreamState): boolean {
  return !isStreamMuted(stream) && stream.rule?.suspended !== true;
}

/** An app's stream ends its alert even when its GitRepo is deleted. Other streams then only send what they have queued. */
function mayResolveAlert({ identity, orphanedFor, queue }: StreamState): boolean {
  return isAppStream(identity) || (!isCleanupStream(identity) && (orphanedFor !== "removed" || queue.length > 0));
}

/** True if the app may still fail at this pager, under another target or destination (reports/apps/moved-alerts.ts). */
function mayBeTakenOver(state: DeliveryState, pending: HeadMessage): boolean {
  if (pending.message.appUpdate?.mayHaveMoved !== true) return false;
  return pending.rule.targets.targets.length > 1 || listStreamsAtPager(state, pending).some((it) => it.orphanedFor === "");
}

/** An app's own alerts all have one key. So a new one pages only after a copy of the last resolve has arrived. */
function isWaitingForResolveCopy(state: DeliveryState, pending: HeadMessage): boolean {
  const { stream, message } = pending;
  if (message.appUpdate === undefined || isCleanupStream(stream.identity)) return false;
  return listStreamsAtPager(state, pending).some(
    (it) =>
      isAlertCleanupStream(it.identity) && it.queue.some((queued) => getMessageAlertKey(queued) === getMessageAlertKey(message)),
  );
}
