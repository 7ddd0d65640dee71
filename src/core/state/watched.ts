import type { WatchedSpan } from "../gate/sight.ts";
import { Wakes } from "../delivery/stream/wakes.ts";

/** How far the watches have come. Gates count by this and not by the clock, which also runs while a watch is cut. */
export interface Watched {
  span: WatchedSpan;
  /** GitRepos to judge once `span` reaches their time. The edge reads `soonestMs`, and then tests a quiet watch. */
  readonly wakes: Wakes;
}

export function nothingWatched(): Watched {
  return { span: { fromMs: Infinity, untilMs: 0 }, wakes: new Wakes() };
}
