import type { Message } from "../../message/message.ts";
import { closeQueueGap } from "./gap.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { resetHead, type SendState, resetHeadKeepingPause, markHeadQueued, recordSendSuccess } from "./queue-head.ts";
import { isSamePosition, getMessagePosition } from "./receiver-position.ts";
import { assignWebhookId } from "./webhook-id.ts";
import type { StreamAttachment } from "./attachment.ts";
import type { ReceivedState } from "./received.ts";
import { type Change, changeStream } from "./change.ts";

/** A stream's messages. Their numbers increase along the queue, and a message in flight stays first until its outcome arrives. */
export interface StreamQueue {
  /** The last sequence number given to a message; 0 before the first. Numbers do not start at 1 (`takeNextSequence`). */
  readonly sequence: number;
  /** The installation's name in the last numbered message; "" if it had none. */
  readonly installation: string;
  /** Under `latest`: the message in flight and at most one more. Under `every`: all, oldest first, bounded by count and bytes. */
  readonly queue: readonly Message[];
  /**
   * A withdrawn webhook message that may have arrived, or null. If the next message reports the same event, this message is sent
   * in its place, so that the receiver can recognize the repetition.
   */
  readonly unanswered: Message | null;
  /**
   * Under `every`: the unsent, unstored messages that were queued when a previous Lease holder's late write was adopted
   * (adopt.ts), oldest first. requeue-displaced.ts queues them again once their git relations are known. Bounded like the queue.
   */
  readonly toRequeue: readonly Message[];
  /**
   * True if the last queued message has an old text (it is in flight, or see `isRedundant` in enqueue.ts). After its delivery the
   * rollout is reevaluated, or the newer text would never be sent.
   */
  readonly isTextOutdated: boolean;
  /** The number of messages that were dropped from a full `every` queue or abandoned. */
  readonly dropped: number;
}

/** The fields of a stream that the operations on its queue use. */
export type QueueOwner = StreamQueue &
  SendState &
  StreamAttachment &
  Pick<ReceivedState, "hasOpenFailure"> & { readonly key: string };

const change: Change<StreamQueue> = changeStream;

/**
 * Withdraws all messages that are not in flight, and returns their number. The next message inherits the retry time, the failure
 * count and `verify` (read the host before writing) of the queue head.
 */
export function withdrawWaitingMessages(stream: QueueOwner): number {
  if (stream.queue.length === 0) return 0;
  const inFlightCount = stream.head.phase === "sending" ? 1 : 0;
  const superseded = stream.queue.length - inFlightCount;
  const [head] = stream.queue;
  // A queue head that was never sent must not overwrite an earlier `unanswered` message.
  const mayHaveArrived = head !== undefined && head.id !== "" && stream.head.sentMs > 0;
  if (inFlightCount === 0 && getDestinationTraits(stream.destinationType).repeatsMessage && mayHaveArrived)
    change(stream, { unanswered: head });
  change(stream, { queue: stream.queue.slice(0, inFlightCount) });
  if (inFlightCount === 0) resetHeadKeepingPause(stream);
  return superseded;
}

/**
 * Appends a message and numbers it now, so that a message that is dropped later leaves a gap that the receiver can see. Messages
 * that were queued while the order was still `latest` are numbered first.
 */
export function appendMessage(stream: QueueOwner, message: Message): void {
  change(stream, { queue: [...stream.queue, message].map((it) => assignNumberAndId(stream, it)) });
}

/** Takes the last message out of the queue, unless it is in flight. Returns true if it did. */
export function withdrawLastMessage(stream: QueueOwner): boolean {
  if (stream.queue.length <= 1) return withdrawWaitingMessages(stream) > 0;
  change(stream, { queue: stream.queue.slice(0, -1) });
  return true;
}

/** Appends a message that gets its number when it becomes the queue head. */
export function appendUnnumbered(stream: StreamQueue, message: Message): void {
  change(stream, { queue: [...stream.queue, message] });
}

/** Adds to the last message what has happened since without a report. The stream records it once the message is delivered. */
export function amendLastMessage(stream: StreamQueue, since: Pick<Message, "endedIn" | "runningUnreported">): void {
  const last = stream.queue.at(-1);
  if (last !== undefined) change(stream, { queue: [...stream.queue.slice(0, -1), { ...last, ...since }] });
}

export function setTextOutdated(stream: StreamQueue, isTextOutdated: boolean): void {
  change(stream, { isTextOutdated });
}

/** Gives a message its sequence number and id. A repeat of `unanswered` keeps the number, and the id if the body is the same. */
function assignNumberAndId(stream: QueueOwner, message: Message): Message {
  if (message.id !== "") return message;
  const { unanswered } = stream;
  // Under `every` each message is numbered before the previous message is sent.
  if (stream.rule?.order === "every") clearUnanswered(stream);
  const isRepetition = unanswered !== null && isSameEvent(unanswered, message);
  const numbered = isRepetition
    ? { ...unanswered, endedIn: message.endedIn, runningUnreported: message.runningUnreported }
    : assignNumber(stream, message);
  return assignWebhookId(numbered, stream.key, stream.rule);
}

