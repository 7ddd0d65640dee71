import type { RateLimitResource } from "./rate-limits.ts";
import { mentionsRateLimit } from "./rate-limit-end.ts";

/** One of the errors in a GraphQL response. */
export interface GraphqlError {
  readonly type?: unknown;
  readonly message?: unknown;
}

/** True if GraphQL errors report a primary or secondary rate limit. The HTTP status is 200 even then (github-facts §1.7). */
export function hasRateLimitError(errors: readonly GraphqlError[]): boolean {
  return errors.some(({ type, message }) => type === "RATE_LIMITED" || mentionsRateLimit(String(message)));
}

/**
 * The status of a response, with GitHub's message if only that can reveal a rate limit: some secondary limits use 403 or 422,
 * like other errors. A GraphQL 200 that reports a rate limit becomes 429. The body stays readable.
 */
export async function readRateLimitStatus(
  response: Response,
  resource: RateLimitResource,
): Promise<{ status: number; reason: string }> {
  const { status } = response;
  const isGraphql = resource === "graphql" && status === 200;
  if (status !== 403 && status !== 422 && !isGraphql) return { status, reason: "" };
  // Ignore an unreadable body here. The caller gets that error when it reads the response itself.
  const body: unknown = await response
    .clone()
    .json()
    .catch(() => null);
  const { message = "", errors = [] } = (body ?? {}) as { message?: unknown; errors?: readonly GraphqlError[] };
  return isGraphql && hasRateLimitError(errors)
    ? { status: 429, reason: "" }
    : { status, reason: `${String(message)} ${JSON.stringify(errors)}` };
}
