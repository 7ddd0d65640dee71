import { evictOldest } from "../core/git/evict-oldest.ts";
import type { SlotMemory } from "../destinations/destination.ts";
import { KeyedQueue } from "../clock/keyed-queue.ts";

/** The maximum number of slots whose content is cached. Each takes about 150 bytes. */
const cachedSlotsMax = 20_000;

/** Allows one write at a time in each slot, and caches the slot's content. An evicted slot costs one request to the host. */
export class SlotMemories {
  readonly #queue = new KeyedQueue();
  readonly #contents = new Map<string, string>();
  readonly #settledMs = new Map<string, number>();

  async withSlot<T>(slot: string, work: (memory: SlotMemory) => Promise<T>): Promise<T> {
    const memory: SlotMemory = {
      get: () => this.#contents.get(slot) ?? null,
      set: (content) => setSlotValue(this.#contents, slot, content),
      settledMs: () => this.#settledMs.get(slot) ?? 0,
      settle: (ms) => setSlotValue(this.#settledMs, slot, ms === 0 ? null : ms),
    };
    return await this.#queue.run(slot, () => work(memory));
  }

  /** Drops the cached content of all slots, because another process may have written to them. */
  clear(): void {
    this.#contents.clear();
  }
}

/** Sets a slot's value; null deletes it. Keeps only the `cachedSlotsMax` most recently set slots. */
function setSlotValue<Value>(values: Map<string, Value>, slot: string, value: Value | null): void {
  values.delete(slot);
  if (value !== null) values.set(slot, value);
  evictOldest(values, cachedSlotsMax);
}
