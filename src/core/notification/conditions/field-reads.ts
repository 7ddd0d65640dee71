import { quotePrintable } from "../../fields/format-value.ts";
import { type ParsedCel, listSubexpressions } from "./metered-environment.ts";

export type CelExpression = ParsedCel["expr"];

/** One access to a field in an expression. */
export interface FieldRead {
  /** The full name, like `target.name`. An item has the name of its list, so `apps[0].name` is `apps.name`. */
  readonly name: string;
  /** How the expression spells it. */
  readonly spelling: string;
  readonly expression: CelExpression;
  /** The expressions that contain it, the outermost first. */
  readonly ancestors: readonly CelExpression[];
}

type Field = Pick<FieldRead, "name" | "spelling">;

/** The variables of macros, which hide the fields of the same name. Each has the name of its list, if that is a field. */
type Variables = ReadonlyMap<string, string | undefined>;

/** Every read of a field in a valid expression. */
export function findFieldReads(
  expression: CelExpression,
  outer: readonly CelExpression[] = [],
  variables: Variables = new Map(),
): readonly FieldRead[] {
  const field = resolveField(expression, variables);
  if (field !== undefined) return [{ ...field, expression, ancestors: outer }];
  const { exprKind } = expression;
  const ancestors = [...outer, expression];
  if (exprKind.case !== "comprehensionExpr")
    return listSubexpressions(expression).flatMap((it) => findFieldReads(it, ancestors, variables));
  const { iterVar, iterRange, accuVar } = exprKind.value;
  const inBody = new Map(variables).set(iterVar, resolveField(iterRange, variables)?.name).set(accuVar, undefined);
  return listSubexpressions(expression).flatMap((it) => findFieldReads(it, ancestors, it === iterRange ? variables : inBody));
}

function resolveField(expression: CelExpression | undefined, variables: Variables): Field | undefined {
  const kind = expression?.exprKind;
  const appendStep = (owner: CelExpression | undefined, step: Field) => {
    const field = resolveField(owner, variables);
    return field && { name: field.name + step.name, spelling: field.spelling + step.spelling };
  };
  if (kind?.case === "identExpr") {
    const spelling = kind.value.name;
    const name = variables.has(spelling) ? variables.get(spelling) : spelling;
    return name === undefined ? undefined : { name, spelling };
  }
  if (kind?.case === "selectExpr")
    return appendStep(kind.value.operand, { name: `.${kind.value.field}`, spelling: `.${kind.value.field}` });
  const call = getCelCall(expression);
  const [owner, index] = call?.function === "_[_]" ? call.args : [];
  const key = getCelConstant(index);
  if (key?.case === "stringValue")
    return appendStep(owner, { name: `.${key.value}`, spelling: `[${quotePrintable(key.value)}]` });
  return key?.case === "int64Value" ? appendStep(owner, { name: "", spelling: `[${key.value}]` }) : undefined;
}

/** True if the read is of the field `name`, or of a field nested in it. */
export function isWithinField(read: Pick<FieldRead, "name">, name: string): boolean {
  return `${read.name}.`.startsWith(`${name}.`);
}

export function getCelCall(expression: CelExpression | undefined) {
  return expression?.exprKind.case === "callExpr" ? expression.exprKind.value : undefined;
}

export function getCelConstant(expression: CelExpression | undefined) {
  return expression?.exprKind.case === "constExpr" ? expression.exprKind.value.constantKind : undefined;
}
