import { limits } from "../core/limits.ts";

/**
 * The time until which `Retry-After` requires us to wait, in milliseconds since the epoch; 0 if no wait is required. Accepts
 * seconds or an HTTP date (RFC 9110 §10.2.3). The wait is at most `limits.retryAfterMaxMs`.
 */
export function parseRetryAfter(value: string | undefined, now: number): number {
  const text = value?.trim() ?? "";
  if (text === "") return 0;
  const until = /^\d+$/.test(text) ? now + Number(text) * 1_000 : Date.parse(text);
  if (Number.isNaN(until)) return 0;
  return until <= now ? 0 : Math.min(until, now + limits.retryAfterMaxMs);
}
