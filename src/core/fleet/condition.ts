import { type ErrorSource, type ErrorText, noError, readError } from "./errors/read-error.ts";
import { type RawObject, toArray, toName, toObject, parseTimeMs } from "./raw-value.ts";

/** One entry of `status.conditions`; `status` is "True", "False" or "Unknown" (an absent condition has no entry). */
export interface ConditionRecord {
  readonly status: string;
  readonly reason: string;
  /** Untrusted text. */
  readonly message: ErrorText;
}

// Most conditions have no reason and no message. 25,000 BundleDeployments share these three objects instead of holding 100,000.
const sharedConditions: Readonly<Record<string, ConditionRecord>> = {
  True: { status: "True", reason: "", message: noError },
  False: { status: "False", reason: "", message: noError },
  Unknown: { status: "Unknown", reason: "", message: noError },
};

/** The entry of `status.conditions` with that type; null if there is none. */
export function readCondition(status: RawObject, type: string, source: ErrorSource): ConditionRecord | null {
  const condition = findCondition(status, type);
  return condition === undefined ? null : projectCondition(condition, source);
}

/** The condition's `lastUpdateTime`, milliseconds; 0 if there is none. */
export function readConditionMs(status: RawObject, type: string): number {
  return parseTimeMs(findCondition(status, type)?.["lastUpdateTime"]);
}

function findCondition(status: RawObject, type: string): RawObject | undefined {
  return toArray(status["conditions"]).find((it): it is RawObject => toObject(it)["type"] === type);
}

function projectCondition(condition: RawObject, source: ErrorSource): ConditionRecord {
  const status = toName(condition["status"]);
  const reason = toName(condition["reason"]);
  const message = readError(condition["message"], source);
  return (reason === "" && message === "" ? sharedConditions[status] : undefined) ?? { status, reason, message };
}
