import { KeyedQueue } from "../clock/keyed-queue.ts";
import type { QueryCache } from "../ports/git-host.ts";

const ttlMs = 3_600_000;
/** The total size of all cached responses, as JSON. */
const charactersMax = 8_000_000;

/**
 * Caches the hosts' responses about commits and merged pull requests, which do not change. A query that hit a rate limit resumes
 * where it stopped, and queries about overlapping ranges share their requests.
 */
export class GitResponseCache {
  /** Oldest first. */
  readonly #entries = new Map<string, { readonly json: string; readonly untilMs: number }>();
  readonly #locks = new KeyedQueue();
  readonly #now: () => number;
  #characters = 0;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** `scope` identifies the account and the repository, so that no account gets data that only another may see. */
  forScope(scope: string): QueryCache {
    return (key, load) => this.#locks.run(`${scope} ${key}`, () => this.#getOrLoad(`${scope} ${key}`, load));
  }

  async #getOrLoad<Value>(key: string, load: () => Promise<Value>): Promise<Value> {
    this.#evictOldest();
    const cached = this.#entries.get(key);
    if (cached !== undefined) return JSON.parse(cached.json) as Value;
    const response = await load();
    const json = JSON.stringify(response);
    if (json.length > charactersMax / 4) return response;
    this.#entries.set(key, { json, untilMs: this.#now() + ttlMs });
    this.#characters += key.length + json.length;
    this.#evictOldest();
    return response;
  }

  #evictOldest(): void {
    for (const [key, { json, untilMs }] of this.#entries) {
      if (this.#characters <= charactersMax && untilMs > this.#now()) return;
      this.#entries.delete(key);
      this.#characters -= key.length + json.length;
    }
  }
}
