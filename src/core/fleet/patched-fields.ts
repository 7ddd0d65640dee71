import { parseJson } from "./raw-value.ts";

/** The longest patch (how a live resource differs) that is parsed, in UTF-16 units. This also bounds its nesting. */
const patchLengthMax = 10_000;

/** More fields are hard to read in one line. */
const fieldsMax = 3;

/** `spec.replicas, data.color and 2 more`: the fields that a JSON merge patch sets, without values; "" for an invalid patch. */
export function patchedFields(patch: unknown): string {
  if (typeof patch !== "string" || patch.length > patchLengthMax) return "";
  const fields = leaves(parseJson(patch), "");
  const shown = fields.slice(0, fieldsMax).join(", ");
  return fields.length > fieldsMax ? `${shown} and ${fields.length - fieldsMax} more` : shown;
}

/** The patch with the same fields, and 0 for each value. */
export function patchWithoutValues(patch: unknown): string {
  if (typeof patch !== "string" || patch.length > patchLengthMax) return "";
  return JSON.stringify(parseJson(patch), (_, value: unknown) => (isObject(value) ? value : 0));
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function leaves(value: unknown, path: string): readonly string[] {
  if (!isObject(value)) return path === "" ? [] : [path];
  return Object.entries(value).flatMap(([key, inner]) => leaves(inner, path === "" ? key : `${path}.${key}`));
}
