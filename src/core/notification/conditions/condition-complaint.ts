import { checkCondition, type Root } from "./check-condition.ts";
import type { Complaint } from "../../fields/schema-parts.ts";

/** The first problem of an expression; null if it is valid. `root`: the allowed names, by default the event's fields. */
export function conditionComplaint(source: string, root?: Root): Complaint | null {
  const [first] = checkCondition(source, root);
  if (first === undefined) return null;
  const { code, line, column, message } = first;
  return { code, message: `Line ${line}, column ${column}: ${message}`, at: { line, column } };
}
