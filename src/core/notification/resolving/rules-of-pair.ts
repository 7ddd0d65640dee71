import { finalNamesOf } from "./final-destinations.ts";
import { incompletenessOf } from "../schema/incomplete.ts";
import { makeRule, type RuleFrame } from "./make-rule.ts";
import type { Trust } from "./repository-policy.ts";
import { withOwner } from "./owner.ts";
import type { Notification } from "../schema/notification.ts";
import type { Rule, Target, TargetSet } from "../rule.ts";
import type { Pair } from "./stages.ts";
import { destinationsIn, inheritIn, levelsOfTarget, targetOf, targetSetOf } from "./target-set.ts";
import { originOfName } from "./trace-rule.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";

interface Merging {
  readonly conditionOf: RuleFrame["conditionOf"];
  /** How far the platform trusts the Notification's namespace. */
  readonly trust: Trust;
}

/** The rules of a ClusterNotification and the Notification of the same name. Each is null unless it selects the GitRepo. */
export function rulesOfPair(pair: Pair, merging: Merging): Rule[] {
  const [upper] = pair;
  const finalNames = finalNamesOf(upper?.spec ?? null);
  const isFinal = (it: Rule) => finalNames.has(it.destination);
  // A final destination is resolved as if the Notification did not exist, so that the Notification cannot change it.
  const final = finalNames.size === 0 ? [] : mergedRules([upper, null], merging).filter(isFinal);
  return [...final.map((it): Rule => ({ ...it, isFinal: true })), ...mergedRules(pair, merging).filter((it) => !isFinal(it))];
}

function mergedRules(pair: Pair, merging: Merging): Rule[] {
  const [upper, lower] = pair;
  const targets = targetSetOf(upper?.spec ?? null, lower?.spec ?? null);
  const writtenBelow = (rule: Rule) =>
    destinationsIn(lower?.spec ?? null, rule.target).find((it) => it.name === rule.destination);
  return targets.targets
    .flatMap((target) => rulesOfTarget(pair, { ...merging, targets, target }))
    .map((rule) => withOwner(rule, writtenBelow(rule), lower?.identity.namespace ?? ""))
    .map((rule) => {
      const namedAt = originOfName(rule, { upper, lower });
      return namedAt === undefined ? rule : { ...rule, namedAt };
    });
}

interface InTarget extends Merging {
  readonly targets: TargetSet;
  readonly target: Target;
}

function rulesOfTarget(pair: Pair, { targets, target, conditionOf, trust }: InTarget): Rule[] {
  const [upper, lower] = pair;
  const { name } = target;
  const spec = lower?.spec ?? null;
  const frame: RuleFrame = {
    generation: (upper?.generation ?? 0) + (lower?.generation ?? 0),
    suspend: isSuspended(pair, name),
    target,
    targets,
    timings: levelsOfTarget({ upper: upper?.spec ?? null, lower: spec }, name).map((it) => it?.timing),
    conditionOf,
    namespace: lower?.identity.namespace ?? "",
  };
  const rulesOf = (owner: Notification | null, destination: WrittenDestination) =>
    owner === null || incompletenessOf(destination).length > 0 ? [] : [makeRule(owner, frame, destination)];
  const above = destinationsIn(upper?.spec ?? null, name);
  const inherited = above.flatMap((destination) => {
    const { whole, closed } = inheritIn(destination, { spec, target: name, trust });
    const rules = rulesOf(upper, whole);
    return closed.length === 0 ? rules : rules.map((it): Rule => ({ ...it, inheritsNoSecret: true }));
  });
  const own = destinationsIn(spec, name).filter((it) => above.every((other) => other.name !== it.name));
  return [...inherited, ...own.flatMap((it) => rulesOf(lower, it))];
}

/** True if `suspend` of the spec or of the target mutes the target. In both places, the Notification's value wins. */
function isSuspended([upper, lower]: Pair, target: string): boolean {
  const [above, below] = [upper?.spec ?? null, lower?.spec ?? null];
  const isSpecSuspended = below?.suspend ?? above?.suspend ?? false;
  const isTargetSuspended = targetOf(below, target)?.suspend ?? targetOf(above, target)?.suspend ?? false;
  return isSpecSuspended || isTargetSuspended;
}
