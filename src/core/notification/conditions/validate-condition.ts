import { checkCondition } from "./check-condition.ts";
import type { ConditionVariables } from "./condition-variables.ts";
import type { FieldError } from "../../fields/shared-schemas.ts";
import type { ExpectedResult } from "./expected-results.ts";

/** The first problem of an expression; null if it is valid. `root`: the allowed names, by default the event's fields. */
export function validateCondition(source: string, root?: ConditionVariables, expected?: ExpectedResult): FieldError | null {
  const [first] = checkCondition(source, root, expected);
  if (first === undefined) return null;
  const { code, line, column, message } = first;
  return { code, message: `Line ${line}, column ${column}: ${message}`, at: { line, column } };
}
