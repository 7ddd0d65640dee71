import type { Assignment } from "./assignment.ts";
import { getRelapseWindowMs, getRunningSinceMs } from "./health.ts";

/**
 * Since when a bundle is down on a cluster; Infinity if it runs, or only waits. The rounds of a crash loop count as if they had
 * no gap: after two outages of 1 min each (`unhealthyMs`), the third counts as having begun at least 2 min earlier than it did.
 */
export function getDownSinceMs({ health, symptom, earlier }: Assignment, now: number): number {
  const { hasRelapsed, unhealthyMs, brokenMs, codeMs } = health;
  // At least half of the Pods still serve.
  if (health.isReduced) return Infinity;
  const runningSinceMs = getRunningSinceMs(health);
  if (runningSinceMs !== Infinity) {
    const isBetweenRounds = hasRelapsed && now - runningSinceMs < getRelapseWindowMs(health);
    return isBetweenRounds ? runningSinceMs - unhealthyMs : Infinity;
  }
  // The bundle was down before it got its present deployment id, which has restarted `brokenMs`.
  if (earlier !== null) return earlier.sinceMs;
  // The agent has reported no problem, so the bundle only waits.
  if (symptom === null) return Infinity;
  return hasRelapsed ? Math.min(brokenMs, codeMs - unhealthyMs) : brokenMs;
}
