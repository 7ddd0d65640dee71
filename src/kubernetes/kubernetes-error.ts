import { getErrorMessage } from "../core/text/error-message.ts";

/** The details of a failed request. */
export interface KubernetesFailure {
  /** The HTTP status. 0 means no response, so it is unknown whether a write took effect. */
  readonly status: number;
  /**
   * `reason` of the server's Status object ("NotFound", "Conflict", "Expired", …), or one of ours if there was no response:
   * "Timeout", "Disconnected", "Aborted", "InvalidAnswer", "NoCredentials".
   */
  readonly reason: string;
  /** The server's message, or a description of the failure. Never a whole response body, and never a credential. */
  readonly message: string;
  /** The server's Retry-After; 0 if it sent none. */
  readonly retryAfterMs?: number;
  /** The request tried to create an object in a namespace that is deleted or terminating. */
  readonly isNamespaceGone?: boolean;
}

/** A request to the API server that failed. `code` is stable: `Kubernetes` and the reason. */
export class KubernetesError extends Error {
  override readonly name = "KubernetesError";
  readonly code: string;
  readonly status: number;
  readonly reason: string;
  readonly retryAfterMs: number;
  readonly isNamespaceGone: boolean;

  constructor({ status, reason, message, retryAfterMs = 0, isNamespaceGone = false }: KubernetesFailure) {
    super(message);
    this.code = `Kubernetes${reason}`;
    this.status = status;
    this.reason = reason;
    this.retryAfterMs = retryAfterMs;
    this.isNamespaceGone = isNamespaceGone;
  }

  /** True if the failed request may still have taken effect: there was no response, or a 5xx from a server or proxy. */
  get isOutcomeUnknown(): boolean {
    return this.status === 0 ? this.reason !== "NoCredentials" : this.status >= 500;
  }
}

export function hasStatus(error: unknown, status: number): boolean {
  return error instanceof KubernetesError && error.status === status;
}

/** For `catch`: turns a 404 into null. */
export function nullIfNotFound(error: unknown): null {
  if (hasStatus(error, 404)) return null;
  throw error;
}

/** The client throws nothing else, so any other error is a bug in Signalman. */
export function asKubernetesError(error: unknown): KubernetesError {
  return error instanceof KubernetesError
    ? error
    : new KubernetesError({ status: 0, reason: "Defect", message: getErrorMessage(error) });
}
