import type { SendOutcome, ParkCode } from "../core/delivery/stream/outcome.ts";
import { exclusionAdvice } from "../core/destination/no-account.ts";
import type { HostFailure } from "../ports/git-host.ts";

/**
 * The outcome of a message whose request failed. After a 5xx or no response, a write may have taken effect,
 * while a read can simply be retried.
 */
export function toHostOutcome(failure: HostFailure, { isWrite }: { isWrite: boolean }): SendOutcome {
  const { kind, reason } = failure;
  switch (kind) {
    case "noAccess":
      return { kind: "park", code: failure.code, reason };
    case "limited":
      if (failure.isOverBudget === true)
        return {
          kind: "retry",
          reason,
          notBeforeMs: failure.untilMs,
          endpointUntilMs: 0,
          endpoint: "unasked",
          isOverBudget: true,
        };
      return { kind: "retry", reason, notBeforeMs: failure.untilMs, endpointUntilMs: failure.untilMs };
    case "lost":
      return isWrite && failure.mayHaveArrived
        ? { kind: "unknown", reason, settledMs: failure.settledMs }
        : { kind: "retry", reason, notBeforeMs: 0, endpointUntilMs: 0 };
    case "refused":
      return { kind: "park", code: toParkCode(failure.status), reason: explainHostFailure(failure) };
  }
}

/** The reason of a failure for a destination's status. Commands such as `wait` and `setup` have no GitRepo to exclude. */
export function explainHostFailure(failure: HostFailure): string {
  const isDenied = failure.kind === "refused" && failure.only === undefined && [403, 404].includes(failure.status);
  return isDenied ? `${failure.reason}. ${exclusionAdvice}` : failure.reason;
}

function toParkCode(status: number): ParkCode {
  if (status === 401) return "Unauthorized";
  if (status === 404) return "NotFound";
  return status === 410 ? "Gone" : "Refused";
}
