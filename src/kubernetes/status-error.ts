import { toArray, toObject } from "../core/fleet/raw-value.ts";
import { limits } from "../core/limits.ts";
import { parseRetryAfter } from "../http/retry-after.ts";
import { KubernetesError } from "./kubernetes-error.ts";

/** The longest `Retry-After` of the API server that is honoured. */
const kubernetesRetryAfterMaxMs = 120_000;

interface ErrorResponse {
  readonly status: number;
  /** Parsed if it was JSON, else the text. */
  readonly body: unknown;
  /** The header, if there is one. */
  readonly retryAfter?: string | undefined;
  /** For `Retry-After` as a date. */
  readonly nowMs: number;
}

/** Converts an error response to a KubernetesError. The body is a Status object, or whatever a proxy sent instead. */
export function createStatusError({ status, body, retryAfter, nowMs }: ErrorResponse): KubernetesError {
  const { reason, message, code, details } = toObject(body);
  const { retryAfterSeconds: seconds, kind, causes } = toObject(details);
  const headerMs = Math.max(0, parseRetryAfter(retryAfter, nowMs) - nowMs);
  const text = typeof message === "string" && message !== "" ? message : getFallbackMessage(body, status);
  return new KubernetesError({
    status: status === 0 && typeof code === "number" ? code : status,
    reason: typeof reason === "string" && reason !== "" ? reason : `Status${status}`,
    message: text.slice(0, limits.conditionMessageMax),
    retryAfterMs: Math.min(headerMs || (typeof seconds === "number" ? seconds * 1_000 : 0), kubernetesRetryAfterMaxMs),
    isNamespaceGone: (status === 404 && kind === "namespaces") || toArray(causes).some(isTerminating),
  });
}

function isTerminating(cause: unknown): boolean {
  return toObject(cause)["reason"] === "NamespaceTerminating";
}

function getFallbackMessage(body: unknown, status: number): string {
  return typeof body === "string" && body.trim() !== "" ? body.trim() : `the API server returned ${status}`;
}
