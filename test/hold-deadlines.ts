import { onTestFinished, vi } from "vitest";
import { createRealClock } from "../src/clock/real-clock.ts";
import { systemClock } from "../src/clock/system-clock.ts";
import { VirtualClock } from "../src/clock/virtual-clock.ts";

/** Shorter timers throttle requests, and a command cannot finish without them. */
const deadlineMinMs = 2_000;

/**
 * Until the test ends, the deadlines of a command in this process expire only when the returned clock is advanced. It starts at
 * 0.
 */
export function holdDeadlines(): VirtualClock {
  const [held, real] = [new VirtualClock(0), createRealClock(Date.now)];
  const wakeAt = vi.spyOn(systemClock, "wakeAt").mockImplementation((atMs, wake) => {
    const leftMs = atMs - Date.now();
    return leftMs < deadlineMinMs ? real.wakeAt(atMs, wake) : held.wakeAt(held.now() + leftMs, wake);
  });
  const timeout = vi.spyOn(AbortSignal, "timeout").mockImplementation((ms) => {
    const abort = new AbortController();
    held.wakeAt(held.now() + ms, () => abort.abort(new DOMException("timed out", "TimeoutError")));
    return abort.signal;
  });
  onTestFinished(() => [wakeAt, timeout].forEach((it) => it.mockRestore()));
  return held;
}
