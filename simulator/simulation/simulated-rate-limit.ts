import type { Life } from "./life.ts";
import { answer, type Answer } from "./simulated-github-call.ts";

/** GitHub's hourly limit, or one of the limits whose remaining quota it does not report. */
export type RateLimitKind = "primary" | "secondary";

/** GitHub's rate limit for a world's only owner. Once it is used up, every request is rejected until the reset. */
export class SimulatedRateLimit {
  #kind: RateLimitKind = "primary";
  /** The reset time, rounded up to a whole second as GitHub reports it. */
  untilMs = -Infinity;
  secondaryLimits = 0;
  /** Each process's last rate limit response. */
  readonly #told = new WeakMap<Life, { readonly ms: number; readonly untilMs: number }>();
  /** Requests that a process sent although it had received a rate limit response. */
  readonly overruns: { readonly ms: number; readonly process: number; readonly untilMs: number }[] = [];

  use(kind: RateLimitKind, untilMs: number): void {
    this.#kind = kind;
    if (kind === "secondary") this.secondaryLimits += 1;
    this.untilMs = Math.max(this.untilMs, Math.ceil(untilMs / 1_000) * 1_000);
  }

  /**
   * Records a request. A request that is sent at the same time as a rejection is not an overrun, because it was already in
   * flight.
   */
  depart(life: Life, ms: number): void {
    const told = this.#told.get(life);
    if (told !== undefined && told.ms < ms && ms < told.untilMs)
      this.overruns.push({ ms, process: life.number, untilMs: told.untilMs });
  }

  /** The rate limit response to a process's request; null if the request is served. */
  refusal(life: Life, ms: number): Answer | null {
    const { untilMs } = this;
    if (ms >= untilMs) return null;
    this.#told.set(life, { ms, untilMs });
    return this.#kind === "primary"
      ? answer(
          403,
          { message: "API rate limit exceeded" },
          { "x-ratelimit-remaining": "0", "x-ratelimit-reset": String(untilMs / 1_000) },
        )
      : answer(
          403,
          { message: "You have exceeded a secondary rate limit" },
          { "retry-after": String(Math.ceil((untilMs - ms) / 1_000)) },
        );
  }
}
