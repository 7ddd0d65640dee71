import { limits } from "../core/limits.ts";

/** The range of the exponential backoff, with jitter, for failed lists and watches. */
const reconnectMinMs = 500;
const reconnectMaxMs = 30_000;

/** How an attempt to list and watch ended. */
export interface WatchAttemptResult {
  readonly lastedMs: number;
  /** How long the watch was open; 0 if none was opened. */
  readonly watchedMs: number;
  /** True if a request failed or a response was invalid. False if the watch ended or was disconnected, which is normal. */
  readonly isError: boolean;
  readonly retryAfterMs: number;
}

/**
 * The backoff before the next attempt. It doubles with each failure, has jitter, and counts from the start of the last attempt.
 * So a long attempt is retried at once, and a load balancer that closes connections after a few seconds causes no gap.
 */
export class ReconnectBackoff {
  readonly #random: () => number;
  #failures = 0;

  /** `random`: uniform in [0, 1). */
  constructor(random: () => number) {
    this.#random = random;
  }

  get failures(): number {
    return this.#failures;
  }

  /** Milliseconds to wait from now. */
  nextDelayMs({ lastedMs, watchedMs, isError, retryAfterMs }: WatchAttemptResult): number {
    if (watchedMs >= limits.watchHealthyMs) this.#failures = 0;
    const isFailure = isError || watchedMs < limits.watchShortMs;
    if (isFailure) this.#failures += 1;
    const exponent = isFailure ? this.#failures - 1 : 0;
    const fullMs = Math.min(reconnectMaxMs, reconnectMinMs * 2 ** Math.min(exponent, 16));
    return Math.max(0, fullMs * (0.5 + this.#random() / 2) - lastedMs, retryAfterMs);
  }
}
