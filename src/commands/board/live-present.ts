import { pause } from "../../clock/pause.ts";
import type { Present } from "../../core/history/questions/present.ts";
import { type Lags, withSettling } from "../../core/history/questions/settling.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { listCheckins, listFleetCounts } from "../../kubernetes/read-present.ts";
import { type Writers, writersOf } from "../history-writers.ts";
import type { Reader } from "./followed-histories.ts";

/** An answer is kept for ten times as long as it took, within these bounds, so that open pages do not load the API server. */
const keptMs = { min: 3_000, max: 30_000 };
/** A view waits this long for newer counts. It then shows the former ones, unless they are too old to be called present. */
const patienceMs = 500;
const ageMaxMs = 40_000;

interface InFleet extends Pick<Present, "counts"> {
  /** See `listCheckins`. */
  readonly checkins: ReadonlyMap<string, number>;
}

/** Fleet's counts, its check-ins and the Leases of `run`. They are read only while a page asks, and shared by all pages. */
export class LivePresent {
  readonly #options: Reader;
  #read: (InFleet & { readonly readMs: number }) | null = null;
  #counting = { done: Promise.resolve(), untilMs: 0 };
  #writers: { readonly answer: Promise<Writers>; readonly untilMs: number } | null = null;
  #lags: Lags = new Map();

  constructor(options: Reader) {
    this.#options = options;
  }

  /** Never rejects. */
  async inFleet(): Promise<InFleet> {
    const { clock } = this.#options;
    if (this.#counting.untilMs <= clock.now()) this.#counting = { done: this.#count(), untilMs: Infinity };
    const over = new AbortController();
    await Promise.race([this.#counting.done, pause({ clock, ms: patienceMs, signal: over.signal })]).finally(() => over.abort());
    const isPresent = this.#read !== null && clock.now() - this.#read.readMs < ageMaxMs;
    return (isPresent && this.#read) || { counts: new Map(), checkins: new Map() };
  }

  /** Never rejects. */
  writers(histories: readonly RolloutHistory[]): Promise<Writers> {
    const { client, clock, signal } = this.#options;
    const now = clock.now();
    if (this.#writers === null || this.#writers.untilMs <= now)
      this.#writers = { answer: writersOf(histories, { client, now, signal }), untilMs: now + keptMs.min };
    return this.#writers.answer;
  }

  /** The board has seen when a commit came, which Fleet does not say after a poll. */
  withSettling(read: Present, histories: readonly RolloutHistory[]): Present {
    const { present, lags } = withSettling(read, { histories, now: this.#options.clock.now(), before: this.#lags });
    this.#lags = lags;
    return present;
  }

  async #count(): Promise<void> {
    const { client, clock, namespace, signal } = this.#options;
    const readMs = clock.now();
    const [counts, checkins] = await Promise.all([
      listFleetCounts(client, namespace, signal),
      listCheckins(client, namespace, signal),
    ]);
    // A reader without the right would otherwise fill the audit log with refusals.
    const wantedMs = counts.size === 0 ? keptMs.max : 10 * (clock.now() - readMs);
    this.#counting.untilMs = clock.now() + Math.min(keptMs.max, Math.max(keptMs.min, wantedMs));
    this.#read = { counts, checkins, readMs };
  }
}
