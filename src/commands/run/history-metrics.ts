import { rolloutOutcomes, type PastRollout } from "../../core/history/rollout-history.ts";
import type { HistoryStore } from "../../ports/ports.ts";
import type { Metrics } from "../../telemetry/metrics.ts";

/**
 * Wraps the store to count the outcomes that each write adds to a history. A target has one history however many destinations it
 * has, and a repeated message adds nothing to it. So no outcome is counted twice, even after a restart.
 */
export function addOutcomeMetrics(store: HistoryStore, metrics: Metrics): HistoryStore {
  // Prometheus' `increase()` misses a series that starts at 1.
  for (const outcome of rolloutOutcomes) if (outcome !== "deploying") metrics.count("signalman_rollouts_total", { outcome }, 0);
  return {
    async update(address, change, signal) {
      let before: readonly PastRollout[] = [];
      let after: readonly PastRollout[] = [];
      const observeChange: typeof change = (stored) => {
        const changed = change(stored);
        before = stored?.history.rollouts ?? [];
        after = changed?.history.rollouts ?? [];
        return changed;
      };
      await store.update(address, observeChange, signal);
      const previous = new Map(before.map((it) => [getRolloutKey(it), it]));
      for (const rollout of after) countOutcome(rollout, previous.get(getRolloutKey(rollout)), metrics);
    },
  };
}

function countOutcome(
  { outcome, startedMs, endedMs, wasFound }: PastRollout,
  before: PastRollout | undefined,
  metrics: Metrics,
): void {
  // A commit that was already running when the history began does not count as a rollout.
  const isPreexisting = wasFound === true && before === undefined;
  if (outcome === "deploying" || outcome === before?.outcome || isPreexisting) return;
  metrics.count("signalman_rollouts_total", { outcome });
  if (endedMs !== undefined && before?.endedMs === undefined)
    metrics.observe("signalman_rollout_seconds", { outcome }, (endedMs - startedMs) / 1_000);
}

function getRolloutKey({ commit, startedMs }: PastRollout): string {
  return `${commit} ${startedMs}`;
}
