import { outcomes, type PastRollout } from "../../core/history/rollout-history.ts";
import type { HistoryStore } from "../../ports/ports.ts";
import type { Metrics } from "../../telemetry/metrics.ts";

/**
 * Counts the outcomes that each write adds to a history. A target has one history however many destinations it has, and a
 * repeated message adds nothing to it. So no outcome is counted twice, even after a restart.
 */
export function countedHistories(store: HistoryStore, metrics: Metrics): HistoryStore {
  // Prometheus' `increase()` misses a series that starts at 1.
  for (const outcome of outcomes) if (outcome !== "deploying") metrics.count("signalman_rollouts_total", { outcome }, 0);
  return {
    async update(place, change, signal) {
      let before: readonly PastRollout[] = [];
      let after: readonly PastRollout[] = [];
      const watched: typeof change = (kept) => {
        const changed = change(kept);
        before = kept?.history.rollouts ?? [];
        after = changed?.history.rollouts ?? [];
        return changed;
      };
      await store.update(place, watched, signal);
      const known = new Map(before.map((it) => [keyOf(it), it]));
      for (const rollout of after) count(rollout, known.get(keyOf(rollout)), metrics);
    },
  };
}

function count({ outcome, startedMs, endedMs, wasFound }: PastRollout, before: PastRollout | undefined, metrics: Metrics): void {
  // What ran already when the history began is no rollout.
  const isFound = wasFound === true && before === undefined;
  if (outcome === "deploying" || outcome === before?.outcome || isFound) return;
  metrics.count("signalman_rollouts_total", { outcome });
  if (endedMs !== undefined && before?.endedMs === undefined)
    metrics.observe("signalman_rollout_seconds", { outcome }, (endedMs - startedMs) / 1_000);
}

function keyOf({ commit, startedMs }: PastRollout): string {
  return `${commit} ${startedMs}`;
}
