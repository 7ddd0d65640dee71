import type { HistoryApp } from "../../core/history/queries/apps.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";

const hourMs = 3_600_000;

/** True if the stage is deployed and has had no rollout but the one with which the history began. That commit says nothing about the app. */
export function isUnchangedSinceFirstSeen(history: RolloutHistory): boolean {
  const { current, knownSinceMs, parent = history } = history;
  // Most stages can be told by their times, which saves unpacking their rollouts.
  if (current.state !== "deployed" || current.sinceMs - knownSinceMs > hourMs) return false;
  const [only, older] = history.rollouts;
  if (only === undefined || older !== undefined) return false;
  return (only.wasFound === true && only.lastChange === undefined) || only.commit === parent.rollouts.at(-1)?.commit;
}

/** When a stage of the app last changed, if that was today; else 0. A day is 24 hours, because readers are in any time zone. */
export function getRecentChangeMs({ stages }: HistoryApp, now: number): number {
  const today = stages
    .map((it) => it.history)
    .filter((it) => now - it.current.sinceMs < 24 * hourMs && !isUnchangedSinceFirstSeen(it));
  return Math.max(0, ...today.map((it) => it.current.sinceMs));
}

/** A bundle's current commit moves on with every change of a neighbour, while its trouble stays that of its own last rollout. */
export function getUnhealthyCommit(history: RolloutHistory): string | undefined {
  const isUnhealthy = ["failed", "degraded", "waiting"].includes(history.current.state);
  return isUnhealthy && history.parent !== undefined ? history.rollouts[0]?.commit : undefined;
}
