import { keptAddresses } from "../../../src/commands/run/sweep-histories.ts";
import { historyName, shownHistory } from "../../../src/core/history/kept-history.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import type { VirtualStage } from "../../stories/pull-requests/virtual-stage.ts";

/** The histories as readers see them, once Signalman has marked those that it no longer keeps. */
export function sweptHistories({ state, histories }: VirtualStage, now: number): readonly RolloutHistory[] {
  const kept = keptAddresses(state);
  const last = { writer: "", sequence: 0, createdMs: 0 };
  return histories.all.map((history) => {
    const isKept = history.deletedMs !== undefined || kept.has(`${history.namespace}/${historyName(history)}`);
    return shownHistory({ history, last, unkeptMs: isKept ? undefined : now });
  });
}
