import type { EventType } from "../../event-schema/event-types.ts";
import { type Answer, compileTree } from "./condition.ts";
import { callOf, constantOf, type Expression, type FieldRead, isWithin } from "./field-reads.ts";
import { partsOf } from "./metered-environment.ts";

/** A part of a filter whose answer can make a read needless, like the first half of `cluster != null && cluster.name == "a"`. */
interface Guard {
  readonly expression: Expression;
  readonly skipsOn: "yes" | "no";
}

/** Tells which reads of a filter an event needs. */
export class Guards {
  readonly #tests: readonly FieldRead[];
  readonly #known: ReadonlyMap<EventType, object>;
  /** Many reads share a guard, so each guard is compiled and asked only once. */
  readonly #answers = new Map<Expression, ReadonlyMap<EventType, Answer>>();

  /** `known` has the fields that are the same in all events of a type. */
  constructor(reads: readonly FieldRead[], known: ReadonlyMap<EventType, object>) {
    this.#tests = reads.filter(tellsEventsApart);
    this.#known = known;
  }

  /** True if the filter keeps events of this type from a read within the field `name`, or seems to. */
  protect(read: FieldRead, { type, name }: { type: EventType; name: string }): boolean {
    return guardsOf(read).some(({ expression, skipsOn }) => {
      const tests = this.#tests.filter((it) => it.expression === expression || it.around.includes(expression));
      // A macro can use up a whole budget of steps, and would do so again in each guard around it.
      if (hasMacro(expression)) return tests.length > 0;
      const kind = this.#answersOf(expression).get(type)?.kind;
      if (kind !== "error") return kind === skipsOn;
      // The answer depends on the single event. But a test like `rollout.phase == "failed"` may still imply that the field is set.
      return tests.some((it) => it.name !== "type" && !isWithin(it, name));
    });
  }

  #answersOf(expression: Expression): ReadonlyMap<EventType, Answer> {
    const cached = this.#answers.get(expression);
    if (cached !== undefined) return cached;
    const condition = compileTree(structuredClone(expression));
    const answers = new Map([...this.#known].map(([type, fields]) => [type, condition.ask(fields)]));
    this.#answers.set(expression, answers);
    return answers;
  }
}

/** In CEL, either side of `&&` and `||` can decide, even if the other one fails. */
function guardsOf(read: FieldRead): readonly Guard[] {
  return read.around.flatMap((outer, depth): readonly Guard[] => {
    const inner = read.around[depth + 1] ?? read.expression;
    const { function: operator, args = [] } = callOf(outer) ?? {};
    const [test, ifTrue] = args;
    if (operator === "_?_:_" && test !== undefined && test !== inner)
      return [{ expression: test, skipsOn: inner === ifTrue ? "no" : "yes" }];
    if (operator !== "_&&_" && operator !== "_||_") return [];
    return args.filter((it) => it !== inner).map((expression) => ({ expression, skipsOn: operator === "_&&_" ? "no" : "yes" }));
  });
}

function hasMacro(expression: Expression): boolean {
  return expression.exprKind.case === "comprehensionExpr" || partsOf(expression).some(hasMacro);
}

const tellingFields = new Set(["type", "rollout.phase", "rollout.clusters.failed", "harm", "endsFailure", "appCount"]);

function tellsEventsApart(read: FieldRead): boolean {
  return testsPresence(read) || tellingFields.has(read.name);
}

/** True for `has(…)`, and for a comparison with null or "". */
export function testsPresence(read: FieldRead): boolean {
  const constants = callOf(read.around.at(-1))?.args.map(constantOf) ?? [];
  return isInHas(read) || constants.some((it) => it?.case === "nullValue" || it?.value === "");
}

export function isInHas({ expression: { exprKind } }: FieldRead): boolean {
  return exprKind.case === "selectExpr" && exprKind.value.testOnly;
}
