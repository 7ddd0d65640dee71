import type { Random } from "./seeded-random.ts";

/** A duration in milliseconds, or a range from which it is drawn at random. */
export type Duration = number | readonly [number, number];

/** A process that runs in steps. It yields the delay before its next step. */
export type Process = Generator<Duration, void, void>;

/** A running process, whose remaining steps can be cancelled. */
export interface Running {
  isDone(): boolean;
  stop(): void;
}

interface Entry {
  readonly atMs: number;
  readonly run: () => void;
}

/**
 * A schedule in virtual time, which moves only on request. Entries that are due in the same millisecond run in the order in
 * which they were planned, so that a story depends only on its seed.
 */
export class Agenda {
  readonly #random: Random;
  /** Sorted so that the next entry to run is last. */
  readonly #entries: Entry[] = [];
  #nowMs: number;

  constructor(startMs: number, random: Random) {
    this.#nowMs = startMs;
    this.#random = random;
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  /** When the next entry is due; Infinity if there is none. */
  get nextMs(): number {
    return this.#entries.at(-1)?.atMs ?? Infinity;
  }

  /** Schedules `run`. The returned function cancels it. */
  after(duration: Duration, run: () => void): () => void {
    const entry: Entry = { atMs: this.#nowMs + this.draw(duration), run };
    // Among entries with the same time, the oldest stays nearest the end, so it runs first.
    const index = this.#entries.findLastIndex((other) => other.atMs > entry.atMs) + 1;
    this.#entries.splice(index, 0, entry);
    return () => {
      const at = this.#entries.indexOf(entry);
      if (at !== -1) this.#entries.splice(at, 1);
    };
  }

  /** Starts a process: its first step is taken at once. */
  start(process: Process): Running {
    let isDone = false;
    let cancel = () => {};
    const step = () => {
      const { done, value } = process.next();
      if (done === true) isDone = true;
      else if (!isDone) cancel = this.after(value, step);
    };
    step();
    return {
      isDone: () => isDone,
      stop: () => {
        isDone = true;
        cancel();
      },
    };
  }

  /** Advances time and runs the entries that become due. */
  advance(toMs: number): void {
    while (this.nextMs <= toMs) {
      const entry = this.#entries.pop();
      if (entry === undefined) break;
      this.#nowMs = Math.max(this.#nowMs, entry.atMs);
      entry.run();
    }
    this.#nowMs = Math.max(this.#nowMs, toMs);
  }

  draw(duration: Duration): number {
    if (typeof duration === "number") return duration;
    const [least, most] = duration;
    return Math.round(least + (most - least) * this.#random());
  }

  /** True with the given probability. */
  chance(probability: number): boolean {
    return this.#random() < probability;
  }
}
