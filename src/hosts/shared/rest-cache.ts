import { KeyedQueue } from "../../clock/keyed-queue.ts";
import { evictOldest } from "../../core/git/evict-oldest.ts";

const ttlMs = 60_000;
const entriesMax = 10_000;

/** State shared by the requests of all messages: responses that rarely change, and locks for writes that must not overlap. */
export class RestCache {
  readonly locks = new KeyedQueue();
  readonly #entries = new Map<string, { readonly response: unknown; readonly untilMs: number }>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  async getOrLoad<Value>(key: string, load: () => Promise<Value>): Promise<Value> {
    const cached = this.#entries.get(key);
    if (cached !== undefined && cached.untilMs > this.#now()) return cached.response as Value;
    const response = await load();
    this.#entries.set(key, { response, untilMs: this.#now() + ttlMs });
    evictOldest(this.#entries, entriesMax);
    return response;
  }

  clear(): void {
    this.#entries.clear();
  }
}
