import { type Chain, familyNameOf, hasOwnName, isClusterWide, specsOf } from "./chains.ts";
import { finalNamesOf } from "./final-destinations.ts";
import { incompletenessOf } from "../schema/incomplete.ts";
import { makeRule, type RuleFrame } from "./make-rule.ts";
import { type RepositoryPolicy, trustOf } from "./repository-policy.ts";
import { withOwner } from "./owner.ts";
import type { Rule, Target, TargetSet } from "../rule.ts";
import { destinationIn, destinationsIn, inheritanceOf, levelsOfTarget, targetOf, targetSetOf } from "./target-set.ts";
import { originOfName } from "./trace-rule.ts";
import type { WrittenSpec } from "../schema/written-target.ts";

interface Merging {
  readonly conditionOf: RuleFrame["conditionOf"];
  readonly policy: RepositoryPolicy;
}

/**
 * Merges the levels of a chain, and the targets within them:
 *
 * 1. The targets of all levels are joined (`targetSetOf`). Unclaimed clusters form the unnamed target.
 * 2. In each target, `modified` and each duration of `timing` come from the lowest level that sets them. On each level, the target
 *    comes before the spec.
 * 3. On each level, a target's destinations first override the level's destinations of the same name. Then each level's result
 *    overrides the one above. So an override wins over a target of its default.
 * 4. An override works field by field, and some changes inherit less (`mergeDestination`).
 * 5. A tenant's override that changes a field which is not open to it inherits nothing secret (`inherit`).
 * 6. A destination that only a target has makes a rule only for that target.
 * 7. A field that no level sets gets its preset's value, or else its default (docs/reference/notification.md).
 * 8. A destination that still lacks a type, a url or a template's body makes no rule.
 * 9. `suspend` on a Notification, a target or a destination mutes its rules. The caller checks the GitRepo's own annotation.
 * 10. A destination with `final: true` is resolved as if there were no override.
 *
 * A Secret is read from the namespace given by the level that names it.
 */
export function rulesOfChain(chain: Chain, merging: Merging): readonly Rule[] {
  const finalNames = finalNamesOf(chain[0]?.spec ?? null);
  const isFinal = (it: Rule) => finalNames.has(it.destination);
  const final = finalNames.size === 0 ? [] : mergedRules(chain.slice(0, 1), merging).filter(isFinal);
  return [...final.map((it): Rule => ({ ...it, isFinal: true })), ...mergedRules(chain, merging).filter((it) => !isFinal(it))];
}

function mergedRules(chain: Chain, merging: Merging): Rule[] {
  const targets = targetSetOf(specsOf(chain));
  return targets.targets
    .flatMap((target) => rulesOfTarget(chain, { ...merging, targets, target }))
    .map((it) => withOrigins(it, chain));
}

/** Adds who wrote the rule: its levels, its owner, and the place of its marks' name. */
function withOrigins(rule: Rule, chain: Chain): Rule {
  const levels = chain.map((level) => {
    const written = destinationIn(level.spec, rule);
    // A tenant's rule must not hold the credentials that it has not inherited.
    return { notification: level.identity, written: written && isClusterWide(level) ? { name: written.name } : written };
  });
  const owned = levels
    .filter((it) => it.notification.kind === "Notification")
    .reduce((it, { written, notification }) => withOwner(it, written, notification.namespace), rule);
  const namedAt = originOfName(rule, chain);
  const isOverridden = chain.length > 1 || chain.some(hasOwnName);
  return { ...owned, ...(namedAt !== undefined && { namedAt }), ...(isOverridden && { levels }) };
}

interface InTarget extends Merging {
  readonly targets: TargetSet;
  readonly target: Target;
}

function rulesOfTarget(chain: Chain, { targets, target, conditionOf, policy }: InTarget): Rule[] {
  const specs = specsOf(chain);
  const frame: RuleFrame = {
    generation: chain.reduce((sum, it) => sum + it.generation, 0),
    suspend: isSuspended(specs, target.name),
    target,
    targets,
    timings: levelsOfTarget(specs, target.name).map((it) => it?.timing),
    conditionOf,
    namespace: chain.at(-1)?.identity.namespace ?? "",
  };
  const names = new Set(specs.flatMap((it) => destinationsIn(it, target.name)).map((it) => it.name));
  return [...names].flatMap((destination): Rule[] => {
    const place = { target: target.name, destination };
    const author = chain.find((it) => destinationIn(it.spec, place) !== undefined);
    if (author === undefined) return [];
    // A namespace keeps no secrets from itself.
    const merged = inheritanceOf(specs, place, isClusterWide(author) ? trustOf(frame.namespace, policy) : "platform");
    if (merged === null || incompletenessOf(merged.whole).length > 0) return [];
    const rule = makeRule(author, frame, merged.whole);
    const notification = hasOwnName(author) ? { ...author.identity, name: familyNameOf(author) } : author.identity;
    return [{ ...rule, notification, ...(merged.closed.length > 0 && { inheritsNoSecret: true }) }];
  });
}

/** True if `suspend` of the spec or of the target mutes the target. In both places, the lowest level's value wins. */
function isSuspended(specs: readonly WrittenSpec[], target: string): boolean {
  const places = [specs, specs.map((it) => targetOf(it, target))];
  return places.some((levels) => levels.findLast((it) => it?.suspend !== undefined)?.suspend === true);
}
