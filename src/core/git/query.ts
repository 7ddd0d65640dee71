import { limits } from "../limits.ts";
import { getRepositoryKey } from "./parse-repository.ts";
import type { Repository } from "./relation.ts";

/** A request to a repository's host. `tenant` is set if it comes from a namespace's own `GitCache`. */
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
      /** True to also fetch the originals of cherry-picked commits. */
      readonly withOriginals?: boolean;
    };

/** True if no report waits for the result. Routine queries have their own queue and retry delays, so they delay no report. */
export function isRoutineQuery(query: GitQuery): boolean {
  return query.kind === "branchHead" && query.isRoutine === true;
}

/** True if the query is not about the order of commits. Such queries have their own queue, so they block no comparison. */
export function isDetailQuery({ kind }: GitQuery): boolean {
  return kind !== "relation" && kind !== "branchHead";
}

/** Equal for two queries that have the same result. */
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
 * A query without a final result. It is retried at `notBeforeMs`: soon after a failure, hourly after it was given up, and never
 * once no reader needs the result (`isQueryAbandoned`).
 */
export interface PendingQuery {
  readonly query: GitQuery;
  notBeforeMs: number;
  /** `lastNeededMs`: when a reader last requested the result. `lastWokenMs`: when the readers were last woken; 0 if never. */
  lastNeededMs: number;
  lastWokenMs: number;
  failures: number;
  /** When the host first responded that the commit was not found; Infinity if it never did. */
  unknownSinceMs: number;
  /** When the host first denied the query; absent if it never did. */
  deniedSinceMs?: number | undefined;
  /** How often the query was rescheduled because a pull request may be missing from its result (late-landings.ts). */
  rechecks?: number;
  /** True if the host keeps denying it, or the commit was not found for 5 min. Readers get "unknownEver"; retries are hourly. */
  isGivenUp: boolean;
  /**
   * Set if the query was given up only because the account has no access to the repository or misses a permission, which can be
   * granted.
   */
  isAccessMissing?: true | undefined;
}

/**
 * True if the readers were woken, and none requested the result again. The extra hour is for a message that waits for a retry,
 * because it requests the result only when it is processed again.
 */
export function isQueryAbandoned({ lastNeededMs, lastWokenMs }: PendingQuery, now: number): boolean {
  return lastNeededMs < lastWokenMs && now - lastNeededMs >= limits.queryAgainMs;
}

/**
 * Returns true, and records the time, if the readers must be woken after a query got no usable result. They are woken if the
 * result is now "unknownEver", and periodically, to check whether they still need it. They are not woken every time, because a
 * repository may have a thousand GitRepos.
 */
export function wakeReadersIfDue(pending: PendingQuery, now: number): boolean {
  if (!pending.isGivenUp && pending.notBeforeMs - pending.lastNeededMs < limits.queryAgainMs / 2) return false;
  pending.lastWokenMs = now;
  return true;
}

const queryRetryMinMs = 1_000;

/** Uses exponential backoff, and never retries before the time that the host specified. */
export function scheduleQueryRetry(pending: PendingQuery, now: number, retryAtMs: number): void {
  pending.failures += 1;
  const pauseMs = Math.min(queryRetryMinMs * 2 ** (pending.failures - 1), limits.queryRetryMaxMs);
  pending.notBeforeMs = Math.max(now + pauseMs, retryAtMs);
}

/** Records that the commit was not found on the git host. After 5 min of this, the query is given up. */
export function recordUnknownCommit(pending: PendingQuery, now: number): void {
  pending.failures = 0;
  pending.isAccessMissing = undefined;
  pending.unknownSinceMs = Math.min(pending.unknownSinceMs, now);
  pending.isGivenUp = now - pending.unknownSinceMs >= limits.commitUnknownForNowMs;
  pending.notBeforeMs = now + (pending.isGivenUp ? limits.queryAgainMs : limits.queryUnknownCommitMs);
}

/** True if the query has had an unusable result. */
export function hasQueryFailed({ failures, isGivenUp, deniedSinceMs }: PendingQuery): boolean {
  return failures > 0 || isGivenUp || deniedSinceMs !== undefined;
}

/** Two commits to compare. `repository` is null if there is no host to query. */
export interface CommitPair {
  readonly repository: Repository | null;
  readonly base: string;
  readonly head: string;
}

export interface CommitRange extends CommitPair {
  readonly branch: string;
  readonly withOriginals?: boolean;
}
