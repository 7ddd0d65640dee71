import type { WatchedSpan } from "../gate/observation.ts";
import { Wakes } from "../delivery/stream/wakes.ts";

/** The time span that the watches are known to cover. Gates count by it, because the clock also runs while a watch is cut. */
export interface Watched {
  span: WatchedSpan;
  /**
   * GitRepos to judge once `span` reaches their time. At `soonestMs`, the caller of the core tests whether a quiet watch is
   * alive.
   */
  readonly wakes: Wakes;
}

export function nothingWatched(): Watched {
  return { span: { fromMs: Infinity, untilMs: 0 }, wakes: new Wakes() };
}
