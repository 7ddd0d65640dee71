import { isSameValue } from "../../fleet/same-record.ts";
import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import { closeGap } from "./gap.ts";
import { traitsOf } from "./traits.ts";
import { resetHead, setPhase } from "./head.ts";
import type { StreamState } from "./stream.ts";
import { isSamePosition, positionOf } from "./receiver-position.ts";
import { webhookId } from "./webhook-id.ts";

export interface Enqueued {
  readonly kind: "enqueued" | "alreadyQueued";
  /** Messages that will not be told any more: superseded under `latest`, fallen off under `every`. */
  readonly superseded: number;
  readonly fallenOff: number;
}

/**
 * Empties a queue but for what is on the wire, and returns how many messages went. The next message inherits the pause, the failures and `verify` of
 * the head that it replaces.
 */
export function takeBackWaiting(stream: StreamState): number {
  if (stream.queue.length === 0) return 0;
  const keep = stream.head.phase === "sending" ? 1 : 0;
  const superseded = stream.queue.length - keep;
  const [head] = stream.queue;
  // What has not left yet does not make what was lost before it forgotten.
  const mayHaveLeft = head !== undefined && head.id !== "" && stream.head.leftMs > 0;
  if (keep === 0 && traitsOf(stream.destinationType).repeatsMessage && mayHaveLeft) stream.unanswered = head;
  stream.queue.length = keep;
  if (keep === 0) resetHeadKeepingPause(stream);
  return superseded;
}

/** Puts a message at the end of its stream's queue; the same thing is never queued twice in a row. */
export function enqueue(stream: StreamState, rule: Rule, message: Message): Enqueued {
  const isEvery = rule.order === "every";
  if (isSaidLast(stream, rule, message))
    return { kind: "alreadyQueued", superseded: isEvery ? 0 : takeBackOutdated(stream), fallenOff: 0 };
  return isEvery ? enqueueBehind(stream, message) : enqueueInstead(stream, rule, message);
}

/** Under `every` all wait, in order. */
function enqueueBehind(stream: StreamState, message: Message): Enqueued {
  append(stream, message);
  unparkFor(stream, message);
  return { kind: "enqueued", superseded: 0, fallenOff: fallOff(stream) };
}

/** Under `latest` it takes the place of what waits, unless what is on the wire says it. */
function enqueueInstead(stream: StreamState, rule: Rule, message: Message): Enqueued {
  const superseded = takeBackWaiting(stream);
  if (isSaidLast(stream, rule, message)) return { kind: "alreadyQueued", superseded, fallenOff: 0 };
  stream.queue.push(message);
  unparkFor(stream, message);
  return { kind: "enqueued", superseded, fallenOff: 0 };
}

function isSaidLast({ queue }: StreamState, rule: Rule, message: Message): boolean {
  const last = queue.at(-1);
  return last !== undefined && last.endedIn === undefined && saysTheSame(last, message, rule);
}

/**
 * Puts a message at the end, and gives it its place now: what falls off later leaves a gap that the receiver can see. What waited when the order was still
 * `latest` gets its own before.
 */
export function append(stream: StreamState, message: Message): void {
  stream.queue = [...stream.queue, message].map((it) => numbered(stream, it));
}

/** The last one came while another was on the wire. That has failed since: it is not tried again before what is so now. Returns how many messages went. */
function takeBackOutdated(stream: StreamState): number {
  const last = stream.queue.at(-1);
  if (last === undefined || stream.queue.length === 1 || stream.head.phase === "sending") return 0;
  const superseded = takeBackWaiting(stream) - 1;
  stream.queue.push(last);
  unparkFor(stream, last);
  return superseded;
}

/** What one commit is parked for does not hold up another one. */
function unparkFor(stream: StreamState, message: Message): void {
  const { phase, parkedCommit } = stream.head;
  if (phase === "parked" && stream.queue.length === 1 && parkedCommit !== positionOf(message).commit)
    setPhase(stream, "queued", 0);
}

/**
 * Gives a message its place in the stream, and with it its id; what is said again after an attempt that may have arrived keeps both, unless its body is
 * made otherwise by now.
 */
export function numbered(stream: StreamState, message: Message): Message {
  if (message.id !== "") return message;
  const { unanswered } = stream;
  // Under `every` each message is numbered before the one before it has left.
  if (stream.rule?.order === "every") stream.unanswered = null;
  const isRepetition = unanswered !== null && isSameEvent(unanswered, message);
  const placed = isRepetition
    ? { ...unanswered, endedIn: message.endedIn, runningUnreported: message.runningUnreported }
    : { ...message, sequence: message.sequence || nextSequence(stream, message) };
  return { ...placed, id: webhookId({ stream: stream.key, rule: stream.rule, message: placed }) };
}

/** A stream that begins anew under its name must go on with greater numbers, or its receivers would drop what it tells: it begins at the seconds since 1970. */
function nextSequence(stream: StreamState, { createdMs }: Message): number {
  stream.sequence = (stream.sequence || Math.floor(createdMs / 1_000)) + 1;
  return stream.sequence;
}

/** The head is done, whatever came of it: the next message starts afresh. */
export function shiftHead(stream: StreamState): void {
  stream.queue.shift();
  resetHead(stream);
}

/** The head is not told any more; what it may have left behind is asked for, and not before its time. */
export function dropHead(stream: StreamState): void {
  stream.queue.shift();
  resetHeadKeepingPause(stream);
}

/** A parked stream stays parked: other words about the same commit heal nothing, and whoever unparks must find it. */
function resetHeadKeepingPause(stream: StreamState): void {
  const { phase, verify, notBeforeMs, failures, parkedFor, parkedCommit } = stream.head;
  const parked = phase === "parked" ? { phase, parkedFor, parkedCommit } : {};
  resetHead(stream, { verify, notBeforeMs, failures, ...parked });
}

/**
 * A status that waits follows the counts beside its state; elsewhere an event is queued once, however the counts move meanwhile, and so it is where each message is told: new
 * counts would crowd out outcomes.
 */
function saysTheSame(a: Message, b: Message, rule: Rule): boolean {
  if (!isSameEvent(a, b)) return false;
  if (traitsOf(rule.config.type).followsText !== "closely" || rule.order === "every") return true;
  const isSameText = a.rollout.confirming === b.rollout.confirming && isSameValue(a.rollout.clusters, b.rollout.clusters);
  return isSameText && isSameValue(a.fates, b.fates);
}

/** Another attempt at a commit (forceSync, a changed spec) is nothing to tell where the same was said of it. */
export function isSameEvent(a: Message, b: Message): boolean {
  if (a.gitRepo.uid !== b.gitRepo.uid || a.event !== b.event || a.commit !== b.commit) return false;
  return isSamePosition(positionOf(a), positionOf(b));
}

/** Nobody can bring the head to its receiver: it is not tried any more, so that the others can go on. */
export function giveUp(stream: StreamState): void {
  drop(stream, 0);
  resetHead(stream);
}

/** Drops the oldest messages that are not under way until count and bytes are within their bounds. */
function fallOff(stream: StreamState): number {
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
