import { formatHostError, isNeverSent, classifyUnsentError } from "../shared/request-errors.ts";
import { limits } from "../../core/limits.ts";
import { type GraphqlError, hasRateLimitError } from "./rate-limit-response.ts";
import { overBudgetHeader } from "./throttled-fetch.ts";
import { type ResponseHeaders, getRateLimitEndMs } from "./rate-limit-end.ts";
import type { HostFailure } from "../../ports/git-host.ts";

/** The fields of Octokit's RequestError and GraphqlResponseError. */
interface OctokitError {
  readonly status?: unknown;
  readonly response?: { readonly headers?: ResponseHeaders };
  /** Set in a GraphqlResponseError, whose HTTP status is 200. */
  readonly headers?: ResponseHeaders;
  readonly errors?: readonly GraphqlError[];
}

const trustRemedy =
  "Set the CA in github.tls.caSecretRef next to apiUrl, or in NODE_EXTRA_CA_CERTS for the default GitHub server";

/** Classifies the error of an Octokit request. `now` is when the error was seen, in milliseconds. */
export function classifyGitHubError(error: unknown, now: number): HostFailure {
  const unsent = classifyUnsentError(error, { title: "GitHub", trustRemedy }, now);
  if (unsent !== null) return unsent;
  const { status, response, headers, errors } = (error ?? {}) as OctokitError;
  if (Array.isArray(errors) && typeof status !== "number")
    return classifyGraphqlError(error, { errors, headers: headers ?? {} }, now);
  const responseHeaders = response?.headers ?? {};
  if (typeof status !== "number" || status >= 500) {
    const prefix = typeof status === "number" && response !== undefined ? `GitHub ${status}: ` : "";
    const reason = prefix + formatHostError(error);
    // Wait even after our own timeout: connecting may have been slow, and GitHub counts from when the request arrived.
    return { kind: "lost", mayHaveArrived: !isNeverSent(error), settledMs: now + limits.unknownOutcomeMs, reason };
  }
  const reason = `GitHub ${status}: ${formatHostError(error)}`;
  const untilMs = getRateLimitEndMs({ status, headers: responseHeaders, reason }, now);
  if (untilMs > 0) {
    const isOverBudget = responseHeaders[overBudgetHeader] !== undefined;
    return { kind: "limited", untilMs, ...(isOverBudget && { isOverBudget }), reason };
  }
  return {
    kind: "refused",
    status,
    ...getRejectionScope(status, reason),
    reason: addRemedy(reason, { status, responseHeaders }),
  };
}

/** Only GitHub's message distinguishes these rejections from others with the same status (github-facts §1.1, §1.4). */
function getRejectionScope(status: number, reason: string): Pick<Extract<HostFailure, { kind: "refused" }>, "only"> {
  if (status === 422 && /no commit found|no ref found/i.test(reason)) return { only: "unknownCommit" };
  if (status === 422 && /maximum number of statuses/i.test(reason)) return { only: "fullCommit" };
  return status === 403 && /\blocked\b/i.test(reason) ? { only: "lockedConversation" } : {};
}

/** GraphQL returns 200 and reports errors in the body, including an exhausted rate limit (github-facts §1.7). */
function classifyGraphqlError(
  error: unknown,
  { errors, headers }: { errors: NonNullable<OctokitError["errors"]>; headers: ResponseHeaders },
  now: number,
): HostFailure {
  const reason = `GitHub GraphQL API: ${formatHostError(error)}`;
  const types = new Set(errors.map((it) => it.type));
  if (hasRateLimitError(errors))
    return { kind: "limited", untilMs: getRateLimitEndMs({ status: 429, headers, reason }, now), reason };
  if (types.has("FORBIDDEN") || types.has("INSUFFICIENT_SCOPES")) return toRejectedQuery(403, { reason, headers });
  if (types.has("NOT_FOUND")) return toRejectedQuery(404, { reason, headers });
  return { kind: "lost", mayHaveArrived: true, settledMs: now, reason };
}

function toRejectedQuery(status: number, { reason, headers }: { reason: string; headers: ResponseHeaders }): HostFailure {
  return { kind: "refused", status, reason: addRemedy(reason, { status, responseHeaders: headers }) };
}

function addRemedy(reason: string, { status, responseHeaders }: { status: number; responseHeaders: ResponseHeaders }): string {
  const needed = responseHeaders["x-accepted-github-permissions"];
  if (status === 401) return `${reason}. Check the GitHub App's private key and ID, or the token`;
  if (status === 403 && /not accessible by/i.test(reason)) {
    return typeof needed === "string" && needed !== ""
      ? `${reason}. Grant these permissions: ${needed}`
      : `${reason}. Grant the GitHub App the permissions listed in app.yml`;
  }
  if (status === 404) return `${reason}. Check that the repository exists, and that the GitHub App or the token has access to it`;
  return reason;
}
