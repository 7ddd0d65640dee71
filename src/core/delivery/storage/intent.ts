import { listAffectedPullRequests } from "../../message/pull-request-view.ts";
import type { CommitResult, Message } from "../../message/message.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { listRewritableCommits } from "../stream/journal.ts";
import { markShownStatesUnknown } from "../stream/shown-states.ts";
import type { StreamState } from "../stream/stream.ts";
import { type ReceiverPosition, isSamePosition, getMessagePosition } from "../stream/receiver-position.ts";
import { recordJournal } from "../stream/observed.ts";
import { addPossiblePosition } from "../stream/received.ts";

// An **intent** is a stored note that the receiver may see a position (a commit, with an event). It is written before the message
// is sent, because a crash can lose the response. For example, if "b is ready" may have arrived, the next process must not report
// b's parent as a new commit. See why-intents-are-stored-first.md.

/** Records, for the next write, that the receiver may soon see the message. */
export function recordIntent(stream: StreamState, message: Message): void {
  const position = getMessagePosition(message);
  const event = selectIntentEvent(stream, position);
  // A GitHub deployment takes two requests. So any message may leave a deployment without a status, even after an outcome.
  const mayLeavePending = getDestinationTraits(stream.destinationType).showsEnvironment || message.event === "GitRepoDeploying";
  if (mayLeavePending || !isFirstNoChanges(stream, message)) {
    const commitResults = listMarkedResults(stream, message);
    recordJournal(stream, markShownStatesUnknown(stream.journal, position.commit, { commitResults, mayLeavePending }));
  }
  addPossiblePosition(stream, { ...position, event }, message);
}

/** The event to store with the position. With "any", no success or failure counts as reported. */
function selectIntentEvent({ destinationType, possible }: StreamState, position: ReceiverPosition): ReceiverPosition["event"] {
  // If the receiver's state can be read back, "deploying X" covers every event of X, so its outcome needs no further write.
  if (!getDestinationTraits(destinationType).repeatsMessage && position.event === "GitRepoDeploying") return "any";
  // Only one position is kept for each epoch (`addPossiblePosition`). If it replaces another, the receiver may have either.
  const replaced = possible.find((it) => it.epoch === position.epoch);
  if (replaced === undefined) return position.event;
  return isSamePosition(replaced, position) && replaced.event === position.event ? position.event : "any";
}

/**
 * True for a "No changes" about a commit that has had no other message. The journal need not record it: if it is replaced unsent,
 * there is nothing to correct, and if it is sent, it stays true until a rollback.
 */
function isFirstNoChanges({ journal }: StreamState, { isUnchanged, event }: Message): boolean {
  return isUnchanged === true && event === "GitRepoReady" && journal.commits.at(-1)?.shows === "";
}

/** The marks that the message writes on other commits than the running one. */
function listMarkedResults({ destinationType }: StreamState, { event, commit, commitResults }: Message): readonly CommitResult[] {
  const isMarked = event === "GitRepoRolledBack" && getDestinationTraits(destinationType).marksCommits;
  return isMarked ? [...commitResults, { commit, result: "rolledBack" }] : commitResults;
}

/** True if the last successful write (`stream.stored`) covers the message, so that it may be sent. */
export function isIntentStored(stream: StreamState, message: Message): boolean {
  // A retry of a webhook must send the same bytes, so the message itself must be stored.
  if (getDestinationTraits(stream.destinationType).repeatsMessage) return stream.stored.messageId === message.id;
  // Store a new mark name before using it, so that its marks can be closed after a crash.
  if (stream.stored.markName !== stream.markName) return false;
  if (marksUnstoredCommit(stream, message) || reportsUnstoredPullRequest(stream, message)) return false;
  const position = getMessagePosition(message);
  return stream.stored.possible.some((it) => isSamePosition(it, position) && (it.event === "any" || it.event === position.event));
}

/** After a crash, a mark is written again only if the stored journal lists its commit as open. So that must be stored first. */
function marksUnstoredCommit(stream: StreamState, message: Message): boolean {
  const unstored = listMarkedResults(stream, message).filter((it) => !stream.stored.openCommits.includes(it.commit));
  return unstored.some((it) => listRewritableCommits(stream.journal).includes(it.commit));
}

/** Likewise, the stored ledger must show that a pull request has a state to report, before that state is sent. */
function reportsUnstoredPullRequest(stream: StreamState, message: Message): boolean {
  const unstored = new Set(listUnreportedPullRequests(stream).filter((it) => !stream.stored.unreported.includes(it)));
  return listAffectedPullRequests(message).some((it) => unstored.has(it.number)) && message.isUnchanged !== true;
}

/**
 * The pull requests whose next state will certainly be reported: they have an unreported state, or are still open. Empty unless
 * the destination has marks or comment rows, because only those can show a wrong state after a crash.
 */
export function listUnreportedPullRequests({ ledger, reportedVersion, destinationType }: StreamState): readonly number[] {
  const { marksCommits, keepsRow } = getDestinationTraits(destinationType);
  if (!marksCommits && !keepsRow) return [];
  return ledger.entries.flatMap((it) => (it.version > reportedVersion || it.state.status === "open" ? [it.number] : []));
}
