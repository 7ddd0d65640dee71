import { unreportedHelmOps } from "./helm-ops.ts";
import { type RepositoryPolicy, trustOf } from "./repository-policy.ts";
import { type Completed, withTargetsFrom } from "./targets-from.ts";
import { withheldSecrets } from "./withheld-secrets.ts";
import type { NotificationIdentity, Problem } from "../rule.ts";
import { stageHint } from "../schema/hints.ts";
import { incompletenessOf } from "../schema/incomplete.ts";
import type { InvalidNotification, Notification, NotificationProblem } from "../schema/notification.ts";
import { targetOf, wholeDestination } from "./target-set.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
import type { WrittenSpec } from "../schema/written-target.ts";
import { familyNameOf, levelsAbove, specsOf } from "./chains.ts";
import { memoize } from "./lookup.ts";
import { unknownDefault } from "./override-problems.ts";

const findOnce = memoize<readonly NotificationProblem[]>();

/** The problems of all valid Notifications that do not depend on a GitRepo. */
export function problemsAmong(
  completed: readonly Completed[],
  { policy, invalid }: { policy: RepositoryPolicy; invalid: readonly NotificationIdentity[] },
): readonly NotificationProblem[] {
  const valid = completed.map((it) => it.notification);
  const ofEach = completed.flatMap(({ asWritten: own }) => {
    const unknown = unknownDefault(own, { valid, invalid });
    // Without its default, all that an override inherits would seem to be missing too.
    if (unknown.length > 0) return unknown.map((problem) => ({ notification: own.identity, problem }));
    const above = levelsAbove(own, valid);
    const findWithheld = () => withheldSecrets(own, { above, trust: trustOf(own.identity.namespace, policy) });
    return findOnce([policy, own, ...above], () => [...problemsOf(own, above), ...findWithheld()]);
  });
  return [...completed.flatMap((it) => it.problems), ...ofEach];
}

/** The problems that `problemsAmong` would find in one spec beside the `others`, except for those that depend on a grant. */
export function specProblemsOf(
  own: Notification,
  { others, invalid }: { others: readonly Notification[]; invalid: readonly InvalidNotification[] },
): readonly Problem[] {
  const valid = [...others, own];
  const sources = [...valid, ...invalid.flatMap((it) => it.stages ?? [])];
  const { asWritten, problems } = withTargetsFrom(own, sources);
  const unknown = unknownDefault(own, { valid, invalid });
  if (unknown.length > 0) return unknown;
  const above = levelsAbove(own, valid).map((it) => withTargetsFrom(it, sources).notification);
  return [...problems, ...problemsOf(asWritten, above)].map((it) => it.problem);
}

/**
 * Finds the problems that do not depend on a GitRepo: destinations that are incomplete in every target, and targets without a
 * `match`.
 */
function problemsOf(own: Notification, above: readonly Notification[]): readonly NotificationProblem[] {
  const source = `${above[0]?.identity.kind ?? "ClusterNotification"} "${familyNameOf(own)}"`;
  const levels: Levels = { source, spec: own.spec, above: specsOf(above) };
  const found = [...ofDestinations(levels), ...ofTargets(levels), ...unreportedHelmOps(own, levels.above)];
  return found.map((problem) => ({ notification: own.identity, problem }));
}

interface Levels {
  /** Names the default, or the ClusterNotification that would be it. */
  readonly source: string;
  readonly spec: WrittenSpec;
  readonly above: readonly WrittenSpec[];
}

/**
 * The problems of `spec.destinations`. A destination may be incomplete if a target completes it. It then makes no rule for
 * clusters outside of all targets.
 */
function ofDestinations(levels: Levels): readonly Problem[] {
  const { source, spec, above } = levels;
  if (above.length === 0 && [spec, ...(spec.targets ?? [])].every((it) => it.destinations === undefined)) {
    const message = `A Notification requires a destination. Add "destinations". No ${source} has destinations to inherit.`;
    return [{ code: "MissingField", path: ["spec", "destinations"], message }];
  }
  return (spec.destinations ?? []).flatMap((written, index) => {
    const isWholeInTarget = (spec.targets ?? []).some((target) => {
      const whole = wholeDestination([...above, spec], { target: target.name, destination: written.name });
      return whole !== null && incompletenessOf(whole).length === 0;
    });
    return isWholeInTarget ? [] : lacks(written, levels, { target: "", path: ["spec", "destinations", index] });
  });
}

function ofTargets(levels: Levels): readonly Problem[] {
  const { source, spec, above } = levels;
  return (spec.targets ?? []).flatMap((target, index): readonly Problem[] => {
    const path = ["spec", "targets", index];
    const isClaiming = target.match !== undefined || above.some((it) => targetOf(it, target.name)?.match !== undefined);
    const message = `A target requires a match. Add clusterName, clusterGroup or clusterSelector. No ${source} has a target "${target.name}" to inherit it from. ${stageHint(target.name)}`;
    return [
      ...(isClaiming ? [] : [{ code: "MissingField", path: [...path, "match"], message }]),
      ...(target.destinations ?? []).flatMap((written, place) =>
        lacks(written, levels, { target: target.name, path: [...path, "destinations", place] }),
      ),
    ];
  });
}

function lacks(
  written: WrittenDestination,
  levels: Levels,
  { target, path }: { target: string; path: Problem["path"] },
): readonly Problem[] {
  const whole = wholeDestination([...levels.above, levels.spec], { target, destination: written.name });
  const isInherited = wholeDestination(levels.above, { target, destination: written.name }) !== null;
  const isOverriding = isInherited || (target !== "" && (levels.spec.destinations ?? []).some((it) => it.name === written.name));
  const remedy = isOverriding ? "" : `No ${levels.source} has a destination "${written.name}" to inherit from.`;
  return incompletenessOf(whole ?? written, { written, remedy }).map((it) => {
    return { code: it.code, path: [...path, ...(it.path ?? [])], message: it.message };
  });
}
