import type { SendOutcome } from "./outcome.ts";

/**
 * The throttle for a receiver that has responded with 429: first one request a second, then one at a time, then two, and so on.
 */
export interface EndpointThrottle {
  /** The number of messages that the receiver has accepted since its 429. */
  readonly accepted: number;
  /** The earliest time for the next request. */
  readonly nextMs: number;
  /** From this time on, the receiver is treated like any other again. */
  readonly endMs: number;
}

/** Slack's rate limit for one channel. */
const intervalMs = 1_000;
/** The rate rises after this many accepted requests. It rises slowly, because each rise may cost a rejected request. */
const acceptedPerStep = 5;
const throttleDurationMs = 600_000;

/** Returns the throttle after the receiver's response; null if requests need not be throttled. */
export function updateThrottle(before: EndpointThrottle | null, outcome: SendOutcome, now: number): EndpointThrottle | null {
  if (outcome.kind === "retry" && outcome.isTooFast === true) {
    const nextMs = Math.max(now + intervalMs, outcome.endpointUntilMs);
    return { accepted: 0, nextMs, endMs: nextMs + throttleDurationMs };
  }
  if (before === null || now >= before.endMs) return null;
  // A response during the pause belongs to a request from before the 429, so it is no evidence about the new rate.
  if (outcome.kind !== "delivered" || now < before.nextMs) return before;
  const accepted = before.accepted + 1;
  return { ...before, accepted, nextMs: accepted < acceptedPerStep ? now + intervalMs : now };
}

export function getConcurrencyLimit(throttle: EndpointThrottle | null): number {
  return throttle === null ? Infinity : Math.max(1, Math.floor(throttle.accepted / acceptedPerStep));
}
