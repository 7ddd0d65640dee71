import { type CelEnv, celList, isCelError, isCelList, parse } from "@bufbuild/cel";
import type { ConditionMeter } from "./condition-meter.ts";

export type ParsedCel = ReturnType<typeof parse>;
type Expression = ParsedCel["expr"];
type Functions = NonNullable<ReturnType<CelEnv["funcs"]["find"]>>;
type Value = Parameters<Functions["call"]>[2][number];

/** The function that `meterLoops` inserts. Its name is not an identifier, so a user's expression cannot call it. */
const iterationFunction = "@iteration";
/** Measured costs, in steps. */
const errorSteps = 40;
const timeSteps = 40;
const timeZoneSteps = 500;

/** The environment, with every call counted before it is made. */
export function createMeteredEnvironment(plain: CelEnv, meter: ConditionMeter): CelEnv {
  const find = (name: string): Functions | undefined => {
    const functions = plain.funcs.find(name === iterationFunction ? "dyn" : name);
    if (functions === undefined) return undefined;
    return overrideProperties(functions, {
      call(id, target, args) {
        const values = target === undefined ? args : [target, ...args];
        const [one, other] = values;
        if (name === iterationFunction) {
          meter.charge(Number(one));
          return true;
        }
        chargeCall(meter, name, values);
        if (name === "matches" && typeof one === "string" && typeof other === "string") return meter.matches(one, other);
        if (name === "_+_" && isCelList(one) && isCelList(other)) return celList([...one, ...other]);
        const result = functions.call(id, target, args);
        if (isCelError(result)) meter.charge(errorSteps);
        return result;
      },
    });
  };
  return overrideProperties(plain, { funcs: overrideProperties(plain.funcs, { find }) });
}

function chargeCall(meter: ConditionMeter, name: string, values: readonly Value[]): void {
  const [one, other] = values;
  meter.charge(1);
  if (name === "_==_" || name === "_!=_") meter.chargeDeep(one);
  else if (name === "@in") meter.chargeDeep(other);
  else meter.chargeTexts(values);
  if (name === "_+_") for (const it of values) if (isCelList(it)) meter.charge(it.size);
  // In the worst case, a partial match starts at every character.
  if (name === "contains" && typeof one === "string" && typeof other === "string")
    meter.charge((one.length * other.length) / 4_096);
  // Parsing a number takes quadratic time: each digit multiplies the value of all digits before it.
  if ((name === "int" || name === "uint") && typeof one === "string") meter.charge(one.length ** 2 / 2 ** 19);
  if (name.startsWith("get")) meter.charge(values.length > 1 ? timeZoneSteps : timeSteps);
  if (name === "timestamp" || name === "duration") meter.charge(timeSteps);
}

/** Rewrites each macro so that every iteration is charged for its expressions. Returns the number of expressions. */
export function meterLoops(expression: Expression): number {
  const { exprKind } = expression;
  let count = 1;
  for (const it of listSubexpressions(expression)) count += meterLoops(it);
  if (exprKind.case !== "comprehensionExpr") return count;
  const { value } = exprKind;
  const counted = parse("true && true").expr.exprKind;
  if (counted.case === "callExpr" && value.loopCondition !== undefined) {
    counted.value.args = [createIterationCall(count), value.loopCondition];
    value.loopCondition = { ...value.loopCondition, exprKind: counted };
  }
  return count;
}

function createIterationCall(steps: number): Expression {
  const call = parse(`dyn(${steps})`).expr;
  if (call.exprKind.case === "callExpr") call.exprKind.value.function = iterationFunction;
  return call;
}

export function listSubexpressions({ exprKind }: Expression): readonly Expression[] {
  const parts = (): readonly (Expression | undefined)[] => {
    switch (exprKind.case) {
      case "selectExpr":
        return [exprKind.value.operand];
      case "callExpr":
        return [exprKind.value.target, ...exprKind.value.args];
      case "listExpr":
        return exprKind.value.elements;
      case "structExpr":
        return exprKind.value.entries.flatMap((it) => [it.keyKind.case === "mapKey" ? it.keyKind.value : undefined, it.value]);
      case "comprehensionExpr": {
        const { accuInit, iterRange, loopCondition, loopStep, result } = exprKind.value;
        return [accuInit, iterRange, loopCondition, loopStep, result];
      }
      default:
        return [];
    }
  };
  return parts().filter((it) => it !== undefined);
}

/** A view of `base` in which the properties of `overrides` are replaced. */
function overrideProperties<Base extends object>(base: Base, overrides: Partial<Base>): Base {
  return Object.create(base, Object.getOwnPropertyDescriptors(overrides)) as Base;
}
