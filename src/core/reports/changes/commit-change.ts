import type { Message } from "../../message/message.ts";
import type { EventType } from "../../notification/rule.ts";
import { isDeployedEvent, isFailureEvent } from "../../delivery/stream/event-meaning.ts";
import { type SeenCommit, hasCommitRun, listCommitsSinceLastRun, isDeliveredOrSkipped } from "../../delivery/stream/journal.ts";
import { getMessagePosition, listPossiblePositions } from "../../delivery/stream/receiver-position.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import type { CommitGraph } from "../../state/commit-graph.ts";
import type { MessageParams, ReportContext } from "../context.ts";
import { hasLedgerUpdates } from "./pull-request-updates.ts";
import { isNoChangeToBlame } from "../../pull-requests/job-culprits.ts";

// Fleet passes every commit of a repository to all its GitRepos. These functions determine whether a message reports a change,
// and of which commit. For example, A changes an app, and B, which only edits the README, replaces A before A is ready. The
// message about B's success then reports A's change, and must not be skipped as unchanged.

export interface CommitChange {
  /** The value of `rollout.changed` in the message. */
  readonly changed: boolean;
  /** True if the message also reports the changes of earlier commits that were replaced before they were reported. */
  readonly includesReplaced: boolean;
  /** See `Message.isUnchanged`. */
  readonly isUnchanged: boolean;
}

export function computeCommitChange(params: MessageParams): CommitChange {
  const { admission, event, rolledBackFrom, journal } = params;
  const seenCommits = listCommitsAfterQueue(params, journal.commits);
  const includesReplaced = listUnreportedChanges(seenCommits, event).length > 0;
  const changed = reportsOwnChange(params, seenCommits) || (includesReplaced && reportsReplacedOutcome(params));
  const isForwards = rolledBackFrom === "" && admission.relation !== "diverged";
  const hasNoUpdates = !changed && !includesReplaced && !hasLedgerUpdates(params);
  return { changed, includesReplaced, isUnchanged: hasNoUpdates && isForwards && keepsReceiverHealth(params) };
}

/** True if Fleet shows a change now, or if this success is the first report that an earlier observed change runs. */
function reportsOwnChange({ rollout, event, journal }: MessageParams, seenCommits: readonly SeenCommit[]): boolean {
  if (rollout.changed) return true;
  return event === "GitRepoReady" && (hasRecoveredChanges(journal.commits) || hasUnreportedChange(seenCommits));
}

/** The outcome of a change that was replaced too soon is reported with this commit's outcome, unless an earlier mark shows it. */
function reportsReplacedOutcome({ rule, event, journal }: MessageParams): boolean {
  if (event === "GitRepoDeploying") return false;
  const marksSuccess = event === "GitRepoReady" && getDestinationTraits(rule.config.type).marksCommits;
  return !(marksSuccess && isRunAlreadyMarked(journal.commits));
}

/** False if the message is a recovery, or a failure that the receiver does not show yet. */
function keepsReceiverHealth({ rollout, received, focus }: MessageParams): boolean {
  if (rollout.phase === "deploying") return true;
  if (rollout.phase === "ready") return !received.hasOpenFailure;
  // The receiver already shows this failure: it is older than the commit, and is not that of an additional app.
  return received.hasOpenFailure && focus?.isAdditional !== true && rollout.failure?.standingSinceMs !== undefined;
}

/** True if `unchanged: skip` suppresses the message. An outcome is still sent if the receiver shows a state that needs one. */
export function isSkippedAsUnchanged(params: MessageParams, { rollout, commitResults, isUnchanged }: Message): boolean {
  const { rule, received, journal, event, isRestated } = params;
  if (rule.unchanged !== "skip" || isRestated || hasLedgerUpdates(params)) return false;
  const hasCommitChange = journal.commits.at(-1)?.change === "some";
  if (event === "GitRepoDeploying") return !hasCommitChange;
  if (event === "GitRepoWaiting") return !hasCommitChange && listUnreportedChanges(journal.commits, event).length === 0;
  const isSameOutcome = rollout.phase === "ready" ? isDeployedEvent : isFailureEvent;
  return (
    isUnchanged === true && commitResults.length === 0 && listPossiblePositions(received).every((it) => isSameOutcome(it.event))
  );
}

