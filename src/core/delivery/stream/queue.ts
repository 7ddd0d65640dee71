import { isSameValue } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import { closeGap } from "./gap.ts";
import { traitsOf } from "../../destination/traits.ts";
import { resetHead, setPhase } from "./head.ts";
import type { StreamState } from "./stream.ts";
import { isSamePosition, positionOf } from "./receiver-position.ts";
import { withWebhookId } from "./webhook-id.ts";

export interface Enqueued {
  readonly kind: "enqueued" | "alreadyQueued";
  /** Counts of messages that will never be sent: superseded under `latest`, fallen off under `every`. */
  readonly superseded: number;
  readonly overflowed: number;
}

/**
 * Withdraws all messages that are not in flight, and returns their number. The next message inherits the retry time, the failure
 * count and `verify` (read GitHub before writing) of the queue's first message, its head.
 */
export function withdrawWaiting(stream: StreamState): number {
  if (stream.queue.length === 0) return 0;
  const keep = stream.head.phase === "sending" ? 1 : 0;
  const superseded = stream.queue.length - keep;
  const [head] = stream.queue;
  // A head that was never sent must not overwrite an earlier `unanswered` message.
  const mayBeSent = head !== undefined && head.id !== "" && stream.head.leftMs > 0;
  if (keep === 0 && traitsOf(stream.destinationType).repeatsMessage && mayBeSent) stream.unanswered = head;
  stream.queue.length = keep;
  if (keep === 0) resetHeadKeepingPause(stream);
  return superseded;
}

/** Queues a message as the rule's `order` says; the same thing is never queued twice in a row. */
export function enqueue(stream: StreamState, rule: Rule, message: Message): Enqueued {
  const isEvery = rule.order === "every";
  if (isQueuedLast(stream, rule, message))
    return { kind: "alreadyQueued", superseded: isEvery ? 0 : withdrawOutdated(stream), overflowed: 0 };
  return isEvery ? enqueueBehind(stream, message) : enqueueInstead(stream, rule, message);
}

/** Under `every`, all messages wait in order. */
function enqueueBehind(stream: StreamState, message: Message): Enqueued {
  append(stream, message);
  unparkFor(stream, message);
  return { kind: "enqueued", superseded: 0, overflowed: dropOverflow(stream) };
}

/** Under `latest`, the message replaces the waiting one. It is not queued if the message in flight says the same. */
function enqueueInstead(stream: StreamState, rule: Rule, message: Message): Enqueued {
  const superseded = withdrawWaiting(stream);
  if (isQueuedLast(stream, rule, message)) return { kind: "alreadyQueued", superseded, overflowed: 0 };
  stream.queue.push(message);
  unparkFor(stream, message);
  return { kind: "enqueued", superseded, overflowed: 0 };
}

function isQueuedLast({ queue }: StreamState, rule: Rule, message: Message): boolean {
  const last = queue.at(-1);
  return last !== undefined && last.endedIn === undefined && reportsTheSame(last, message, rule);
}

/**
 * Appends a message and numbers it now, so that a message that falls off later leaves a gap that the receiver can see. Messages
 * that were queued while the order was still `latest` are numbered first.
 */
export function append(stream: StreamState, message: Message): void {
  stream.queue = [...stream.queue, message].map((it) => numbered(stream, it));
}

/** Withdraws a failed head if a newer message was queued while it was in flight. Returns the number of withdrawn messages. */
function withdrawOutdated(stream: StreamState): number {
  const last = stream.queue.at(-1);
  if (last === undefined || stream.queue.length === 1 || stream.head.phase === "sending") return 0;
  const superseded = withdrawWaiting(stream) - 1;
  stream.queue.push(last);
  unparkFor(stream, last);
  return superseded;
}

