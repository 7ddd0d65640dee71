import type { PastRollout, RolloutHistory } from "../rollout-history.ts";

/** A stage at one time in its past. */
export interface PastStage {
  readonly state: "deployed" | "deploying" | "failed" | "degraded" | "removed" | "unknown";
  /** The last rollout that had reached every cluster. Absent if none is known. */
  readonly ran?: PastRollout | undefined;
  /** A newer rollout that had begun, so that some clusters may have run it. */
  readonly underWay?: PastRollout | undefined;
  /** One line on what failed; "" if nothing did. */
  readonly cause: string;
}

/** What ran on a stage at a time. The state is "unknown" before the history began, and after it stopped being written. */
export function getStageAtTime(
  { rollouts, knownSinceMs, current, deletedMs = Infinity }: RolloutHistory,
  atMs: number,
): PastStage {
  const knownUntilMs = current.state === "unknown" ? current.sinceMs : Infinity;
  if (atMs < knownSinceMs || atMs >= knownUntilMs) return { state: "unknown", cause: "" };
  const begun = rollouts.filter((it) => it.startedMs <= atMs);
  const removedIndex = begun.findIndex(({ removedMs = Infinity }) => removedMs <= atMs);
  if (removedIndex === 0 || atMs >= deletedMs) return { state: "removed", cause: "" };
  const [newest] = begun;
  if (newest === undefined) return { state: "unknown", cause: "" };
  // What was deployed before the app's last removal no longer ran.
  const sinceRemoval = removedIndex === -1 ? begun : begun.slice(0, removedIndex);
  const ran = sinceRemoval.find(({ deployedMs = Infinity }) => deployedMs <= atMs);
  const { failure } = newest;
  const isFailing = failure !== undefined && failure.sinceMs <= atMs && atMs < (failure.untilMs ?? Infinity);
  const cause = isFailing ? failure.cause : "";
  if (newest === ran) return { state: isFailing ? "degraded" : "deployed", ran, cause };
  // Only the last failure is kept. A rollout that has ended without running had failed by then.
  const hasFailed = isFailing || (failure !== undefined && (newest.endedMs ?? Infinity) <= atMs);
  return { state: hasFailed ? "failed" : "deploying", ran, underWay: newest, cause };
}
