import type { Clock } from "./clock.ts";

/**
 * Aborts a task when the caller's signal is aborted or the timeout expires. Call `release` when the task is done, to remove the
 * listener from the caller's signal.
 */
export class Deadline {
  readonly #controller = new AbortController();
  readonly #parent: AbortSignal;
  readonly #cancelWake: () => void;
  readonly #onAbort = () => this.#abort();
  /** Rejects each running `race`. A listener on the signal would also work, but is too expensive to add for every message. */
  readonly #races = new Set<(error: Error) => void>();
  #isExpired = false;

  /** If `afterMs` is Infinity, only the caller's signal aborts the task. */
  constructor({ clock, parent, afterMs }: { clock: Clock; parent: AbortSignal; afterMs: number }) {
    this.#parent = parent;
    if (parent.aborted) this.#controller.abort();
    else parent.addEventListener("abort", this.#onAbort, { once: true });
    this.#cancelWake = afterMs === Infinity ? () => {} : clock.wakeAt(clock.now() + afterMs, () => this.expire());
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** True if the timeout expired before the caller aborted. */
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

  /** Aborts the work as if its timeout had expired. */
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
