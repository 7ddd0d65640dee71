import type { GateTime } from "../message/history/history-data.ts";
import type { Rollout } from "../verdict/rollout.ts";
import type { Gate } from "./gate.ts";

/** The state of a gate for the rollout's commit, as a history stores it. The times change only when the gate's status changes. */
export function toGateTime(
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