/** The commits of the journal, as if the messages queued under `order: every` had been delivered. */
function listCommitsAfterQueue(
  { stream, rule }: Omit<ReportContext, "rollout">,
  seenCommits: readonly SeenCommit[],
): readonly SeenCommit[] {
  const queued = rule.order === "every" ? stream.queue.filter((it) => it.rollout.phase !== "deploying") : [];
  const ended = new Set(queued.map((it) => getMessagePosition(it).commit));
  return ended.size === 0 ? seenCommits : seenCommits.map((it) => (ended.has(it.commit) ? { ...it, shows: "ended" } : it));
}

/** The replaced commits with a change, for which this message is the first report of an outcome or of a wait. */
function listUnreportedChanges(seenCommits: readonly SeenCommit[], event: EventType): readonly SeenCommit[] {
  const replaced = seenCommits.slice(0, -1);
  return replaced.slice(replaced.findLastIndex((it) => wasReported(it, event)) + 1).filter((it) => it.change === "some");
}

/** True if an unchanged commit has recovered, and so the changes that failed before it run now. */
function hasRecoveredChanges(seenCommits: readonly SeenCommit[]): boolean {
  const last = seenCommits.at(-1);
  if (last?.isRecovery !== true || last.change !== "none") return false;
  return listCommitsSinceLastRun(seenCommits).some((it) => it.change === "some");
}

/** True if the current commit is known to change something, and its outcome is still to be reported. */
function hasUnreportedChange(seenCommits: readonly SeenCommit[]): boolean {
  const last = seenCommits.at(-1);
  return last?.change === "some" && last.isRecovery !== true && !isDeliveredOrSkipped(last);
}

/**
 * True if an earlier commit's mark already shows that the replaced changes ran. For example, A changes the app, and has run when
 * B replaces it. A's mark shows "Deployed", or is about to. If neither B nor a commit in between changed anything, B shows "No
 * changes", and does not report A's change a second time.
 */
function isRunAlreadyMarked(seenCommits: readonly SeenCommit[]): boolean {
  const ran = seenCommits.slice(0, -1).findLast(hasCommitRun);
  return ran !== undefined && ran.shows !== "" && listCommitsSinceLastRun(seenCommits).every((it) => it.change !== "some");
}

function wasReported(seenCommit: SeenCommit, event: EventType): boolean {
  return isDeliveredOrSkipped(seenCommit) || (event === "GitRepoWaiting" && seenCommit.shows === "waiting");
}

/** Sets `Message.blamed`, or removes the blame from the commit at which a Job first failed. null: not known yet. */
export function addBlamedCommits(params: MessageParams, message: Message, graph: CommitGraph): Message | null {
  const { event, rollout, commitResults } = message;
  if (rollout.failure !== null && isNoChangeToBlame(params.ledger, params.rollout)) {
    const { causeCommit: _causeCommit, ...failure } = rollout.failure;
    return { ...message, rollout: { ...rollout, failure }, listsCulprits: false };
  }
  const unreported = listUnreportedChanges(listCommitsAfterQueue(params, params.journal.commits), event);
  const cause = unreported.find((it) => it.commit === rollout.failure?.causeCommit)?.commit;
  if (cause === undefined) return message;
  // The commit that caused the failure is blamed, and so is each commit with a result that is not newer than it.
  const commits = [...new Set([cause, ...commitResults.map((it) => it.commit)])];
  if (commits.map((it) => graph.relation(it, cause)).includes("unknownYet")) return null;
  return { ...message, blamed: commits.filter((it) => graph.relation(it, cause) !== "behind") };
}
