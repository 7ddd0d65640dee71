import { mayAskFor } from "../../message/asks-for.ts";
import type { EventType } from "../../notification/rule.ts";
import { unhealthyAfterSuccessMs } from "../../pull-requests/failures.ts";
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

/** The event that brings the receiver to the rollout's state; null if it is there already. */
export function nextEvent(
  { stream, received, rule, rollout, journal, ledger, focus }: Pass & Pick<Draft, "received" | "journal" | "ledger" | "focus">,
  back: Rollback,
  now: number,
): EventType | null {
  const positions = possiblePositions(received);
  const { acknowledged } = received;
  const { phase, key } = rollout;
  // Without an acknowledged position the receiver may know nothing, so every phase is news.
  const isKnown = acknowledged !== null && focus?.isFurther !== true && !positions.some((it) => isNews(rollout, it));
  const { slowMs, longMs } = waitingTimes({ rule, rollout, journal });
  if ((!isKnown || acknowledged.event === "GitRepoDeploying") && Math.min(slowMs, longMs) <= now) return "GitRepoWaiting";
  if (acknowledged?.event === "GitRepoWaiting" && longMs !== Infinity) {
    // What was said early is renewed when the wait has become long. A text that can be corrected also gets each new cause.
    const wasEarly = isEditedInPlace(rule) || received.shownCauseId !== undefined;
    const isCorrected =
      (isEditedInPlace(rule) || traitsOf(rule.config.type).keepsRollouts === true) && lacksCause(received, rollout);
    if (isCorrected || (wasEarly && stream.lastSentMs < longMs && longMs <= now)) return "GitRepoWaiting";
  }
  // An outcome is sent again if a pull request has a new word, as after the return of a cluster. A webhook cannot correct one.
  const isDueAgain = traitsOf(rule.config.type).repeatsMessage ? hasLateList : hasNews;
  if (isKnown && !isDueAgain({ rule, rollout, ledger, received }) && !isOwnOutcomeDue({ rule, rollout, journal, ledger }))
    return null;
  if (isKnown && phase === "deploying") return acknowledged.event === "GitRepoWaiting" ? "GitRepoWaiting" : "GitRepoDeploying";
  if (isKnown) return phase === "ready" ? "GitRepoReady" : "GitRepoFailed";
  if (phase === "deploying") return "GitRepoDeploying";
  if (phase === "ready") return back.isOpen ? "GitRepoRolledBack" : "GitRepoReady";
  // A receiver that does not ask for GitRepoReady can get GitRepoDegraded without an earlier success.
  const isReadyKnown =
    !mayAskFor(rule, { type: "GitRepoReady" }) ||
    isLeftOutSuccess(stream.journal.turns.at(-1)) ||
    (acknowledged !== null && positions.every((it) => it.commit === key.commit && wasDeployed(it.event)));
  if (!isReadyKnown || attemptOf(key) !== stream.journal.attempt) return "GitRepoFailed";
  // A mark must not stay green if the commit was ready only for a moment (a crash loop).
  const isMark = traitsOf(rule.config.type).followsText !== "never" && !rule.events.has("GitRepoDegraded");
  const isOwnFailure =
    ledger.entries.some((it) => it.state.word === "failed") || now - stream.journal.readyMs <= unhealthyAfterSuccessMs;
  return isMark && isOwnFailure ? "GitRepoFailed" : "GitRepoDegraded";
}

/** The event to send again, so that the host shows the current text ("31/40 clusters ready") and the fates of other commits. */
export function restatedEvent(
  positions: readonly ReceiverPosition[],
  { rule, rollout, fates }: Pick<Draft, "rule" | "rollout" | "fates">,
): EventType | null {
  const last = positions.at(-1);
  if (traitsOf(rule.config.type).followsText === "never" || last?.commit !== rollout.key.commit) return null;
  if (rollout.phase === "deploying" && last.event === "GitRepoWaiting") return looksSettled(rollout) ? null : last.event;
  if (rollout.phase === "deploying") return meansUnsettled(last.event) ? "GitRepoDeploying" : null;
  if (rollout.phase === "ready") return fates.length > 0 ? "GitRepoReady" : null;
  return last.event === "GitRepoFailed" || last.event === "GitRepoDegraded" ? last.event : null;
}
