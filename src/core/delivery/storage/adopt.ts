import { isAboutRollouts } from "../stream/followed-subjects.ts";
import { parseRepositoryKey } from "../../git/parse-repository.ts";
import type { Message } from "../../message/message.ts";
import type { DeliveryDocument } from "../stream/delivery-document.ts";
import { digestStreams, type Delivery } from "../stream/delivery.ts";
import { appendMessage, isSameEvent, dropQueue, clearUnanswered, adoptMergedQueue } from "../stream/queue.ts";
import { addRestoredStream, type DeliveryState } from "../stream/state.ts";
import { adoptAppRecords } from "../stream/reported-apps.ts";
import { restoreStream } from "./stored-stream.ts";
import { waitForOtherProcess } from "../stream/queue-head.ts";
import type { StreamState } from "../stream/stream.ts";
import { type ReceiverPosition, listPossiblePositions } from "../stream/receiver-position.ts";
import { raiseRevision, setStoredSequence } from "../stream/saves.ts";
import { adoptPossiblePositions, adoptReceived, setReportedVersion } from "../stream/received.ts";
import { attachGitRepo } from "../stream/attachment.ts";
import { adoptObserved, recordLedger } from "../stream/observed.ts";
import { adoptStreamRows } from "../stream/rows.ts";
import { adoptThread } from "../stream/thread.ts";
import { addAlertedReceiver } from "../stream/alerted-receivers.ts";
import { setSharedAlert } from "../stream/siblings.ts";

// A write can reach the API server after its sender has lost the Lease. For example, the previous holder stores message 8, after
// this process has loaded the Delivery with message 7. Our next write then conflicts, and the two copies of each stream are
// merged here. The receiver may have seen the other copy's **positions** (a commit, with the event reported for it), and that
// copy's unsent messages must still be sent.

/** Merges the stored Delivery. There is nothing to merge if only labels changed, or if it is this process's own write. */
export function adoptConflictingWrite(
  state: DeliveryState,
  { delivery, stored }: { delivery: Delivery; stored: DeliveryDocument | null },
  now: number,
): void {
  if (stored !== null && delivery.ownDigests.includes(digestStreams(stored.spec.streams))) return;
  for (const other of stored?.spec.streams.flatMap((text) => restoreStream(text) ?? []) ?? []) {
    const stream = state.streams.get(other.key);
    if (stream === undefined) addRestoredStream(state, { stream: other, delivery }, now);
    else {
      adoptStream(state, { stream, other }, now);
      if (stream.queue.length > 0) state.active.add(stream);
    }
  }
}

/** Merges `other`, the previous Lease holder's copy of a stream, into this process's `stream`. */
function adoptStream(state: DeliveryState, { stream, other }: { stream: StreamState; other: StreamState }, now: number): void {
  const isOlder = isOldCopy(other, stream);
  raiseRevision(stream, other.revision);
  if (isOlder) return;
  adoptAppRecords(stream, other);
  if (other.apps !== undefined) state.toEvaluate.add(stream.gitRepoUid);
  const isSending = stream.head.phase === "sending";
  // A message in flight is acknowledged against our state, so that state is not replaced while we are sending.
  if (!isSending && isOtherCopyAhead(stream, other)) continueFrom(stream, other);
  else if (hasNewMessages(stream, other) || listNewPositions(stream, other).length > 0) addToOwnCopy(stream, other);
  else return;
  // Reevaluate with the adopted state. That also requeues the messages in `toRequeue`.
  if (followsGit(stream)) state.toEvaluate.add(stream.gitRepoUid);
  if (!isSending) waitForOtherProcess(stream, now);
}

/** True if `other` is an old copy of our own stream, as from a backup. All of its messages were sent since. */
function isOldCopy(other: StreamState, stream: StreamState): boolean {
  return (
    other.revision < stream.revision &&
    other.sequence > 0 &&
    other.sequence <= Math.min(getLastFinishedSequence(stream), stream.stored.sequence)
  );
}

/** True if the previous holder has finished more messages. A copy about another repository counts as having switched to it. */
function isOtherCopyAhead(stream: StreamState, other: StreamState): boolean {
  return isOtherRepository(stream, other) || getLastFinishedSequence(other) > getLastFinishedSequence(stream);
}

function isOtherRepository(stream: StreamState, other: StreamState): boolean {
  return parseRepositoryKey(stream.repo) !== parseRepositoryKey(other.repo);
}

function hasNewMessages(stream: StreamState, other: StreamState): boolean {
  return other.queue.some((it) => !stream.queue.some(({ id }) => id === it.id));
}

/** The sequence number of the last finished message; 0 if none was stored or sent. */
function getLastFinishedSequence({ queue, sequence, stored }: StreamState): number {
  if (stored.sequence === 0) return 0;
  const waiting = queue.find((it) => it.sequence > 0);
  return waiting === undefined ? sequence : waiting.sequence - 1;
}

/** Replaces our state with the previous holder's, which is ahead, and merges the queues. */
function continueFrom(stream: StreamState, other: StreamState): void {
  // Our queued messages are about the previous repository.
  if (isOtherRepository(stream, other)) dropQueue(stream);
  attachGitRepo(stream, { uid: stream.gitRepoUid, repo: other.repo, app: stream.app ?? other.app });
  adoptObserved(stream, other);
  adoptReceived(stream, other);
  adoptStreamRows(stream, other);
  adoptThread(stream, other);
  for (const receiver of other.alerted ?? []) addAlertedReceiver(stream, receiver);
  clearUnanswered(stream);
  adoptQueue(stream, other, { usesOtherLedger: true });
}

