import { mayAskFor } from "../../message/asks-for.ts";
import type { EventType } from "../../notification/rule.ts";
import { unhealthyAfterSuccessMs } from "../../pull-requests/outages.ts";
import { isNews, looksSettled, meansUnsettled, wasDeployed } from "../../delivery/stream/event-meaning.ts";
import { lacksCause } from "../../delivery/stream/received.ts";
import { type ReceiverPosition, attemptOf, possiblePositions } from "../../delivery/stream/receiver-position.ts";
import { isLeftOutSuccess } from "../../delivery/stream/journal.ts";
import { traitsOf } from "../../destination/traits.ts";
import { hasLateList, hasNews } from "../changes/pull-request-news.ts";
import { isOwnOutcomeDue } from "./own-statuses.ts";
import type { Draft, Pass } from "../pass.ts";
import type { Rollback } from "./rollback.ts";
import { isEditedInPlace, waitingTimes } from "../waiting.ts";
import { failedApps } from "../../app/health.ts";

/** A rollout, and what its receiver knows. `journal` and `ledger` include the rollout; `stream.journal` does not yet. */
type Situation = Pass & Pick<Draft, "received" | "journal" | "ledger" | "focus">;

/** The event that brings the receiver up to date with the rollout; null if the receiver is up to date. */
export function nextEvent(situation: Situation, rollback: Rollback, now: number): EventType | null {
  const isPhaseKnown = receiverKnowsPhase(situation);
  if (isWaitingDue(situation, { isPhaseKnown }, now)) return "GitRepoWaiting";
  if (isPhaseKnown) return hasUnreportedChanges(situation) ? repeatedEvent(situation) : null;
  switch (situation.rollout.phase) {
    case "deploying":
      return "GitRepoDeploying";
    case "ready":
      return rollback.isOpen ? "GitRepoRolledBack" : "GitRepoReady";
    case "failed":
      if (isBesideMark(situation)) return "GitRepoDegraded";
      return failsAfterSuccess(situation) && !mustRevokeSuccess(situation, now) ? "GitRepoDegraded" : "GitRepoFailed";
  }
}

/** True if the receiver knows the rollout's commit and phase, whichever of the unacknowledged messages have arrived. */
function receiverKnowsPhase({ received, rollout, focus }: Situation): boolean {
  // Without an acknowledged position the receiver may know nothing, so every phase is news.
  if (received.acknowledged === null) return false;
  // The failure of a further bundle is news, although the GitRepo was failing already.
  if (focus?.isFurther === true) return false;
  return !possiblePositions(received).some((it) => isNews(rollout, it));
}

/** True if it is time to report that the rollout waits, or to update that report. */
function isWaitingDue(situation: Situation, { isPhaseKnown }: { readonly isPhaseKnown: boolean }, now: number): boolean {
  const { slowMs, longMs } = waitingTimes(situation);
  const lastEvent = situation.received.acknowledged?.event;
  const isWaitUnreported = !isPhaseKnown || lastEvent === "GitRepoDeploying";
  if (isWaitUnreported && Math.min(slowMs, longMs) <= now) return true;
  const isStillWaiting = lastEvent === "GitRepoWaiting" && longMs !== Infinity;
  return isStillWaiting && (needsNewCause(situation) || hasWaitBecomeLong(situation, longMs, now));
}

/** True if Pods show a fault that the last message did not name, and the destination can correct its text. */
function needsNewCause({ rule, received, rollout }: Situation): boolean {
  const canBeCorrected = isEditedInPlace(rule) || traitsOf(rule.config.type).keepsRollouts === true;
  return canBeCorrected && lacksCause(received, rollout);
}

/** A wait that was reported early, as a slow rollout, is reported once more when it has outlasted every deadline. */
function hasWaitBecomeLong({ stream, rule, received }: Situation, longMs: number, now: number): boolean {
  const getsEarlyReport = isEditedInPlace(rule) || received.shownCauseId !== undefined;
  return getsEarlyReport && stream.lastSentMs < longMs && longMs <= now;
}

/**
 * True if a pull request or the commit's own apps have a state that the receiver lacks, as after the return of a cluster.
 * A webhook cannot correct a message, so it gets a second one only for the pull requests that its success could not list.
 */
function hasUnreportedChanges(situation: Situation): boolean {
  const { repeatsMessage } = traitsOf(situation.rule.config.type);
  const hasPullRequestNews = repeatsMessage ? hasLateList(situation) : hasNews(situation);
  return hasPullRequestNews || isOwnOutcomeDue(situation);
}

/** The event for a further message about a phase that the receiver knows. */
function repeatedEvent({ rollout, received }: Situation): EventType {
  if (rollout.phase === "ready") return "GitRepoReady";
  if (rollout.phase === "failed") return "GitRepoFailed";
  return received.acknowledged?.event === "GitRepoWaiting" ? "GitRepoWaiting" : "GitRepoDeploying";
}

/** True if the attempt that fails now was ready before, and the receiver got that success or did not ask for it. */
function failsAfterSuccess({ stream, rule, rollout: { key }, received }: Situation): boolean {
  const isSuccessUnwanted = !mayAskFor(rule, { type: "GitRepoReady" }) || isLeftOutSuccess(stream.journal.turns.at(-1));
  return (isSuccessUnwanted || hasSuccessOf(key.commit, received)) && attemptOf(key) === stream.journal.attempt;
}

function hasSuccessOf(commit: string, received: Situation["received"]): boolean {
  return (
    received.acknowledged !== null && possiblePositions(received).every((it) => it.commit === commit && wasDeployed(it.event))
  );
}

/** A Job for a commit that already runs, as after a forced sync, is no reason to take the success from that commit's mark. */
function isBesideMark({ rule, rollout, received }: Situation): boolean {
  const isOnlyJob = rollout.failure?.kind === "job" && failedApps(rollout).length === 0;
  return isOnlyJob && traitsOf(rule.config.type).marksCommits && hasSuccessOf(rollout.key.commit, received);
}

/**
 * A mark must not stay green if a change is blamed for the failure, or if the commit was ready only for a moment (a crash loop).
 */
function mustRevokeSuccess({ stream, rule, ledger }: Situation, now: number): boolean {
  const wouldStayGreen = traitsOf(rule.config.type).followsText !== "never" && !rule.events.has("GitRepoDegraded");
  const isChangeBlamed = ledger.entries.some((it) => it.state.word === "failed");
  const wasReadyBriefly = now - stream.journal.readyMs <= unhealthyAfterSuccessMs;
  return wouldStayGreen && (isChangeBlamed || wasReadyBriefly);
}

/** The event to send again, so that the host shows the current text ("31/40 clusters ready") and the results of other commits. */
export function restatedEvent(
  positions: readonly ReceiverPosition[],
  { rule, rollout, commitResults }: Pick<Draft, "rule" | "rollout" | "commitResults">,
): EventType | null {
  const last = positions.at(-1);
  if (traitsOf(rule.config.type).followsText === "never" || last?.commit !== rollout.key.commit) return null;
  if (rollout.phase === "deploying" && last.event === "GitRepoWaiting") return looksSettled(rollout) ? null : last.event;
  if (rollout.phase === "deploying") return meansUnsettled(last.event) ? "GitRepoDeploying" : null;
  if (rollout.phase === "ready") return commitResults.length > 0 ? "GitRepoReady" : null;
  return last.event === "GitRepoFailed" || last.event === "GitRepoDegraded" ? last.event : null;
}
