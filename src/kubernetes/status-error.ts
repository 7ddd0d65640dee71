import { limits } from "../core/limits.ts";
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

interface Details {
  readonly kind?: unknown;
  readonly retryAfterSeconds?: unknown;
  readonly causes?: unknown;
}

/** Converts an error response to a KubernetesError. The body is a Status object, or whatever a proxy sent instead. */
export function statusError({ status, body, retryAfter, nowMs }: StatusAnswer): KubernetesError {
  const fields = (typeof body === "object" && body !== null ? body : {}) as Readonly<Record<string, unknown>>;
  const { reason, message, code, details } = fields as { reason?: unknown; message?: unknown; code?: unknown; details?: unknown };
  const { retryAfterSeconds: seconds, kind, causes }: Details = details ?? {};
  return new KubernetesError({
    status: status === 0 && typeof code === "number" ? code : status,
    reason: typeof reason === "string" && reason !== "" ? reason : `Status${status}`,
    message: (typeof message === "string" && message !== "" ? message : plainText(body, status)).slice(
      0,
      limits.conditionMessageMax,
    ),
    retryAfterMs: Math.min(
      retryAfterMs(retryAfter, nowMs) || (typeof seconds === "number" ? seconds * 1_000 : 0),
      kubernetesRetryAfterMaxMs,
    ),
    isNamespaceGone: (status === 404 && kind === "namespaces") || (Array.isArray(causes) && causes.some(isTerminating)),
  });
}

function isTerminating(cause: unknown): boolean {
  return (cause as { reason?: unknown } | null)?.reason === "NamespaceTerminating";
}

function plainText(body: unknown, status: number): string {
  return typeof body === "string" && body.trim() !== "" ? body.trim() : `the API server answered ${status}`;
}

/** Parses seconds or an HTTP date. Returns 0 for anything else, and for a date in the past. */
function retryAfterMs(header: string | undefined, nowMs: number): number {
  if (header === undefined) return 0;
  const ms = /^\d+$/.test(header) ? Number(header) * 1_000 : Date.parse(header) - nowMs;
  return Number.isNaN(ms) ? 0 : Math.max(0, ms);
}
