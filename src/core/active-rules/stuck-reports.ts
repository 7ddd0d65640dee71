import { getHeadAddress } from "../delivery/sending/next-address.ts";
import { canStreamFail } from "../delivery/storage/reported-failure.ts";
import { markUnsaved } from "../delivery/stream/state.ts";
import { type StreamState, hasPendingMessages } from "../delivery/stream/stream.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { evictOldest } from "../git/evict-oldest.ts";
import type { GitQueryResult } from "../git/query-result.ts";
import { type GitQuery, isRoutineQuery } from "../git/query.ts";
import { getRepositoryKey, parseRepositoryKey } from "../git/parse-repository.ts";
import { limits } from "../limits.ts";
import { shortenSha } from "../message/sentences/names.ts";
import type { Rule } from "../notification/rule.ts";
import type { CoreState } from "../state/core-state.ts";
import { getCacheTenant } from "../state/git-access.ts";
import { isOnHost } from "../destination/kinds.ts";
import { getHostTitle } from "../destination/account.ts";
import { setStuckReport } from "../delivery/stream/blockers.ts";

/** Why a report is stuck. The values are labels of a metric, so they must not change. */
export const stuckCauses = ["history", "order", "storage", "writeBudget", "receiver"] as const;

/** A report is stuck once it has waited this long. A shorter wait is normal. */
const overdueMs = 120_000;
/**
 * A wait for git history counts as stuck sooner if the host returned an error. No write is attempted during that wait, so nothing
 * else would reveal a wrong token or address.
 */
const overdueAfterErrorMs = 30_000;

interface Wait {
  readonly cause: (typeof stuckCauses)[number];
  readonly reason: string;
  readonly sinceMs: number;
}

/** Sets `stuck` on each stream whose report is overdue, and clears it on the others. O(streams). */
export function updateStuckStreams(state: CoreState, now: number): void {
  const { waits } = state;
  const before = waits.sinceMs;
  waits.sinceMs = new Map();
  waits.dueMs = Infinity;
  for (const stream of state.delivery.streams.values()) {
    // A restored stream keeps its stored `stuck` until its GitRepo is evaluated.
    if (stream.rule === null && stream.orphanedFor === "") continue;
    const wait = findWait(state, stream, now);
    let stuck: Wait | undefined;
    if (wait !== null) {
      // A wait continues across newer messages and other causes, until the stream delivers something or its repository changes.
      const key = `${stream.key} ${parseRepositoryKey(stream.repo)}`;
      const earlierMs = before.get(key) ?? stream.stuck?.sinceMs;
      const continuesEarlierWait = earlierMs !== undefined && earlierMs > stream.lastSentMs;
      const sinceMs = continuesEarlierWait ? Math.min(wait.sinceMs, earlierMs) : wait.sinceMs;
      waits.sinceMs.set(key, sinceMs);
      const hasError = wait.cause === "history" && getGitError(state, stream) !== undefined;
      const dueMs = sinceMs + (hasError ? overdueAfterErrorMs : overdueMs);
      if (now >= dueMs) stuck = { ...wait, sinceMs };
      else waits.dueMs = Math.min(waits.dueMs, dueMs);
    }
    if (isSameValue(stream.stuck, stuck)) continue;
    setStuckReport(stream, stuck);
    markUnsaved(state.delivery, stream, { isUrgent: false, now });
  }
}

/** True if the stream has a message to send, or is overdue in creating one. */
export function hasOutstandingReport(stream: StreamState): boolean {
  return hasPendingMessages(stream) || stream.stuck !== undefined;
}

/** Records why a git query got no usable result, for the streams that wait for it. */
export function recordGitError({ waits }: CoreState, { query, answer }: { query: GitQuery; answer: GitQueryResult }): void {
  const isError = answer.kind === "unavailable" || answer.kind === "noRepository";
  if (isRoutineQuery(query) || (!isError && answer.kind !== "commitNotKnown")) return;
  const reason = "reason" in answer ? answer.reason : "the commit was not found on the git host";
  waits.gitErrors.set(`${query.tenant ?? ""} ${getRepositoryKey(query.repository)}`, reason);
  evictOldest(waits.gitErrors, limits.gitQueriesMax);
}

function getGitError(state: CoreState, { identity, rule, repo }: StreamState): string | undefined {
  const tenant = getCacheTenant(state, { namespace: identity.gitRepoNamespace, rule });
  return state.waits.gitErrors.get(`${tenant} ${parseRepositoryKey(repo)}`);
}

/** What the stream's next report waits for; null if the stream has nothing to report, or is not supposed to send. */
function findWait(state: CoreState, stream: StreamState, now: number): Wait | null {
  const { rule, awaitsGitSinceMs, awaitsDetailsSinceMs, staleCommit, orphanedFor } = stream;
  if (rule === null || !canStreamFail(stream)) return null;
  const [message] = stream.queue;
  if (message !== undefined) return describeSendWait(state, { stream, rule }, message.createdMs);
  // Other destinations send without the git history after `maxHold`.
  const maxWaitMs = isOnHost(rule.config) ? Infinity : rule.timing.maxHoldMs;
  // A destination on a git host reports to the pull requests themselves, so a wait for the list of pull requests counts too.
  const sinceMs = Math.min(awaitsGitSinceMs, isOnHost(rule.config) ? awaitsDetailsSinceMs : Infinity);
  // `sinceMs` is Infinity if the stream does not wait for the git host.
  if (sinceMs <= now && now < sinceMs + maxWaitMs) {
    const error = getGitError(state, stream);
    const host = isOnHost(rule.config) ? getHostTitle(rule.account) : "the git host";
    const reason = `waiting for ${host}'s commit history${error === undefined ? "" : `; last error: ${error}`}`;
    return { cause: "history", reason, sinceMs };
  }
  if (staleCommit === "" || orphanedFor !== "") return null;
  const reason = `Fleet shows ${shortenSha(staleCommit)}, which does not follow the last reported commit and is not confirmed as a rollback`;
  return { cause: "order", reason, sinceMs: now };
}

function describeSendWait({ delivery }: CoreState, { stream, rule }: { stream: StreamState; rule: Rule }, sinceMs: number): Wait {
  const { head, lastError } = stream;
  const blocker = delivery.endpoints.getPauseReason(getHeadAddress(stream, rule));
  // In a busy repository each "No changes" is replaced before it is overdue. So the wait counts from the start of the pause of
  // the queue that throttles these messages (side-lanes.ts), if that is earlier.
  if (blocker?.isOverBudget === true)
    return { cause: "writeBudget", reason: blocker.reason, sinceMs: Math.min(sinceMs, blocker.sinceMs) };
  if (head.phase === "storing") return { cause: "storage", reason: "waiting until its Delivery is written", sinceMs };
  if (head.deferredUntilMs > 0 && lastError !== "") return { cause: "writeBudget", reason: lastError, sinceMs };
  const reason = lastError || (blocker?.reason ?? "queued behind other messages to the same receiver");
  return { cause: "receiver", reason, sinceMs };
}
