import type { GateTime } from "../message/history/for-history.ts";
import type { Rollout } from "../verdict/rollout.ts";
import type { Gate } from "./gate.ts";

/** What a gate says of the rollout's commit, for a history. Its times move only when those in the gate's status do. */
export function gateTimeOf(
  { passed, announcedMs, deployedCommit }: Gate,
  { key, phase }: Rollout,
  healthyForMs: number,
): GateTime {
  const { commit } = key;
  if (passed[commit] === "running") return { commit, state: "passed", healthyForMs };
  if (phase === "failed") return { commit, state: "failed", healthyForMs };
  const isCounting = announcedMs > 0 && deployedCommit === commit;
  const times = isCounting && { healthySinceMs: announcedMs - healthyForMs, opensAtMs: announcedMs };
  return { commit, state: "pending", healthyForMs, ...times };
}
