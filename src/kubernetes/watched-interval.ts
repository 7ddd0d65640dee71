import type { Clock } from "../clock/clock.ts";
import { pause } from "../clock/pause.ts";
import type { WatchedInterval } from "../core/gate/observation.ts";
import type { Reflector } from "./reflector.ts";

export interface WatchedIntervalOptions {
  readonly clock: Clock;
  /** The time that the interval should reach next; Infinity if none is needed. */
  readonly wantedMs: () => number;
  readonly onInterval: (interval: WatchedInterval) => void;
}

/** A new watch responds before it sends the missed events, or the error that they are lost. Wait this long for them to arrive. */
const sampleMs = 1_000;

/**
 * Reports the time interval that all the reflectors have watched without a gap, until `signal` is aborted. A half-open connection
 * looks like an idle one, so the interval ends when data last arrived. If a later time is needed, an idle watch is reopened.
 */
export async function trackWatchedInterval(
  reflectors: readonly Pick<Reflector<unknown>, "stats" | "reopen">[],
  { clock, wantedMs, onInterval }: WatchedIntervalOptions,
  signal: AbortSignal,
): Promise<void> {
  // A failure or a list means a gap, except for a list that only checks a healthy watch.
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
    if (countInterruptions() > before) {
      interruptedMs = clock.now();
      fromMs = Infinity;
    }
    if (untilMs < interruptedMs) continue;
    fromMs = Math.min(fromMs, untilMs);
    if (untilMs === reportedMs || wantedMs() === Infinity) continue;
    reportedMs = untilMs;
    onInterval({ fromMs, untilMs });
  }
}
