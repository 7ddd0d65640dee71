import type { Notification } from "../../core/notification/schema/notification.ts";
import type { Problem } from "../../core/notification/rule.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import { findNotificationWarnings } from "../../core/notification/resolving/warnings.ts";
import { type CheckedNotification, type CheckFinding, getValidNotification } from "./check-source.ts";
import { tryTemplates } from "./try-templates.ts";
import { placeholderGitRepo, placeholderNamespace, withDefaultNamespace, toStandaloneNotification } from "./placeholders.ts";
import { collectStagesInFiles, findUnknownStages } from "../../core/notification/resolving/unknown-stages.ts";
import { getFamilyName, isClusterWide, findLevelsAbove, dedupeNotifications } from "../../core/notification/resolving/chains.ts";
import { findOverQuota } from "../../core/notification/resolving/quotas.ts";
import { findLostAuth } from "../../core/notification/resolving/lost-auth.ts";
import { checkDefaultExists } from "../../core/notification/resolving/override-problems.ts";
import { findOverrideConflicts } from "./override-conflicts.ts";

/** One error for each limit that the files exceed, at the first Notification that does not fit. */
export function checkLimits(checked: readonly CheckedNotification[]): readonly CheckFinding[] {
  const excess = findOverQuota(dedupeNotifications(splitByValidity(checked).valid));
  const found = checked.flatMap((one) => {
    const problem = one.parsed.kind === "valid" ? excess.get(one.parsed.notification) : undefined;
    return problem === undefined ? [] : { one, problem };
  });
  return [...new Map(found.toReversed().map((it) => [it.problem.message, it])).values()].map((it) => it.one.locate(it.problem));
}

/**
 * Finds the problems that depend on all files:
 * - a destination is missing a field, and no higher level provides it
 * - a template does not render for one of the destination's events
 * A Notification is skipped if what it overrides is invalid, or is named in `overrides` and in no file.
 */
export function checkTogether(checked: readonly CheckedNotification[]): readonly CheckFinding[] {
  const { valid, invalid } = splitByValidity(checked);
  const clusterWide = valid.filter(isClusterWide);
  const broken = new Set(invalid.filter((it) => it.kind === "ClusterNotification").map((it) => it.name));
  return checked.flatMap((one) => {
    const notification = getValidNotification(one);
    if (notification === null) return [];
    const isCluster = isClusterWide(notification);
    if (!isCluster && broken.has(getFamilyName(notification))) return [];
    if (checkDefaultExists(notification, { valid, invalid }).length > 0) return tryTemplates(notification, []).map(one.locate);
    const above = findLevelsAbove(notification, valid);
    const { problems } = resolveRules(isCluster ? [notification] : [...new Set([...clusterWide, ...above]), notification]);
    const notificationProblems = problems.filter((it) => it.notification === notification.identity).map(({ problem }) => problem);
    // The Notification that has the targets need not be in any file.
    const isTargetProblem = ({ path }: Problem) => path.at(-1) === "targetsFrom" || path.at(-1) === "match";
    // An override of only settings needs no destinations of its own, and the chart's ClusterNotification is in no file.
    const isDestinationsProblem = ({ path }: Problem) => path.join(".") === "spec.destinations";
    const found = notificationProblems
      .filter((it) => !(notification.spec.targetsFrom !== undefined && isTargetProblem(it)))
      .filter((it) => !(overridesOnlySettings(notification) && isDestinationsProblem(it)));
    return [...found, ...findContextConflicts(notification), ...tryTemplates(notification, above)].map((it) => one.locate(it));
  });
}

/** Finds likely mistakes, such as a `when` that compares with a name that never occurs. They are not errors. */
export function checkLikelyMistakes(checked: readonly CheckedNotification[]): readonly CheckFinding[] {
  const { valid, invalid } = splitByValidity(checked);
  const context = { valid, invalid, isComplete: false };
  const conflicts = Map.groupBy(findOverrideConflicts(valid), (it) => it.notification);
  const stages = collectStagesInFiles(valid);
  return checked.flatMap((one) => {
    const notification = getValidNotification(one);
    if (notification === null) return [];
    const warnings = findNotificationWarnings(notification, context);
    const overrideProblems = [
      ...checkDefaultExists(notification, { valid, invalid }).map(addOtherFileHint),
      ...findLostAuth(notification, valid),
      ...(conflicts.get(notification.identity) ?? []).map((it) => it.problem),
    ];
    return [...warnings, ...overrideProblems, ...findUnknownStages(notification, stages)].map(one.locate);
  });
}

/** The default may be in the cluster and in no file, as the chart's is. */
function addOtherFileHint(problem: Problem): Problem {
  return {
    ...problem,
    message: `In these files: ${problem.message} If it is in another file, pass that file too, so that both are checked together.`,
  };
}

function splitByValidity(checked: readonly CheckedNotification[]) {
  return {
    valid: checked.flatMap((it) => getValidNotification(it) ?? []),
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
function findContextConflicts(notification: Notification): readonly Problem[] {
  const anywhere = toStandaloneNotification(withDefaultNamespace(notification, placeholderNamespace));
  const namespace = notification.identity.namespace || placeholderNamespace;
  const { problems } = resolveRules([anywhere]).getRules({ ...placeholderGitRepo, namespace });
  return problems.map((it) => it.problem).filter((it) => it.code === "ContextConflict");
}
