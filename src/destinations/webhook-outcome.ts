import type { SendOutcome } from "../core/delivery/stream/outcome.ts";
import { parseRetryAfter } from "../http/retry-after.ts";
import { parseRateLimitEnd } from "./webhook-rate-limit.ts";
import type { HttpResponse } from "../http/request.ts";

/** Temporary errors below 500 (RFC 9110, 8470): time-out and too early. */
const transientStatuses = new Set([408, 425]);

const parkCodes: Readonly<Record<number, keyof typeof remedies>> = {
  401: "Unauthorized",
  403: "Unauthorized",
  404: "NotFound",
  410: "Gone",
};

const remedies = {
  Unauthorized: "Check auth and its Secret.",
  NotFound: "Check the path of the URL.",
  Gone: "The receiver is permanently gone: remove the destination or change its URL.",
  Refused: "Check which body and headers the receiver expects.",
};

/**
 * Maps the HTTP status to an outcome (Standard Webhooks 1.0). Only 2xx is delivered. Temporary errors (408, 409, 425, 5xx) and
 * rate limits are retried, not before the time that they specify. Any other status parks the message. The response body is
 * untrusted, so only `quoted` is shown, which the caller has sanitized.
 */
export function toWebhookOutcome(
  response: HttpResponse,
  { receiver, now, quoted = "" }: { receiver: string; now: number; quoted?: string },
): SendOutcome {
  const { status, headers } = response;
  const statusText = `${receiver} returned ${status}${quoted === "" ? "" : ` (${quoted})`}`;
  if (isSignInPage(response)) {
    const reason = `${statusText} with a sign-in page: the token is invalid or has expired. ${remedies.Unauthorized}`;
    return { kind: "park", code: "Unauthorized", reason };
  }
  if (status >= 200 && status < 300) return { kind: "delivered" };
  // A conflict affects only this message: GitLab returns it while another status of the same commit is being written.
  if (status === 409) {
    const notBeforeMs = parseRetryAfter(headers["retry-after"], now);
    return { kind: "retry", reason: statusText, notBeforeMs, endpointUntilMs: 0, endpoint: "answered" };
  }
  const limitMs = parseRateLimitEnd(response, now);
  if (limitMs !== null) {
    const reason = status === 429 ? statusText : `${statusText}: rate limit exceeded`;
    return { kind: "retry", reason, notBeforeMs: limitMs, endpointUntilMs: limitMs, isTooFast: true };
  }
  if (status >= 500 || transientStatuses.has(status)) {
    const until = parseRetryAfter(headers["retry-after"], now);
    return { kind: "retry", reason: statusText, notBeforeMs: until, endpointUntilMs: until };
  }
  if (status >= 300 && status < 400) {
    return {
      kind: "park",
      code: "Refused",
      reason: `${statusText}: redirects are not followed. Use the URL that the receiver redirects to.`,
    };
  }
  const code = parkCodes[status] ?? "Refused";
  return { kind: "park", code, reason: `${statusText}. ${remedies[code]}` };
}

/** Azure DevOps returns this instead of 401. Any other 203 is a success whose body a proxy has changed (RFC 9110). */
function isSignInPage({ status, headers, body }: HttpResponse): boolean {
  return status === 203 && (/^text\/html\b/i.test(headers["content-type"] ?? "") || /^\s*<(!doctype )?html\b/i.test(body));
}
