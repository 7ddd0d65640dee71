import { forwardOnly } from "./forward-only.ts";
import type { Clock } from "./clock.ts";
import { realClock } from "./real-clock.ts";

const now = forwardOnly({ dateMs: () => Date.now(), steadyMs: () => performance.now() });

/** Wall-clock time. It follows at once if the system time is set forward, but never goes back (`forwardOnly`). */
export const systemClock: Clock = { ...realClock(now), aheadMs: () => Math.max(0, now() - Date.now()) };
