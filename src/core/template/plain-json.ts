import { limits } from "../limits.ts";

/**
 * Writes a value as JSON, using only own data properties. Inherited properties, getters and `toJSON` are ignored, so no code from
 * the data runs. Values that JSON cannot express become null.
 * @throws RangeError if the value is nested deeper than `limits.templateDataDepthMax` or contains itself.
 */
export function toPlainJson(value: unknown, depth = 0): string {
  switch (typeof value) {
    case "string":
    case "boolean":
      return JSON.stringify(value);
    case "number":
      return Number.isFinite(value) ? JSON.stringify(value) : "null";
    case "object":
      break;
    default:
      return "null";
  }
  if (value === null) return "null";
  if (depth >= limits.templateDataDepthMax) throw createTooDeepError();
  if (Array.isArray(value)) return `[${value.map((it) => toPlainJson(it, depth + 1)).join(",")}]`;
  const fields = Object.entries(Object.getOwnPropertyDescriptors(value)).filter(
    ([, it]) => it.enumerable === true && "value" in it,
  );
  return `{${fields.map(([name, it]) => `${JSON.stringify(name)}:${toPlainJson(it.value, depth + 1)}`).join(",")}}`;
}

export function createTooDeepError(): RangeError {
  return new RangeError(`The data is nested more than ${limits.templateDataDepthMax} deep.`);
}
