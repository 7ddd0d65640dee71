import { type Chain, getFamilyName, hasOwnName, isClusterWide, listSpecs } from "./chains.ts";
import { getFinalNames } from "./final-destinations.ts";
import { validateMergedDestination } from "../schema/validate-merged.ts";
import { buildRule, type RuleSettings } from "./build-rule.ts";
import { type RepositoryPolicy, getNamespaceTrust } from "./repository-policy.ts";
import { setRuleOwner } from "./owner.ts";
import type { Rule, Target, TargetSet } from "../rule.ts";
import {
  findTargetDestination,
  listTargetDestinations,
  resolveInheritance,
  listTargetLevels,
  findTargetSpec,
  buildTargetSet,
} from "./target-set.ts";
import { markTenantUrl } from "./tenant-url.ts";
import { findMarkNameOrigin } from "./trace-rule.ts";
import type { LevelSpec } from "../schema/target-spec.ts";

interface MergeOptions {
  readonly compileCached: RuleSettings["compileCached"];
  readonly policy: RepositoryPolicy;
}

/**
 * Merges the levels of a chain, and the targets within them:
 * 1. The targets of all levels are joined (`buildTargetSet`). Unmatched clusters form the unnamed target.
 * 2. In each target, `modified` and each duration of `timing` come from the lowest level that sets them. On each level, the
 * target comes before the spec.
 * 3. On each level, a target's destinations first override the level's destinations of the same name. Then each level's result
 * overrides the one above. So an override wins over a target of its default.
 * 4. An override works field by field, and some changes inherit less (`mergeDestination`).
 * 5. A tenant's override that changes a field which is not open to it inherits no secrets (`applyOverride`).
 * 6. A destination that only a target has gets a rule only for that target.
 * 7. A field that no level sets gets its preset's value, or else its default (docs/reference/notification.md).
 * 8. A destination that still has no type, url or template body gets no rule.
 * 9. `suspend` on a Notification, a target or a destination mutes its rules. The caller checks the GitRepo's own annotation.
 * 10. A destination with `final: true` is resolved as if there were no override.
 * A Secret is read from the namespace given by the level that references it.
 */
export function buildChainRules(chain: Chain, options: MergeOptions): readonly Rule[] {
  const finalNames = getFinalNames(chain[0]?.spec ?? null);
  const isFinal = (it: Rule) => finalNames.has(it.destination);
  const final = finalNames.size === 0 ? [] : mergeRules(chain.slice(0, 1), options).filter(isFinal);
  return [...final.map((it): Rule => ({ ...it, isFinal: true })), ...mergeRules(chain, options).filter((it) => !isFinal(it))];
}

function mergeRules(chain: Chain, options: MergeOptions): Rule[] {
  const targets = buildTargetSet(listSpecs(chain));
  return targets.targets
    .flatMap((target) => buildTargetRules(chain, { ...options, targets, target }))
    .map((it) => addOrigins(markTenantUrl(it, chain), chain));
}

/** Adds the rule's origins: its levels, its owner, and where the name of its marks is configured. */
function addOrigins(rule: Rule, chain: Chain): Rule {
  const levels = chain.map((level) => {
    const configured = findTargetDestination(level.spec, rule);
    // A tenant's rule must not hold the credentials that it has not inherited.
    return {
      notification: level.identity,
      configured: configured && isClusterWide(level) ? { name: configured.name } : configured,
    };
  });
  const owned = levels
    .filter((it) => it.notification.kind === "Notification")
    .reduce((it, { configured, notification }) => setRuleOwner(it, configured, notification.namespace), rule);
  const namedAt = findMarkNameOrigin(rule, chain);
  const isOverridden = chain.length > 1 || chain.some(hasOwnName);
  return { ...owned, ...(namedAt !== undefined && { namedAt }), ...(isOverridden && { levels }) };
}

interface TargetMergeOptions extends MergeOptions {
  readonly targets: TargetSet;
  readonly target: Target;
}

function buildTargetRules(chain: Chain, { targets, target, compileCached, policy }: TargetMergeOptions): Rule[] {
  const specs = listSpecs(chain);
  const settings: RuleSettings = {
    generation: chain.reduce((sum, it) => sum + it.generation, 0),
    suspend: isSuspended(specs, target.name),
    target,
    targets,
    timings: listTargetLevels(specs, target.name).map((it) => it?.timing),
    compileCached,
    namespace: chain.at(-1)?.identity.namespace ?? "",
  };
  const names = new Set(specs.flatMap((it) => listTargetDestinations(it, target.name)).map((it) => it.name));
  return [...names].flatMap((destination): Rule[] => {
    const key = { target: target.name, destination };
    const author = chain.find((it) => findTargetDestination(it.spec, key) !== undefined);
    if (author === undefined) return [];
    // Overrides within one namespace inherit all secrets.
    const trust = isClusterWide(author) ? getNamespaceTrust(settings.namespace, policy) : "platform";
    const inheritance = resolveInheritance(specs, key, trust);
    if (inheritance === null || validateMergedDestination(inheritance.merged).length > 0) return [];
    const rule = buildRule(author, settings, inheritance.merged);
    const notification = hasOwnName(author) ? { ...author.identity, name: getFamilyName(author) } : author.identity;
    return [{ ...rule, notification, ...(inheritance.closed.length > 0 && { inheritsNoSecret: true }) }];
  });
}

/** True if `suspend` of the spec or of the target mutes the target. In both places, the lowest level's value wins. */
function isSuspended(specs: readonly LevelSpec[], target: string): boolean {
  const levelGroups = [specs, specs.map((it) => findTargetSpec(it, target))];
  return levelGroups.some((levels) => levels.findLast((it) => it?.suspend !== undefined)?.suspend === true);
}
