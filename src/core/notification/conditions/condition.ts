import { type CelInput, celEnv, celMap, isCelError, parse, plan } from "@bufbuild/cel";
import { isOpenRecord } from "../../template/open-record.ts";
import { ConditionMeter } from "./condition-meter.ts";
import { createMeteredEnvironment, meterLoops, type ParsedCel, listSubexpressions } from "./metered-environment.ts";
import { findFieldReads } from "./field-reads.ts";

/** The nesting depth of brackets in `when`. Real conditions need 5, and CEL's parser is recursive. */
const conditionDepthMax = 50;

const environment = celEnv();

/** The result of evaluating a condition. `error` is one line for users. */
export type ConditionResult = { readonly kind: "yes" | "no" } | { readonly kind: "error"; readonly error: string };

/** An expression that is true or false (`when` of a destination), compiled. */
export interface CelCondition {
  readonly source: string;
  /** The full names of the fields that it reads, such as `apps.stages`. */
  readonly fields: readonly string[];
  /** Runs the condition on an event (core/event-schema/event-data.ts) or other data, in at most `conditionStepsMax` steps. */
  evaluate(event: object): ConditionResult;
}

/** An expression with any result, compiled. */
export interface CompiledExpression extends CelCondition {
  /** The expression's value, with whole numbers as BigInt; undefined if it cannot be evaluated. */
  read(data: object): unknown;
}

/** True if CEL has a function or method of that name. */
export function hasCelFunction(name: string): boolean {
  return environment.funcs.find(name) !== undefined;
}

/**
 * Parses an expression. The parser and the code that walks its tree recurse at each bracket, so the depth is checked first.
 * @throws Error if the source is too deep, or with CEL's message if it is not an expression.
 */
export function parseCondition(source: string): ParsedCel {
  let depth = 0;
  for (const character of source) {
    if ("([{".includes(character)) depth += 1;
    if (")]}".includes(character)) depth -= 1;
    if (depth > conditionDepthMax) throw new Error(`more than ${conditionDepthMax} levels of nested brackets`);
  }
  return parse(source);
}

/** Compiles an expression in which `checkCondition` finds nothing wrong. */
export function compileCondition(source: string): CompiledExpression {
  const tree = parseCondition(source).expr;
  const fields = findFieldReads(tree).map((it) => it.name);
  return { source, fields, ...compileTree(tree) };
}

/** Compiles a parsed expression, or a part of one. It rewrites that tree. */
export function compileTree(tree: ParsedCel["expr"]): Omit<CompiledExpression, "source" | "fields"> {
  const meter = new ConditionMeter();
  meterLoops(tree);
  requireTestedNames(tree);
  const program = plan(createMeteredEnvironment(environment, meter), tree);
  const run = (data: object): unknown => {
    // CEL's errors are values, and a list can make thousands. Their stack traces are never read, and would take ten times as
    // long as the rest of the evaluation.
    const { stackTraceLimit } = Error;
    Error.stackTraceLimit = 0;
    meter.restart();
    try {
      return program(toCelInput(data) as Record<string, CelInput>);
    } catch (error) {
      return error instanceof Error ? error : new Error(String(error));
    } finally {
      Error.stackTraceLimit = stackTraceLimit;
    }
  };
  return {
    evaluate(event) {
      const result = run(event);
      if (typeof result === "boolean") return { kind: result ? "yes" : "no" };
      return { kind: "error", error: isError(result) ? result.message : "the result is neither true nor false" };
    },
    read(data) {
      const result = run(data);
      return isError(result) ? undefined : result;
    },
  };
}

/**
 * The library makes `has(a.b)` false if `a` is not given. But a filter is often evaluated before the whole event is available,
 * and a "no" is final. So this rewrites it to `has(dyn(a).b)`, which is an error without `a`.
 */
function requireTestedNames(expression: ParsedCel["expr"], isTested = false): void {
  const { exprKind } = expression;
  const isTest = exprKind.case === "selectExpr" && exprKind.value.testOnly;
  for (const it of listSubexpressions(expression)) requireTestedNames(it, isTested || isTest);
  if (!isTested || exprKind.case !== "identExpr") return;
  const call = parse("dyn(a)").expr.exprKind;
  if (call.case === "callExpr") call.value.args = [{ ...expression }];
  expression.exprKind = call;
}

/** The condition that all of these are true; null if there are none. As with CEL's `&&`, a "no" wins over an error. */
export function combineConditions(conditions: readonly CelCondition[]): CelCondition | null {
  if (conditions.length < 2) return conditions[0] ?? null;
  return {
    source: conditions.map((it) => `(${it.source})`).join(" && "),
    fields: conditions.flatMap((it) => it.fields),
    evaluate(event) {
      const results = conditions.map((it) => it.evaluate(event));
      return results.find((it) => it.kind === "no") ?? results.find((it) => it.kind === "error") ?? { kind: "yes" };
    },
  };
}

function isError(result: unknown): result is Error {
  return isCelError(result) || result instanceof Error;
}

/** CEL's integers are BigInt. A JavaScript number would be a double, which changes the result of `5 / 2`. */
function toCelInput(value: unknown): unknown {
  if (typeof value === "number") return Number.isInteger(value) ? BigInt(value) : value;
  if (Array.isArray(value)) return value.map(toCelInput);
  if (typeof value !== "object" || value === null) return value;
  if (isOpenRecord(value)) return createOpenMap(value as Readonly<Record<string, string>>);
  return Object.fromEntries(Object.entries(value).map(([name, it]) => [name, toCelInput(it)]));
}

/** A map that returns "" for a missing key, as in templates. `in` and `has` still show whether the key exists. */
function createOpenMap(texts: Readonly<Record<string, string>>): CelInput {
  const map = celMap(new Map(Object.entries(texts)));
  const open: PropertyDescriptorMap = {
    get: { value: (name: string) => map.get(name) ?? "" },
    has: { value: (name: string) => map.has(name) },
  };
  return Object.create(map, open) as CelInput;
}
