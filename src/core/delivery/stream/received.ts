import { emptyLedger } from "../../pull-requests/ledger.ts";
import type { Message } from "../../message/message.ts";
import type { Rule } from "../../notification/rule.ts";
import type { Rollout } from "../../verdict/rollout.ts";
import { isDeployedEvent } from "./event-meaning.ts";
import { currentWording, isProgressShown, pendingListText, computeShownText, showsStatus } from "./shown-text.ts";
import {
  type ReceiverPosition,
  getFinalPosition,
  isSamePosition,
  getMessagePosition,
  listPossiblePositions,
} from "./receiver-position.ts";
import type { StreamAttachment } from "./attachment.ts";
import { type Change, changeStream } from "./change.ts";

// What a stream's receiver has, as **positions**: commits, each with the event reported for it. For example, once "a is ready" is
// delivered and "b has failed" is in flight, a is `acknowledged` and b is `possible`. Positions have an **epoch**, within which
// each commit descends from the one before. A rollback or a rewritten history starts a new epoch.

/** The most possible positions that are kept, one for each epoch. More than a few mean that the receiver never responds. */
export const possiblePositionsMax = 20;

/** The receiver's acknowledged and possible positions. The next message is compared with them and continues from them. */
interface ReceivedFields {
  /** The last position that the receiver is known to have seen; null until there is one. */
  readonly acknowledged: ReceiverPosition | null;
  /** Later positions that the receiver may have seen, oldest first. Only the latest of each epoch is kept. */
  readonly possible: readonly ReceiverPosition[];
  /** The last commit acknowledged as deployed, or "". An earlier release, which has no ledger, lists pull requests from there. */
  readonly deployedCommit: string;
  /** The version of the stream's ledger up to which the receiver has all updates. */
  readonly reportedVersion: number;
  /** A running commit that the rule does not report, or "". Going back from it is still a rollback. */
  readonly runningUnreported: string;
  /** True if the receiver may have received a failure, and nothing has resolved it since. */
  readonly hasOpenFailure: boolean;
  /** The last text sent with the event, such as a status description. If it changes, the event is sent again. */
  readonly shownText: string;
  /** The `currentWording` of the version that wrote `shownText`. Only set if that text is a status. */
  readonly wording?: number | undefined;
  /**
   * For a webhook: the bundles that were reported as failed and have not recovered. Absent if no failure is open, or if an
   * earlier release reported the failure.
   */
  readonly failing?: readonly string[] | undefined;
  /** The cluster's name as reported with a bundle's failure. The cluster may be deleted before the recovery. */
  readonly shownCluster?: string | undefined;
  /** `Rollout.causeId` in the last message. */
  readonly shownCauseId?: string | undefined;
}

export type ReceivedState = ReceivedFields & Pick<StreamAttachment, "destinationType">;

const change: Change<ReceivedFields> = changeStream;

/** Returns the state of the receiver after it has received `message`. */
export function applyReceivedMessage(
  { destinationType, possible, deployedCommit, reportedVersion, hasOpenFailure, failing }: ReceivedState,
  message: Message,
): ReceivedState {
  const position = getMessagePosition(message);
  const isDeployed = isDeployedEvent(position.event);
  // For "b is deploying", `recordIntent` may have stored "b, with any event". That stays, so b's outcome needs no further write.
  const isDeploying = message.event === "GitRepoDeploying";
  const hasUnreportedRecovery = message.endedIn !== undefined || Boolean(message.runningUnreported);
  const hasRecovered = isDeployed || message.endsFailure === true || hasUnreportedRecovery;
  return {
    destinationType,
    acknowledged: getFinalPosition(message),
    possible: isDeploying ? possible.filter((it) => isSamePosition(it, position) && it.event === "any") : [],
    deployedCommit: isDeployed ? position.commit : deployedCommit,
    // A success that an earlier release queued has no `ledgerVersion`. `buildLegacyLedger` gives its entries the first version.
    reportedVersion: Math.max(reportedVersion, message.ledgerVersion ?? (isDeployed ? emptyLedger.version : 0)),
    runningUnreported: message.runningUnreported ?? "",
    hasOpenFailure: !hasRecovered && (hasOpenFailure || message.rollout.failure !== null),
    shownText: isDeploying && !isProgressShown(destinationType, message) ? "" : computeShownText(destinationType, message),
    wording: showsStatus(destinationType) ? currentWording : undefined,
    shownCauseId: message.rollout.causeId,
    failing: hasRecovered ? undefined : (message.failing ?? failing),
  };
}

