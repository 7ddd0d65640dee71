import type { WatchedInterval } from "../gate/observation.ts";
import { WakeTimers } from "../delivery/stream/wake-timers.ts";

/**
 * The time interval that the watches are known to cover. Gates measure time with it, because the clock also runs while a watch is
 * down.
 */
export interface WatchCoverage {
  interval: WatchedInterval;
  /**
   * GitRepos to evaluate once `interval` reaches their time, and `clustersWakeKey`. At `soonestMs`, the caller of the core tests
   * whether an idle watch is alive.
   */
  readonly wakes: WakeTimers;
}

/** The key of the next check of all clusters. No uid has a space. */
export const clustersWakeKey = "all clusters";

export function newWatchCoverage(): WatchCoverage {
  return { interval: { fromMs: Infinity, untilMs: 0 }, wakes: new WakeTimers() };
}
