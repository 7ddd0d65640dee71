import { expect, test } from "vitest";
import { sampleHistory, samplePastRollout } from "../../../test/support/samples/rollout-history.ts";
import type { StoredHistory } from "../../core/history/stored-history.ts";
import type { PastRollout } from "../../core/history/rollout-history.ts";
import type { HistoryStore } from "../../ports/ports.ts";
import { createMetrics } from "../../telemetry/metrics.ts";
import { addOutcomeMetrics } from "./history-metrics.ts";

/** The series that are not 0 after these writes. Each write gets one conflict first, and "refused" is never stored. */
async function seriesAfter(...writes: readonly (readonly PastRollout[] | "refused")[]): Promise<readonly string[]> {
  let kept: StoredHistory | null = null;
  let isRefused = false;
  const store: HistoryStore = {
    async update(_place, change) {
      change(null);
      const changed = change(kept);
      if (isRefused) throw new Error("refused");
      kept = changed ?? kept;
    },
  };
  const metrics = await createMetrics();
  const counted = addOutcomeMetrics(store, metrics);
  for (const write of writes) {
    isRefused = write === "refused";
    const history = { ...sampleHistory(), rollouts: write === "refused" ? [samplePastRollout(9)] : write };
    const last = { writer: "", sequence: 1, createdMs: 0 };
    await counted.update(history, () => ({ history, last }), new AbortController().signal).catch(() => {});
  }
  const { body } = await metrics.scrape();
  return body.split("\n").filter((it) => /^signalman_rollout(s_total|_seconds_sum)/.test(it) && !it.endsWith(" 0"));
}

test("each outcome of a rollout is counted once, and only the first one records a duration", async () => {
  const first = (outcome: PastRollout["outcome"]) => samplePastRollout(1, { outcome });
  const writes = [[first("deploying")], [first("failed")], [first("failed")], [first("recovered")]];
  expect(await seriesAfter(...writes, [samplePastRollout(2), first("recovered")])).toEqual([
    'signalman_rollouts_total{outcome="deployed"} 1',
    'signalman_rollouts_total{outcome="failed"} 1',
    'signalman_rollouts_total{outcome="recovered"} 1',
    'signalman_rollout_seconds_sum{outcome="failed"} 60',
    'signalman_rollout_seconds_sum{outcome="deployed"} 60',
  ]);
});

test("neither what ran before the history began nor a rejected write is counted", async () => {
  expect(await seriesAfter([samplePastRollout(1, { wasFound: true })], "refused")).toEqual([]);
});
