import { findClosestMatch } from "../../text/suggest.ts";
import type { NotificationIdentity, Problem } from "../rule.ts";
import type { Notification, NotificationProblem } from "../schema/notification.ts";
import {
  type Family,
  getFamilyName,
  findDefaultNotifications,
  findNotificationsByName,
  hasOwnName,
  isClusterWide,
  isVisibleIn,
} from "./chains.ts";
import { formatNotificationName } from "./context-conflicts.ts";
import { findFinalOverrideProblems } from "./final-destinations.ts";
import { createIndex } from "./lookup.ts";
import { coversNamespace } from "./match.ts";
import type { WarningContext } from "./unknown-targets.ts";

const findByName = createIndex<NotificationIdentity>((it) => [it.name]);

/** The problem of a Notification whose `spec.overrides` names no valid default. */
export function checkDefaultExists(
  own: Notification,
  { valid, invalid }: { valid: readonly Notification[]; invalid: readonly NotificationIdentity[] },
): readonly Problem[] {
  if (!hasOwnName(own)) return [];
  const name = getFamilyName(own);
  const { namespace } = own.identity;
  const visible = findNotificationsByName(valid, namespace, name);
  const defaults = visible.filter((it) => !hasOwnName(it));
  const problem = (message: string) => [{ code: "NothingToOverride", path: ["spec", "overrides"], message }];
  const broken = findByName(invalid, [name]).filter((it) => isVisibleIn(namespace, it));
  // An invalid ClusterNotification would be the default, even if a valid Notification has the same name.
  const hasBrokenClusterDefault = broken.some((it) => it.kind !== "Notification");
  if (defaults.some((it) => it.identity.name === name) && !hasBrokenClusterDefault) return [];
  if (broken.length > 0)
    return problem(`"${name}" is invalid, so this override is not in effect. See the status of that object for the error.`);
  const override = visible.find((it) => it.identity.name === name);
  if (override !== undefined) return problem(`"${name}" is itself an override. Set overrides: ${getFamilyName(override)}.`);
  // The names of ClusterNotifications that are for other namespaces must not be disclosed to a tenant.
  const known = findDefaultNotifications(valid, namespace).filter((it) => coversNamespace(it, namespace));
  const suggestion = findClosestMatch(name, known.map(getFamilyName));
  const remedy = suggestion === null ? "Specify an existing name, or remove overrides." : `Did you mean "${suggestion}"?`;
  return problem(`There is no ClusterNotification, or Notification in this namespace, named "${name}". ${remedy}`);
}

/** The warning for a Notification whose `spec.overrides` is its own name. It works as a default, so it stays in effect. */
export function findSelfReference(own: Notification, { valid, invalid, isComplete }: WarningContext): readonly Problem[] {
  const { name, namespace } = own.identity;
  if (!("overrides" in own.spec) || own.spec.overrides !== name) return [];
  const named = [...findNotificationsByName(valid, namespace, name).map((it) => it.identity), ...findByName(invalid, [name])];
  if (named.some((it) => it.kind === "ClusterNotification")) return [];
  const message =
    `"${name}" is this Notification's own name, and no ClusterNotification${isComplete ? "" : " in these files"} has that name. ` +
    "It overrides nothing, and its messages are sent in addition to those of other Notifications. Specify the object to override, or remove overrides.";
  return [{ code: "NothingToOverride", path: ["spec", "overrides"], message }];
}

/** The problems of a family whose members all select the GitRepo. */
export function findFamilyProblems(
  { top, wide, narrow }: Family,
  gitRepo: { namespace: string; name: string },
): readonly NotificationProblem[] {
  return [
    ...findOverrideConflicts(wide, "all GitRepos"),
    ...findOverrideConflicts(narrow, `GitRepo ${gitRepo.namespace}/${gitRepo.name}`),
    ...top.filter(isClusterWide).flatMap((upper) => [...wide, ...narrow].flatMap((it) => findFinalOverrideProblems(upper, it))),
  ];
}

/** A conflict is reported on both sides. For the winner it is only a warning, because all its messages are sent. */
function findOverrideConflicts([winner, ...losers]: readonly Notification[], selected: string): readonly NotificationProblem[] {
  if (winner === undefined) return [];
  const reason = hasOwnName(winner)
    ? "its name is first in alphabetical order"
    : "it has the same name as the object that it overrides";
  return losers.flatMap(({ identity: loser }): NotificationProblem[] => {
    const message =
      `${formatNotificationName(winner.identity)} and ${formatNotificationName(loser)} both override "${getFamilyName(winner)}" for ${selected}. ` +
      `"${winner.identity.name}" applies, because ${reason}. Change gitRepos in one of them, or delete one.`;
    const problem = { code: "OverrideConflict", path: ["spec", "gitRepos"], message };
    return [
      { notification: loser, problem },
      { notification: winner.identity, problem, isWarning: true },
    ];
  });
}
