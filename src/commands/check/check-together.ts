import type { Notification } from "../../core/notification/schema/notification.ts";
import type { Problem } from "../../core/notification/rule.ts";
import { resolveRules } from "../../core/notification/resolving/resolve.ts";
import { doubtsOf } from "../../core/notification/resolving/doubts.ts";
import { type CheckedNotification, type Finding, validOf } from "./check-source.ts";
import { tryTemplates } from "./try-templates.ts";
import { anyGitRepo, unknownNamespace, withNamespace, withoutSelection } from "./placed-anywhere.ts";
import { stagesInFiles, unknownStagesOf } from "../../core/notification/resolving/unknown-stages.ts";

/**
 * Finds the problems that depend on all files:
 * - a destination lacks a field, and no ClusterNotification of the same name provides it
 * - a template does not render for one of the destination's events
 *
 * A Notification is skipped if the ClusterNotification of the same name is invalid.
 */
export function checkTogether(checked: readonly CheckedNotification[]): readonly Finding[] {
  const upper = checked.flatMap((it) => validOf(it) ?? []).filter((it) => it.identity.kind === "ClusterNotification");
  const broken = new Set(
    checked.flatMap(({ parsed }) =>
      parsed.kind === "invalid" && parsed.identity.kind === "ClusterNotification" ? [parsed.identity.name] : [],
    ),
  );
  return checked.flatMap((one) => {
    const notification = validOf(one);
    if (notification === null) return [];
    const isCluster = notification.identity.kind === "ClusterNotification";
    if (!isCluster && broken.has(notification.identity.name)) return [];
    const { problems } = resolveRules(isCluster ? [notification] : [...upper, notification]);
    const ofNotification = problems.filter((it) => it.notification === notification.identity).map(({ problem }) => problem);
    // The Notification that has the targets need not be in any file.
    const isOfTargets = ({ path }: Problem) => path.at(-1) === "targetsFrom" || path.at(-1) === "match";
    const own = ofNotification.filter((it) => notification.spec.targetsFrom === undefined || !isOfTargets(it));
    const above = isCluster ? null : (upper.find((it) => it.identity.name === notification.identity.name) ?? null);
    // Such an override has nothing to check above it, and the chart's ClusterNotification is in no file.
    const found = overridesOnlySettings(notification) ? own.filter((it) => it.path.join(".") !== "spec.destinations") : own;
    return [...found, ...ownConflicts(notification), ...tryTemplates(notification, above)].map((it) => one.place(it));
  });
}

/** Finds likely mistakes, such as a name that a `when` waits for in vain. They are no errors. */
export function checkDoubts(checked: readonly CheckedNotification[]): readonly Finding[] {
  const valid = checked.flatMap((it) => validOf(it) ?? []);
  const invalid = checked.flatMap(({ parsed }) => (parsed.kind === "invalid" ? parsed.identity : []));
  const stages = stagesInFiles(valid);
  return checked.flatMap((one) => {
    const notification = validOf(one);
    if (notification === null) return [];
    const doubts = doubtsOf(notification, { valid, invalid, isComplete: false });
    return [...doubts, ...unknownStagesOf(notification, stages)].map(one.place);
  });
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
  const anywhere = withoutSelection(withNamespace(notification, unknownNamespace));
  const namespace = notification.identity.namespace || unknownNamespace;
  const { problems } = resolveRules([anywhere]).rulesOf({ ...anyGitRepo, namespace });
  return problems.map((it) => it.problem).filter((it) => it.code === "ContextConflict");
}
