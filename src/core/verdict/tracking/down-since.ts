import type { Assignment } from "./assignment.ts";
import { getRelapseWindowMs, getRunningSinceMs } from "./health.ts";

/**
 * Since when a bundle is down on a cluster; Infinity if it runs, or only waits. New work does not reset that time. Neither does a
 * round of a crash loop: all its rounds count as if they had no gap.
 */
export function getDownSinceMs({ health, symptom, earlier }: Assignment, now: number): number {
  const { hasRelapsed, unhealthyMs, brokenMs, codeMs } = health;
  if (health.isReduced) return Infinity;
  const runsMs = getRunningSinceMs(health);
  if (runsMs !== Infinity) {
    const isBetweenRounds = hasRelapsed && now - runsMs < getRelapseWindowMs(health);
    return isBetweenRounds ? runsMs - unhealthyMs : Infinity;
  }
  if (earlier !== null) return earlier.sinceMs;
  if (symptom === null) return Infinity;
  return hasRelapsed ? Math.min(brokenMs, codeMs - unhealthyMs) : brokenMs;
}
