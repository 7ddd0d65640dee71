import type { EventType } from "../../event-schema/event-types.ts";
import { type ConditionResult, compileTree } from "./condition.ts";
import { getCelCall, getCelConstant, type CelExpression, type FieldRead, isWithinField } from "./field-reads.ts";
import { listSubexpressions } from "./metered-environment.ts";

/**
 * A part of a filter whose result can make a read unnecessary, like the first half of `cluster != null && cluster.name == "a"`.
 */
interface Guard {
  readonly expression: CelExpression;
  readonly skipsOn: "yes" | "no";
}

/** Determines which field reads of a filter matter for an event. */
export class Guards {
  readonly #tests: readonly FieldRead[];
  readonly #fixedFields: ReadonlyMap<EventType, object>;
  /** Many reads share a guard, so each guard is compiled and evaluated only once. */
  readonly #results = new Map<CelExpression, ReadonlyMap<EventType, ConditionResult>>();

  /** `fixedFields` has the fields that are the same in all events of a type. */
  constructor(reads: readonly FieldRead[], fixedFields: ReadonlyMap<EventType, object>) {
    this.#tests = reads.filter(distinguishesEvents);
    this.#fixedFields = fixedFields;
  }

  /** True if a guard skips, or probably skips, this read within the field `name` for events of this type. */
  isGuarded(read: FieldRead, { type, name }: { type: EventType; name: string }): boolean {
    return findGuards(read).some(({ expression, skipsOn }) => {
      const tests = this.#tests.filter((it) => it.expression === expression || it.ancestors.includes(expression));
      // A macro can use up a whole budget of steps, and would do so again in each guard around it.
      if (hasMacro(expression)) return tests.length > 0;
      const kind = this.#evaluateGuard(expression).get(type)?.kind;
      if (kind !== "error") return kind === skipsOn;
      // The result depends on the individual event. But a test like `rollout.phase == "failed"` may still imply that the field is
      // set.
      return tests.some((it) => it.name !== "type" && !isWithinField(it, name));
    });
  }

  #evaluateGuard(expression: CelExpression): ReadonlyMap<EventType, ConditionResult> {
    const cached = this.#results.get(expression);
    if (cached !== undefined) return cached;
    const condition = compileTree(structuredClone(expression));
    const results = new Map([...this.#fixedFields].map(([type, fields]) => [type, condition.evaluate(fields)]));
    this.#results.set(expression, results);
    return results;
  }
}

/** In CEL, either side of `&&` and `||` can decide, even if the other one fails. */
function findGuards(read: FieldRead): readonly Guard[] {
  return read.ancestors.flatMap((outer, depth): readonly Guard[] => {
    const inner = read.ancestors[depth + 1] ?? read.expression;
    const { function: operator, args = [] } = getCelCall(outer) ?? {};
    const [test, ifTrue] = args;
    if (operator === "_?_:_" && test !== undefined && test !== inner)
      return [{ expression: test, skipsOn: inner === ifTrue ? "no" : "yes" }];
    if (operator !== "_&&_" && operator !== "_||_") return [];
    return args.filter((it) => it !== inner).map((expression) => ({ expression, skipsOn: operator === "_&&_" ? "no" : "yes" }));
  });
}

function hasMacro(expression: CelExpression): boolean {
  return expression.exprKind.case === "comprehensionExpr" || listSubexpressions(expression).some(hasMacro);
}

const distinguishingFields = new Set(["type", "rollout.phase", "rollout.clusters.failed", "harm", "endsFailure", "appCount"]);

function distinguishesEvents(read: FieldRead): boolean {
  return isPresenceTest(read) || distinguishingFields.has(read.name);
}

/** True for `has(…)`, and for a comparison with null or "". */
export function isPresenceTest(read: FieldRead): boolean {
  const constants = getCelCall(read.ancestors.at(-1))?.args.map(getCelConstant) ?? [];
  return isInHas(read) || constants.some((it) => it?.case === "nullValue" || it?.value === "");
}

export function isInHas({ expression: { exprKind } }: FieldRead): boolean {
  return exprKind.case === "selectExpr" && exprKind.value.testOnly;
}
