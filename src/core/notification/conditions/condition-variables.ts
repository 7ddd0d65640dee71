import { eventShape, listFieldNames, listFullFieldNames, type ValueShape } from "../../template/shape.ts";
import { findClosestMatch } from "../../text/suggest.ts";
import { describeCelType } from "./check-operands.ts";

/** The top-level names of an expression, each with its shape; null if the shape is unknown. */
export type ConditionVariables = ReadonlyMap<string, ValueShape | null>;

/** The names for `when`. */
export const eventVariables: ConditionVariables = eventShape.kind === "object" ? eventShape.fields : new Map();

/** The names for `webhook.deliveredWhen`. The shape is unknown, because a receiver may respond with anything. */
export const answerVariables: ConditionVariables = new Map([["answer", null]]);

/** The names for `followUp.lostWhen`. */
export const responseVariables: ConditionVariables = new Map([...answerVariables, ["status", { kind: "number" }]]);

export function describeUnknownVariable(name: string, root: ConditionVariables): string {
  if (root === eventVariables) return describeUnknownCelField(name, { shape: eventShape, prefix: "" });
  const [only = ""] = root.keys();
  return `Unknown variable "${name}". Use ${only}.${name} to read a field of the ${only}.`;
}

/** For `rollout.fase`, `name` is "fase", `prefix` is "rollout." and `shape` is that of `rollout`. */
export function describeUnknownCelField(name: string, { shape, prefix }: { shape: ValueShape; prefix: string }): string {
  const what = `Unknown field "${prefix}${name}".`;
  const names = shape.kind === "object" ? listFieldNames(shape) : [];
  const suggestion = findClosestMatch(name, names);
  if (suggestion !== null) return `${what} Did you mean "${prefix}${suggestion}"?`;
  const elsewhere = listFullFieldNames(eventShape).find((it) => it.endsWith(`.${name}`));
  if (elsewhere !== undefined) return `${what} Did you mean "${elsewhere}"?`;
  if (shape.kind !== "object") {
    const owner = prefix.replace(/\.$/, "");
    const remedy = shape.kind === "list" ? `${owner}.exists(it, …) or size(${owner})` : owner;
    return `${what} "${owner}" is ${describeCelType(shape)}: use ${remedy}.`;
  }
  return `${what} Allowed: ${names.join(", ")}.`;
}
