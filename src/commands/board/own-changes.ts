import type { HistoryApp } from "../../core/history/queries/apps.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";

const hourMs = 3_600_000;

/**
 * True if the stage is deployed and its only rollout is the one with which the history began. That commit need not be related to
 * the app.
 */
export function isUnchangedSinceFirstSeen(history: RolloutHistory): boolean {
  const { current, knownSinceMs, parent = history } = history;
  // Most stages can be ruled out by their timestamps, which avoids decompressing their rollouts.
  if (current.state !== "deployed" || current.sinceMs - knownSinceMs > hourMs) return false;
  const [only, older] = history.rollouts;
  if (only === undefined || older !== undefined) return false;
  return (only.wasFound === true && only.lastChange === undefined) || only.commit === parent.rollouts.at(-1)?.commit;
}

/**
 * When a stage of the app last changed, if that was in the last 24 hours; otherwise 0. Calendar days are not used, because users
 * are in any time zone.
 */
export function getRecentChangeMs({ stages }: HistoryApp, now: number): number {
  const today = stages
    .map((it) => it.history)
    .filter((it) => now - it.current.sinceMs < 24 * hourMs && !isUnchangedSinceFirstSeen(it));
  return Math.max(0, ...today.map((it) => it.current.sinceMs));
}

/**
 * A bundle's current commit advances whenever another bundle of the GitRepo changes, but its problem belongs to its own last
 * rollout.
 */
export function getUnhealthyCommit(history: RolloutHistory): string | undefined {
  const isUnhealthy = ["failed", "degraded", "waiting"].includes(history.current.state);
  return isUnhealthy && history.parent !== undefined ? history.rollouts[0]?.commit : undefined;
}