/** A stream that was parked for one commit must not delay another commit. */
function unparkFor(stream: StreamState, message: Message): void {
  const { phase, parkedCommit } = stream.head;
  if (phase === "parked" && stream.queue.length === 1 && parkedCommit !== positionOf(message).commit)
    setPhase(stream, "queued", 0);
}

/** Gives a message its sequence number and id. A repeat of `unanswered` keeps the number, and the id if the body is the same. */
export function numbered(stream: StreamState, message: Message): Message {
  if (message.id !== "") return message;
  const { unanswered } = stream;
  // Under `every` each message is numbered before the previous message is sent.
  if (stream.rule?.order === "every") stream.unanswered = null;
  const isRepetition = unanswered !== null && isSameEvent(unanswered, message);
  const placed = isRepetition
    ? { ...unanswered, endedIn: message.endedIn, runningUnreported: message.runningUnreported }
    : { ...message, sequence: message.sequence || nextSequence(stream, message) };
  return withWebhookId(placed, stream.key, stream.rule);
}

/** Starts at Unix time in seconds: a recreated stream must use greater numbers, or receivers would drop its messages. */
function nextSequence(stream: StreamState, { createdMs }: Message): number {
  stream.sequence = (stream.sequence || Math.floor(createdMs / 1_000)) + 1;
  return stream.sequence;
}

/** Removes the finished head. The next message starts with no pause and no failures. */
export function shiftHead(stream: StreamState): void {
  stream.queue.shift();
  resetHead(stream);
}

/** Removes a head that will not be retried. It may have arrived, so the next message inherits its `verify` and its pause. */
export function dropHead(stream: StreamState): void {
  stream.queue.shift();
  resetHeadKeepingPause(stream);
}

/** A parked stream stays parked: another message about the same commit fixes nothing, and `unpark` must find the stream. */
function resetHeadKeepingPause(stream: StreamState): void {
  const { phase, verify, notBeforeMs, failures, parkedFor, parkedCommit } = stream.head;
  const parked = phase === "parked" ? { phase, parkedFor, parkedCommit } : {};
  resetHead(stream, { verify, notBeforeMs, failures, ...parked });
}

/**
 * New cluster counts make a new message only if the destination follows text closely, as a status does. They never do under
 * `every`, because such updates would push outcomes out of the queue.
 */
function reportsTheSame(a: Message, b: Message, rule: Rule): boolean {
  if (!isSameEvent(a, b)) return false;
  if (traitsOf(rule.config.type).followsText !== "closely" || rule.order === "every") return true;
  const isSameText = a.rollout.confirming === b.rollout.confirming && isSameValue(a.rollout.clusters, b.rollout.clusters);
  return isSameText && isSameValue(a.fates, b.fates);
}

/** Ignores the attempt: the same event after a forceSync or a changed spec is not news. */
export function isSameEvent(a: Message, b: Message): boolean {
  if (a.gitRepo.uid !== b.gitRepo.uid || a.event !== b.event || a.commit !== b.commit) return false;
  return isSamePosition(positionOf(a), positionOf(b));
}

/** Drops a head that cannot be delivered, so that the messages behind it can be sent. */
export function giveUp(stream: StreamState): void {
  drop(stream, 0);
  resetHead(stream);
}

/** Drops the oldest messages that are not in flight until count and bytes are within their bounds. */
function dropOverflow(stream: StreamState): number {
  const first = stream.head.phase === "queued" ? 0 : 1;
  const before = stream.dropped;
  while (stream.queue.length > first + 1 && isOverfull(stream.queue)) drop(stream, first);
  return stream.dropped - before;
}

function drop(stream: StreamState, index: number): void {
  const [dropped, ...behind] = stream.queue.splice(index);
  if (dropped === undefined) return;
  stream.queue.push(...closeGap(dropped, behind));
  stream.dropped += 1;
}

function isOverfull(queue: readonly Message[]): boolean {
  return queue.length > limits.queuedMessagesMax || Buffer.byteLength(JSON.stringify(queue)) > limits.queuedBytesMax;
}
