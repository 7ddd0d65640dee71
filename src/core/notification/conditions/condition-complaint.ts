import { checkCondition, type Root } from "./check-condition.ts";
import type { Complaint } from "../../fields/shared-schemas.ts";
import type { WantedResult } from "./wanted-results.ts";

/** The first problem of an expression; null if it is valid. `root`: the allowed names, by default the event's fields. */
export function conditionComplaint(source: string, root?: Root, wanted?: WantedResult): Complaint | null {
  const [first] = checkCondition(source, root, wanted);
  if (first === undefined) return null;
  const { code, line, column, message } = first;
  return { code, message: `Line ${line}, column ${column}: ${message}`, at: { line, column } };
}
