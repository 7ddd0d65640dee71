import { limits } from "../limits.ts";
import { getRepositoryKey } from "./parse-repository.ts";
import type { Repository } from "./relation.ts";

/** A question to the host of a repository. `tenant` is set if it comes from a namespace's own `GitCache`. */
export type GitQuery = QueryParams & { readonly tenant?: string };

type QueryParams =
  | { readonly kind: "relation"; readonly repository: Repository; readonly base: string; readonly head: string }
  | { readonly kind: "branchHead"; readonly repository: Repository; readonly branch: string; readonly isRoutine?: true }
  | { readonly kind: "openPullRequests"; readonly repository: Repository; readonly branch: string }
  | { readonly kind: "commit"; readonly repository: Repository; readonly commit: string }
  | { readonly kind: "pullRequest"; readonly repository: Repository; readonly number: number }
  | {
      readonly kind: "pullRequests";
      readonly repository: Repository;
      readonly base: string;
      readonly head: string;
      readonly branch: string;
      /** True if the originals of cherry-picked commits are wanted too. */
      readonly withOriginals?: boolean;
    };

/** True if no report waits for the answer. Routine questions have their own queue and retry delays, so they delay no report. */
export function isRoutineQuery(query: GitQuery): boolean {
  return query.kind === "branchHead" && query.isRoutine === true;
}

/** True if the question is not about the order of commits. Such questions have their own queue, so they block no comparison. */
export function isDetailQuery({ kind }: GitQuery): boolean {
  return kind !== "relation" && kind !== "branchHead";
}

/** Equal for two questions that have the same answer. */
export function getQueryKey(query: GitQuery): string {
  const repository = getRepositoryKey(query.repository);
  if (query.kind === "branchHead" || query.kind === "openPullRequests")
    return `${query.kind} ${repository} ${query.branch}${isRoutineQuery(query) ? " routine" : ""}`;
  if (query.kind === "commit") return `${query.kind} ${repository} ${query.commit}`;
  if (query.kind === "pullRequest") return `${query.kind} ${repository} ${query.number}`;
  const key = `${query.kind} ${repository} ${query.base} ${query.head}`;
  if (query.kind === "relation") return key;
  return `${key} ${query.withOriginals === true} ${query.branch}`;
}

/**
 * A question without a final answer. It is asked again at `notBeforeMs`: soon after a failure, hourly if the host does not know,
 * and no more once no reader wants the answer (`isQueryAbandoned`).
 */
export interface PendingQuery {
  readonly query: GitQuery;
  notBeforeMs: number;
  /** `lastNeededMs`: when a reader last needed the answer. `lastWokenMs`: when the readers were last woken; 0 if never. */
  lastNeededMs: number;
  lastWokenMs: number;
  failures: number;
  /** The time when the host first said that it does not know the commit; Infinity if it never did. */
  unknownSinceMs: number;
  /** The time when the host first refused the question; absent if it never did. */
  deniedSinceMs?: number | undefined;
  /** How often the question was scheduled again because its answer may lack a pull request (late-landings.ts). */
  rechecks?: number;
  /** True if the host keeps refusing, or the commit was unknown for 5 min. Reads as "unknownEver"; asked again hourly. */
  isGivenUp: boolean;
  /** Set if the question is hopeless only because the account lacks the repository or a permission, which a person can grant. */
  isAccessMissing?: true | undefined;
}

/**
 * True if no reader needs the answer any more: the readers were woken, and none asked again. The extra hour is for a message that
 * waits for a retry, because it asks only when its turn comes.
 */
export function isQueryAbandoned({ lastNeededMs, lastWokenMs }: PendingQuery, now: number): boolean {
  return lastNeededMs < lastWokenMs && now - lastNeededMs >= limits.queryAgainMs;
}

/**
 * Decides whether to wake the readers after a question got no useful answer. They are woken if the
 * result is now "unknownEver", and from time to time, to see whether they still need the answer. They are not woken every
 * time, because a repository may have a thousand GitRepos.
 */
export function shouldWakeReaders(pending: PendingQuery, now: number): boolean {
  if (!pending.isGivenUp && pending.notBeforeMs - pending.lastNeededMs < limits.queryAgainMs / 2) return false;
  pending.lastWokenMs = now;
  return true;
}

const queryRetryMinMs = 1_000;

/** Schedules a failed question again: after a doubling pause, and not before the time that the host gave. */
export function scheduleQueryRetry(pending: PendingQuery, now: number, retryAtMs: number): void {
  pending.failures += 1;
  const pauseMs = Math.min(queryRetryMinMs * 2 ** (pending.failures - 1), limits.queryRetryMaxMs);
  pending.notBeforeMs = Math.max(now + pauseMs, retryAtMs);
}

/** Records that the commit was not found on the git host. After 5 min of this, the question is hopeless. */
export function recordUnknownCommit(pending: PendingQuery, now: number): void {
  pending.failures = 0;
  pending.isAccessMissing = undefined;
  pending.unknownSinceMs = Math.min(pending.unknownSinceMs, now);
  pending.isGivenUp = now - pending.unknownSinceMs >= limits.commitUnknownForNowMs;
  pending.notBeforeMs = now + (pending.isGivenUp ? limits.queryAgainMs : limits.queryUnknownCommitMs);
}

/** True if the question has had an answer that was of no use. */
export function hasQueryFailed({ failures, isGivenUp, deniedSinceMs }: PendingQuery): boolean {
  return failures > 0 || isGivenUp || deniedSinceMs !== undefined;
}

/** Two commits that a reader asks about. Without a repository, there is no host to ask. */
export interface CommitPair {
  readonly repository: Repository | null;
  readonly base: string;
  readonly head: string;
}

export interface CommitRange extends CommitPair {
  readonly branch: string;
  readonly withOriginals?: boolean;
}
