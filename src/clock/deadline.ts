import type { Clock } from "./clock.ts";

/**
 * Aborts a task when the caller's signal is aborted or the time is over. Call `release` when the task is done, to remove the
 * listener from the caller's signal.
 */
export class Deadline {
  readonly #controller = new AbortController();
  readonly #parent: AbortSignal;
  readonly #cancelWake: () => void;
  readonly #onAbort = () => this.#abort();
  /** Rejects each running `race`. A listener on the signal would do, but is dear for something that every message needs. */
  readonly #races = new Set<(error: Error) => void>();
  #isExpired = false;

  /** `afterMs` Infinity: ended by the caller alone. */
  constructor({ clock, parent, afterMs }: { clock: Clock; parent: AbortSignal; afterMs: number }) {
    this.#parent = parent;
    if (parent.aborted) this.#controller.abort();
    else parent.addEventListener("abort", this.#onAbort, { once: true });
    this.#cancelWake = afterMs === Infinity ? () => {} : clock.wakeAt(clock.now() + afterMs, () => this.expire());
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** True if the time was over before the caller gave up. */
  get isExpired(): boolean {
    return this.#isExpired;
  }

  /** Returns the result of `work`, or rejects when `signal` is aborted. For work that cannot be aborted itself. */
  async race<T>(work: Promise<T>): Promise<T> {
    const { promise: ended, reject } = Promise.withResolvers<never>();
    this.#races.add(reject);
    if (this.signal.aborted) this.#abort();
    try {
      return await Promise.race([work, ended]);
    } finally {
      this.#races.delete(reject);
    }
  }

  /** Ends the work as if its time were over. */
  expire(): void {
    if (this.#controller.signal.aborted) return;
    this.#isExpired = true;
    this.#abort();
  }

  release(): void {
    this.#cancelWake();
    this.#parent.removeEventListener("abort", this.#onAbort);
  }

  #abort(): void {
    this.#controller.abort();
    for (const reject of this.#races) reject(new Error("deadline exceeded"));
  }
}
