import type { PastRollout, RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { firstRolloutMs, sampleHistory, samplePastRollout, samplePullRequest } from "./rollout-history.ts";

/** Half an hour after the last rollout of `stagedHistories` began: 2026-11-02 22:30 UTC. */
export const stagedNowMs = firstRolloutMs + 13.5 * 3_600_000;

function merged(number: number, title: string, changes: Partial<PastRollout> = {}): PastRollout {
  return samplePastRollout(number, { title, pullRequests: [samplePullRequest(number, { title })], ...changes });
}

const revert: Partial<PastRollout> = { takenAway: [{ ...samplePullRequest(9, { title: "Cache prices" }), by: "revert" }] };
const shared = [merged(10, 'Revert "Cache prices"', revert), merged(9, "Cache prices"), merged(1, "Add search")];
const [wishes, rename] = [merged(12, "Add wish lists"), merged(13, "Rename web", { outcome: "failed" })];
const gate = { commit: wishes.commit, state: "pending", healthyForMs: 7_200_000, opensAtMs: stagedNowMs + 1_860_000 } as const;
const failure = { sinceMs: rename.endedMs ?? 0, cause: "1/3 clusters failed: c1: spec.selector: field is immutable", error: "" };

/** The app `shop` has staging one pull request ahead of production, and an earlier one reverted. The app `pay` has failed. */
export const stagedHistories: readonly RolloutHistory[] = [
  sampleHistory({ target: "staging", rollouts: [wishes, ...shared], gate }),
  sampleHistory({ target: "prod", targetIndex: 1, rollouts: shared }),
  sampleHistory({ gitRepo: "pay", rollouts: [{ ...rename, failure }, merged(2, "Take cards")] }),
];
