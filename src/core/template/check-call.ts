import { listFieldNames, type ValueShape } from "./shape.ts";
import type { CallExpression, HelperName } from "./syntax.ts";

/** The static shapes of a helper's arguments; null for an argument that was already rejected. */
type Shapes = readonly (ValueShape | null)[];

const text: ValueShape = { kind: "text" };
const number: ValueShape = { kind: "number" };
const boolean: ValueShape = { kind: "boolean" };

/** The shape of a helper's result, for arguments of these shapes. */
export function getHelperResultShape(helper: HelperName, [one = null]: Shapes): ValueShape | null {
  switch (helper) {
    case "json":
    case "md":
    case "discord":
    case "slack":
    case "short":
    case "hash":
    case "date":
      return text;
    case "cut":
      return one?.kind === "list" ? one : text;
    case "seconds":
    case "more":
      return number;
    case "eq":
    case "lt":
    case "gt":
      return boolean;
  }
}

/** The error message for a helper's arguments; "" if they are valid. The last parameter has their text in the template. */
export function checkHelperCall(
  call: CallExpression,
  [one = null, other = null]: Shapes,
  [name = ""]: readonly string[],
): string {
  const { helper } = call;
  if (one === null || helper === "json") return "";
  if (one.kind === "object") {
    const [field = "…"] = listFieldNames(one);
    return `${helper} takes ${acceptedTypes[helper] ?? "a string"}, but "${name}" is an object. Use one of its fields: ${name}.${field}.`;
  }
  if (helper === "cut" || helper === "more") return checkCut(call, { one, other, name });
  if (helper === "eq" || helper === "lt" || helper === "gt") return checkComparison(call, { one, other, name });
  return "";
}

interface TwoArguments {
  readonly one: ValueShape;
  /** null if the second argument was already rejected. */
  readonly other: ValueShape | null;
  /** The first argument as the template writes it. */
  readonly name: string;
}

/** Checks `cut x n` and `more x n`: x must be a value that the helper can shorten, and n a count. */
function checkCut({ helper, parameters }: CallExpression, { one, other, name }: TwoArguments): string {
  if (helper === "more" && one.kind !== "list") return `more takes a list, but "${name}" is ${describeTemplateType(one)}.`;
  if (helper === "cut" && one.kind !== "list" && one.kind !== "text")
    return `cut takes a string or a list, but "${name}" is ${describeTemplateType(one)}.`;
  if (other === null) return "";
  const [, count] = parameters;
  const isCount = count?.kind === "literal" ? Number.isInteger(count.value) && Number(count.value) >= 0 : other.kind === "number";
  return isCount ? "" : `${helper} takes an integer after "${name}", for example ${helper} ${name} 10.`;
}

/** Checks `eq`, `lt` and `gt`: both arguments must be of one kind. Only `eq` may also compare a value with null. */
function checkComparison({ helper }: CallExpression, { one, other, name }: TwoArguments): string {
  if (one.kind === "list") return `${helper} does not compare lists. Compare ${name}.length with a number.`;
  const isNothing = helper === "eq" && (one.kind === "nothing" || other?.kind === "nothing");
  if (other === null || isNothing || one.kind === other.kind) return "";
  return `This compares ${describeTemplateType(one)} with ${describeTemplateType(other)}, which are never equal. Put strings in quotes, but not numbers.`;
}

const acceptedTypes: Partial<Record<HelperName, string>> = {
  cut: "a string or a list",
  more: "a list",
  eq: "a string or a number",
};

export function describeTemplateType({ kind }: ValueShape): string {
  const kinds = {
    text: "a string",
    number: "a number",
    boolean: "true or false",
    nothing: "nothing",
    list: "a list",
    object: "an object",
  };
  return kinds[kind];
}
