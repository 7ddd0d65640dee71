import { limits } from "../limits.ts";
import { evictOldest } from "./evict-oldest.ts";
import { type GitQuery, type PendingQuery, isDetailQuery } from "./query.ts";
import { getRepositoryKey } from "./parse-repository.ts";
import type { GitQueryResult } from "./query-result.ts";

const pauseMinMs = 5_000;
/** The timeout of a denial that is not expected to end. Its retries use the longest pause, without a backoff. */
const giveUpAtOnce = 0;
/**
 * How long a forbidden query about commit order is retried, if no query about the repository has ever succeeded. It is short,
 * because an account without read access can still write statuses, and statuses wait for the order.
 */
const firstOrderTimeoutMs = 30_000;

/**
 * Decides whether the host's denial of a query is temporary or permanent. A query that is **given up** is still retried, but its
 * readers stop waiting and get "unknownEver". That loses its pull requests, so a denial that may be temporary is retried for an
 * hour first.
 */
export class QueryDenials {
  /** The repositories for which a query has succeeded. */
  readonly #accessible = new Map<string, true>();
  /** By repository and kind: when a permanent denial began. Further denied queries of that kind do not start a new wait. */
  readonly #permanentSinceMs = new Map<string, number>();
  /** By repository and kind: a query was given up, and none of its kind has succeeded since. */
  readonly #givenUp = new Map<string, true>();

  isGivenUp(query: Pick<GitQuery, "repository" | "kind">): boolean {
    return this.#givenUp.has(toKindKey(query));
  }

  /** Returns true for the repository's first successful query. */
  recordSuccess(query: GitQuery): boolean {
    const isFirst = !this.#accessible.has(getRepositoryKey(query.repository));
    this.#accessible.set(getRepositoryKey(query.repository), true);
    this.#permanentSinceMs.delete(toKindKey(query));
    this.#givenUp.delete(toKindKey(query));
    evictOldest(this.#accessible, limits.gitQueriesMax);
    return isFirst;
  }

  /** Reschedules a denied query. The delays grow with the age of the denial, up to an hour. */
  recordDenial(
    pending: PendingQuery,
    { isForbidden, isFinal }: Extract<GitQueryResult, { kind: "noRepository" }>,
    now: number,
  ): void {
    const key = toKindKey(pending.query);
    const timeoutMs = isFinal ? giveUpAtOnce : this.#getTimeoutMs(pending.query, isForbidden === true);
    pending.deniedSinceMs ??= this.#permanentSinceMs.get(key) ?? now;
    const ageMs = now - pending.deniedSinceMs;
    pending.failures = 0;
    pending.isAccessMissing = isFinal ? undefined : true;
    pending.isGivenUp = ageMs >= timeoutMs;
    const pauseMaxMs = pending.isGivenUp ? limits.queryAgainMs : limits.queryRetryMaxMs;
    const backoffMs = Math.max(Math.ceil(ageMs / 2), pauseMinMs);
    pending.notBeforeMs = now + (timeoutMs === giveUpAtOnce ? pauseMaxMs : Math.min(backoffMs, pauseMaxMs));
    if (pending.isGivenUp && timeoutMs !== giveUpAtOnce) this.#permanentSinceMs.set(key, pending.deniedSinceMs);
    if (pending.isGivenUp) this.#givenUp.set(key, true);
    evictOldest(this.#permanentSinceMs, limits.gitQueriesMax);
    evictOldest(this.#givenUp, limits.gitQueriesMax);
  }

  /**
   * How long a denied query is retried before it is given up. It is normal that an account cannot access some repositories, but
   * access that it once had is expected to return.
   */
  #getTimeoutMs(query: GitQuery, isForbidden: boolean): number {
    if (this.#accessible.has(getRepositoryKey(query.repository))) return limits.queryAgainMs;
    // The host did not forbid the request: the repository was not found, or no account can reach it.
    if (!isForbidden) return giveUpAtOnce;
    return isDetailQuery(query) ? limits.queryAgainMs : firstOrderTimeoutMs;
  }
}

function toKindKey({ repository, kind }: Pick<GitQuery, "repository" | "kind">): string {
  return `${getRepositoryKey(repository)} ${kind}`;
}
