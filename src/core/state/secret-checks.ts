import type { SecretNeed } from "./secret-needs.ts";

/** A Secret that works is read this often, so that its loss is noticed before the next message. */
const recheckMs = 60_000;
/** A Secret that does not work is read more often. With the pause between two statuses, a repair then shows within a minute. */
const recheckFailedMs = 15_000;
/** The needs in one effect. They are read sequentially, so that many tenants do not cause a burst on the API server. */
const needsInCheckMax = 10;

/** The result of reading a need's Secrets. unknown: the request to the API server was inconclusive. */
export type SecretCheck = { readonly kind: "usable" } | { readonly kind: "unusable" | "unknown"; readonly reason: string };

/** By `SecretNeed.key`. */
export type SecretResults = ReadonlyMap<string, SecretCheck>;

interface SecretState {
  readonly need: SecretNeed;
  /** null until the first result. */
  check: SecretCheck | null;
  dueMs: number;
}

/** The state of the Secrets that the rules need, and when each is read again. At most one effect is in flight. */
export class SecretChecks {
  /** By `SecretNeed.key`. */
  #states = new Map<string, SecretState>();
  #isInFlight = false;
  #dueMs = Infinity;

  /** Replaces the tracked needs. A new one is due immediately. */
  setNeeds(needs: Iterable<SecretNeed>): void {
    const before = this.#states;
    this.#states = new Map([...needs].map((need) => [need.key, before.get(need.key) ?? { need, check: null, dueMs: 0 }]));
    this.#schedule();
  }

  /** null until the need was read once. */
  getCheck({ key }: SecretNeed): SecretCheck | null {
    return this.#states.get(key)?.check ?? null;
  }

  /** The time of the next check; Infinity while one is in flight. */
  get dueMs(): number {
    return this.#isInFlight ? Infinity : this.#dueMs;
  }

  /** The needs to read now, the longest overdue first. They are in flight until `applyResults`. */
  takeDue(now: number): readonly SecretNeed[] {
    if (now < this.dueMs) return [];
    this.#isInFlight = true;
    const due = [...this.#states.values()].filter((it) => it.dueMs <= now).sort((one, other) => one.dueMs - other.dueMs);
    return due.slice(0, needsInCheckMax).map((it) => it.need);
  }

  /** Applies the results, and returns each check that has changed, together with its previous value. */
  applyResults(
    results: SecretResults,
    now: number,
  ): readonly { readonly before: SecretCheck | null; readonly after: SecretCheck }[] {
    this.#isInFlight = false;
    const changes = [...results].flatMap(([key, result]) => {
      const tracked = this.#states.get(key);
      if (tracked === undefined) return [];
      const before = tracked.check;
      // An outage of the API server proves nothing about a Secret, so the last real result stays.
      const after = result.kind === "unknown" ? (before ?? result) : result;
      tracked.check = after;
      tracked.dueMs = now + (result.kind === "usable" ? recheckMs : recheckFailedMs);
      return JSON.stringify(before) === JSON.stringify(after) ? [] : { before, after };
    });
    this.#schedule();
    return changes;
  }

  /** Reads the need again soon, because a message has just failed for one of its Secrets. */
  recheckSoon({ key }: SecretNeed, now: number): void {
    const tracked = this.#states.get(key);
    if (tracked === undefined) return;
    tracked.dueMs = Math.min(tracked.dueMs, now + recheckFailedMs);
    this.#dueMs = Math.min(this.#dueMs, tracked.dueMs);
  }

  #schedule(): void {
    this.#dueMs = [...this.#states.values()].reduce((soonestMs, it) => Math.min(soonestMs, it.dueMs), Infinity);
  }
}
