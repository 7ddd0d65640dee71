import type { Clock } from "../../src/clock/clock.ts";
import type { SimulatedProcess } from "./simulated-process.ts";
import type { SimulatedWatch } from "./simulated-watch.ts";

const sampleMs = 1_000;

/**
 * Imitates kubernetes/watched-interval.ts. Call the result after each turn of the engine: a timer runs only while a gate waits.
 * `machine` is the process's clock, which may differ from the world's.
 */
export function simulatedSpan(
  { state, engine }: SimulatedProcess,
  { watch, clock, machine }: { watch: SimulatedWatch; clock: Clock; machine: Clock },
): () => void {
  const { deliver } = watch;
  let dueMs = Infinity;
  let cancel: (() => void) | undefined;
  const report = () => {
    dueMs = Infinity;
    // A process that is shutting down has already stopped its watches.
    if (watch.deliver !== deliver) return;
    const skewMs = machine.now() - clock.now();
    engine.feed({ kind: "watched", span: { fromMs: watch.listedMs + skewMs, untilMs: watch.staleSinceMs() + skewMs } });
  };
  return () => {
    const wantedMs = Math.max(state.watched.wakes.soonestMs, machine.now()) + sampleMs;
    if (wantedMs >= dueMs) return;
    cancel?.();
    dueMs = wantedMs;
    cancel = machine.wakeAt(dueMs, report);
  };
}
