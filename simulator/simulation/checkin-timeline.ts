import { offlineMinMs } from "../../src/core/fleet/checkins.ts";

/** When the agent of each cluster checked in, as Fleet shows it. */
export class CheckinTimeline {
  readonly #checkins = new Map<string, number[]>();

  /** Records the latest check-in of a cluster's agent. */
  look(cluster: string, seenMs: number): void {
    const seen = this.#checkins.get(cluster) ?? [];
    if (seen.at(-1) === seenMs) return;
    seen.push(seenMs);
    this.#checkins.set(cluster, seen);
  }

  /**
   * The intervals in which the cluster counted as offline, however short, oldest first. The interval after the latest check-in
   * has `toMs: Infinity` and may begin in the future.
   */
  silences(cluster: string): readonly { readonly fromMs: number; readonly toMs: number }[] {
    const seen = this.#checkins.get(cluster) ?? [];
    const spans = seen.map((seenMs, index) => ({ fromMs: seenMs + offlineMinMs, toMs: seen[index + 1] ?? Infinity }));
    return spans.filter(({ fromMs, toMs }) => fromMs <= toMs);
  }
}
