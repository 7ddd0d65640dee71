import type { Life } from "./life.ts";
import { answer, type Answer } from "./simulated-git-hub-call.ts";

/** Which of its limits GitHub names: the hour's, or one of those that it does not tell. */
export type RateLimitKind = "primary" | "secondary";

/** GitHub's limit for the one owner of a world: once it is used up every request is refused until it is over. */
export class SimulatedRateLimit {
  #kind: RateLimitKind = "primary";
  /** When it is over: a whole second, as GitHub tells it. */
  untilMs = -Infinity;
  secondaryLimits = 0;
  /** When each process was told of it last. */
  readonly #told = new WeakMap<Life, { readonly ms: number; readonly untilMs: number }>();
  /** Requests that left a process which had been told to wait. */
  readonly overruns: { readonly ms: number; readonly process: number; readonly untilMs: number }[] = [];

  use(kind: RateLimitKind, untilMs: number): void {
    this.#kind = kind;
    if (kind === "secondary") this.secondaryLimits += 1;
    this.untilMs = Math.max(this.untilMs, Math.ceil(untilMs / 1_000) * 1_000);
  }

  /** A request has left a process. In the moment in which one is refused others are on the wire. */
  depart(life: Life, ms: number): void {
    const told = this.#told.get(life);
    if (told !== undefined && told.ms < ms && ms < told.untilMs)
      this.overruns.push({ ms, process: life.number, untilMs: told.untilMs });
  }

  /** The rate limit's answer to a process's request; null if the request is served. */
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
