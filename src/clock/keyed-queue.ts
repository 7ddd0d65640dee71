/**
 * Runs tasks one at a time for each key, in order of arrival, so a slot has one write at a time. Different keys do not wait for
 * each other. The callers bound the queue: each task belongs to a send, and sends are limited for each endpoint.
 */
export class KeyedQueue {
  readonly #tails = new Map<string, Promise<void>>();

  /** Runs `work` after the earlier tasks of the same key, and returns its result. */
  async run<T>(key: string, work: () => Promise<T>): Promise<T> {
    const previous = this.#tails.get(key) ?? Promise.resolve();
    const { promise: tail, resolve: release } = Promise.withResolvers<void>();
    this.#tails.set(key, tail);
    await previous;
    try {
      return await work();
    } finally {
      if (this.#tails.get(key) === tail) this.#tails.delete(key);
      release();
    }
  }
}
