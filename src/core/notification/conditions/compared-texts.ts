import { type TextPosition, getTextPosition } from "../../template/syntax.ts";
import { parseCondition } from "./condition.ts";
import { getCelCall, getCelConstant, type CelExpression, type FieldRead, findFieldReads } from "./field-reads.ts";
import { type FieldComparison, isMeantAsPattern } from "./literal-patterns.ts";

export type ComparedText = FieldComparison & TextPosition;

const searchMethods = new Set(["startsWith", "endsWith", "contains"]);

/** The string literals that a valid expression compares with a field, or searches for in a field. */
export function findComparisons(source: string): readonly ComparedText[] {
  const { expr, sourceInfo } = parseCondition(source);
  return findFieldReads(expr).flatMap((read) => {
    const { operator = "", operands = [] } = getComparedOperands(read);
    return operands.flatMap((operand) => {
      const constant = getCelConstant(operand);
      const position = getTextPosition(source, sourceInfo?.positions[String(operand.id)] ?? 0);
      return constant?.case === "stringValue" ? { read, operator, text: constant.value, ...position } : [];
    });
  });
}

/**
 * The string literals that are compared with one field by `==`, `!=` or `in`. `path` is like `["target", "name"]`. Patterns are
 * omitted, because they have their own warning.
 */
export function findComparedTexts(source: string, path: readonly [string, ...string[]]): readonly ComparedText[] {
  if (!source.includes(path[0])) return [];
  return findComparisons(source).filter(
    (it) => it.read.name === path.join(".") && !searchMethods.has(it.operator) && !isMeantAsPattern(it),
  );
}

function getComparedOperands({ expression, ancestors }: FieldRead): { operator?: string; operands?: readonly CelExpression[] } {
  const { function: operator = "", target, args = [] } = getCelCall(ancestors.at(-1)) ?? {};
  const isSearch = searchMethods.has(operator) && target === expression;
  if (operator === "_==_" || operator === "_!=_" || isSearch) return { operator, operands: args };
  if (operator !== "@in") return {};
  const [, list] = args;
  // The field may be the list itself: `"prod" in stages`.
  if (list === expression) return { operator, operands: args };
  return list?.exprKind.case === "listExpr" ? { operator: "_==_", operands: list.exprKind.value.elements } : {};
}
