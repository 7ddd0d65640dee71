import { limits } from "../../src/core/limits.ts";
import type { Answer } from "./simulated-github-call.ts";

/** A request to GitHub, and the process and stream that made it. */
export interface Asked {
  readonly ms: number;
  /** The value of `SimulatedRefusals.changes` when the request was sent. */
  readonly changes: number;
  readonly process: number;
  readonly stream: string;
  /** The event and commit that the stream reports. */
  readonly about: string;
  /** Method and path. */
  readonly request: string;
}

/** Records the requests that GitHub rejected permanently, and those that were repeated before a retry could help. */
export class SimulatedRefusals {
  /** Until when each request must not be repeated for a stream's current message. Another message may be sent at once. */
  readonly #streams = new Map<
    string,
    { readonly about: string; readonly untilMs: Map<string, number>; readonly counts: Map<string, number> }
  >();
  /** True after any rejection, because the retry may take an hour. That includes a commit that stays unknown to GitHub. */
  hasParked = false;
  /** Counts the changes that may fix a rejection. Rejections of requests sent before a change are ignored. */
  changes = 0;
  readonly repetitions: { readonly ms: number; readonly earlyMs: number; readonly text: string }[] = [];

  /** Records the response if it is a rejection. A rate limit does not count. */
  note({ ms, changes, process, stream, about, request }: Asked, { status, headers, data }: Answer): void {
    const isLimit = "retry-after" in headers || "x-ratelimit-reset" in headers;
    if (status < 400 || status >= 500 || isLimit) return;
    this.hasParked = true;
    if (changes !== this.changes) return;
    const { message } = data as { message: string };
    const key = `${process} ${stream}`;
    const known = this.#streams.get(key);
    const { untilMs, counts } =
      known?.about === about ? known : { untilMs: new Map<string, number>(), counts: new Map<string, number>() };
    // Deployments of all commits are posted to one path, so only the response names the commit.
    const refused = message.startsWith("No ref found") ? `${request} ${message}` : request;
    const earlyMs = (untilMs.get(refused) ?? -Infinity) - ms;
    if (earlyMs > 0) this.repetitions.push({ ms, earlyMs, text: `${request} for ${key}, ${about}: ${status} ${message}` });
    // The product guarantees a retry delay of 15 s that doubles up to an hour.
    const count = counts.get(refused) ?? 0;
    // A commit that GitHub does not find yet may appear soon.
    const pauseMs = /^No (commit|ref) found/.test(message)
      ? limits.queryUnknownCommitMs
      : Math.min(15_000 * 2 ** count, limits.parkedMs);
    this.#streams.set(key, { about, untilMs: untilMs.set(refused, ms + pauseMs), counts: counts.set(refused, count + 1) });
  }

  /** Clears all rejections, after a change that may fix them. */
  forget(): void {
    this.changes += 1;
    this.#streams.clear();
  }
}
