import { listAffectedPullRequests } from "../../message/pull-request-view.ts";
import type { CommitResult, Message } from "../../message/message.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { listRewritableCommits } from "../stream/journal.ts";
import { markShownStatesUnknown } from "../stream/shown-states.ts";
import type { StreamState } from "../stream/stream.ts";
import { isSamePosition, getMessagePosition } from "../stream/receiver-position.ts";
import { recordJournal } from "../stream/observed.ts";
import { addPossiblePosition } from "../stream/received.ts";

/**
 * Records, for the next write, that the receiver may soon see the message. Within an epoch each commit descends from the one
 * before, so the latest entry per epoch is enough to detect a stale commit or a rollback. If that entry replaces a different one,
 * the receiver may have either. Its event is then "any", and no success or failure counts as reported.
 *
 * If the receiver's state can be read back, the intent is coarse: "deploying X" is stored as "X, with any event". Its success or
 * failure can then be sent without another write.
 */
export function recordIntent(stream: StreamState, message: Message): void {
  const position = getMessagePosition(message);
  const { repeatsMessage, showsEnvironment } = getDestinationTraits(stream.destinationType);
  const isCoarse = !repeatsMessage && message.event === "GitRepoDeploying";
  const earlier = stream.possible.find((it) => it.epoch === position.epoch);
  const isUnambiguous = earlier === undefined || (isSamePosition(earlier, position) && earlier.event === position.event);
  const event = isCoarse || !isUnambiguous ? "any" : position.event;
  // A GitHub deployment takes two requests. So any message may leave a deployment without a status, even after an outcome.
  const mayLeavePending = showsEnvironment || message.event === "GitRepoDeploying";
  // A "No changes" that is replaced unsent leaves nothing to correct. If it was sent, it stays true until a rollback.
  // An empty `shows` means that no earlier message was intended for the commit.
  const isFirstNoChanges =
    message.isUnchanged === true && message.event === "GitRepoReady" && stream.journal.commits.at(-1)?.shows === "";
  if (mayLeavePending || !isFirstNoChanges)
    recordJournal(
      stream,
      markShownStatesUnknown(stream.journal, position.commit, {
        commitResults: listMarkedResults(stream, message),
        mayLeavePending,
      }),
    );
  addPossiblePosition(stream, { ...position, event }, message);
}

/** The marks that the message writes on other commits than the running one. */
function listMarkedResults({ destinationType }: StreamState, { event, commit, commitResults }: Message): readonly CommitResult[] {
  const isMarked = event === "GitRepoRolledBack" && getDestinationTraits(destinationType).marksCommits;
  return isMarked ? [...commitResults, { commit, result: "rolledBack" }] : commitResults;
}

/** A message is sent only if a stored intent covers it (src/core/delivery/storage/why-intents-are-stored-first.md). */
export function isIntentStored(stream: StreamState, message: Message): boolean {
  if (getDestinationTraits(stream.destinationType).repeatsMessage) return stream.stored.messageId === message.id;
  // Store a new mark name before using it, so that its marks can be closed after a crash.
  if (stream.stored.markName !== stream.markName) return false;
  // After a crash, a mark is written again only if the stored journal lists its commit as open. So that must be stored first.
  const unstored = listMarkedResults(stream, message).filter((it) => !stream.stored.openCommits.includes(it.commit));
  if (unstored.some((it) => listRewritableCommits(stream.journal).includes(it.commit))) return false;
  // Likewise, the stored ledger must show that a pull request has a state to report, before that state is sent.
  const unreported = new Set(listUnreportedPullRequests(stream).filter((it) => !stream.stored.unreported.includes(it)));
  if (listAffectedPullRequests(message).some((it) => unreported.has(it.number)) && message.isUnchanged !== true) return false;
  const position = getMessagePosition(message);
  return stream.stored.possible.some((it) => isSamePosition(it, position) && (it.event === "any" || it.event === position.event));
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
