import type { Clock } from "../clock/clock.ts";
import { pause } from "../clock/pause.ts";
import type { WatchedInterval } from "../core/gate/observation.ts";
import type { Reflector } from "./reflector.ts";

export interface WatchedIntervalOptions {
  readonly clock: Clock;
  /** The time that the span should reach next; Infinity if nobody asks. */
  readonly wantedMs: () => number;
  readonly onInterval: (interval: WatchedInterval) => void;
}

/** A new watch is answered before its missed events, or the error that they are lost. These get one such pause to arrive. */
const sampleMs = 1_000;

/**
 * Reports the span that all the reflectors have watched, until `signal` ends. A half-open connection looks like a quiet one, so
 * the span ends where the server was last heard. If a later time is wanted, a quiet watch is opened again.
 */
export async function trackWatchedInterval(
  reflectors: readonly Pick<Reflector<unknown>, "stats" | "reopen">[],
  { clock, wantedMs, onInterval }: WatchedIntervalOptions,
  signal: AbortSignal,
): Promise<void> {
  const countInterruptions = () => reflectors.reduce((sum, { stats }) => sum + stats.failures + stats.lists - stats.checks, 0);
  let interruptedMs = 0;
  let fromMs = Infinity;
  let reportedMs = 0;
  for (;;) {
    const before = countInterruptions();
    const untilMs = Math.min(...reflectors.map((it) => it.stats.lastDataMs));
    for (const it of reflectors) if (it.stats.lastDataMs < wantedMs() && wantedMs() <= clock.now()) it.reopen();
    await pause({ clock, ms: sampleMs, signal });
    if (signal.aborted) return;
    if (countInterruptions() > before) [interruptedMs, fromMs] = [clock.now(), Infinity];
    if (untilMs < interruptedMs) continue;
    fromMs = Math.min(fromMs, untilMs);
    if (untilMs === reportedMs || wantedMs() === Infinity) continue;
    reportedMs = untilMs;
    onInterval({ fromMs, untilMs });
  }
}
