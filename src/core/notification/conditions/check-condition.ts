import { eventShape, fieldNames, fieldOf, fullNames, type ValueShape } from "../../template/shape.ts";
import { nearest } from "../../text/suggest.ts";
import { type TextPosition, positionAt } from "../../template/syntax.ts";
import { aKind, operandComplaint } from "./check-operands.ts";
import { hasFunction, parseCondition } from "./condition.ts";
import { type Parsed, partsOf } from "./metered-environment.ts";
import { isPattern, patternSize } from "./pattern-size.ts";
import { type WantedResult, wantedResults } from "./wanted-results.ts";
import type { ProblemCode } from "../../fields/problem-codes.ts";
import { slipIn } from "./slips.ts";

/** The limit for the compiled size of all patterns in one `when`, in RE2's steps. A typical pattern has 50. */
const patternSizeMax = 500;

export interface ConditionProblem extends TextPosition {
  readonly code: ProblemCode;
  readonly message: string;
}

type Expression = Parsed["expr"];
type Kind<Case extends string> = Extract<NonNullable<Expression["exprKind"]>, { case: Case }>["value"];

/** The top-level names of an expression, each with its shape; null if the shape is unknown. */
export type Root = ReadonlyMap<string, ValueShape | null>;

const eventRoot: Root = eventShape.kind === "object" ? eventShape.fields : new Map();

/** The names for `webhook.deliveredWhen`. The shape is unknown, because a receiver may answer anything. */
export const answerRoot: Root = new Map([["answer", null]]);

/** The names for `followUp.lostWhen`. */
export const responseRoot: Root = new Map([...answerRoot, ["status", { kind: "number" }]]);

/**
 * Finds all problems of an expression; empty if it is valid. Unknown names are errors, as in templates. Types are checked as far
 * as possible without an event: comparing a string with a number is always a mistake.
 */
export function checkCondition(
  source: string,
  root: Root = eventRoot,
  { kinds, remedy, example }: WantedResult = wantedResults.condition,
): readonly ConditionProblem[] {
  let parsed: Parsed;
  try {
    parsed = parseCondition(source);
  } catch (error) {
    const slip = slipIn(source);
    if (slip !== null) return [{ code: "ConditionSyntax", ...slip, message: `Invalid CEL. ${slip.message}` }];
    return [syntaxProblem(error instanceof Error ? error.message : "", example)];
  }
  const checker = new Checker(parsed, { source, root });
  const result = checker.shape(parsed.expr, { names: new Map(), isInBody: false });
  const isCollection = ["listExpr", "structExpr"].includes(parsed.expr.exprKind.case ?? "");
  const found = isCollection ? "a list or an object" : result === null || kinds.includes(result.kind) ? "" : aKind(result);
  if (found !== "") checker.add("ConditionType", parsed.expr, `This is ${found}, ${remedy}`);
  return checker.problems.toSorted((one, other) => one.line - other.line || one.column - other.column);
}

interface Scope {
  /** The variables of macros: `p` in `pullRequests.exists(p, …)`. */
  readonly names: ReadonlyMap<string, ValueShape | null>;
  readonly isInBody: boolean;
}