/** Keeps our state, and adds what the previous holder may have sent or has queued. */
function addToOwnCopy(stream: StreamState, other: StreamState): void {
  adoptPossiblePositions(stream, { possible: listNewPositions(stream, other), hasOpenFailure: other.hasOpenFailure });
  const usesOtherLedger = stream.head.phase !== "sending" && needsOtherLedger(stream, other);
  if (usesOtherLedger) {
    recordLedger(stream, other.ledger);
    setReportedVersion(stream, other.reportedVersion);
  }
  adoptQueue(stream, other, { usesOtherLedger });
}

/**
 * True if both processes have finished the same messages, and the previous Lease holder has queued an update from its ledger.
 * Such messages refer to a version of that ledger, so the stream must continue with it.
 */
function needsOtherLedger(stream: StreamState, other: StreamState): boolean {
  const hasFinishedSameMessages = getLastFinishedSequence(other) === getLastFinishedSequence(stream);
  return hasFinishedSameMessages && other.queue.some((it) => it.ledgerVersion !== undefined);
}

/** The positions that only the other copy has, except those before our acknowledged position: the receiver is past them. */
function listNewPositions(stream: StreamState, other: StreamState): readonly ReceiverPosition[] {
  const toKey = ({ epoch, commit }: ReceiverPosition) => `${epoch} ${commit}`;
  const ownKeys = new Set(listPossiblePositions(stream).map(toKey));
  const acknowledgedKey = stream.acknowledged && toKey(stream.acknowledged);
  const positions = listPossiblePositions(other);
  const later = positions.slice(positions.findLastIndex((it) => toKey(it) === acknowledgedKey) + 1);
  return later.filter((it) => !ownKeys.has(toKey(it)));
}

/**
 * Merges the queues. The previous Lease holder's messages keep their numbers and ids, because it may have sent the first. Our
 * unstored messages were never sent, so they go last. A stored message that the previous holder no longer has was delivered.
 */
function adoptQueue(stream: StreamState, other: StreamState, { usesOtherLedger }: { usesOtherLedger: boolean }): void {
  // The versions of one process's ledger mean nothing in the other's.
  const stripLedgerVersion = ({ ledgerVersion: _version, ...message }: Message): Message => message;
  const [head] = stream.queue;
  const inFlight = stream.head.phase === "sending" && head !== undefined ? [head] : [];
  // A sequence of 0 means that the message has no number yet.
  const isUnstored = (it: Message) => !inFlight.includes(it) && (it.sequence === 0 || it.sequence > stream.stored.sequence);
  // Our messages about apps are dropped. The adopted app records take precedence, and the next evaluation finds any update that
  // they are missing.
  const own = stream.queue
    .filter((it) => isUnstored(it) && it.appUpdate === undefined)
    .map((it): Message => ({ ...(usesOtherLedger ? stripLedgerVersion(it) : it), id: "", sequence: 0 }));
  const otherMessages = other.queue
    .filter((it) => !inFlight.some(({ id }) => id === it.id))
    .map((it) => (usesOtherLedger ? it : stripLedgerVersion(it)));
  // The previous holder may have sent a message that it withdrew. A repeat must use the same id.
  const unanswered = other.unanswered ?? stream.unanswered;
  const sequence = Math.max(stream.stored.sequence, other.sequence);
  // The installation's name and the shared alert are stored with a message, and later messages build on them to resolve its
  // alert. So both come from the copy that stored the highest number.
  const hasOtherLastNumber = other.sequence >= stream.stored.sequence;
  const { installation } = hasOtherLastNumber ? other : stream;
  if (hasOtherLastNumber) setSharedAlert(stream, other.sharedAlert);
  // The Delivery has the messages up to this number. After another conflict, they must not count as our own.
  setStoredSequence(stream, sequence);
  if (stream.rule?.order === "latest" && own.length > 0) {
    // Under `latest`, our message replaces the previous holder's. That one may have arrived, so it becomes `unanswered`: if our
    // next message reports the same event, `assignNumberAndId` (queue.ts) repeats it under its id instead. A stream about
    // rollouts drops our message too, because the next evaluation composes it again.
    const queue = followsGit(stream) ? inFlight : [...inFlight, ...own];
    adoptMergedQueue(stream, {
      queue,
      sequence,
      installation,
      unanswered: otherMessages[0] ?? unanswered,
      toRequeue: stream.toRequeue,
    });
    return;
  }
  // Our messages about rollouts can follow the previous holder's messages only once the order of their commits is known.
  const toRequeue = followsGit(stream) ? [...stream.toRequeue, ...own] : stream.toRequeue;
  adoptMergedQueue(stream, { queue: [...inFlight, ...otherMessages], sequence, installation, unanswered, toRequeue });
  if (!followsGit(stream)) for (const it of own) appendUnlessDuplicate(stream, it);
}

/** Queues a message unless the last one reports the same event. Both processes may have seen an added GitRepo, for example. */
function appendUnlessDuplicate(stream: StreamState, message: Message): void {
  const last = stream.queue.at(-1);
  if (last === undefined || !isSameEvent(last, message)) appendMessage(stream, message);
}

/** True if the stream reports rollouts and is still evaluated, which it is not as an orphan (orphan-state.ts). */
function followsGit({ identity, orphanedFor }: StreamState): boolean {
  return isAboutRollouts(identity) && orphanedFor === "";
}
