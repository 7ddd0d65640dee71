import { createRealClock } from "./real-clock.ts";

/** Monotonic time since the process started. For durations that a change of the system time must not affect. */
export const steadyClock = createRealClock(() => performance.now());
