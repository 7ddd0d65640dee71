import { printable } from "../../fields/found.ts";
import { type Parsed, partsOf } from "./metered-environment.ts";

export type Expression = Parsed["expr"];

/** A place at which an expression reads a field. */
export interface FieldRead {
  /** The full name, like `target.name`. An item has the name of its list, so `apps[0].name` is `apps.name`. */
  readonly name: string;
  /** How the expression spells it. */
  readonly spelling: string;
  readonly expression: Expression;
  /** The expressions that contain it, the outermost first. */
  readonly around: readonly Expression[];
}

type Field = Pick<FieldRead, "name" | "spelling">;

/** The variables of macros, which hide the fields of the same name. Each has the name of its list, if that is a field. */
type Variables = ReadonlyMap<string, string | undefined>;

/** Every read of a field in a valid expression. */
export function fieldReads(
  expression: Expression,
  outer: readonly Expression[] = [],
  variables: Variables = new Map(),
): readonly FieldRead[] {
  const field = fieldAt(expression, variables);
  if (field !== undefined) return [{ ...field, expression, around: outer }];
  const { exprKind } = expression;
  const around = [...outer, expression];
  if (exprKind.case !== "comprehensionExpr") return partsOf(expression).flatMap((it) => fieldReads(it, around, variables));
  const { iterVar, iterRange, accuVar } = exprKind.value;
  const inBody = new Map(variables).set(iterVar, fieldAt(iterRange, variables)?.name).set(accuVar, undefined);
  return partsOf(expression).flatMap((it) => fieldReads(it, around, it === iterRange ? variables : inBody));
}

function fieldAt(expression: Expression | undefined, variables: Variables): Field | undefined {
  const kind = expression?.exprKind;
  const inside = (owner: Expression | undefined, step: Field) => {
    const field = fieldAt(owner, variables);
    return field && { name: field.name + step.name, spelling: field.spelling + step.spelling };
  };
  if (kind?.case === "identExpr") {
    const spelling = kind.value.name;
    const name = variables.has(spelling) ? variables.get(spelling) : spelling;
    return name === undefined ? undefined : { name, spelling };
  }
  if (kind?.case === "selectExpr")
    return inside(kind.value.operand, { name: `.${kind.value.field}`, spelling: `.${kind.value.field}` });
  const call = callOf(expression);
  const [owner, index] = call?.function === "_[_]" ? call.args : [];
  const key = constantOf(index);
  if (key?.case === "stringValue") return inside(owner, { name: `.${key.value}`, spelling: `[${printable(key.value)}]` });
  return key?.case === "int64Value" ? inside(owner, { name: "", spelling: `[${key.value}]` }) : undefined;
}

/** True if the field of this name is read, or something in it. */
export function isWithin(read: Pick<FieldRead, "name">, name: string): boolean {
  return `${read.name}.`.startsWith(`${name}.`);
}

export function callOf(expression: Expression | undefined) {
  return expression?.exprKind.case === "callExpr" ? expression.exprKind.value : undefined;
}

export function constantOf(expression: Expression | undefined) {
  return expression?.exprKind.case === "constExpr" ? expression.exprKind.value.constantKind : undefined;
}
