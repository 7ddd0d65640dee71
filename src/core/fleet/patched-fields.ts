/** The longest patch (how a live resource differs) that is parsed, in UTF-16 units. This also bounds its nesting. */
const patchLengthMax = 10_000;

/** More fields are hard to read in one line. */
const fieldsMax = 3;

/** `spec.replicas, data.color and 2 more`: the fields that a JSON merge patch sets, without values; "" for an invalid patch. */
export function patchedFields(patch: unknown): string {
  if (typeof patch !== "string" || patch.length > patchLengthMax) return "";
  const fields = leaves(parsed(patch), "");
  const shown = fields.slice(0, fieldsMax).join(", ");
  return fields.length > fieldsMax ? `${shown} and ${fields.length - fieldsMax} more` : shown;
}

function leaves(value: unknown, path: string): readonly string[] {
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
  if (!isObject) return path === "" ? [] : [path];
  return Object.entries(value).flatMap(([key, inner]) => leaves(inner, path === "" ? key : `${path}.${key}`));
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
