import { describeTemplateType } from "../../template/check-call.ts";
import type { ValueShape } from "../../template/shape.ts";

/** The shapes of the operands of a CEL function or operator. A shape is null if it depends on the event. */
interface Operands {
  /** The value that a method is called on; null for an operator or a function. */
  readonly target: ValueShape | null;
  readonly args: readonly (ValueShape | null)[];
}

type Kinds = readonly ValueShape["kind"][];

const arithmetic: Readonly<Record<string, string>> = { "_-_": "-", "_*_": "*", "_/_": "/", "_%_": "%", "-_": "-" };
const stringMethods = new Set(["contains", "startsWith", "endsWith", "matches"]);
const addable: Kinds = ["number", "text", "list"];

/** The error message for a CEL call with operands of the wrong type; "" if the types fit. */
export function checkOperands(name: string, { target, args }: Operands): string {
  const [one = null, other = null] = args;
  const sign = arithmetic[name];
  if (sign !== undefined) return describeMismatch([one, other], ["number"], `${sign} requires numbers`);
  if (name === "_+_") {
    if (one !== null && other !== null && one.kind !== other.kind)
      return `This adds ${describeCelType(one)} and ${describeCelType(other)}. Add values of the same type.`;
    return describeMismatch([one, other], addable, "+ requires numbers, strings or lists");
  }
  if (name === "@in")
    return describeMismatch([other], ["list", "object"], '"in" requires a list or an object as its right operand');
  if (stringMethods.has(name)) return describeMismatch([target, one], ["text"], `${name} requires strings`);
  if (name === "size")
    return describeMismatch([target ?? one], ["text", "list", "object"], "size requires a string, a list or an object");
  return "";
}

function describeMismatch(shapes: readonly (ValueShape | null)[], allowed: Kinds, rule: string): string {
  const found = shapes.find((it) => it !== null && !allowed.includes(it.kind));
  return found === undefined || found === null ? "" : `${rule}; this is ${describeCelType(found)}.`;
}

/** Names a type for an error message, such as "a number". The type that templates call "nothing" is "null" in CEL. */
export function describeCelType(shape: ValueShape): string {
  return shape.kind === "nothing" ? "null" : describeTemplateType(shape);
}
