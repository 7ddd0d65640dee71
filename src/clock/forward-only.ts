/**
 * Wall-clock time that never goes back. Otherwise, setting the system time back by an hour would delay every retry by an hour.
 * This clock runs at half speed until the system time catches up, so a pause takes at most twice as long.
 *
 * `dateMs` (system time) and `steadyMs` (monotonic) return milliseconds.
 */
export function createForwardOnlyNow({ dateMs, steadyMs }: { dateMs: () => number; steadyMs: () => number }): () => number {
  let last = { nowMs: dateMs(), steadyMs: steadyMs() };
  return () => {
    const steady = steadyMs();
    last = { nowMs: Math.max(dateMs(), last.nowMs + (steady - last.steadyMs) / 2), steadyMs: steady };
    return Math.floor(last.nowMs);
  };
}