/**
 * What the receiver will have when the next message arrives. Under `every`, all queued messages are sent first, so they count as
 * arrived. Messages that were dropped or abandoned do not count.
 */
export function predictReceived(stream: ReceivedState & { readonly queue: readonly Message[] }, rule: Rule): ReceivedState {
  return rule.order === "every" ? stream.queue.reduce<ReceivedState>(applyReceivedMessage, stream) : stream;
}

/** True if a webhook's last message was the success of this commit, and reported that its pull requests were not known yet. */
export function needsPullRequestList({ acknowledged, shownText }: ReceivedState, commit: string): boolean {
  return shownText === pendingListText && acknowledged?.commit === commit;
}

/** True if Pods show a failure that the receiver's last message did not mention. */
export function hasUnreportedCause({ shownCauseId }: ReceivedState, { causeId }: Pick<Rollout, "causeId">): boolean {
  return causeId !== undefined && causeId !== shownCauseId;
}

/** True if the receiver shows a status that was written by a version with different wording. */
export function hasOtherWording({ destinationType, shownText, wording }: ReceivedState): boolean {
  return showsStatus(destinationType) && shownText !== "" && wording !== currentWording;
}

/**
 * True if `text` has the same state (`pending`, `failure`, …) as a status that was written by a version with different wording.
 * The two descriptions cannot be compared, so they are assumed to mean the same. A detail that changed during the upgrade is then
 * only shown with the next update.
 */
export function isOnlyReworded(received: ReceivedState, text: string): boolean {
  return hasOtherWording(received) && haveSameState(received.shownText, text);
}

/**
 * True if the receiver already shows the state of this message with `scope: apps`, in the words of `scope: gitRepo`. A change of
 * the scope, or of its default, is not an update.
 */
export function isShownForWholeGitRepo({ destinationType, shownText }: ReceivedState, message: Message): boolean {
  const { own, ...ofGitRepo } = message;
  if (own === undefined) return false;
  const text = computeShownText(destinationType, message);
  return text !== shownText && haveSameState(text, shownText) && computeShownText(destinationType, ofGitRepo) === shownText;
}

function haveSameState(text: string, other: string): boolean {
  return text.split(" ", 1)[0] === other.split(" ", 1)[0];
}

/** Makes `text` the base for later comparisons, without sending it. */
export function assumeShown(stream: ReceivedState, text: string): void {
  change(stream, { shownText: text, wording: currentWording });
}

/** Records that the receiver may get `message` from now on. `position` replaces the possible position of the same epoch. */
export function addPossiblePosition(stream: ReceivedState, position: ReceiverPosition, message: Message): void {
  const possible = [...stream.possible.filter((it) => it.epoch !== position.epoch), position].slice(-possiblePositionsMax);
  // A new failure starts with an empty list, because an absent list means that an earlier release reported the open failure.
  const failing = stream.failing ?? (message.failing && !stream.hasOpenFailure ? [] : undefined);
  const { shownCluster = message.bundle && message.cluster?.name } = stream;
  change(stream, { possible, failing, shownCluster, hasOpenFailure: stream.hasOpenFailure || message.rollout.failure !== null });
}

export function acknowledgeMessage(stream: ReceivedState, message: Message): void {
  change(stream, applyReceivedMessage(stream, message));
}

/** Treats a commit that was already deployed when it was first seen as reported. */
export function assumeDeployed(stream: ReceivedState, { commit, attempt }: Pick<ReceiverPosition, "commit" | "attempt">): void {
  const acknowledged = { epoch: 0, commit, event: "GitRepoReady", attempt, rolledBackFrom: "" } as const;
  change(stream, { acknowledged, deployedCommit: commit });
}

