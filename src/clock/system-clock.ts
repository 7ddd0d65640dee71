import { createForwardOnlyNow } from "./forward-only.ts";
import type { Clock } from "./clock.ts";
import { createRealClock } from "./real-clock.ts";

const now = createForwardOnlyNow({ dateMs: () => Date.now(), steadyMs: () => performance.now() });

/** Wall-clock time. It jumps if the system time is set forward, but never goes back (`createForwardOnlyNow`). */
export const systemClock: Clock = { ...createRealClock(now), aheadMs: () => Math.max(0, now() - Date.now()) };
