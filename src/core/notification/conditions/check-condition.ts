import { describeCelType } from "./check-operands.ts";
import { parseCondition } from "./condition.ts";
import type { ParsedCel } from "./metered-environment.ts";
import { type ExpectedResult, expectedResults } from "./expected-results.ts";
import { findConditionTypo } from "./typos.ts";
import { type ConditionVariables, eventVariables } from "./condition-variables.ts";
import { CelTypeChecker, type ConditionProblem } from "./type-checker.ts";

/**
 * Finds all problems of an expression; empty if it is valid. Unknown names are errors, as in templates. Types are checked as far
 * as possible without an event: comparing a string with a number is always a mistake.
 */
export function checkCondition(
  source: string,
  root: ConditionVariables = eventVariables,
  { kinds, remedy, example }: ExpectedResult = expectedResults.condition,
): readonly ConditionProblem[] {
  let parsed: ParsedCel;
  try {
    parsed = parseCondition(source);
  } catch (error) {
    const typo = findConditionTypo(source);
    if (typo !== null) return [{ code: "ConditionSyntax", ...typo, message: `Invalid CEL. ${typo.message}` }];
    return [toSyntaxProblem(error instanceof Error ? error.message : "", example)];
  }
  const checker = new CelTypeChecker(parsed, { source, root });
  const result = checker.check(parsed.expr, { names: new Map(), isInMacro: false });
  const rejectResult = (found: string) => checker.add("ConditionType", parsed.expr, `This is ${found}, ${remedy}`);
  const isCollection = ["listExpr", "structExpr"].includes(parsed.expr.exprKind.case ?? "");
  if (isCollection) rejectResult("a list or an object");
  else if (result !== null && !kinds.includes(result.kind)) rejectResult(describeCelType(result));
  return checker.problems.toSorted((one, other) => one.line - other.line || one.column - other.column);
}

/** Reads the line and column from the start of CEL's error message. */
function toSyntaxProblem(text: string, example: string): ConditionProblem {
  const [, line = "1", column = "1", what = ""] = /<input>:(\d+):(\d+): ([^]*)$/.exec(text) ?? [];
  const detail = what === "" ? text : what;
  const message = `Invalid CEL: ${detail.split("\n", 1)[0] ?? ""}. Use ${example}.`;
  return { code: "ConditionSyntax", line: Number(line), column: Number(column), message };
}