const operators = /^(?:[!-]_|_.*_|@.*)$/;
const comparisons = new Set(["_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_"]);
const logic = new Set(["_&&_", "_||_", "!_"]);
const results: Readonly<Record<string, ValueShape>> = {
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

class Checker {
  readonly problems: ConditionProblem[] = [];
  readonly #parsed: Parsed;
  readonly #source: string;
  readonly #root: Root;
  /** The total size of all patterns so far. */
  #patternSize = 0;

  constructor(parsed: Parsed, { source, root }: { source: string; root: Root }) {
    this.#parsed = parsed;
    this.#source = source;
    this.#root = root;
  }

  add(code: ProblemCode, { id }: Expression, message: string): void {
    const offset = this.#parsed.sourceInfo?.positions[String(id)] ?? 0;
    this.problems.push({ code, ...positionAt(this.#source, offset), message });
  }

  /** Checks an expression and returns its shape; null if the shape depends on the event or the expression was refused. */
  shape(expression: Expression, scope: Scope): ValueShape | null {
    const { exprKind } = expression;
    switch (exprKind.case) {
      case "constExpr":
        return constantShape(exprKind.value.constantKind.case);
      case "identExpr":
        return this.#name(expression, exprKind.value.name, scope);
      case "selectExpr":
        return this.#field(expression, exprKind.value, scope);
      case "callExpr":
        return this.#call(expression, exprKind.value, scope);
      case "comprehensionExpr":
        return this.#comprehension(expression, exprKind.value, scope);
      case "listExpr": {
        const [item = null] = exprKind.value.elements.map((it) => this.shape(it, scope));
        return item === null ? null : { kind: "list", item };
      }
      case "structExpr":
        partsOf(expression).forEach((it) => this.shape(it, scope));
        return null;
      default:
        return null;
    }
  }

  #name(expression: Expression, name: string, { names }: Scope): ValueShape | null {
    if (names.has(name)) return names.get(name) ?? null;
    if (types.has(name)) return null;
    if (!this.#root.has(name)) {
      const message =
        this.#root === eventRoot ? unknownField(name, { shape: eventShape, before: "" }) : unknownName(name, this.#root);
      this.add("ConditionUnknownField", expression, message);
    }
    return this.#root.get(name) ?? null;
  }

  #field(expression: Expression, { operand, field, testOnly }: Kind<"selectExpr">, scope: Scope): ValueShape | null {
    const owner = operand === undefined ? null : this.shape(operand, scope);
    if (owner === null) return testOnly ? { kind: "boolean" } : null;
    const found = owner.kind === "object" ? fieldOf(owner, field) : null;
    if (found === null) {
      const before = operand === undefined ? "" : `${nameOf(operand)}.`;
      this.add("ConditionUnknownField", expression, unknownField(field, { shape: owner, before }));
    }
    return testOnly ? { kind: "boolean" } : found;
  }

  #call(expression: Expression, call: Kind<"callExpr">, scope: Scope): ValueShape | null {
    const { function: name, target, args } = call;
    const owner = target === undefined ? null : this.shape(target, scope);
    const shapes = args.map((it) => this.shape(it, scope));
    if (name === "_[_]") return shapes[0]?.kind === "list" ? shapes[0].item : null;
    if (comparisons.has(name)) this.#compare(expression, name, shapes);
    if (logic.has(name)) args.forEach((it, index) => this.#needBoolean(it, shapes[index] ?? null));
    if (name === "_?_:_") {
      const [condition] = args;
      if (condition !== undefined) this.#needBoolean(condition, shapes[0] ?? null);
      return shapes[1] ?? null;
    }
    if (!operators.test(name) && !hasFunction(name)) {
      this.add(
        "ConditionUnknownField",
        expression,
        `Unknown function "${name}". Use a CEL function: size, startsWith, matches, exists, …`,
      );
    }
    const complaint = operandComplaint(name, { target: owner, args: shapes });
    if (complaint !== "") this.add("ConditionType", expression, complaint);
    if (name === "matches") args.forEach((it) => this.#needPattern(it));
    if (comparisons.has(name) || logic.has(name)) return { kind: "boolean" };
    return Object.hasOwn(results, name) ? (results[name] ?? null) : null;
  }

  #compare(expression: Expression, name: string, [one = null, other = null]: readonly (ValueShape | null)[]): void {
    if (one === null || other === null || one.kind === other.kind) return;
    const isEquality = name === "_==_" || name === "_!=_";
    if (isEquality && (one.kind === "nothing" || other.kind === "nothing")) return;
    this.add("ConditionType", expression, `This compares ${aKind(one)} with ${aKind(other)}. Compare values of the same type.`);
  }

  #needBoolean(expression: Expression, shape: ValueShape | null): void {
    if (shape === null || shape.kind === "boolean") return;
    this.add("ConditionType", expression, `This is ${aKind(shape)}, not a boolean. Use a comparison.`);
  }

  #needPattern(expression: Expression): void {
    const { exprKind } = expression;
    const constant = exprKind.case === "constExpr" ? exprKind.value.constantKind : undefined;
    if (constant === undefined) {
      const message =
        "matches accepts only a quoted pattern, such as 'shop-.*'. The cost of a computed pattern cannot be checked.";
      this.add("ConditionPattern", expression, message);
    }
    if (constant?.case !== "stringValue") return;
    if (this.#patternSize > patternSizeMax) return;
    this.#patternSize += patternSize(constant.value);
    if (this.#patternSize > patternSizeMax) {
      this.add(
        "ConditionPattern",
        expression,
        `With this pattern, the condition's patterns total ${Math.ceil(this.#patternSize).toLocaleString("en")} steps; at most ${patternSizeMax} are allowed. Use smaller repetition counts or fewer patterns.`,
      );
    } else if (!isPattern(constant.value)) {
      this.add("ConditionSyntax", expression, "Invalid pattern. Use RE2 syntax, such as 'shop-.*'.");
    }
  }

  #comprehension(
    expression: Expression,
    { iterVar, iterRange, loopStep, accuVar }: Kind<"comprehensionExpr">,
    scope: Scope,
  ): ValueShape | null {
    const range = iterRange === undefined ? null : this.shape(iterRange, scope);
    const macro = this.#parsed.sourceInfo?.macroCalls[String(expression.id)]?.exprKind;
    const name = macro?.case === "callExpr" ? macro.value.function : "";
    if (scope.isInBody) {
      this.add(
        "ConditionTooDeep",
        expression,
        `${name || "A macro"} is nested in another macro. Chain them instead: a.filter(…).exists(…).`,
      );
      return null;
    }
    const item = range?.kind === "list" ? range.item : null;
    const names = new Map([...scope.names, [iterVar, item], [accuVar, null]]);
    if (loopStep !== undefined) this.shape(loopStep, { names, isInBody: true });
    if (name === "filter") return range;
    return name === "map" ? null : { kind: "boolean" };
  }
}

