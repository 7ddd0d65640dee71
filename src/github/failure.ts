import { limits } from "../core/limits.ts";
import { cut } from "../core/template/cut.ts";
import { oneLine } from "../core/template/one-line.ts";
import { SecretMissingError } from "../secrets/secret-missing-error.ts";
import { UnusableSecretError } from "../secrets/unusable-secret-error.ts";
import { EgressRefusedError } from "../http/egress.ts";
import { ProxyError } from "../http/proxy-tunnel.ts";
import { KubernetesError } from "../kubernetes/kubernetes-error.ts";
import { type GraphqlError, hasRateLimitError } from "./complaint.ts";
import { NotInstalledError } from "./not-installed-error.ts";
import { noRoomHeader } from "./paced-fetch.ts";
import { type AnswerHeaders, restUntil } from "./rest-until.ts";

/**
 * The ways in which a request to GitHub can fail (github-facts §1.7):
 *
 * - noAccess: there are no usable credentials, or egress is refused. `code` says which.
 * - limited: a primary or secondary rate limit; wait until `untilMs`. With `hasNoRoom`, our own write budget held the request
 *   back, and other writes may continue.
 * - lost: no response, or a 5xx. `mayHaveArrived` is false if no connection was made. After `settledMs` the request can no longer
 *   take effect, because GitHub ends requests after 10 s. With `isUntrusted`, the certificate's CA is unknown, and waiting does
 *   not help.
 * - refused: a retry would get the same response. `status` is an HTTP status; GraphQL errors are mapped to one.
 */
export type GitHubFailure =
  | { readonly kind: "noAccess"; readonly code: "NotInstalled" | "SecretMissing" | "EgressRefused"; readonly reason: string }
  | { readonly kind: "limited"; readonly untilMs: number; readonly hasNoRoom?: true; readonly reason: string }
  | {
      readonly kind: "lost";
      readonly mayHaveArrived: boolean;
      readonly settledMs: number;
      readonly isUntrusted?: true;
      readonly reason: string;
    }
  | { readonly kind: "refused"; readonly status: number; readonly reason: string };

/** The fields of Octokit's RequestError and GraphqlResponseError. */
interface OctokitError {
  readonly status?: unknown;
  readonly response?: { readonly headers?: AnswerHeaders };
  /** Set in a GraphqlResponseError, whose HTTP status is 200. */
  readonly headers?: AnswerHeaders;
  readonly errors?: readonly GraphqlError[];
}

/** Classifies the error of an Octokit request. `now` is when the error was seen, in milliseconds. */
export function gitHubFailure(error: unknown, now: number): GitHubFailure {
  const unreached = noAccess(error);
  if (unreached !== null) return unreached;
  // An account's Secret could not be read. Do not mistake the API server's HTTP status for GitHub's.
  if (error instanceof KubernetesError) return { kind: "lost", mayHaveArrived: false, settledMs: now, reason: error.message };
  const distrust = distrustOf(error);
  if (distrust !== null) return { kind: "lost", mayHaveArrived: false, settledMs: now, isUntrusted: true, reason: distrust };
  const { status, response, headers, errors } = (error ?? {}) as OctokitError;
  if (Array.isArray(errors) && typeof status !== "number") return graphqlFailure(error, { errors, headers: headers ?? {} }, now);
  const answered = response?.headers ?? {};
  if (typeof status !== "number" || status >= 500) {
    const reason = typeof status === "number" && response !== undefined ? `GitHub ${status}: ${textOf(error)}` : textOf(error);
    // Wait even after our own timeout: connecting may have been slow, and GitHub counts from when the request arrived.
    return { kind: "lost", mayHaveArrived: !isNeverSent(error), settledMs: now + limits.unknownOutcomeMs, reason };
  }
  const reason = `GitHub ${status}: ${textOf(error)}`;
  const untilMs = restUntil({ status, headers: answered, reason }, now);
  return untilMs > 0
    ? { kind: "limited", untilMs, ...(answered[noRoomHeader] !== undefined && { hasNoRoom: true }), reason }
    : { kind: "refused", status, reason: withRemedy(reason, { status, answered }) };
}

