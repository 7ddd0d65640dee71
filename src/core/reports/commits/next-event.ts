import { mayAcceptEvent } from "../../message/rule-filter.ts";
import type { EventType } from "../../notification/rule.ts";
import { unhealthyAfterSuccessMs } from "../../pull-requests/outages.ts";
import { isPhaseUnreported, isAlreadySettled, isUnsettledEvent, impliesDeployed } from "../../delivery/stream/event-meaning.ts";
import { hasUnreportedCause } from "../../delivery/stream/received.ts";
import { type ReceiverPosition, toAttemptId, listPossiblePositions } from "../../delivery/stream/receiver-position.ts";
import { isSkippedSuccess } from "../../delivery/stream/journal.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { hasLatePullRequests, hasLedgerUpdates } from "../changes/pull-request-updates.ts";
import { isAppOutcomeDue } from "./app-statuses.ts";
import type { MessageParams, ReportContext } from "../context.ts";
import type { Rollback } from "./rollback.ts";
import { isEditedInPlace, getWaitingTimes } from "../waiting.ts";
import { listFailedApps } from "../../app/health.ts";

/** A rollout, and what its receiver has received. `journal` and `ledger` include the rollout; `stream.journal` does not yet. */
type EventContext = ReportContext & Pick<MessageParams, "received" | "journal" | "ledger" | "focus">;

/** The event that brings the receiver up to date with the rollout; null if the receiver is up to date. */
export function selectNextEvent(context: EventContext, rollback: Rollback, now: number): EventType | null {
  const wasPhaseReported = isPhaseReported(context);
  if (isWaitingDue(context, { wasPhaseReported }, now)) return "GitRepoWaiting";
  if (wasPhaseReported) return hasUnreportedChanges(context) ? getRepeatEvent(context) : null;
  switch (context.rollout.phase) {
    case "deploying":
      return "GitRepoDeploying";
    case "ready":
      return rollback.isOpen ? "GitRepoRolledBack" : "GitRepoReady";
    case "failed":
      if (isJobFailureAfterSuccess(context)) return "GitRepoDegraded";
      return failsAfterSuccess(context) && !mustRevokeSuccess(context, now) ? "GitRepoDegraded" : "GitRepoFailed";
  }
}

/** True if the receiver has the rollout's commit and phase, whichever of the unacknowledged messages were delivered. */
function isPhaseReported({ received, rollout, focus }: EventContext): boolean {
  // Without an acknowledged position the receiver may have nothing, so every phase is reported.
  if (received.acknowledged === null) return false;
  // The failure of an additional bundle is reported, although the GitRepo was failing already.
  if (focus?.isAdditional === true) return false;
  return !listPossiblePositions(received).some((it) => isPhaseUnreported(rollout, it));
}

/** True if it is time to report that the rollout waits, or to update that report. */
function isWaitingDue(context: EventContext, { wasPhaseReported }: { readonly wasPhaseReported: boolean }, now: number): boolean {
  const { slowMs, longMs } = getWaitingTimes(context);
  const lastEvent = context.received.acknowledged?.event;
  const isWaitUnreported = !wasPhaseReported || lastEvent === "GitRepoDeploying";
  if (isWaitUnreported && Math.min(slowMs, longMs) <= now) return true;
  // `longMs` is Infinity if the rollout is not reported as waiting, for example because it has its outcome.
  const isStillWaiting = lastEvent === "GitRepoWaiting" && longMs !== Infinity;
  return isStillWaiting && (needsNewCause(context) || hasWaitBecomeLong(context, longMs, now));
}

/** True if Pods show a failure that the last message did not mention, and the destination can correct its text. */
function needsNewCause({ rule, received, rollout }: EventContext): boolean {
  const canBeCorrected = isEditedInPlace(rule) || getDestinationTraits(rule.config.type).keepsRollouts === true;
  return canBeCorrected && hasUnreportedCause(received, rollout);
}

