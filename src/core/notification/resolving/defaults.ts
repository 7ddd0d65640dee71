import type { Timing } from "../rule.ts";

/** The durations for a Notification that sets none. */
export const timingDefaults: Timing = {
  settleMs: 15_000,
  errorGraceMs: 180_000,
  notReadyDeadlineMs: 600_000,
  maxHoldMs: 600_000,
};

export const webhookTimeoutDefaultMs = 10_000;
