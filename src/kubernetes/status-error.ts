import { listOf, objectOf } from "../core/fleet/raw-value.ts";
import { limits } from "../core/limits.ts";
import { retryAfterUntil } from "../http/retry-after.ts";
import { KubernetesError } from "./kubernetes-error.ts";

/** The longest `Retry-After` of the API server that is honoured. */
const kubernetesRetryAfterMaxMs = 120_000;

interface StatusAnswer {
  readonly status: number;
  /** Parsed if it was JSON, else the text. */
  readonly body: unknown;
  /** The header, if there is one. */
  readonly retryAfter?: string | undefined;
  /** For `Retry-After` as a date. */
  readonly nowMs: number;
}

/** Converts an error response to a KubernetesError. The body is a Status object, or whatever a proxy sent instead. */
export function statusError({ status, body, retryAfter, nowMs }: StatusAnswer): KubernetesError {
  const { reason, message, code, details } = objectOf(body);
  const { retryAfterSeconds: seconds, kind, causes } = objectOf(details);
  const headerMs = Math.max(0, retryAfterUntil(retryAfter, nowMs) - nowMs);
  return new KubernetesError({
    status: status === 0 && typeof code === "number" ? code : status,
    reason: typeof reason === "string" && reason !== "" ? reason : `Status${status}`,
    message: (typeof message === "string" && message !== "" ? message : plainText(body, status)).slice(
      0,
      limits.conditionMessageMax,
    ),
    retryAfterMs: Math.min(headerMs || (typeof seconds === "number" ? seconds * 1_000 : 0), kubernetesRetryAfterMaxMs),
    isNamespaceGone: (status === 404 && kind === "namespaces") || listOf(causes).some(isTerminating),
  });
}

function isTerminating(cause: unknown): boolean {
  return objectOf(cause)["reason"] === "NamespaceTerminating";
}

function plainText(body: unknown, status: number): string {
  return typeof body === "string" && body.trim() !== "" ? body.trim() : `the API server returned ${status}`;
}
