import { evictOldest } from "../core/git/evict-oldest.ts";
import { limits } from "../core/limits.ts";

const triesMin = 3;

/**
 * Counts the failures of each part of a git query, such as one diff. A part that keeps failing must not block the rest forever.
 */
export class FailureTracker {
  readonly #failures = new Map<string, { readonly count: number; readonly sinceMs: number }>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** Records a failure. Returns true if the part has failed several times, and for at least `forMs`. */
  keepsFailing(part: string, forMs: number): boolean {
    const { count = 0, sinceMs = this.#now() } = this.#failures.get(part) ?? {};
    this.#failures.set(part, { count: count + 1, sinceMs });
    evictOldest(this.#failures, limits.gitQueriesMax);
    return count + 1 >= triesMin && this.#now() - sinceMs >= forMs;
  }
}
