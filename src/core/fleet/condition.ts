import { type ErrorSource, noError, readError } from "./errors/read-error.ts";
import { type RawObject, listOf, nameOf, objectOf, timeMsOf } from "./raw-value.ts";
import type { ConditionRecord } from "./record.ts";

// Most conditions are bare: 25,000 BundleDeployments share these instead of holding 100,000 of their own.
const bare: Readonly<Record<string, ConditionRecord>> = {
  True: { status: "True", reason: "", message: noError },
  False: { status: "False", reason: "", message: noError },
  Unknown: { status: "Unknown", reason: "", message: noError },
};

/** The entry of `status.conditions` with that type; null if there is none. */
export function conditionOf(status: RawObject, type: string, source: ErrorSource): ConditionRecord | null {
  for (const entry of listOf(status["conditions"])) {
    const condition = objectOf(entry);
    if (condition["type"] === type) return projectCondition(condition, source);
  }
  return null;
}

/** The condition's `lastUpdateTime`, milliseconds; 0 if there is none. */
export function conditionMs(status: RawObject, type: string): number {
  const found = listOf(status["conditions"])
    .map(objectOf)
    .find((it) => it["type"] === type);
  return timeMsOf(found?.["lastUpdateTime"]);
}

function projectCondition(condition: RawObject, source: ErrorSource): ConditionRecord {
  const status = nameOf(condition["status"]);
  const reason = nameOf(condition["reason"]);
  const message = readError(condition["message"], source);
  return (reason === "" && message === "" ? bare[status] : undefined) ?? { status, reason, message };
}
