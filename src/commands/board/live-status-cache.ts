import { pause } from "../../clock/pause.ts";
import type { LiveStatus } from "../../core/history/queries/live-status.ts";
import { type HistoryLags, markSettlingTargets } from "../../core/history/queries/settling.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import { readFleetCheckinInterval } from "../../kubernetes/read-fleet-interval.ts";
import { listCheckins, listFleetCounts } from "../../kubernetes/read-live-status.ts";
import { type WriterStatus, checkHistoryWriters } from "../history-writers.ts";
import type { BoardReadOptions } from "./history-watcher.ts";

/**
 * A result is cached for ten times as long as it took, within these bounds, so that open pages do not overload the API server.
 */
const ttlMs = { min: 3_000, max: 30_000 };
/** A view waits this long for newer counts. It then shows the previous ones, unless they are older than `ageMaxMs`. */
const refreshWaitMs = 500;
const ageMaxMs = 40_000;

interface FleetStatus extends Pick<LiveStatus, "counts"> {
  /** See `listCheckins`. */
  readonly checkins: ReadonlyMap<string, number>;
}

/** Fleet's counts, its check-ins and the Leases of `run`. They are read only while a page is polling, and shared by all pages. */
export class LiveStatusCache {
  readonly #options: BoardReadOptions;
  #cached: (FleetStatus & { readonly readMs: number }) | null = null;
  #refresh = { done: Promise.resolve(), untilMs: 0 };
  #writers: { readonly result: Promise<WriterStatus>; readonly untilMs: number } | null = null;
  #fleetInterval: { readonly result: Promise<number | null>; readonly untilMs: number } | null = null;
  #lags: HistoryLags = new Map();

  constructor(options: BoardReadOptions) {
    this.#options = options;
  }

  /** Never rejects. */
  async getFleetStatus(): Promise<FleetStatus> {
    const { clock } = this.#options;
    // Infinity prevents a second request while this one runs. `#fetchFleetStatus` sets the real expiry.
    if (this.#refresh.untilMs <= clock.now()) this.#refresh = { done: this.#fetchFleetStatus(), untilMs: Infinity };
    const cleanup = new AbortController();
    await Promise.race([this.#refresh.done, pause({ clock, ms: refreshWaitMs, signal: cleanup.signal })]).finally(() =>
      cleanup.abort(),
    );
    const isFresh = this.#cached !== null && clock.now() - this.#cached.readMs < ageMaxMs;
    return (isFresh && this.#cached) || { counts: new Map(), checkins: new Map() };
  }

  /** Never rejects. */
  getWriters(histories: readonly RolloutHistory[]): Promise<WriterStatus> {
    const { client, clock, signal } = this.#options;
    const now = clock.now();
    if (this.#writers === null || this.#writers.untilMs <= now)
      this.#writers = { result: checkHistoryWriters(histories, { client, now, signal }), untilMs: now + ttlMs.min };
    return this.#writers.result;
  }

  /** Fleet's `agentCheckinInterval`, as last read; null if it never was. Never rejects. */
  getFleetInterval(): Promise<number | null> {
    const { client, clock, signal } = this.#options;
    const previous = this.#fleetInterval;
    if (previous !== null && previous.untilMs > clock.now()) return previous.result;
    const result = readFleetCheckinInterval(client, signal).then((it) => it ?? previous?.result ?? null);
    this.#fleetInterval = { result, untilMs: clock.now() + ttlMs.max };
    return result;
  }

  /** Uses the time at which the board first saw a commit, because Fleet does not report that time after a poll. */
  applySettling(read: LiveStatus, histories: readonly RolloutHistory[]): LiveStatus {
    const { present, lags } = markSettlingTargets(read, { histories, now: this.#options.clock.now(), before: this.#lags });
    this.#lags = lags;
    return present;
  }

  async #fetchFleetStatus(): Promise<void> {
    const { client, clock, namespace, signal } = this.#options;
    const readMs = clock.now();
    const [counts, checkins] = await Promise.all([
      listFleetCounts(client, namespace, signal),
      listCheckins(client, namespace, signal),
    ]);
    // Empty counts may mean that the user may not list them. Frequent retries would fill the audit log with denied requests.
    const wantedMs = counts.size === 0 ? ttlMs.max : 10 * (clock.now() - readMs);
    this.#refresh.untilMs = clock.now() + Math.min(ttlMs.max, Math.max(ttlMs.min, wantedMs));
    this.#cached = { counts, checkins, readMs };
  }
}
