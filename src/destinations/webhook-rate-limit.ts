import { limits } from "../core/limits.ts";
import type { HttpResponse } from "../http/request.ts";
import { parseRetryAfter } from "../http/retry-after.ts";

/** GitHub requires a pause of one minute after a secondary rate limit that specifies no time. */
const defaultPauseMs = 60_000;

/** A greater number of seconds is a Unix time, as from GitHub and GitLab. A smaller one is a duration, as from Mattermost. */
const durationMaxSeconds = 1_000_000_000;

/**
 * The end of the rate limit that a response reports, in milliseconds since the epoch; 0 if it specifies no time, and null if it
 * reports no limit. GitHub also reports rate limits with 403.
 */
export function parseRateLimitEnd({ status, headers, body }: HttpResponse, now: number): number | null {
  if (status !== 429 && status !== 403) return null;
  if (headers["retry-after"] !== undefined) return parseRetryAfter(headers["retry-after"], now);
  const header = (name: string) => (headers[`x-ratelimit-${name}`] ?? headers[`ratelimit-${name}`])?.trim() ?? "";
  if (header("remaining") === "0") return toResetMs(Number(header("reset")), now);
  if (status === 429) return 0;
  return /secondary rate limit|rate limit exceeded|abuse detection/i.test(body) ? now + defaultPauseMs : null;
}

function toResetMs(seconds: number, now: number): number {
  const untilMs = Math.ceil(seconds * 1_000) + (seconds > durationMaxSeconds ? 0 : now);
  return untilMs > now ? Math.min(untilMs, now + limits.retryAfterMaxMs) : 0;
}
