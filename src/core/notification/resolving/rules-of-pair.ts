import { finalNamesOf } from "./final-destinations.ts";
import { incompletenessOf } from "../schema/incomplete.ts";
import { makeRule, type RuleFrame } from "./make-rule.ts";
import { mergeDestination } from "./merge-destination.ts";
import { withOwner } from "./owner.ts";
import type { Notification } from "../schema/notification.ts";
import type { Rule, Target, TargetSet } from "../rule.ts";
import { destinationsIn, targetOf, targetSetOf } from "./target-set.ts";
import { originOfName } from "./trace-rule.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";

type Pair = readonly [upper: Notification | null, lower: Notification | null];

/** The rules of a ClusterNotification and the Notification of the same name. Each is null unless it selects the GitRepo. */
export function rulesOfPair(pair: Pair, conditionOf: RuleFrame["conditionOf"]): Rule[] {
  const [upper] = pair;
  const finalNames = finalNamesOf(upper?.spec ?? null);
  const isFinal = (it: Rule) => finalNames.has(it.destination);
  // A final destination is resolved as if the Notification did not exist, so no field of that can reach it.
  const final = finalNames.size === 0 ? [] : mergedRules([upper, null], conditionOf).filter(isFinal);
  return [...final.map((it): Rule => ({ ...it, isFinal: true })), ...mergedRules(pair, conditionOf).filter((it) => !isFinal(it))];
}

function mergedRules(pair: Pair, conditionOf: RuleFrame["conditionOf"]): Rule[] {
  const [upper, lower] = pair;
  const targets = targetSetOf(upper?.spec ?? null, lower?.spec ?? null);
  const writtenBelow = (rule: Rule) =>
    destinationsIn(lower?.spec ?? null, rule.target).find((it) => it.name === rule.destination);
  return targets.targets
    .flatMap((target) => rulesOfTarget(pair, { targets, target, conditionOf }))
    .map((rule) => withOwner(rule, writtenBelow(rule), lower?.identity.namespace ?? ""))
    .map((rule) => {
      const namedAt = originOfName(rule, { upper, lower });
      return namedAt === undefined ? rule : { ...rule, namedAt };
    });
}

interface InTarget {
  readonly conditionOf: RuleFrame["conditionOf"];
  readonly targets: TargetSet;
  readonly target: Target;
}

function rulesOfTarget(pair: Pair, inTarget: InTarget): Rule[] {
  const [upper, lower] = pair;
  const { name } = inTarget.target;
  const changes = new Map(destinationsIn(lower?.spec ?? null, name).map((it) => [it.name, it]));
  const inherited = destinationsIn(upper?.spec ?? null, name).flatMap((destination) => {
    const change = changes.get(destination.name);
    changes.delete(destination.name);
    const whole = change === undefined ? destination : mergeDestination(destination, change);
    return ruleOf(whole, frameOf(pair, upper, inTarget));
  });
  return [...inherited, ...[...changes.values()].flatMap((it) => ruleOf(it, frameOf(pair, lower, inTarget)))];
}

function ruleOf(destination: WrittenDestination, frame: RuleFrame | null): Rule[] {
  if (frame === null || incompletenessOf(destination).length > 0) return [];
  return [makeRule(frame, destination)];
}

function frameOf([upper, lower]: Pair, owner: Notification | null, { targets, target, conditionOf }: InTarget): RuleFrame | null {
  if (owner === null) return null;
  const isTargetSuspended =
    targetOf(lower?.spec ?? null, target.name)?.suspend ?? targetOf(upper?.spec ?? null, target.name)?.suspend;
  return {
    notification: owner.identity,
    generation: (upper?.generation ?? 0) + (lower?.generation ?? 0),
    creationMs: owner.creationMs,
    suspend: (lower?.spec.suspend ?? upper?.spec.suspend ?? false) || (isTargetSuspended ?? false),
    target,
    targets,
    conditionOf,
    namespace: lower?.identity.namespace ?? "",
  };
}