function assignNumber(stream: QueueOwner, message: Message): Message {
  if (message.sequence !== 0) return message;
  const installation = selectInstallation(stream, message);
  change(stream, { installation });
  const { installation: _previous, ...unnamed } = message;
  return { ...unnamed, sequence: takeNextSequence(stream, message), ...(installation !== "" && { installation }) };
}

/**
 * The installation's name for the next message. A receiver finds an open alert by a key that contains this name, so a stream
 * keeps the previous name while a failure is open.
 */
function selectInstallation(
  { rule, installation, sequence, queue, hasOpenFailure, destinationType }: QueueOwner,
  next: Message,
): string {
  const resolvesSharedAlert = next.sharedUpdate !== undefined && next.endsFailure === true;
  const isFailing = hasOpenFailure || resolvesSharedAlert || queue.some((it) => it.sequence !== 0 && it.rollout.failure !== null);
  // A sequence of 0 means that no message was numbered yet, so there is no previous name.
  const keepsName = isFailing && sequence !== 0 && getDestinationTraits(destinationType).repeatsMessage;
  return keepsName || rule === null ? installation : (rule.installation ?? "");
}

/**
 * Takes the next sequence number. Numbers start at the Unix time in seconds, because a recreated stream must use greater numbers,
 * or receivers would drop its messages.
 */
function takeNextSequence(stream: QueueOwner, { createdMs }: Message): number {
  raiseSequence(stream, (stream.sequence || Math.floor(createdMs / 1_000)) + 1);
  return stream.sequence;
}

export function raiseSequence(stream: StreamQueue, sequence: number): void {
  change(stream, { sequence: Math.max(stream.sequence, sequence) });
}

/** Gives the first message, `message`, its number and id if it has none, and returns it. */
export function numberHead(stream: QueueOwner, message: Message): Message {
  const numbered = assignNumberAndId(stream, message);
  change(stream, { queue: stream.queue.with(0, numbered) });
  return numbered;
}

/** Clears the id of the first message, whose body has changed. The message must be stored under a new id before it is sent. */
export function clearHeadId(stream: QueueOwner, message: Message): void {
  change(stream, { queue: stream.queue.with(0, { ...message, id: "" }) });
  markHeadQueued(stream, stream.head.notBeforeMs);
}

/** Once a later message may have arrived, the unanswered one must not be repeated. */
export function clearUnanswered(stream: StreamQueue): void {
  change(stream, { unanswered: null });
}

/** Removes the first message, which was delivered. */
export function shiftDeliveredHead(stream: QueueOwner, message: Message, now: number): void {
  change(stream, { queue: stream.queue.slice(1) });
  recordSendSuccess(stream, message, now);
}

/** Do not call while a message is in flight. */
export function dropQueue(stream: QueueOwner): void {
  change(stream, { queue: [] });
  resetHead(stream);
}

/** Removes the oldest `count` of the messages to requeue. */
export function dropMessagesToRequeue(stream: StreamQueue, count = Infinity): void {
  change(stream, { toRequeue: stream.toRequeue.slice(count) });
}

/** Continues with a queue that was merged with another process's (storage/adopt.ts). Only here can `sequence` go back. */
export function adoptMergedQueue(
  stream: StreamQueue,
  merged: Pick<StreamQueue, "queue" | "sequence" | "installation" | "unanswered" | "toRequeue">,
): void {
  change(stream, merged);
}

/**
 * Removes a queue head that will not be retried. It may have arrived, so the next message inherits its `verify` and its pause.
 */
export function dropHead(stream: QueueOwner): void {
  change(stream, { queue: stream.queue.slice(1) });
  resetHeadKeepingPause(stream);
}

/**
 * True if `b` repeats the event of `a`. The attempt is ignored: a repeat after a forceSync or a changed spec is not a new event.
 */
export function isSameEvent(a: Message, b: Message): boolean {
  // A message about apps is never a repetition: it is made only once, when their records change.
  if (a.appUpdate !== undefined) return false;
  const hasNewFailingBundle = b.failing?.some((it) => a.failing?.includes(it) === false) === true;
  if (hasNewFailingBundle) return false;
  if (a.gitRepo.uid !== b.gitRepo.uid || a.event !== b.event || a.commit !== b.commit) return false;
  return isSamePosition(getMessagePosition(a), getMessagePosition(b));
}

/** Drops a queue head that cannot be delivered, so that the messages behind it can be sent. */
export function abandonHead(stream: QueueOwner): void {
  dropQueuedMessage(stream, 0);
  resetHead(stream);
}

/** Drops a message that will never be delivered. The messages behind it take over what it would have reported. */
export function dropQueuedMessage(stream: QueueOwner, index: number): void {
  const [dropped, ...behind] = stream.queue.slice(index);
  if (dropped === undefined) return;
  change(stream, { queue: [...stream.queue.slice(0, index), ...closeQueueGap(dropped, behind)], dropped: stream.dropped + 1 });
}
