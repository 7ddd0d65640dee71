import type { Probot } from "probot";
import type { Clock } from "../../clock/clock.ts";
import type { Fetch } from "../../http/guarded-fetch.ts";
import { getOctokitStatus } from "./error-status.ts";

/** A result is cached for half of the time that a poll looks back, so no click is lost when the App's settings change. */
const resultCachedMs = 1_800_000;

/**
 * Tracks whether the App's webhook deliveries can contain a click on "Re-run". GitHub sends one only to an App that may write
 * checks (github-facts §1.9). This cannot be derived from the Notifications, because a check run outlives its destination.
 */
export class RerunSupport {
  readonly #clock: Clock;
  #hasWrittenCheck = false;
  #cached = { isPossible: true, untilMs: -Infinity };

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Wraps the App's `fetch`. A check run that it writes can be clicked immediately, regardless of the cached result. */
  wrapFetch(fetch: Fetch): Fetch {
    return async (input, init) => {
      const response = await fetch(input, init);
      const isWrite = init?.method === "POST" || init?.method === "PATCH";
      const url = input instanceof Request ? input.url : String(input);
      if (response.ok && isWrite && /\/check-runs(\/\d+)?$/.test(url)) this.#hasWrittenCheck = true;
      return response;
    };
  }

  /** Rejects if the App's permissions cannot be read. Clicks then count as possible until the next try. */
  async refresh(probot: Probot): Promise<void> {
    if (this.#hasWrittenCheck || this.#clock.now() < this.#cached.untilMs) return;
    this.#cache(true);
    const { data } = await (await probot.auth()).rest.apps.getAuthenticated();
    if (data !== null) this.#cache(data.permissions.checks === "write");
  }

  /** A 404 for the list of deliveries is taken to mean that the App has no webhook. */
  handleListError(error: unknown): void {
    if (getOctokitStatus(error) === 404) this.#cache(false);
  }

  get isPossible(): boolean {
    return this.#hasWrittenCheck || this.#cached.isPossible;
  }

  #cache(isPossible: boolean): void {
    this.#cached = { isPossible, untilMs: this.#clock.now() + resultCachedMs };
  }
}
