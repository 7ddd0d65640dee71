import { evictOldest } from "../../core/git/evict-oldest.ts";
import { limits } from "../../core/limits.ts";
import type { WritePriority } from "../../ports/git-host.ts";

/** The share of the hourly budget up to which each priority may write. The rest is reserved for higher priorities. */
const shares: Readonly<Record<WritePriority, number>> = {
  outcome: 1,
  older: 0.8,
  pending: 0.6,
  unchangedRows: 0.5,
  unchanged: 0.25,
};
const hourMs = 3_600_000;

/**
 * Counts each owner's writes of the last hour, and keeps them within GitHub's limit (github-facts §1.7). The count is in memory,
 * so a new process starts at zero. If it then writes too much, GitHub applies a secondary limit.
 */
export class WriteBudget {
  readonly #hourly: number;
  /** The times of the last hour's writes, oldest first; at most `hourly` for each of `limits.cachedInstallationsMax` owners. */
  readonly #writes = new Map<string, number[]>();

  constructor(hourly: number) {
    this.#hourly = hourly;
  }

  /** Milliseconds until a write of this priority may be sent; 0 means now. */
  getDelayMs({ owner, priority }: { owner: string; priority: WritePriority }, now: number): number {
    if (this.#hourly === Infinity) return 0;
    const writes = this.#getRecentWrites(owner, now);
    const allowed = Math.floor(this.#hourly * shares[priority]);
    const nextToExpire = writes[writes.length - allowed];
    return nextToExpire === undefined ? 0 : nextToExpire + hourMs - now;
  }

  spend(owner: string, now: number): void {
    if (this.#hourly === Infinity) return;
    const writes = this.#getRecentWrites(owner, now);
    this.#writes.delete(owner);
    this.#writes.set(owner, [...writes, now]);
    evictOldest(this.#writes, limits.cachedInstallationsMax);
  }

  #getRecentWrites(owner: string, now: number): readonly number[] {
    return (this.#writes.get(owner) ?? []).filter((it) => it > now - hourMs);
  }
}
