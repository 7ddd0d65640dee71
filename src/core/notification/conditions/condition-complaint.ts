import { checkCondition, checkValue, type ConditionProblem, type Root } from "./check-condition.ts";
import type { Complaint } from "../../fields/shared-schemas.ts";

/** The first problem of an expression; null if it is valid. `root`: the allowed names, by default the event's fields. */
export function conditionComplaint(source: string, root?: Root): Complaint | null {
  return firstOf(checkCondition(source, root));
}

/** The same for an expression that gives a value to keep. */
export function valueComplaint(source: string, root: Root): Complaint | null {
  return firstOf(checkValue(source, root));
}

function firstOf([first]: readonly ConditionProblem[]): Complaint | null {
  if (first === undefined) return null;
  const { code, line, column, message } = first;
  return { code, message: `Line ${line}, column ${column}: ${message}`, at: { line, column } };
}
