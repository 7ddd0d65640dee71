import { getDestinationTraits } from "../destination/traits.ts";
import { limits } from "../limits.ts";
import { mayAcceptEvent } from "../message/rule-filter.ts";
import { editsMessageInPlace } from "../message/webhook/webhook-thread.ts";
import type { Rule } from "../notification/rule.ts";
import { missingDependencyMs, slowStartMs, waitCauseMinMs } from "../verdict/bundles/bundle-problem.ts";
import { reasonCodes, isMissingDependency } from "../verdict/reasons/reason-codes.ts";
import type { Reason, Rollout } from "../verdict/rollout.ts";
import { isAlreadySettled } from "../delivery/stream/event-meaning.ts";
import type { MessageParams } from "./context.ts";

type WaitContext = Pick<MessageParams, "rule" | "rollout" | "journal">;

/** By this time after `notReadyDeadline`, a rollout that was only slow or broken has its outcome. */
const longAfterDeadlineMs = 300_000;

/** The times from which a rollout without an outcome is reported as waiting; Infinity if it is not. */
export interface WaitingTimes {
  /**
   * The rollout is slow, for a known cause. A new message notifies people, so a destination that cannot edit its text in place
   * gets this event only for a Pod failure.
   */
  readonly slowMs: number;
  /** The rollout has outlasted every deadline. */
  readonly longMs: number;
}

export function getWaitingTimes({ rule, rollout, journal }: WaitContext): WaitingTimes {
  const isWaiting = journal.commits.at(-1)?.outcome === "open" && !rollout.confirming && !isAlreadySettled(rollout);
  if (!isWaiting || getDestinationTraits(rule.config.type).marksCommits || !mayAcceptEvent(rule, { type: "GitRepoWaiting" }))
    return { slowMs: Infinity, longMs: Infinity };
  const longMs = (journal.openSinceMs ?? rollout.startedMs) + rule.timing.notReadyDeadlineMs + longAfterDeadlineMs;
  let slowMs = Infinity;
  // `causeId` is set if Pods show a failure, which is reported at once.
  if (rollout.causeId !== undefined) slowMs = rollout.startedMs;
  else if (isEditedInPlace(rule)) slowMs = getSlowFromMs(rollout);
  return {
    slowMs,
    // A commit that joins a long wait first gets time to reach the other clusters.
    longMs: Math.max(longMs, rollout.startedMs + limits.pendingUpdateMs),
  };
}

/** The time from which a rollout counts as slow. A missing dependency is not a slow start, so it is reported sooner. */
export function getSlowFromMs(rollout: Rollout): number {
  const { startedMs, waitingFor } = rollout;
  if (waitingFor.slice(0, 1).some(isMissingDependency))
    return Math.max(startedMs, getCauseSinceMs(rollout)) + missingDependencyMs;
  return Math.max(startedMs + slowStartMs, getCauseSinceMs(rollout) + waitCauseMinMs);
}

export function isEditedInPlace({ config }: Rule): boolean {
  return getDestinationTraits(config.type).keepsRow || editsMessageInPlace(config);
}

/** Since when the rollout's most important reason has delayed a change; Infinity if that reason explains nothing. */
function getCauseSinceMs({ waitingFor, changed, applied }: Rollout): number {
  const [first] = waitingFor;
  if (first === undefined || !changed) return Infinity;
  // Until Fleet has applied the commit, only a GitRepo that Fleet does not accept counts as a cause.
  if (!applied && first.code !== "NotAccepted") return Infinity;
  if (!isCause(first)) return Infinity;
  return Math.min(...waitingFor.filter((it) => it.code === first.code).map((it) => it.sinceMs));
}

/** True if the reason explains a wait. The normal work of Fleet, its agents or a rolloutStrategy only shows progress. */
function isCause({ code, message }: Reason): boolean {
  const { work } = reasonCodes[code];
  if (work === "agent") return code === "Offline" || (code === "WaitApplied" && message !== "");
  return work === "person" || work === "settings" || work === "release";
}
