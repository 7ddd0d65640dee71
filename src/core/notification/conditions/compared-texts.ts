import { type TextPosition, positionAt } from "../../template/syntax.ts";
import { parseCondition } from "./condition.ts";
import { callOf, constantOf, type Expression, type FieldRead, fieldReads } from "./field-reads.ts";
import { type Comparison, isMeantAsPattern } from "./literal-patterns.ts";

export type ComparedText = Comparison & TextPosition;

const searches = new Set(["startsWith", "endsWith", "contains"]);

/** The texts in quotes that a valid expression compares with a field, or looks for in one. */
export function comparisonsIn(source: string): readonly ComparedText[] {
  const { expr, sourceInfo } = parseCondition(source);
  return fieldReads(expr).flatMap((read) => {
    const { operator = "", operands = [] } = comparedWith(read);
    return operands.flatMap((operand) => {
      const constant = constantOf(operand);
      const position = positionAt(source, sourceInfo?.positions[String(operand.id)] ?? 0);
      return constant?.case === "stringValue" ? { read, operator, text: constant.value, ...position } : [];
    });
  });
}

/**
 * The texts that are compared with one field by `==`, `!=` or `in`. `path` is like `["target", "name"]`. Patterns are left out,
 * because they have a warning of their own.
 */
export function comparedTexts(source: string, path: readonly [string, ...string[]]): readonly ComparedText[] {
  if (!source.includes(path[0])) return [];
  return comparisonsIn(source).filter(
    (it) => it.read.name === path.join(".") && !searches.has(it.operator) && !isMeantAsPattern(it),
  );
}

function comparedWith({ expression, around }: FieldRead): { operator?: string; operands?: readonly Expression[] } {
  const { function: operator = "", target, args = [] } = callOf(around.at(-1)) ?? {};
  const isSearch = searches.has(operator) && target === expression;
  if (operator === "_==_" || operator === "_!=_" || isSearch) return { operator, operands: args };
  if (operator !== "@in") return {};
  const [, list] = args;
  // The field may be the list itself: `"prod" in stages`.
  if (list === expression) return { operator, operands: args };
  return list?.exprKind.case === "listExpr" ? { operator: "_==_", operands: list.exprKind.value.elements } : {};
}
