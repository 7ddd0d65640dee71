import { listKeptHistories } from "../../../src/commands/run/sweep-histories.ts";
import { toHistoryName, toReaderHistory } from "../../../src/core/history/stored-history.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import type { VirtualStage } from "../../stories/pull-requests/virtual-stage.ts";

/** The histories as readers see them, after Signalman has marked those that it no longer maintains. */
export function sweptHistories({ state, histories }: VirtualStage, now: number): readonly RolloutHistory[] {
  const kept = listKeptHistories(state);
  const last = { writer: "", sequence: 0, createdMs: 0 };
  return histories.all.map((history) => {
    const isKept = history.deletedMs !== undefined || kept.has(`${history.namespace}/${toHistoryName(history)}`);
    return toReaderHistory({ history, last, unkeptMs: isKept ? undefined : now });
  });
}