/** Treats a message as received, without sending it. */
export function assumeReceived(stream: ReceivedState, message: Message): void {
  change(stream, { acknowledged: getMessagePosition(message), hasOpenFailure: message.rollout.failure !== null });
}

/** Records that the acknowledged state has ended in `event` without a message. If the state begins again, it is reported. */
export function endAcknowledged(stream: ReceivedState, event: ReceiverPosition["event"]): void {
  if (stream.acknowledged !== null) change(stream, { acknowledged: { ...stream.acknowledged, event } });
}

export function clearOpenFailure(stream: ReceivedState): void {
  change(stream, { hasOpenFailure: false, failing: undefined });
}

export function setFailingBundles(stream: ReceivedState, failing: readonly string[]): void {
  change(stream, { failing });
}

/**
 * Treats a commit and a version of the ledger as reported, in a stream that sends nothing itself. The next commit is compared
 * with this commit, and the ledger need not keep its entries for a report.
 */
export function assumeReported(stream: ReceivedState, { commit, version }: { commit: string; version: number }): void {
  const acknowledged = { epoch: 0, commit, event: "GitRepoReady", attempt: "", rolledBackFrom: "" } as const;
  change(stream, { acknowledged, possible: [], runningUnreported: "", reportedVersion: version });
}

export function setReportedVersion(stream: ReceivedState, reportedVersion: number): void {
  change(stream, { reportedVersion });
}

export function setRunningUnreported(stream: ReceivedState, commit: string): void {
  change(stream, { runningUnreported: commit });
}

export function invalidateShownText(stream: ReceivedState): void {
  change(stream, { shownText: "" });
}

/** Treats all positions as closed, because a cleanup stream closes their marks. The last commit still counts for the order. */
export function closePositions(stream: ReceivedState): void {
  const last = listPossiblePositions(stream).at(-1);
  change(stream, { acknowledged: last === undefined ? null : { ...last, event: "GitRepoRemoved" }, possible: [] });
}

/** Clears the receiver's positions. An open failure stays, because the receiver still needs its resolve. */
export function clearPositions(stream: ReceivedState): void {
  change(stream, { acknowledged: null, possible: [] });
}

/** Clears every commit of a previous repository. */
export function clearReceivedCommits(stream: ReceivedState): void {
  clearPositions(stream);
  change(stream, { deployedCommit: "", reportedVersion: 0, runningUnreported: "" });
}

/** Moves all positions to unused epochs, so that Fleet's current state is trusted. Possible ones stay unacknowledged. */
export function renewEpochs(stream: ReceivedState): void {
  const epochs = listPossiblePositions(stream).map((it) => it.epoch);
  const offset = 1 + Math.max(...epochs) - Math.min(...epochs);
  const shiftEpoch = (it: ReceiverPosition): ReceiverPosition => ({ ...it, epoch: it.epoch + offset });
  change(stream, {
    acknowledged: stream.acknowledged && shiftEpoch(stream.acknowledged),
    possible: stream.possible.map(shiftEpoch),
  });
}

/** Copies the received state from a process that has sent more than this one. */
export function adoptReceived(stream: ReceivedState, other: ReceivedState): void {
  const { acknowledged, possible, deployedCommit, reportedVersion, runningUnreported, hasOpenFailure, shownText, shownCauseId } =
    other;
  change(stream, {
    acknowledged,
    possible,
    deployedCommit,
    reportedVersion,
    runningUnreported,
    hasOpenFailure,
    shownText,
    wording: other.wording,
    shownCauseId,
    failing: other.failing,
  });
}

/** Adds what another process may have sent before this one. */
export function adoptPossiblePositions(
  stream: ReceivedState,
  { possible, hasOpenFailure }: Pick<ReceivedState, "possible" | "hasOpenFailure">,
): void {
  change(stream, { possible: [...possible, ...stream.possible], hasOpenFailure: hasOpenFailure || stream.hasOpenFailure });
}
