import type { Notification } from "../../core/notification/schema/notification.ts";
import type { Problem } from "../../core/notification/rule.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import { doubtsOf } from "../../core/notification/resolving/doubts.ts";
import { type CheckedNotification, type Finding, validOf } from "./check-source.ts";
import { tryTemplates } from "./try-templates.ts";
import { anyGitRepo, unknownNamespace, withNamespace, standingAlone } from "./placed-anywhere.ts";
import { stagesInFiles, unknownStagesOf } from "../../core/notification/resolving/unknown-stages.ts";
import { familyNameOf, isClusterWide, levelsAbove, withoutTwins } from "../../core/notification/resolving/chains.ts";
import { findExcess } from "../../core/notification/resolving/excess.ts";
import { lostAuthOf } from "../../core/notification/resolving/lost-auth.ts";
import { unknownDefault } from "../../core/notification/resolving/override-problems.ts";
import { overrideConflicts } from "./override-conflicts.ts";

/** One error for each limit that the files exceed, at the first Notification that does not fit. */
export function checkLimits(checked: readonly CheckedNotification[]): readonly Finding[] {
  const excess = findExcess(withoutTwins(sorted(checked).valid));
  const found = checked.flatMap((one) => {
    const problem = one.parsed.kind === "valid" ? excess.get(one.parsed.notification) : undefined;
    return problem === undefined ? [] : { one, problem };
  });
  return [...new Map(found.toReversed().map((it) => [it.problem.message, it])).values()].map((it) => it.one.place(it.problem));
}

/**
 * Finds the problems that depend on all files:
 * - a destination lacks a field, and no higher level provides it
 * - a template does not render for one of the destination's events
 *
 * A Notification is skipped if what it overrides is invalid, or is named in `overrides` and in no file.
 */
export function checkTogether(checked: readonly CheckedNotification[]): readonly Finding[] {
  const { valid, invalid } = sorted(checked);
  const upper = valid.filter(isClusterWide);
  const broken = new Set(invalid.filter((it) => it.kind === "ClusterNotification").map((it) => it.name));
  return checked.flatMap((one) => {
    const notification = validOf(one);
    if (notification === null) return [];
    const isCluster = isClusterWide(notification);
    if (!isCluster && broken.has(familyNameOf(notification))) return [];
    if (unknownDefault(notification, { valid, invalid }).length > 0) return tryTemplates(notification, []).map(one.place);
    const above = levelsAbove(notification, valid);
    const { problems } = resolveRules(isCluster ? [notification] : [...new Set([...upper, ...above]), notification]);
    const ofNotification = problems.filter((it) => it.notification === notification.identity).map(({ problem }) => problem);
    // The Notification that has the targets need not be in any file.
    const isOfTargets = ({ path }: Problem) => path.at(-1) === "targetsFrom" || path.at(-1) === "match";
    const own = ofNotification.filter((it) => notification.spec.targetsFrom === undefined || !isOfTargets(it));
    // Such an override has nothing to check above it, and the chart's ClusterNotification is in no file.
    const found = overridesOnlySettings(notification) ? own.filter((it) => it.path.join(".") !== "spec.destinations") : own;
    return [...found, ...ownConflicts(notification), ...tryTemplates(notification, above)].map((it) => one.place(it));
  });
}

/** Finds likely mistakes, such as a name that a `when` waits for in vain. They are no errors. */
export function checkDoubts(checked: readonly CheckedNotification[]): readonly Finding[] {
  const { valid, invalid } = sorted(checked);
  const around = { valid, invalid, isComplete: false };
  const conflicts = Map.groupBy(overrideConflicts(valid), (it) => it.notification);
  const stages = stagesInFiles(valid);
  return checked.flatMap((one) => {
    const notification = validOf(one);
    if (notification === null) return [];
    const doubts = doubtsOf(notification, around);
    const ofOverride = [
      ...unknownDefault(notification, { valid, invalid }).map(asUnchecked),
      ...lostAuthOf(notification, valid),
      ...(conflicts.get(notification.identity) ?? []).map((it) => it.problem),
    ];
    return [...doubts, ...ofOverride, ...unknownStagesOf(notification, stages)].map(one.place);
  });
}

/** The default may be in the cluster and in no file, as the chart's is. */
function asUnchecked(problem: Problem): Problem {
  return {
    ...problem,
    message: `In these files: ${problem.message} If it is in another file, pass that file too, so that both are checked together.`,
  };
}

function sorted(checked: readonly CheckedNotification[]) {
  return {
    valid: checked.flatMap((it) => validOf(it) ?? []),
    invalid: checked.flatMap(({ parsed }) => (parsed.kind === "invalid" ? parsed.identity : [])),
  };
}

/** True if the Notification has no destinations, but does more than select GitRepos. */
function overridesOnlySettings({ spec }: Notification): boolean {
  return spec.destinations === undefined && Object.keys(spec).some((it) => it !== "gitRepos" && it !== "helmOps");
}

/**
 * Finds destinations of one Notification that conflict for every GitRepo. Two Notifications are not compared: they may select
 * different GitRepos, or be for different clusters.
 */
function ownConflicts(notification: Notification): readonly Problem[] {
  const anywhere = standingAlone(withNamespace(notification, unknownNamespace));
  const namespace = notification.identity.namespace || unknownNamespace;
  const { problems } = resolveRules([anywhere]).rulesOf({ ...anyGitRepo, namespace });
  return problems.map((it) => it.problem).filter((it) => it.code === "ContextConflict");
}
