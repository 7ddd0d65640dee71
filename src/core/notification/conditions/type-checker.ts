import { getFieldShape, type ValueShape } from "../../template/shape.ts";
import { type TextPosition, getTextPosition } from "../../template/syntax.ts";
import { describeCelType, checkOperands } from "./check-operands.ts";
import { hasCelFunction } from "./condition.ts";
import { type ParsedCel, listSubexpressions } from "./metered-environment.ts";
import { isValidPattern, estimatePatternSize } from "./pattern-size.ts";
import type { ProblemCode } from "../../fields/problem-codes.ts";
import { type ConditionVariables, describeUnknownCelField, describeUnknownVariable } from "./condition-variables.ts";

/** The limit for the compiled size of all patterns in one `when`, in RE2's steps. A typical pattern has 50. */
const patternSizeMax = 500;

export interface ConditionProblem extends TextPosition {
  readonly code: ProblemCode;
  readonly message: string;
}

type Expression = ParsedCel["expr"];
type Kind<Case extends string> = Extract<NonNullable<Expression["exprKind"]>, { case: Case }>["value"];

interface Scope {
  /** The variables of macros: `p` in `pullRequests.exists(p, …)`. */
  readonly names: ReadonlyMap<string, ValueShape | null>;
  readonly isInMacro: boolean;
}

/** CEL parses an operator as a call of a function such as `_==_`, `!_` or `@in`. */
const operators = /^(?:[!-]_|_\W.*|@.*)$/;
const comparisons = new Set(["_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_"]);
const logic = new Set(["_&&_", "_||_", "!_"]);
const resultShapes: Readonly<Record<string, ValueShape>> = {
  ...Object.fromEntries(
    ["contains", "startsWith", "endsWith", "matches", "bool", "@in", "@not_strictly_false"].map((it) => [
      it,
      { kind: "boolean" },
    ]),
  ),
  ...Object.fromEntries(
    ["size", "int", "uint", "double", "_*_", "_/_", "_%_", "_-_", "-_"].map((it) => [it, { kind: "number" }]),
  ),
  string: { kind: "text" },
};

/** Walks a CEL expression, infers the shape of each part, and collects the problems. */
export class CelTypeChecker {
  readonly problems: ConditionProblem[] = [];
  readonly #parsed: ParsedCel;
  readonly #source: string;
  readonly #root: ConditionVariables;
  /** The total size of all patterns so far. */
  #patternSize = 0;

  constructor(parsed: ParsedCel, { source, root }: { source: string; root: ConditionVariables }) {
    this.#parsed = parsed;
    this.#source = source;
    this.#root = root;
  }

