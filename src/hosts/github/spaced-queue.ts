import { evictOldest } from "../../core/git/evict-oldest.ts";
import { limits } from "../../core/limits.ts";
import { KeyedQueue } from "../../clock/keyed-queue.ts";
import type { Clock } from "../../clock/clock.ts";
import { pause } from "../../clock/pause.ts";

/** Runs tasks one at a time for each owner, with a pause between them. Bounded like KeyedQueue. */
export class SpacedQueue {
  readonly #clock: Clock;
  readonly #gapMs: number;
  readonly #queue = new KeyedQueue();
  /** Owner → when its last task ended. Above `limits.cachedInstallationsMax` the oldest is evicted; its pause is long over. */
  readonly #endedMs = new Map<string, number>();

  constructor({ clock, gapMs }: { clock: Clock; gapMs: number }) {
    this.#clock = clock;
    this.#gapMs = gapMs;
  }

  /** Queues `work` and returns its result. An aborted `signal` skips the pause, but not the wait for the previous task. */
  async run<T>({ owner, signal }: { owner: string; signal: AbortSignal }, work: () => Promise<T>): Promise<T> {
    return await this.#queue.run(owner, async () => {
      const nextMs = (this.#endedMs.get(owner) ?? -Infinity) + this.#gapMs;
      await pause({ clock: this.#clock, ms: nextMs - this.#clock.now(), signal });
      try {
        return await work();
      } finally {
        this.#recordEnd(owner);
      }
    });
  }

  /** Waits until no task of the owner has ended for two gaps. It does not join the queue, so it delays no task. */
  async waitUntilIdle({ owner, signal }: { owner: string; signal: AbortSignal }): Promise<void> {
    while (!signal.aborted) {
      const ms = (this.#endedMs.get(owner) ?? -Infinity) + 2 * this.#gapMs - this.#clock.now();
      if (ms <= 0) return;
      await pause({ clock: this.#clock, ms, signal });
    }
  }

  #recordEnd(owner: string): void {
    this.#endedMs.delete(owner);
    this.#endedMs.set(owner, this.#clock.now());
    evictOldest(this.#endedMs, limits.cachedInstallationsMax);
  }
}
