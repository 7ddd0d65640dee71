import { type TextPosition, positionAt } from "../../template/syntax.ts";
import { parseCondition } from "./condition.ts";
import { type Parsed, partsOf } from "./metered-environment.ts";

type Expression = Parsed["expr"];

export interface ComparedText extends TextPosition {
  readonly text: string;
}

/**
 * The texts in quotes that a valid expression compares with a field by `==`, `!=` or `in`. `path` is like `["target", "name"]`.
 */
export function comparedTexts(source: string, path: readonly [string, ...string[]]): readonly ComparedText[] {
  if (!source.includes(path[0])) return [];
  const { expr, sourceInfo } = parseCondition(source);
  const operandsIn = (expression: Expression): readonly Expression[] => {
    const { exprKind } = expression;
    // A macro's variable hides the field of the same name, except in the list that the macro goes through.
    if (exprKind.case === "comprehensionExpr" && exprKind.value.iterVar === path[0])
      return exprKind.value.iterRange === undefined ? [] : operandsIn(exprKind.value.iterRange);
    return [...comparedWith(expression, path), ...partsOf(expression).flatMap(operandsIn)];
  };
  return operandsIn(expr).flatMap((operand) => {
    const text = textOf(operand);
    return text === undefined ? [] : [{ text, ...positionAt(source, sourceInfo?.positions[String(operand.id)] ?? 0) }];
  });
}

function comparedWith({ exprKind }: Expression, path: readonly string[]): readonly Expression[] {
  if (exprKind.case !== "callExpr") return [];
  const { function: name, args } = exprKind.value;
  if (name === "_==_" || name === "_!=_") return args.some((it) => isField(it, path)) ? args : [];
  const [item, list] = args;
  // The field may be the list itself: `"prod" in stages`.
  if (name === "@in" && item !== undefined && isField(list, path)) return [item];
  return name === "@in" && isField(item, path) && list?.exprKind.case === "listExpr" ? list.exprKind.value.elements : [];
}

/** True if the expression is the field at `path`, written as `target.name` or as `target["name"]`. */
function isField(expression: Expression | undefined, path: readonly string[]): boolean {
  const [kind, last, before] = [expression?.exprKind, path.at(-1), path.slice(0, -1)];
  if (before.length === 0) return kind?.case === "identExpr" && kind.value.name === last;
  if (kind?.case === "selectExpr") return kind.value.field === last && isField(kind.value.operand, before);
  const [owner, key] = kind?.case === "callExpr" && kind.value.function === "_[_]" ? kind.value.args : [];
  return key !== undefined && textOf(key) === last && isField(owner, before);
}

function textOf({ exprKind }: Expression): string | undefined {
  const constant = exprKind.case === "constExpr" ? exprKind.value.constantKind : undefined;
  return constant?.case === "stringValue" ? constant.value : undefined;
}

/** True if a valid expression reads one of these top-level fields. */
export function readsAny(source: string, names: readonly string[]): boolean {
  const reads = (expression: Expression, free: readonly string[]): boolean => {
    const { exprKind } = expression;
    if (exprKind.case === "identExpr") return free.includes(exprKind.value.name);
    if (exprKind.case !== "comprehensionExpr") return partsOf(expression).some((it) => reads(it, free));
    const { iterVar, iterRange } = exprKind.value;
    const inBody = free.filter((it) => it !== iterVar);
    return partsOf(expression).some((it) => reads(it, it === iterRange ? free : inBody));
  };
  return reads(parseCondition(source).expr, names);
}
