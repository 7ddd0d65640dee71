import { aKind as inTemplate } from "../../template/check-call.ts";
import type { ValueShape } from "../../template/shape.ts";

/** The shapes of the operands of a CEL function or operator. A shape is null if it depends on the event. */
interface Operands {
  /** The value that a method is called on; null for an operator or a function. */
  readonly target: ValueShape | null;
  readonly args: readonly (ValueShape | null)[];
}

type Kinds = readonly ValueShape["kind"][];

const arithmetic: Readonly<Record<string, string>> = { "_-_": "-", "_*_": "*", "_/_": "/", "_%_": "%", "-_": "-" };
const ofTexts = new Set(["contains", "startsWith", "endsWith", "matches"]);
const addable: Kinds = ["number", "text", "list"];

/** The error message for a CEL call with operands of the wrong type; "" if the types fit. */
export function operandComplaint(name: string, { target, args }: Operands): string {
  const [one = null, other = null] = args;
  const sign = arithmetic[name];
  if (sign !== undefined) return typeMismatch([one, other], ["number"], `${sign} requires numbers`);
  if (name === "_+_") {
    if (one !== null && other !== null && one.kind !== other.kind)
      return `This adds ${aKind(one)} and ${aKind(other)}. Add values of the same type.`;
    return typeMismatch([one, other], addable, "+ requires numbers, strings or lists");
  }
  if (name === "@in") return typeMismatch([other], ["list", "object"], '"in" requires a list or an object as its right operand');
  if (ofTexts.has(name)) return typeMismatch([target, one], ["text"], `${name} requires strings`);
  if (name === "size")
    return typeMismatch([target ?? one], ["text", "list", "object"], "size requires a string, a list or an object");
  return "";
}

function typeMismatch(shapes: readonly (ValueShape | null)[], allowed: Kinds, rule: string): string {
  const found = shapes.find((it) => it !== null && !allowed.includes(it.kind));
  return found === undefined || found === null ? "" : `${rule}; this is ${aKind(found)}.`;
}

/** Names a type for an error message, such as "a number". The type that templates call "nothing" is "null" in CEL. */
export function aKind(shape: ValueShape): string {
  return shape.kind === "nothing" ? "null" : inTemplate(shape);
}
