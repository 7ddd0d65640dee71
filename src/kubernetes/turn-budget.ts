import { setImmediate as nextTurn } from "node:timers/promises";

/** Decoding may block the event loop this long; all work of one turn together may take 50 ms. */
export const turnMs = 10;

/**
 * Keeps a fast stream from blocking the event loop. A socket delivers up to 2 MB in one turn, and decoding that much could delay
 * the renewal of the Lease.
 */
export class TurnBudget {
  #beganMs = performance.now();

  /** Returns at once while the budget lasts, else in the event loop's next turn. */
  async spend(): Promise<void> {
    if (performance.now() - this.#beganMs < turnMs) return;
    await nextTurn();
    this.#beganMs = performance.now();
  }
}