/** CEL's built-in type names. */
const types = new Set(["bool", "bytes", "double", "int", "list", "map", "null_type", "string", "type", "uint"]);

function constantShape(kind: string | undefined): ValueShape | null {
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

function unknownName(name: string, root: Root): string {
  const [only = ""] = root.keys();
  return `Unknown variable "${name}". Use ${only}.${name} to read a field of the ${only}.`;
}

function unknownField(name: string, { shape, before }: { shape: ValueShape; before: string }): string {
  const what = `Unknown field "${before}${name}".`;
  const names = shape.kind === "object" ? fieldNames(shape) : [];
  const near = nearest(name, names);
  if (near !== null) return `${what} Did you mean "${before}${near}"?`;
  const elsewhere = fullNames(eventShape).find((it) => it.endsWith(`.${name}`));
  if (elsewhere !== undefined) return `${what} Did you mean "${elsewhere}"?`;
  if (shape.kind !== "object") {
    const owner = before.replace(/\.$/, "");
    const remedy = shape.kind === "list" ? `${owner}.exists(it, …) or size(${owner})` : owner;
    return `${what} "${owner}" is ${aKind(shape)}: use ${remedy}.`;
  }
  return `${what} Allowed: ${names.join(", ")}.`;
}

/** An expression as a path for an error message, such as `rollout.clusters`. Anything but a name or a field becomes "…". */
function nameOf({ exprKind }: Expression): string {
  if (exprKind.case === "identExpr") return exprKind.value.name;
  if (exprKind.case !== "selectExpr" || exprKind.value.operand === undefined) return "…";
  return `${nameOf(exprKind.value.operand)}.${exprKind.value.field}`;
}

/** Reads the line and column from the start of CEL's error message. */
function syntaxProblem(text: string, example: string): ConditionProblem {
  const [, line = "1", column = "1", what = ""] = /<input>:(\d+):(\d+): ([^]*)$/.exec(text) ?? [];
  const detail = what === "" ? text : what;
  const message = `Invalid CEL: ${detail.split("\n", 1)[0] ?? ""}. Use ${example}.`;
  return { code: "ConditionSyntax", line: Number(line), column: Number(column), message };
}
