import type { GateTime } from "../../message/history/history-data.ts";
import type { StageState } from "./apps.ts";
import type { ShownOutcome } from "./past-rollouts.ts";
import type { PresenceState } from "./presence.ts";

// The names that the board, `status` and `history` display. JSON output uses the keys.

/** The states of a stage, and the outcomes of a rollout. */
export const stageStateNames: Readonly<Record<StageState | ShownOutcome, string>> = {
  deploying: "deploying",
  waiting: "waiting",
  deployed: "deployed",
  failed: "failed",
  heldUp: "blocked",
  degraded: "degraded",
  recovered: "recovered",
  replaced: "replaced",
  rolledBack: "rolled back",
  removed: "removed",
  unknown: "unknown",
  unready: "not ready",
  behind: "not up to date",
  silent: "offline",
};

/** The states of a change in one stage. */
export const changeStateNames: Readonly<Record<PresenceState, string>> = {
  runs: "deployed",
  ran: "deployed, later changed",
  unchanged: "no changes",
  notYet: "not deployed yet",
  deploying: "deploying",
  failed: "failed",
  replaced: "replaced",
  degraded: "degraded",
  removed: "removed",
  heldUp: "blocked",
  superseded: "superseded",
  overwritten: "failed, then superseded",
  leaving: "being removed",
  rolledBack: "rolled back",
  reverted: "reverted",
  rewritten: "no longer deployed",
  unconfirmed: "not confirmed",
  unknown: "unknown",
};

const gateStateNames = { passed: "passed", failed: "failed", pending: "waiting" } as const;

/** A pending gate is "soaking" while it has soak time left. Before that time starts and after it ends, the gate is "waiting". */
export function getGateStateName({ state, opensAtMs = 0 }: GateTime, now: number): "passed" | "soaking" | "waiting" | "failed" {
  return state === "pending" && opensAtMs > now ? "soaking" : gateStateNames[state];
}
