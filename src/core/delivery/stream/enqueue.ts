import { getDestinationTraits } from "../../destination/traits.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { pickStoredHistoryData } from "../../message/history/history-data.ts";
import type { Message } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import { markHeadQueued } from "./queue-head.ts";
import {
  type QueueOwner,
  appendMessage,
  appendUnnumbered,
  dropQueuedMessage,
  isSameEvent,
  withdrawWaitingMessages,
} from "./queue.ts";
import { getMessagePosition } from "./receiver-position.ts";

/** The longest queue of one stream under `order: every`. */
export const queuedMessagesMax = 200;
/** The largest size of one stream's queue: some 40 messages. The queue and the rest of the stream must fit into one Delivery. */
export const queuedBytesMax = 57_344;

export interface EnqueueResult {
  readonly kind: "enqueued" | "alreadyQueued";
  /** Counts of messages that will never be sent: superseded under `latest`, dropped from a full queue under `every`. */
  readonly superseded: number;
  readonly overflowed: number;
}

/** Queues a message according to the rule's `order`. The same report is never queued twice in a row. */
export function addToQueue(stream: QueueOwner, rule: Rule, message: Message): EnqueueResult {
  const isEvery = rule.order === "every";
  if (isQueuedLast(stream, rule, message))
    return { kind: "alreadyQueued", superseded: isEvery ? 0 : withdrawOutdated(stream), overflowed: 0 };
  return isEvery ? enqueueBehind(stream, message) : enqueueReplacing(stream, rule, message);
}

/** Under `every`, all messages wait in order. */
function enqueueBehind(stream: QueueOwner, message: Message): EnqueueResult {
  appendMessage(stream, message);
  unparkForNewMessage(stream, message);
  return { kind: "enqueued", superseded: 0, overflowed: dropOverflow(stream) };
}

/** Under `latest`, the message replaces the waiting one. It is not queued if the message in flight reports the same. */
function enqueueReplacing(stream: QueueOwner, rule: Rule, message: Message): EnqueueResult {
  const superseded = withdrawWaitingMessages(stream);
  if (isQueuedLast(stream, rule, message)) return { kind: "alreadyQueued", superseded, overflowed: 0 };
  appendUnnumbered(stream, message);
  unparkForNewMessage(stream, message);
  return { kind: "enqueued", superseded, overflowed: 0 };
}

function isQueuedLast({ queue }: QueueOwner, rule: Rule, message: Message): boolean {
  const last = queue.at(-1);
  // `endedIn` means that the state in the last message has ended since. If that state returns, it is reported again.
  return last !== undefined && last.endedIn === undefined && isRedundant(last, message, rule);
}

/**
 * True if `b` reports nothing new after `a`. Different results are new. Different cluster counts are new only if the destination
 * follows text closely, as a status does. Under `every` neither counts, because such updates would push outcomes out of the
 * queue.
 */
function isRedundant(a: Message, b: Message, rule: Rule): boolean {
  if (!isSameEvent(a, b)) return false;
  if (rule.order === "every") return true;
  if (!isSameValue(a.commitResults, b.commitResults)) return false;
  const hasSameUpdates = a.ledgerVersion === b.ledgerVersion && a.pullRequestsPending === b.pullRequestsPending;
  if (!hasSameUpdates && !getDestinationTraits(rule.config.type).repeatsMessage) return false;
  if (getDestinationTraits(rule.config.type).followsText !== "closely") return true;
  return a.rollout.confirming === b.rollout.confirming && isSameValue(a.rollout.clusters, b.rollout.clusters);
}

/**
 * Withdraws a failed queue head if a newer message was queued while it was in flight. Returns the number of withdrawn messages.
 */
function withdrawOutdated(stream: QueueOwner): number {
  const last = stream.queue.at(-1);
  if (last === undefined || stream.queue.length === 1 || stream.head.phase === "sending") return 0;
  const superseded = withdrawWaitingMessages(stream) - 1;
  appendUnnumbered(stream, last);
  unparkForNewMessage(stream, last);
  return superseded;
}

/**
 * A stream that was parked for one commit must not delay another commit. Another installation blocks only a success, so it must
 * not delay any later message.
 */
function unparkForNewMessage(stream: QueueOwner, message: Message): void {
  const { phase, parkedFor, parkedCommit } = stream.head;
  if (phase !== "parked") return;
  const isOtherCommit = stream.queue.length === 1 && parkedCommit !== getMessagePosition(message).commit;
  if (isOtherCommit || parkedFor === "OtherWriter") markHeadQueued(stream, 0);
}

/** Drops the oldest messages that are not in flight until count and bytes are within their bounds. */
function dropOverflow(stream: QueueOwner): number {
  // A queue head that has left the phase "queued" stays, and so does the newest message.
  const first = stream.head.phase === "queued" ? 0 : 1;
  const before = stream.dropped;
  while (stream.queue.length > first + 1 && isOverfull(stream.queue)) dropQueuedMessage(stream, first);
  return stream.dropped - before;
}

function isOverfull(queue: readonly Message[]): boolean {
  const stored = queue.map((it) => ({ ...it, forHistory: it.forHistory && pickStoredHistoryData(it.forHistory) }));
  return queue.length > queuedMessagesMax || Buffer.byteLength(JSON.stringify(stored)) > queuedBytesMax;
}