/** A wait that was reported early, as a slow rollout, is reported once more when it has outlasted every deadline. */
function hasWaitBecomeLong({ stream, rule, received }: EventContext, longMs: number, now: number): boolean {
  const getsEarlyReport = isEditedInPlace(rule) || received.shownCauseId !== undefined;
  return getsEarlyReport && stream.lastSentMs < longMs && longMs <= now;
}

/**
 * True if a pull request or the commit's own apps have an unreported state, as after the return of a cluster. A webhook cannot
 * correct a message, so it gets a second one only for the pull requests that its success could not list.
 */
function hasUnreportedChanges(context: EventContext): boolean {
  const { repeatsMessage } = getDestinationTraits(context.rule.config.type);
  const hasPullRequestUpdates = repeatsMessage ? hasLatePullRequests(context) : hasLedgerUpdates(context);
  return hasPullRequestUpdates || isAppOutcomeDue(context);
}

/** The event for another message about a phase that was already reported. */
function getRepeatEvent({ rollout, received }: EventContext): EventType {
  if (rollout.phase === "ready") return "GitRepoReady";
  if (rollout.phase === "failed") return "GitRepoFailed";
  return received.acknowledged?.event === "GitRepoWaiting" ? "GitRepoWaiting" : "GitRepoDeploying";
}

/** True if the attempt that fails now was ready before, and the receiver got that success or is not subscribed to it. */
function failsAfterSuccess({ stream, rule, rollout: { key }, received }: EventContext): boolean {
  const isSuccessUnwanted = !mayAcceptEvent(rule, { type: "GitRepoReady" }) || isSkippedSuccess(stream.journal.commits.at(-1));
  return (isSuccessUnwanted || hasReceivedSuccess(key.commit, received)) && toAttemptId(key) === stream.journal.attempt;
}

function hasReceivedSuccess(commit: string, received: EventContext["received"]): boolean {
  return (
    received.acknowledged !== null &&
    listPossiblePositions(received).every((it) => it.commit === commit && impliesDeployed(it.event))
  );
}

/** A failed Job for a commit that already runs, as after a forced sync, does not revoke the success on that commit's mark. */
function isJobFailureAfterSuccess({ rule, rollout, received }: EventContext): boolean {
  const isOnlyJob = rollout.failure?.kind === "job" && listFailedApps(rollout).length === 0;
  return isOnlyJob && getDestinationTraits(rule.config.type).marksCommits && hasReceivedSuccess(rollout.key.commit, received);
}

/**
 * A mark must not keep its success if a change is blamed for the failure, or if the commit was ready only briefly (a crash loop).
 */
function mustRevokeSuccess({ stream, rule, ledger }: EventContext, now: number): boolean {
  const wouldKeepSuccess = getDestinationTraits(rule.config.type).followsText !== "never" && !rule.events.has("GitRepoDegraded");
  const isChangeBlamed = ledger.entries.some((it) => it.state.status === "failed");
  const wasReadyBriefly = now - stream.journal.readyMs <= unhealthyAfterSuccessMs;
  return wouldKeepSuccess && (isChangeBlamed || wasReadyBriefly);
}

/** The event to send again, so that the host shows the current text ("31/40 clusters ready") and the results of other commits. */
export function getResendEvent(
  positions: readonly ReceiverPosition[],
  { rule, rollout, commitResults }: Pick<MessageParams, "rule" | "rollout" | "commitResults">,
): EventType | null {
  const last = positions.at(-1);
  if (getDestinationTraits(rule.config.type).followsText === "never" || last?.commit !== rollout.key.commit) return null;
  if (rollout.phase === "deploying" && last.event === "GitRepoWaiting") return isAlreadySettled(rollout) ? null : last.event;
  // Another attempt at a commit that has its outcome does not show it as deploying again.
  if (rollout.phase === "deploying") return isUnsettledEvent(last.event) ? "GitRepoDeploying" : null;
  if (rollout.phase === "ready") return commitResults.length > 0 ? "GitRepoReady" : null;
  return last.event === "GitRepoFailed" || last.event === "GitRepoDegraded" ? last.event : null;
}
