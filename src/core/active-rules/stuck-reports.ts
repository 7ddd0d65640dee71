import { nextAddress } from "../delivery/sending/next-address.ts";
import { canFail } from "../delivery/storage/reported-failure.ts";
import { markUnsaved } from "../delivery/stream/state.ts";
import { type StreamState, isPending } from "../delivery/stream/stream.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { forgetOldest } from "../git/forget-oldest.ts";
import type { InquiryAnswer } from "../git/inquiry-answer.ts";
import { type Inquiry, isRoutine } from "../git/inquiry.ts";
import { repositoryKey, repositoryKeyOf } from "../git/parse-repository.ts";
import { limits } from "../limits.ts";
import { shortSha } from "../message/sentences/names.ts";
import type { Rule } from "../notification/rule.ts";
import type { CoreState } from "../state/core-state.ts";
import { tenantOf } from "../state/known-git-of.ts";
import { isOnHost } from "../destination/kinds.ts";
import { hostTitleOf } from "../destination/account.ts";
import { noteStuck } from "../delivery/stream/obstacles.ts";

/** Why a report is stuck. The values are labels of a metric, so they must not change. */
export const stuckCauses = ["history", "order", "storage", "writeBudget", "receiver"] as const;

/** A report is stuck once it has waited this long. A shorter wait is normal. */
const overdueMs = 120_000;
/**
 * A wait for git history counts as stuck sooner if the host gave an error. No write is tried during that wait, so nothing else
 * would show a wrong token or address.
 */
const overdueAfterErrorMs = 30_000;

interface Wait {
  readonly cause: (typeof stuckCauses)[number];
  readonly reason: string;
  readonly sinceMs: number;
}

/** Sets `stuck` on each stream whose report is overdue, and clears it on the others. O(streams). */
export function findStuck(state: CoreState, now: number): void {
  const { waits } = state;
  const before = waits.sinceMs;
  waits.sinceMs = new Map();
  waits.dueMs = Infinity;
  for (const stream of state.delivery.streams.values()) {
    // A restored stream keeps its stored `stuck` until its GitRepo is judged.
    if (stream.rule === null && stream.orphanedFor === "") continue;
    const wait = waitOf(state, stream, now);
    let stuck: Wait | undefined;
    if (wait !== null) {
      // A wait goes on through newer messages and other causes, until the stream delivers something or gets another repository.
      const key = `${stream.key} ${repositoryKeyOf(stream.repo)}`;
      const earlierMs = before.get(key) ?? stream.stuck?.sinceMs ?? Infinity;
      const sinceMs = Math.min(wait.sinceMs, earlierMs > stream.lastSentMs ? earlierMs : Infinity);
      waits.sinceMs.set(key, sinceMs);
      const hasError = wait.cause === "history" && gitErrorOf(state, stream) !== undefined;
      const dueMs = sinceMs + (hasError ? overdueAfterErrorMs : overdueMs);
      if (now >= dueMs) stuck = { ...wait, sinceMs };
      else waits.dueMs = Math.min(waits.dueMs, dueMs);
    }
    if (isSameValue(stream.stuck, stuck)) continue;
    noteStuck(stream, stuck);
    markUnsaved(state.delivery, stream, { isUrgent: false, now });
  }
}

/** True if the stream has a message to send, or is overdue in making one. */
export function owesReport(stream: StreamState): boolean {
  return isPending(stream) || stream.stuck !== undefined;
}

/** Remembers why a question about history got no usable answer, for the streams that wait for it. */
export function noteAnswer({ waits }: CoreState, { inquiry, answer }: { inquiry: Inquiry; answer: InquiryAnswer }): void {
  const isError = answer.kind === "unavailable" || answer.kind === "noRepository";
  if (isRoutine(inquiry) || (!isError && answer.kind !== "commitNotKnown")) return;
  const reason = "reason" in answer ? answer.reason : "the commit was not found on the git host";
  waits.gitErrors.set(`${inquiry.tenant ?? ""} ${repositoryKey(inquiry.repository)}`, reason);
  forgetOldest(waits.gitErrors, limits.inquiriesMax);
}

function gitErrorOf(state: CoreState, { identity, rule, repo }: StreamState): string | undefined {
  const tenant = tenantOf(state, { namespace: identity.gitRepoNamespace, rule });
  return state.waits.gitErrors.get(`${tenant} ${repositoryKeyOf(repo)}`);
}

/** What the stream's next report waits for; null if the stream has nothing to report, or is meant to be silent. */
function waitOf(state: CoreState, stream: StreamState, now: number): Wait | null {
  const { rule, awaitsGitSinceMs, awaitsDetailsSinceMs, staleCommit, orphanedFor } = stream;
  if (rule === null || !canFail(stream)) return null;
  const [message] = stream.queue;
  if (message !== undefined) return waitToSend(state, { stream, rule }, message.createdMs);
  const patienceMs = isOnHost(rule.config) ? Infinity : rule.timing.maxHoldMs;
  // A destination on a git host reports to the pull requests themselves, so a wait for the list of pull requests counts too.
  const sinceMs = Math.min(awaitsGitSinceMs, isOnHost(rule.config) ? awaitsDetailsSinceMs : Infinity);
  if (sinceMs <= now && now < sinceMs + patienceMs) {
    const error = gitErrorOf(state, stream);
    const reason = `waiting for ${isOnHost(rule.config) ? hostTitleOf(rule.account) : "the git host"}'s commit history${error === undefined ? "" : `; last error: ${error}`}`;
    return { cause: "history", reason, sinceMs };
  }
  if (staleCommit === "" || orphanedFor !== "") return null;
  const reason = `Fleet shows ${shortSha(staleCommit)}, which does not follow the last reported commit and is not confirmed as a rollback`;
  return { cause: "order", reason, sinceMs: now };
}

function waitToSend({ delivery }: CoreState, { stream, rule }: { stream: StreamState; rule: Rule }, sinceMs: number): Wait {
  const { front, lastError } = stream;
  const hindrance = delivery.endpoints.hindranceOf(nextAddress(stream, rule));
  // In a busy repository each "No changes" is replaced before it is overdue, so the wait of its whole side lane counts.
  if (hindrance?.isOverBudget === true)
    return { cause: "writeBudget", reason: hindrance.reason, sinceMs: Math.min(sinceMs, hindrance.sinceMs) };
  if (front.phase === "storing") return { cause: "storage", reason: "waiting until its Delivery is written", sinceMs };
  if (front.deferredUntilMs > 0 && lastError !== "") return { cause: "writeBudget", reason: lastError, sinceMs };
  const reason = lastError || (hindrance?.reason ?? "queued behind other messages to the same receiver");
  return { cause: "receiver", reason, sinceMs };
}
