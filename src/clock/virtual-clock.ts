import type { Clock } from "./clock.ts";

/** A clock that advances only with `moveTo`. For `replay`, tests and the simulation. */
export class VirtualClock implements Clock {
  #nowMs: number;
  /** Sorted by due time, then by order of registration. */
  readonly #wakes: { readonly atMs: number; readonly wake: () => void }[] = [];

  constructor(startMs: number) {
    this.#nowMs = startMs;
  }

  now(): number {
    return this.#nowMs;
  }

  wakeAt(atMs: number, wake: () => void): () => void {
    const entry = { atMs, wake };
    this.#wakes.splice(this.#wakes.findLastIndex((it) => it.atMs <= atMs) + 1, 0, entry);
    return () => {
      const index = this.#wakes.indexOf(entry);
      if (index !== -1) this.#wakes.splice(index, 1);
    };
  }

  /** When the next wake-up is due; Infinity if none is. */
  nextMs(): number {
    return this.#wakes[0]?.atMs ?? Infinity;
  }

  /** Advances to `ms` and calls the due callbacks in order. Returns true if there were any. */
  moveTo(ms: number): boolean {
    this.#nowMs = Math.max(this.#nowMs, ms);
    if (this.nextMs() > this.#nowMs) return false;
    const due = this.#wakes.splice(0, this.#wakes.findLastIndex((it) => it.atMs <= this.#nowMs) + 1);
    for (const { wake } of due) wake();
    return true;
  }
}