  add(code: ProblemCode, { id }: Expression, message: string): void {
    const offset = this.#parsed.sourceInfo?.positions[String(id)] ?? 0;
    this.problems.push({ code, ...getTextPosition(this.#source, offset), message });
  }

  /** Checks an expression and returns its shape; null if the shape depends on the event or the expression was rejected. */
  check(expression: Expression, scope: Scope): ValueShape | null {
    const { exprKind } = expression;
    switch (exprKind.case) {
      case "constExpr":
        return getConstantShape(exprKind.value.constantKind.case);
      case "identExpr":
        return this.#checkName(expression, exprKind.value.name, scope);
      case "selectExpr":
        return this.#checkField(expression, exprKind.value, scope);
      case "callExpr":
        return this.#checkCall(expression, exprKind.value, scope);
      case "comprehensionExpr":
        return this.#checkComprehension(expression, exprKind.value, scope);
      case "listExpr": {
        const [item = null] = exprKind.value.elements.map((it) => this.check(it, scope));
        return item === null ? null : { kind: "list", item };
      }
      case "structExpr":
        listSubexpressions(expression).forEach((it) => this.check(it, scope));
        return null;
      default:
        return null;
    }
  }

  #checkName(expression: Expression, name: string, { names }: Scope): ValueShape | null {
    if (names.has(name)) return names.get(name) ?? null;
    if (typeNames.has(name)) return null;
    if (!this.#root.has(name)) this.add("ConditionUnknownField", expression, describeUnknownVariable(name, this.#root));
    return this.#root.get(name) ?? null;
  }

  #checkField(expression: Expression, { operand, field, testOnly }: Kind<"selectExpr">, scope: Scope): ValueShape | null {
    const owner = operand === undefined ? null : this.check(operand, scope);
    if (owner === null) return testOnly ? { kind: "boolean" } : null;
    const found = owner.kind === "object" ? getFieldShape(owner, field) : null;
    if (found === null) {
      const prefix = operand === undefined ? "" : `${formatFieldPath(operand)}.`;
      this.add("ConditionUnknownField", expression, describeUnknownCelField(field, { shape: owner, prefix }));
    }
    return testOnly ? { kind: "boolean" } : found;
  }

  #checkCall(expression: Expression, call: Kind<"callExpr">, scope: Scope): ValueShape | null {
    const { function: name, target, args } = call;
    const owner = target === undefined ? null : this.check(target, scope);
    const shapes = args.map((it) => this.check(it, scope));
    if (name === "_[_]") return shapes[0]?.kind === "list" ? shapes[0].item : null;
    if (comparisons.has(name)) this.#checkComparison(expression, name, shapes);
    if (logic.has(name)) args.forEach((it, index) => this.#requireBoolean(it, shapes[index] ?? null));
    if (name === "_?_:_") {
      const [condition] = args;
      if (condition !== undefined) this.#requireBoolean(condition, shapes[0] ?? null);
      return shapes[1] ?? null;
    }
    if (!operators.test(name) && !hasCelFunction(name)) {
      this.add(
        "ConditionUnknownField",
        expression,
        `Unknown function "${name}". Use a CEL function: size, startsWith, matches, exists, …`,
      );
    }
    const error = checkOperands(name, { target: owner, args: shapes });
    if (error !== "") this.add("ConditionType", expression, error);
    if (name === "matches") args.forEach((it) => this.#requirePattern(it));
    if (comparisons.has(name) || logic.has(name)) return { kind: "boolean" };
    return Object.hasOwn(resultShapes, name) ? (resultShapes[name] ?? null) : null;
  }

  #checkComparison(expression: Expression, name: string, [one = null, other = null]: readonly (ValueShape | null)[]): void {
    if (one === null || other === null || one.kind === other.kind) return;
    const isEquality = name === "_==_" || name === "_!=_";
    if (isEquality && (one.kind === "nothing" || other.kind === "nothing")) return;
    this.add(
      "ConditionType",
      expression,
      `This compares ${describeCelType(one)} with ${describeCelType(other)}. Compare values of the same type.`,
    );
  }

  #requireBoolean(expression: Expression, shape: ValueShape | null): void {
    if (shape === null || shape.kind === "boolean") return;
    this.add("ConditionType", expression, `This is ${describeCelType(shape)}, not a boolean. Use a comparison.`);
  }

  #requirePattern(expression: Expression): void {
    const { exprKind } = expression;
    const constant = exprKind.case === "constExpr" ? exprKind.value.constantKind : undefined;
    if (constant === undefined) {
      const message =
        "matches accepts only a quoted pattern, such as 'shop-.*'. The cost of a computed pattern cannot be checked.";
      this.add("ConditionPattern", expression, message);
    }
    if (constant?.case !== "stringValue") return;
    if (this.#patternSize > patternSizeMax) return;
    this.#patternSize += estimatePatternSize(constant.value);
    if (this.#patternSize > patternSizeMax) {
      this.add(
        "ConditionPattern",
        expression,
        `With this pattern, the condition's patterns total ${Math.ceil(this.#patternSize).toLocaleString("en")} steps; at most ${patternSizeMax} are allowed. Use smaller repetition counts or fewer patterns.`,
      );
    } else if (!isValidPattern(constant.value)) {
      this.add("ConditionSyntax", expression, "Invalid pattern. Use RE2 syntax, such as 'shop-.*'.");
    }
  }

  #checkComprehension(
    expression: Expression,
    { iterVar, iterRange, loopStep, accuVar }: Kind<"comprehensionExpr">,
    scope: Scope,
  ): ValueShape | null {
    const range = iterRange === undefined ? null : this.check(iterRange, scope);
    const macro = this.#parsed.sourceInfo?.macroCalls[String(expression.id)]?.exprKind;
    const name = macro?.case === "callExpr" ? macro.value.function : "";
    if (scope.isInMacro) {
      this.add(
        "ConditionTooDeep",
        expression,
        `${name || "A macro"} is nested in another macro. Chain them instead: a.filter(…).exists(…).`,
      );
      return null;
    }
    const item = range?.kind === "list" ? range.item : null;
    const names = new Map([...scope.names, [iterVar, item], [accuVar, null]]);
    if (loopStep !== undefined) this.check(loopStep, { names, isInMacro: true });
    if (name === "filter") return range;
    return name === "map" ? null : { kind: "boolean" };
  }
}

/** CEL's built-in type names. */
const typeNames = new Set(["bool", "bytes", "double", "int", "list", "map", "null_type", "string", "type", "uint"]);

function getConstantShape(kind: string | undefined): ValueShape | null {
  switch (kind) {
    case "boolValue":
      return { kind: "boolean" };
    case "stringValue":
      return { kind: "text" };
    case "int64Value":
    case "uint64Value":
    case "doubleValue":
      return { kind: "number" };
    case "nullValue":
      return { kind: "nothing" };
    default:
      return null;
  }
}

/** An expression as a path for an error message, such as `rollout.clusters`. Anything but a name or a field becomes "…". */
function formatFieldPath({ exprKind }: Expression): string {
  if (exprKind.case === "identExpr") return exprKind.value.name;
  if (exprKind.case !== "selectExpr" || exprKind.value.operand === undefined) return "…";
  return `${formatFieldPath(exprKind.value.operand)}.${exprKind.value.field}`;
}
