import { unreportedHelmOps } from "./helm-ops.ts";
import { type RepositoryPolicy, trustOf } from "./repository-policy.ts";
import type { Completed } from "./targets-from.ts";
import { doubtsOf } from "./doubts.ts";
import { withheldSecrets } from "./withheld-secrets.ts";
import type { NotificationIdentity, Problem } from "../rule.ts";
import { incompletenessOf } from "../schema/incomplete.ts";
import type { Notification, NotificationProblem } from "../schema/notification.ts";
import { destinationsIn, targetOf, wholeDestination } from "./target-set.ts";
import type { WrittenDestination } from "../schema/written-destination.ts";
import type { WrittenSpec } from "../schema/written-target.ts";

/** The problems of all valid Notifications that do not depend on a GitRepo. */
export function problemsAmong(valid: readonly Completed[], policy: RepositoryPolicy): readonly NotificationProblem[] {
  const { ClusterNotification: upper = [], Notification: lower = [] } = Object.groupBy(
    valid,
    (it) => it.notification.identity.kind,
  );
  const upperByName = new Map(upper.map((it) => [it.notification.identity.name, it.notification]));
  return [
    ...valid.flatMap((it) => it.problems),
    ...upper.flatMap(({ asWritten }) => problemsOf(asWritten, null)),
    ...lower.flatMap(({ asWritten: notification }) => {
      const above = upperByName.get(notification.identity.name) ?? null;
      const trust = trustOf(notification.identity.namespace, policy);
      return [...problemsOf(notification, above), ...withheldSecrets(notification, { upper: above, trust })];
    }),
  ];
}

export function warningsOf(
  valid: readonly Notification[],
  invalid: readonly NotificationIdentity[],
): readonly NotificationProblem[] {
  return valid.flatMap((it) =>
    doubtsOf(it, { valid, invalid, isComplete: true }).map((problem) => ({ notification: it.identity, problem })),
  );
}

/**
 * Finds the problems that do not depend on a GitRepo: destinations that are incomplete in every target, and targets without a
 * `match`. `upper` is the ClusterNotification of the same name; null if there is none, or if `own` is a ClusterNotification.
 */
function problemsOf(own: Notification, upper: Notification | null): readonly NotificationProblem[] {
  const levels: Levels = { name: own.identity.name, spec: own.spec, above: upper?.spec ?? null };
  const found = [...ofDestinations(levels), ...ofTargets(levels), ...unreportedHelmOps(own, levels.above)];
  return found.map((problem) => ({ notification: own.identity, problem }));
}

interface Levels {
  readonly name: string;
  readonly spec: WrittenSpec;
  readonly above: WrittenSpec | null;
}

/**
 * The problems of `spec.destinations`. A destination may be incomplete if a target completes it. It then makes no rule for
 * clusters outside of all targets.
 */
function ofDestinations(levels: Levels): readonly Problem[] {
  const { name, spec, above } = levels;
  if (above === null && [spec, ...(spec.targets ?? [])].every((it) => it.destinations === undefined)) {
    const message = `A Notification needs a destination. Add "destinations". No ClusterNotification "${name}" has some to inherit.`;
    return [{ code: "MissingField", path: ["spec", "destinations"], message }];
  }
  return (spec.destinations ?? []).flatMap((written, index) => {
    const isWholeInTarget = (spec.targets ?? []).some((target) => {
      const whole = wholeDestination(levels, { target: target.name, destination: written.name });
      return whole !== null && incompletenessOf(whole).length === 0;
    });
    return isWholeInTarget ? [] : lacks(written, levels, { target: "", path: ["spec", "destinations", index] });
  });
}

function ofTargets(levels: Levels): readonly Problem[] {
  const { name, spec, above } = levels;
  return (spec.targets ?? []).flatMap((target, index): readonly Problem[] => {
    const path = ["spec", "targets", index];
    const isClaiming = target.match !== undefined || targetOf(above, target.name)?.match !== undefined;
    const message = `A target needs a match. Add clusterName, clusterGroup or clusterSelector. No ClusterNotification "${name}" has a target "${target.name}" to inherit it from.`;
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
  const whole = wholeDestination(levels, { target, destination: written.name });
  const isInherited = destinationsIn(levels.above, target).some((it) => it.name === written.name);
  const isOverriding = isInherited || (target !== "" && (levels.spec.destinations ?? []).some((it) => it.name === written.name));
  const remedy = isOverriding
    ? ""
    : `No ClusterNotification "${levels.name}" has a destination "${written.name}" to inherit from.`;
  return incompletenessOf(whole ?? written, { written, remedy }).map((it) => {
    return { code: it.code, path: [...path, ...(it.path ?? [])], message: it.message };
  });
}
