import type { Clock } from "../clock/clock.ts";
import type { KubernetesQuery } from "./client.ts";
import { Deadline } from "../clock/deadline.ts";

/** The range of a watch's random server-side timeout, so that watches do not reconnect together (client-go: 5 to 10 min). */
const watchLifeMinMs = 240_000;
const watchLifeMaxMs = 480_000;
/** A watch is dead after a random time in this range without data. The server sends a bookmark about every minute. */
const watchIdleMinMs = 90_000;
const watchIdleMaxMs = 120_000;

export interface OpenWatchOptions {
  readonly clock: Clock;
  /** Uniform in [0, 1). */
  readonly random: () => number;
  readonly parent: AbortSignal;
  /** When the watch must end because a list is due. */
  readonly endMs: number;
}

/**
 * The lifetime of one watch. It ends when a list is due, or after too long without data, because a half-open connection never
 * reports an error. Call `release` afterwards.
 */
export class OpenWatch {
  /** Why the watch ended: "server", unless this class ended it. */
  endReason: "server" | "idle" | "due" | "reopened" = "server";
  readonly openedMs: number;
  /** The query parameters of the watch request. */
  readonly query: KubernetesQuery;
  readonly #clock: Clock;
  readonly #deadline: Deadline;
  readonly #idleMs: number;
  readonly #cancelEnd: () => void;
  #lastDataMs: number;
  #hasResponse = false;
  #cancelIdle: () => void = () => {};

  constructor({ clock, random, parent, endMs }: OpenWatchOptions) {
    const randomBetween = (min: number, max: number) => min + random() * (max - min);
    this.#clock = clock;
    this.openedMs = clock.now();
    this.#lastDataMs = this.openedMs;
    this.#idleMs = randomBetween(watchIdleMinMs, watchIdleMaxMs);
    this.#deadline = new Deadline({ clock, parent, afterMs: Infinity });
    this.query = {
      allowWatchBookmarks: true,
      timeoutSeconds: Math.round(randomBetween(watchLifeMinMs, watchLifeMaxMs) / 1_000),
    };
    this.#cancelEnd = clock.wakeAt(endMs, () => this.#finish("due"));
    this.#checkIdle();
  }

  get signal(): AbortSignal {
    return this.#deadline.signal;
  }

  /** How long it has been open. */
  get ageMs(): number {
    return this.#clock.now() - this.openedMs;
  }

  /** Records that the connection is alive. Must be cheap, because it is called for each chunk. */
  markAlive(): void {
    this.#lastDataMs = this.#clock.now();
    this.#hasResponse = true;
  }

  /**
   * Ends the watch so that another is opened immediately. Does nothing until the server has responded, because it may be slow.
   */
  reopen(): void {
    if (this.#hasResponse) this.#finish("reopened");
  }

  release(): void {
    this.#cancelEnd();
    this.#cancelIdle();
    this.#deadline.release();
  }

  #checkIdle(): void {
    const dueMs = this.#lastDataMs + this.#idleMs;
    if (this.#clock.now() >= dueMs) this.#finish("idle");
    else this.#cancelIdle = this.#clock.wakeAt(dueMs, () => this.#checkIdle());
  }

  #finish(reason: OpenWatch["endReason"]): void {
    if (this.signal.aborted) return;
    this.endReason = reason;
    this.#deadline.expire();
  }
}
