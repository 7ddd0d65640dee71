import type { Clock } from "../clock/clock.ts";
import { forgetOldest } from "../core/git/forget-oldest.ts";
import { limits } from "../core/limits.ts";

/** Less than the default settle time, so that a host that always refuses does not delay a success. */
const refusalLastsMs = 5_000;

/**
 * Tells a lasting refusal from a passing one. A question that is given up loses its pull requests for good, so a single answer
 * must not decide that.
 */
export class Refusals {
  readonly #clock: Clock;
  /** Each series of equal refusals. A series ends after a silence that is longer than any pause between two tries. */
  readonly #series = new Map<string, { readonly firstMs: number; readonly lastMs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Notes a refusal. `key` is the same for equal refusals. */
  isLasting(key: string): boolean {
    const now = this.#clock.now();
    const known = this.#series.get(key);
    const firstMs = known !== undefined && now - known.lastMs <= 2 * limits.askRetryMaxMs ? known.firstMs : now;
    this.#series.delete(key);
    this.#series.set(key, { firstMs, lastMs: now });
    forgetOldest(this.#series, limits.installationsKnownMax);
    return now - firstMs >= refusalLastsMs;
  }
}
