import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import { getPendingFromMs } from "../../message/status/pending-from.ts";
import { hasAppScope } from "../../notification/rule.ts";
import { getNextFailureDueMs } from "../changes/failure-focus.ts";
import { hasLedgerUpdates } from "../changes/pull-request-updates.ts";
import { getDestinationTraits } from "../../destination/traits.ts";
import { isCurrentExceptCauses } from "./history-details.ts";
import { hasUnreportedCause } from "../../delivery/stream/received.ts";
import { isAppOutcomeDue } from "./app-statuses.ts";
import type { MessageParams } from "../context.ts";

// The earliest times for messages that are not urgent. They keep a long rollout within the rate limits of the git hosts.

/**
 * Pending updates pause for at least this fraction of the rollout's age. A year then costs about 600 of a commit's 1,000
 * statuses.
 */
const pendingUpdateRatio = 0.02;
/** Comments and deployments are updated less often. */
const slowUpdateMs = 300_000;
/** The pause for each comment that an update edits: 100 edits an hour, of the 500 that GitHub allows. */
const commentUpdateMs = 36_000;
/** Pauses grow with the rollout's age: failing on more and more clusters for a day costs about thirty edits. */
const slowUpdateRatio = 0.2;

/**
 * The pause before a text update is the longest of: `pauseMs`, a fraction of the rollout's age, and a time for each pull request
 * or bundle.
 */
interface Pauses {
  readonly pauseMs: number;
  readonly ageRatio: number;
  readonly perPullRequestMs: number;
  readonly perBundleMs?: number;
}

const newCausePauses: Pauses = { pauseMs: 0, ageRatio: pendingUpdateRatio, perPullRequestMs: 0 };

/** The pauses for each value of the destination's trait `followsText`. */
const textUpdatePauses = {
  closely: { pauseMs: limits.pendingUpdateMs, ageRatio: pendingUpdateRatio, perPullRequestMs: 0 },
  loosely: { pauseMs: slowUpdateMs, ageRatio: slowUpdateRatio, perPullRequestMs: commentUpdateMs },
  rarely: { pauseMs: 0, ageRatio: 0, perPullRequestMs: 0, perBundleMs: 50 },
  never: { pauseMs: Infinity, ageRatio: 0, perPullRequestMs: 0 },
} as const;

/**
 * The earliest time to show a commit as pending, to report an additional failure, or to give a history another cause. Any other
 * message is due immediately.
 */
export function getEarliestSendMs(params: MessageParams, now: number): number {
  const { event, rule, rollout, rolledBackFrom, focus, stream, received } = params;
  if (focus?.isAdditional === true && received.acknowledged?.commit === rollout.key.commit)
    return getNextFailureDueMs({ stream, rule }, focus);
  const { marksCommits, keepsRollouts } = getDestinationTraits(rule.config.type);
  // The clusters and the cause of a crash loop can change all the time, so a history gets these changes after a pause.
  if (keepsRollouts && params.isRestated && isCurrentExceptCauses(params)) return stream.lastSentMs + limits.pendingUpdateMs;
  const showsPending = event === "GitRepoDeploying" && (marksCommits || keepsRollouts);
  const isRollback = rolledBackFrom !== "";
  if (!showsPending || isRollback) return now;
  // With `scope: apps`, the message of a GitRepo that is still deploying may carry the outcomes of single commits.
  return hasAppScope(rule) && (hasLedgerUpdates(params) || isAppOutcomeDue(params)) ? now : getPendingFromMs(rollout);
}

/** The earliest time for a message that repeats its event, and only updates a text or the results of other commits. */
export function getEarliestUpdateMs({ stream, received, rule, rollout }: MessageParams, message: Message, now: number): number {
  // A destination that has shown nothing of this rollout yet uses the shorter pauses of a status.
  const frequency = received.shownText === "" ? "closely" : getDestinationTraits(rule.config.type).followsText;
  const pauses: Pauses = hasUnreportedCause(received, rollout) ? newCausePauses : textUpdatePauses[frequency];
  const ageMs = (now - rollout.startedMs) * pauses.ageRatio;
  const pullRequestsMs = message.pullRequests.length * pauses.perPullRequestMs;
  const bundlesMs = Math.min((rollout.bundles - 1) * (pauses.perBundleMs ?? 0), limits.pendingUpdateMs);
  return stream.lastSentMs + Math.max(pauses.pauseMs, ageMs, pullRequestsMs, bundlesMs);
}
