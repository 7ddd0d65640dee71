import type { WatchedSpan } from "../gate/observation.ts";
import { Wakes } from "../delivery/stream/wakes.ts";

/** The time span that the watches are known to cover. Gates count by it, because the clock also runs while a watch is cut. */
export interface Watched {
  span: WatchedSpan;
  /**
   * GitRepos to judge once `span` reaches their time, and `clustersWake`. At `soonestMs`, the caller of the core tests whether a quiet watch is
   * alive.
   */
  readonly wakes: Wakes;
}

/** The key of the next check of all clusters. No uid has a space. */
export const clustersWake = "all clusters";

export function nothingWatched(): Watched {
  return { span: { fromMs: Infinity, untilMs: 0 }, wakes: new Wakes() };
}
