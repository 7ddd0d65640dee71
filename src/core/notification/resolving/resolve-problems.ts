import { checkHelmOpDestinations } from "./helm-ops.ts";
import { type RepositoryPolicy, getNamespaceTrust } from "./repository-policy.ts";
import { type ExpandedNotification, applyTargetsFrom } from "./targets-from.ts";
import { findWithheldSecrets } from "./withheld-secrets.ts";
import type { NotificationIdentity, Problem } from "../rule.ts";
import { formatStageHint } from "../schema/hints.ts";
import { validateMergedDestination } from "../schema/validate-merged.ts";
import type { InvalidNotification, Notification, NotificationProblem } from "../schema/notification.ts";
import { findTargetSpec, getMergedDestination } from "./target-set.ts";
import type { DestinationSpec } from "../schema/destination-spec.ts";
import type { LevelSpec } from "../schema/target-spec.ts";
import { getFamilyName, findLevelsAbove, listSpecs } from "./chains.ts";
import { memoize } from "./lookup.ts";
import { checkDefaultExists } from "./override-problems.ts";

const findOnce = memoize<readonly NotificationProblem[]>();

/** The problems of all valid Notifications that do not depend on a GitRepo. */
export function findAllSpecProblems(
  expanded: readonly ExpandedNotification[],
  { policy, invalid }: { policy: RepositoryPolicy; invalid: readonly NotificationIdentity[] },
): readonly NotificationProblem[] {
  const valid = expanded.map((it) => it.notification);
  const specProblems = expanded.flatMap(({ asConfigured: own }) => {
    const defaultProblems = checkDefaultExists(own, { valid, invalid });
    // Without its default, all that an override inherits would seem to be missing too.
    if (defaultProblems.length > 0) return defaultProblems.map((problem) => ({ notification: own.identity, problem }));
    const above = findLevelsAbove(own, valid);
    const findWithheld = () => findWithheldSecrets(own, { above, trust: getNamespaceTrust(own.identity.namespace, policy) });
    return findOnce([policy, own, ...above], () => [...findMergeProblems(own, above), ...findWithheld()]);
  });
  return [...expanded.flatMap((it) => it.problems), ...specProblems];
}

/** The Notifications on which a spec can depend. */
export interface SpecDependencies {
  readonly others: readonly Notification[];
  readonly invalid: readonly InvalidNotification[];
}

/**
 * The problems that `findAllSpecProblems` would find in one spec, given the `others`, except for those that depend on a grant.
 */
export function findSpecProblems(own: Notification, { others, invalid }: SpecDependencies): readonly Problem[] {
  const valid = [...others, own];
  const sources = [...valid, ...invalid.flatMap((it) => it.stages ?? [])];
  const { asConfigured, problems } = applyTargetsFrom(own, sources);
  const defaultProblems = checkDefaultExists(own, { valid, invalid });
  if (defaultProblems.length > 0) return defaultProblems;
  const above = findLevelsAbove(own, valid).map((it) => applyTargetsFrom(it, sources).notification);
  return [...problems, ...findMergeProblems(asConfigured, above)].map((it) => it.problem);
}

/**
 * Finds the problems that do not depend on a GitRepo: destinations that are incomplete in every target, and targets without a
 * `match`.
 */
function findMergeProblems(own: Notification, above: readonly Notification[]): readonly NotificationProblem[] {
  const source = `${above[0]?.identity.kind ?? "ClusterNotification"} "${getFamilyName(own)}"`;
  const levels: SpecLevels = { source, spec: own.spec, above: listSpecs(above) };
  const found = [...checkDestinations(levels), ...checkTargets(levels), ...checkHelmOpDestinations(own, levels.above)];
  return found.map((problem) => ({ notification: own.identity, problem }));
}

interface SpecLevels {
  /** Names the default, or the ClusterNotification that would be it. */
  readonly source: string;
  readonly spec: LevelSpec;
  readonly above: readonly LevelSpec[];
}

/**
 * The problems of `spec.destinations`. A destination may be incomplete if a target completes it. It then makes no rule for
 * clusters outside of all targets.
 */
function checkDestinations(levels: SpecLevels): readonly Problem[] {
  const { source, spec, above } = levels;
  if (above.length === 0 && [spec, ...(spec.targets ?? [])].every((it) => it.destinations === undefined)) {
    const message = `A Notification requires a destination. Add "destinations". No ${source} has destinations to inherit.`;
    return [{ code: "MissingField", path: ["spec", "destinations"], message }];
  }
  return (spec.destinations ?? []).flatMap((configured, index) => {
    const isCompleteInTarget = (spec.targets ?? []).some((target) => {
      const merged = getMergedDestination([...above, spec], { target: target.name, destination: configured.name });
      return merged !== null && validateMergedDestination(merged).length === 0;
    });
    return isCompleteInTarget ? [] : findMissingFields(configured, levels, { target: "", path: ["spec", "destinations", index] });
  });
}

function checkTargets(levels: SpecLevels): readonly Problem[] {
  const { source, spec, above } = levels;
  return (spec.targets ?? []).flatMap((target, index): readonly Problem[] => {
    const path = ["spec", "targets", index];
    const hasMatch = target.match !== undefined || above.some((it) => findTargetSpec(it, target.name)?.match !== undefined);
    const message = `A target requires a match. Add clusterName, clusterGroup or clusterSelector. No ${source} has a target "${target.name}" to inherit it from. ${formatStageHint(target.name)}`;
    return [
      ...(hasMatch ? [] : [{ code: "MissingField", path: [...path, "match"], message }]),
      ...(target.destinations ?? []).flatMap((configured, position) =>
        findMissingFields(configured, levels, { target: target.name, path: [...path, "destinations", position] }),
      ),
    ];
  });
}

function findMissingFields(
  configured: DestinationSpec,
  levels: SpecLevels,
  { target, path }: { target: string; path: Problem["path"] },
): readonly Problem[] {
  const merged = getMergedDestination([...levels.above, levels.spec], { target, destination: configured.name });
  const isInherited = getMergedDestination(levels.above, { target, destination: configured.name }) !== null;
  const isOverriding =
    isInherited || (target !== "" && (levels.spec.destinations ?? []).some((it) => it.name === configured.name));
  const remedy = isOverriding ? "" : `No ${levels.source} has a destination "${configured.name}" to inherit from.`;
  return validateMergedDestination(merged ?? configured, { configured, remedy }).map((it) => {
    return { code: it.code, path: [...path, ...(it.path ?? [])], message: it.message };
  });
}
