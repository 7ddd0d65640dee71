import type { WebhookThread } from "../../message/webhook/webhook-thread.ts";

/**
 * The result of one try to send a message. sending/send-result.ts decides the next step.
 * - delivered: the receiver has it. `remark` is set if it can never be shown: a locked conversation, a commit that is gone.
 *   `thread` is set if later messages follow up on it.
 * - retry: it did not arrive. Retry from `notBeforeMs` (0: use the stream's backoff). The whole endpoint pauses until
 *   `endpointUntilMs` (a rate limit, Retry-After). `endpoint` is set if the endpoint itself did not fail: it responded and only
 *   this message failed ("answered"), or it was not called ("unasked").
 * - park: a retry cannot help (400, 401, 404, 410, 422, a missing Secret). Wait for a change, or for some minutes.
 * - unknown: it may have arrived (lost response, timeout, broken connection). Read before writing again, at the earliest 10 s
 *   after the try began, or at `settledMs` if given (the request may have been queued, or been one of several).
 */
export type SendOutcome =
  | {
      readonly kind: "delivered";
      readonly remark?: string;
      readonly otherWriter?: OtherWriter;
      readonly thread?: WebhookThread;
      /** For a pager: a hash of the secret values in the request. It is too short to reveal them. */
      readonly secretsHash?: string;
    }
  | {
      readonly kind: "retry";
      readonly reason: string;
      readonly notBeforeMs: number;
      readonly endpointUntilMs: number;
      readonly endpoint?: "answered" | "unasked";
      /** A webhook's receiver responded that it gets too many requests. */
      readonly isTooFast?: true;
      /** Signalman's own hourly budget of writes does not allow this write. It may still allow a more important write. */
      readonly isOverBudget?: true;
    }
  | { readonly kind: "park"; readonly code: ParkCode; readonly reason: string }
  | { readonly kind: "unknown"; readonly reason: string; readonly settledMs?: number };

/** Something else has written a status in our context on this commit (destinations/other-writers.ts). */
export interface OtherWriter {
  readonly context: string;
  readonly sha: string;
}

/** True if no request was made and the time of the next try is known. This does not count as a failure. */
export function isWaitOutcome(outcome: SendOutcome): boolean {
  return outcome.kind === "retry" && outcome.endpoint === "unasked" && outcome.notBeforeMs > 0;
}

/** With these codes no request was made, so they do not affect the endpoint's health. */
export const noRequestCodes: ReadonlySet<ParkCode> = new Set<ParkCode>([
  "SecretMissing",
  "TemplateFailed",
  "EgressRefused",
  "NotOnGitHub",
]);

/** Why a message is parked. The codes must not change: each is a reason in a Notification's condition and a metric's label. */
export type ParkCode =
  | "SecretMissing"
  | "NotInstalled"
  | "NotFound"
  | "Refused"
  | "Unauthorized"
  | "Gone"
  | "OtherWriter"
  | "TemplateFailed"
  | "EgressRefused"
  | "NotOnGitHub";
