import { limits } from "../../core/limits.ts";

/** GitHub requires a pause of at least a minute if a secondary limit specifies no time (github-facts §1.7). */
export const secondaryLimitMs = 60_000;

/** Response headers, with lowercase names. */
export type ResponseHeaders = Readonly<Record<string, string | number | undefined>>;

/**
 * True if GitHub's message is about a secondary rate limit. Sometimes only the message distinguishes it from other errors. After
 * a burst of writes it contains "abuse" or "was submitted too quickly", also with 422 (octokit/plugin-throttling.js#775).
 */
export function mentionsRateLimit(message: string): boolean {
  return /rate limit|abuse|submitted too quickly/i.test(message);
}

/**
 * The end of the pause that GitHub requires, in milliseconds since the epoch; 0 if the response is not a rate limit (github-facts
 * §1.7). The pause is at most an hour, GitHub's longest window. `reason` is GitHub's message.
 */
export function getRateLimitEndMs(
  { status, headers, reason }: { status: number; headers: ResponseHeaders; reason: string },
  now: number,
): number {
  if (status !== 403 && status !== 429 && !(status === 422 && mentionsRateLimit(reason))) return 0;
  const latestMs = now + limits.retryAfterMaxMs;
  const retryAfterS = Number(headers["retry-after"]);
  if (headers["retry-after"] !== undefined && Number.isFinite(retryAfterS))
    return Math.min(latestMs, now + Math.max(1, retryAfterS) * 1_000);
  if (String(headers["x-ratelimit-remaining"]) === "0") {
    const resetMs = Number(headers["x-ratelimit-reset"]) * 1_000 || 0;
    return Math.min(latestMs, Math.max(now + 1_000, resetMs));
  }
  return status === 429 || mentionsRateLimit(reason) ? now + secondaryLimitMs : 0;
}