function noAccess(error: unknown): GitHubFailure | null {
  if (error instanceof NotInstalledError) return { kind: "noAccess", code: "NotInstalled", reason: error.message };
  if (error instanceof SecretMissingError || error instanceof UnusableSecretError) {
    return { kind: "noAccess", code: "SecretMissing", reason: error.message };
  }
  const refusal = causes(error).find((it) => it instanceof EgressRefusedError);
  return refusal === undefined ? null : { kind: "noAccess", code: "EgressRefused", reason: refusal.message };
}

/** GraphQL answers 200 and says in the body what went wrong, a used-up limit included (github-facts §1.7). */
function graphqlFailure(
  error: unknown,
  { errors, headers }: { errors: NonNullable<OctokitError["errors"]>; headers: AnswerHeaders },
  now: number,
): GitHubFailure {
  const reason = `GitHub's GraphQL: ${textOf(error)}`;
  const types = new Set(errors.map((it) => it.type));
  if (hasRateLimitError(errors)) return { kind: "limited", untilMs: restUntil({ status: 429, headers, reason }, now), reason };
  if (types.has("FORBIDDEN") || types.has("INSUFFICIENT_SCOPES")) return refusedQuery(403, { reason, headers });
  if (types.has("NOT_FOUND")) return refusedQuery(404, { reason, headers });
  return { kind: "lost", mayHaveArrived: true, settledMs: now, reason };
}

function refusedQuery(status: number, { reason, headers }: { reason: string; headers: AnswerHeaders }): GitHubFailure {
  return { kind: "refused", status, reason: withRemedy(reason, { status, answered: headers }) };
}

function withRemedy(reason: string, { status, answered }: { status: number; answered: AnswerHeaders }): string {
  const needed = answered["x-accepted-github-permissions"];
  if (status === 401) return `${reason}. Check the App's key and id, or the token`;
  if (status === 403 && /not accessible by/i.test(reason)) {
    return typeof needed === "string" && needed !== ""
      ? `${reason}. Grant these permissions: ${needed}`
      : `${reason}. Grant the App the permissions of app.yml`;
  }
  if (status === 404) return `${reason}. Check that the repository exists, and that the App or the token has access to it`;
  return reason;
}

/** Node's codes for OpenSSL errors that mean an unknown CA. */
const untrusted = new Set([
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "SELF_SIGNED_CERT_IN_CHAIN",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
]);

/** The message for an untrusted certificate; null for any other error. */
function distrustOf(error: unknown): string | null {
  const code = causes(error)
    .map((it) => String((it as { code?: unknown }).code))
    .find((it) => untrusted.has(it));
  if (code === undefined) return null;
  return `GitHub's certificate is from an authority that is not trusted (${code}). Set the CA in github.tls.caSecretRef next to apiUrl, or in NODE_EXTRA_CA_CERTS for Signalman's own GitHub`;
}

/** Errors of a connection that was never made, or whose certificate was refused: nothing was sent. */
const beforeSending = new Set([
  "ECONNREFUSED",
  "ENOTFOUND",
  "EAI_AGAIN",
  "EHOSTUNREACH",
  "ENETUNREACH",
  "UND_ERR_CONNECT_TIMEOUT",
  "ERR_TLS_CERT_ALTNAME_INVALID",
  "CERT_HAS_EXPIRED",
]);

function isNeverSent(error: unknown): boolean {
  return causes(error).some((it) => it instanceof ProxyError || beforeSending.has(String((it as { code?: unknown }).code)));
}

/** The error and what caused it: Octokit wraps fetch's error, which wraps the connection's. */
function causes(error: unknown): readonly Error[] {
  const found: Error[] = [];
  for (let it = error; it instanceof Error && found.length < 5; it = it.cause) found.push(it);
  return found;
}

/** The error as one line. An HTML error page from a proxy in front of GitHub is not useful, so it is not quoted. */
function textOf(error: unknown): string {
  const text = oneLine(error instanceof Error ? error.message : String(error));
  return text.startsWith("<") ? "an HTML page instead of an API response" : cut(text, limits.gitHubReasonMax);
}
