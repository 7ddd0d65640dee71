import { getCheckinGapMaxMs, getProvenCheckinMs, hasMissedCheckins } from "./checkins.ts";
import type { ClusterRecord } from "./record.ts";

/** An agent also checks in when it starts, so one short gap does not prove a shorter interval. */
const shortGapsNeeded = 3;

interface TrackedCluster {
  readonly record: ClusterRecord;
  /** The consecutive gaps between its check-ins that fit the expected interval. */
  readonly shortGaps: number;
}

/**
 * Gives each Cluster its check-in interval. A longer interval applies at once. A shorter one applies to a cluster only once its
 * check-ins show it, because an agent keeps its previous interval until Fleet updates it.
 */
export class CheckinIntervals {
  readonly #clusters = new Map<string, TrackedCluster>();
  #expectedMs: number;
  #longestMs: number;

  /** `previousMs` is the `longestMs` of the previous process, or 0. */
  constructor({ expectedMs, previousMs }: { readonly expectedMs: number; readonly previousMs: number }) {
    this.#expectedMs = expectedMs;
    this.#longestMs = Math.max(expectedMs, previousMs);
  }

  /** The longest interval that a running agent may have, as of the last `update`. A new Cluster begins with it. */
  get longestMs(): number {
    return this.#longestMs;
  }

  /** Returns the record with its interval. */
  put(cluster: ClusterRecord): ClusterRecord {
    const before = this.#clusters.get(cluster.uid);
    const shortGaps = before === undefined ? 0 : this.#countShortGaps(before, cluster);
    const previousMs = before?.record.checkinIntervalMs ?? this.#longestMs;
    const record = { ...cluster, checkinIntervalMs: shortGaps >= shortGapsNeeded ? this.#expectedMs : previousMs };
    this.#clusters.set(cluster.uid, { record, shortGaps });
    return record;
  }

  remove(uid: string): void {
    this.#clusters.delete(uid);
  }

  /** Sets the expected interval, and returns the records that have changed. Costs O(clusters). */
  update(expectedMs: number, now: number): readonly ClusterRecord[] {
    const changed = expectedMs === this.#expectedMs ? [] : this.#changeExpected(expectedMs);
    const running = [...this.#clusters.values()].filter(
      ({ record }) => record.lastSeenMs !== 0 && !hasMissedCheckins(record, now),
    );
    const agentsMs = running.reduce((ms, it) => Math.max(ms, it.record.checkinIntervalMs), 0);
    // While no agent is running, there is no evidence against the previous interval.
    this.#longestMs = Math.max(expectedMs, agentsMs || this.#longestMs);
    return changed;
  }

  #changeExpected(expectedMs: number): readonly ClusterRecord[] {
    this.#expectedMs = expectedMs;
    const changed: ClusterRecord[] = [];
    for (const [uid, { record: before }] of this.#clusters) {
      const record = { ...before, checkinIntervalMs: Math.max(before.checkinIntervalMs, expectedMs) };
      this.#clusters.set(uid, { record, shortGaps: 0 });
      if (before.checkinIntervalMs < expectedMs) changed.push(record);
    }
    return changed;
  }

  #countShortGaps({ record: before, shortGaps }: TrackedCluster, after: ClusterRecord): number {
    const gapMs = getProvenCheckinMs(after) - getProvenCheckinMs(before);
    if (gapMs === 0) return shortGaps;
    return gapMs > 0 && gapMs <= getCheckinGapMaxMs({ checkinIntervalMs: this.#expectedMs }) ? shortGaps + 1 : 0;
  }
}
