import { limits } from "../../core/limits.ts";
import { getErrorMessage } from "../../core/text/error-message.ts";
import { truncate } from "../../core/text/truncate.ts";
import { toOneLine } from "../../core/text/one-line.ts";
import { SecretMissingError } from "../../secrets/secret-missing-error.ts";
import { UnusableSecretError } from "../../secrets/unusable-secret-error.ts";
import { EgressRefusedError } from "../../http/egress.ts";
import { ProxyError } from "../../http/proxy-tunnel.ts";
import { KubernetesError } from "../../kubernetes/kubernetes-error.ts";
import { NotInstalledError } from "./not-installed-error.ts";
import type { HostFailure } from "../../ports/git-host.ts";

/**
 * The failure if credentials, the egress policy or an unknown CA prevented a request from being sent; null for any other error.
 */
export function classifyUnsentError(
  error: unknown,
  { title, trustRemedy }: { title: string; trustRemedy: string },
  now: number,
): HostFailure | null {
  const unsent = { kind: "lost", mayHaveArrived: false, settledMs: now } as const;
  // An account's Secret could not be read. Do not mistake the API server's HTTP status for the host's.
  if (error instanceof KubernetesError) return { ...unsent, reason: error.message };
  const code = listErrorCauses(error)
    .map((it) => String((it as { code?: unknown }).code))
    .find((it) => untrustedCaCodes.has(it));
  if (code === undefined) return classifyAccessError(error);
  return {
    ...unsent,
    isUntrusted: true,
    reason: `${title}'s certificate is signed by an untrusted CA (${code}). ${trustRemedy}`,
  };
}

function classifyAccessError(error: unknown): HostFailure | null {
  if (error instanceof NotInstalledError) return { kind: "noAccess", code: "NotInstalled", reason: error.message };
  if (error instanceof SecretMissingError || error instanceof UnusableSecretError) {
    return { kind: "noAccess", code: "SecretMissing", reason: error.message };
  }
  const egressError = listErrorCauses(error).find((it) => it instanceof EgressRefusedError);
  return egressError === undefined ? null : { kind: "noAccess", code: "EgressRefused", reason: egressError.message };
}

/** Node's codes for OpenSSL errors that mean an unknown CA. */
const untrustedCaCodes = new Set([
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "SELF_SIGNED_CERT_IN_CHAIN",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
]);

/** Errors of a connection that was never established, or whose certificate was rejected. Nothing was sent. */
const connectErrorCodes = new Set([
  "ECONNREFUSED",
  "ENOTFOUND",
  "EAI_AGAIN",
  "EHOSTUNREACH",
  "ENETUNREACH",
  "UND_ERR_CONNECT_TIMEOUT",
  "ERR_TLS_CERT_ALTNAME_INVALID",
  "CERT_HAS_EXPIRED",
]);

export function isNeverSent(error: unknown): boolean {
  return listErrorCauses(error).some(
    (it) => it instanceof ProxyError || connectErrorCodes.has(String((it as { code?: unknown }).code)),
  );
}

/** The error and what caused it: Octokit wraps fetch's error, which wraps the connection's. */
export function listErrorCauses(error: unknown): readonly Error[] {
  const found: Error[] = [];
  for (let it = error; it instanceof Error && found.length < 5; it = it.cause) found.push(it);
  return found;
}

/** The error as one line. An HTML error page from a proxy in front of the host is not useful, so it is not quoted. */
export function formatHostError(error: unknown): string {
  const text = toOneLine(getErrorMessage(error));
  return text.startsWith("<") ? "an HTML page instead of an API response" : truncate(text, limits.hostReasonMax);
}
