import { setImmediate as nextTurn } from "node:timers/promises";

/** Decoding may block the event loop this long. All work of one iteration together may take 50 ms. */
export const timeSliceMs = 10;

/**
 * Keeps a fast stream from blocking the event loop. A socket delivers up to 2 MB in one iteration, and decoding that much could
 * delay the renewal of the Lease.
 */
export class TimeSlice {
  #startedMs = performance.now();

  /** Returns immediately while the time slice lasts, and otherwise in the next iteration of the event loop. */
  async yieldIfExpired(): Promise<void> {
    if (performance.now() - this.#startedMs < timeSliceMs) return;
    await nextTurn();
    this.#startedMs = performance.now();
  }
}
