/**
 * What came of one try to bring a message to its destination. One switch (learn.ts) decides what follows each.
 *
 * - delivered: the receiver has it. `remark` says where it could not be shown and never will be: a locked conversation, a commit that is gone.
 * - retry: it does not have it; try again not before `notBeforeMs` (0: by the stream's own backoff). `endpointUntilMs` > now: the whole
 *   endpoint (an installation at its rate limit, a receiver that said Retry-After) must rest until then. `endpoint` where that did not fail: it
 *   answered, and the reason is this message's own, or it was not asked at all.
 * - park: it cannot heal by trying (400, 401, 404, 410, 422, a missing Secret): wait for a change, or for a slow interval
 *   (`limits.parkedMs`).
 * - unknown: it may have it (lost answer, time-out, cut connection): ask before writing again, no sooner than 10 s after the attempt began, or
 *   than `settledMs` where that is known better (the request may have waited for its turn, or been one of several).
 */
export type Outcome =
  | { readonly kind: "delivered"; readonly remark?: string }
  | {
      readonly kind: "retry";
      readonly reason: string;
      readonly notBeforeMs: number;
      readonly endpointUntilMs: number;
      readonly endpoint?: "answered" | "unasked";
    }
  | { readonly kind: "park"; readonly code: ParkCode; readonly reason: string }
  | { readonly kind: "unknown"; readonly reason: string; readonly settledMs?: number };

/** Nothing was tried, and it is known when to look again: no failure of anybody's. */
export function isWaiting(outcome: Outcome): boolean {
  return outcome.kind === "retry" && outcome.endpoint === "unasked" && outcome.notBeforeMs > 0;
}

/** What is parked for these never left: it says nothing of the endpoint. */
export const unaskedCodes: ReadonlySet<ParkCode> = new Set<ParkCode>([
  "SecretMissing",
  "TemplateFailed",
  "EgressRefused",
  "NotOnGitHub",
]);

/** Stable; the condition's reason on the Notification and the metric's label. */
export type ParkCode =
  | "SecretMissing"
  | "NotInstalled"
  | "NotFound"
  | "Refused"
  | "Unauthorized"
  | "Gone"
  | "TemplateFailed"
  | "EgressRefused"
  | "NotOnGitHub";
