import { forgetOldest } from "../core/git/forget-oldest.ts";
import type { SlotMemory } from "../destinations/destination.ts";
import { KeyedQueue } from "../clock/keyed-queue.ts";

/** Slots whose content is known to this process; one costs some 150 bytes. */
const slotsKnownMax = 20_000;

/** Allows one write at a time in each slot, and remembers the slot's content. A forgotten slot costs one request to the host. */
export class SlotMemories {
  readonly #queue = new KeyedQueue();
  readonly #known = new Map<string, string>();
  readonly #settledMs = new Map<string, number>();

  async inSlot<T>(slot: string, work: (memory: SlotMemory) => Promise<T>): Promise<T> {
    const memory: SlotMemory = {
      get: () => this.#known.get(slot) ?? null,
      set: (content) => put(this.#known, slot, content),
      settledMs: () => this.#settledMs.get(slot) ?? 0,
      settle: (ms) => put(this.#settledMs, slot, ms === 0 ? null : ms),
    };
    return await this.#queue.run(slot, () => work(memory));
  }

  /** Forgets the content of all slots, because another process may have written to them. */
  forget(): void {
    this.#known.clear();
  }
}

/** Sets a slot's value; null deletes it. Keeps only the `slotsKnownMax` most recently set slots. */
function put<Value>(values: Map<string, Value>, slot: string, value: Value | null): void {
  values.delete(slot);
  if (value !== null) values.set(slot, value);
  forgetOldest(values, slotsKnownMax);
}
