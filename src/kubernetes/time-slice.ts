import { setImmediate as nextTurn } from "node:timers/promises";

/** Decoding may block the event loop this long; all work of one turn together may take 50 ms. */
export const timeSliceMs = 10;

/**
 * Keeps a fast stream from blocking the event loop. A socket delivers up to 2 MB in one turn, and decoding that much could delay
 * the renewal of the Lease.
 */
export class TimeSlice {
  #startedMs = performance.now();

  /** Returns at once while the budget lasts, else in the event loop's next turn. */
  async yieldIfExpired(): Promise<void> {
    if (performance.now() - this.#startedMs < timeSliceMs) return;
    await nextTurn();
    this.#startedMs = performance.now();
  }
}
