import type { Resource } from "./rate-limits.ts";
import { tellsOfLimit } from "./rest-until.ts";

/** One of the errors that GraphQL answers with. */
export interface GraphqlError {
  readonly type?: unknown;
  readonly message?: unknown;
}

/** True where GraphQL's errors tell of a limit, primary or secondary: HTTP says 200 (github-facts §1.7). */
export function tellOfLimit(errors: readonly GraphqlError[]): boolean {
  return errors.some(({ type, message }) => type === "RATE_LIMITED" || tellsOfLimit(String(message)));
}

/**
 * An answer's status, and GitHub's words where these alone tell of a limit: some secondary ones are a 403 or 422 as other refusals are. Where GraphQL says 200 and
 * tells of a limit, the status is 429. The body can still be read.
 */
export async function complaintOf(response: Response, resource: Resource): Promise<{ status: number; reason: string }> {
  const { status } = response;
  const isGraphql = resource === "graphql" && status === 200;
  if (status !== 403 && status !== 422 && !isGraphql) return { status, reason: "" };
  // Ignore an unreadable body here. The caller gets that error when it reads the response itself.
  const body: unknown = await response
    .clone()
    .json()
    .catch(() => null);
  const { message = "", errors = [] } = (body ?? {}) as { message?: unknown; errors?: readonly GraphqlError[] };
  return isGraphql && tellOfLimit(errors)
    ? { status: 429, reason: "" }
    : { status, reason: `${String(message)} ${JSON.stringify(errors)}` };
}
