import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { formatNotificationName } from "../notification/resolving/context-conflicts.ts";
import { groupIntoFamilies, getWinningChain } from "../notification/resolving/chains.ts";
import { createIndex } from "../notification/resolving/lookup.ts";
import { isRuleForStream } from "../state/rule-for-deleted-git-repo.ts";
import { isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import { type NotificationIdentity, type Rule, getRuleAuthor } from "../notification/rule.ts";
import type { NotificationProblem } from "../notification/schema/notification.ts";
import type { CoreEffect } from "../state/core-effect.ts";
import type { CoreState } from "../state/core-state.ts";
import { getNotificationKey } from "../state/notification-set.ts";

/**
 * Chooses the object that shows each problem of a GitRepo's rules. A ClusterNotification is shared by all namespaces, and a
 * tenant may not be able to read it. So a tenant's problem is shown on the tenant's override. Without an
 * override, the problem becomes a Warning event of the GitRepo: once for each commit, because events expire.
 */
export function routeProblems(
  state: CoreState,
  gitRepo: GitRepoRecord,
  problems: readonly NotificationProblem[],
): readonly NotificationProblem[] {
  const { byKey, warnings } = state.notifications;
  const { uid, namespace, name, commit } = gitRepo;
  if (isPlatformNamespace(namespace)) return problems;
  const isUnshown = ({ notification }: NotificationProblem) =>
    notification.kind === "ClusterNotification" &&
    !byKey.has(getNotificationKey(findLowestOverride(state, notification, gitRepo)));
  const unshown = problems.filter(isUnshown).map(({ notification, problem }) => {
    const message = `${formatNotificationName(notification)}: ${problem.message} [${problem.code}]`;
    return { notification, gitRepo: { namespace, name }, uid, code: "NotReported", message } as const;
  });
  const text = unshown.length === 0 ? "" : JSON.stringify([commit, unshown]);
  if (text === "") warnings.delete(uid);
  else if (text !== warnings.get(uid)?.text) {
    warnings.set(uid, { text, due: unshown });
    state.isReportDue = true;
  }
  return problems
    .filter((it) => !isUnshown(it))
    .map((it) => ({ ...it, notification: findLowestOverride(state, it.notification, gitRepo) }));
}

/** Takes the warnings that `routeProblems` has queued for GitRepos. */
export function takeGitRepoWarnings({ notifications, inventory }: CoreState): CoreEffect[] {
  return [...notifications.warnings].flatMap(([uid, waiting]) => {
    if (inventory.view(uid) !== null) return waiting.due.splice(0).map((warning): CoreEffect => ({ kind: "warn", warning }));
    notifications.warnings.delete(uid);
    return [];
  });
}

/** The lowest override of a ClusterNotification for the GitRepo, or else the namespace's Notification of the same name. */
export function findLowestOverride(
  state: CoreState,
  notification: NotificationIdentity,
  gitRepo: GitRepoRecord,
): NotificationIdentity {
  const { kind, name } = notification;
  if (kind === "Notification") return notification;
  const family = groupIntoFamilies(state.notifications.resolution.levels.findSelecting(gitRepo)).find((it) => it.name === name);
  const lowest = family && getWinningChain(family).at(-1)?.identity;
  return lowest?.kind === "Notification" ? lowest : { kind: "Notification", namespace: gitRepo.namespace, name };
}

type ShownStream = Pick<StreamState, "identity" | "rule" | "conditionError">;

/**
 * The Notifications whose statuses show a stream's errors: the one that defines the destination, and the override that configured
 * what failed. But a tenant and the platform never both see an error. The tenant sees it if it has changed the request
 * (`inheritsNoSecret`), or if its `when` has failed. Any other error text can quote the platform's receiver.
 */
export function listShowingNotifications({ identity, rule, conditionError }: ShownStream): readonly NotificationIdentity[] {
  // A rule has `levels` (the default and its overrides, in order) only if an override applies to it.
  if (rule?.levels === undefined) return [identity.notification];
  const author = getRuleAuthor(rule);
  const overrides = rule.levels.filter((it) => it.notification.kind === "Notification" && it.notification !== author);
  const withFailedFilter = overrides.findLast((it) => conditionError !== "" && it.configured?.when !== undefined);
  const override = (withFailedFilter ?? overrides.findLast((it) => it.configured !== undefined))?.notification;
  // No override changes this destination.
  if (override === undefined) return [author];
  const haveSameOwner = author.kind === "Notification" || isPlatformNamespace(identity.gitRepoNamespace);
  if (haveSameOwner) return [author, override];
  // A tenant overrides the platform's ClusterNotification.
  const isTenantsError = rule.inheritsNoSecret === true || withFailedFilter !== undefined;
  return [isTenantsError ? override : author];
}

/** The Notifications whose statuses count a stream: those that show its errors, and each override that applies to it. */
export function listCountingNotifications(state: CoreState, stream: StreamState): readonly NotificationIdentity[] {
  const levels = getEffectiveRule(state, stream)?.levels ?? [];
  return [...listShowingNotifications(stream), ...levels.map((it) => it.notification).filter((it) => it.kind === "Notification")];
}

/** A muted or otherwise orphaned stream still has its last active rule, so its current rule is looked up. */
function getEffectiveRule(
  { inventory, notifications }: CoreState,
  { orphanedFor, gitRepoUid, identity, rule }: StreamState,
): Rule | null {
  const view = orphanedFor === "" ? null : inventory.view(gitRepoUid);
  return (view && notifications.resolution.getRules(view.gitRepo).rules.find((it) => isRuleForStream(it, identity))) ?? rule;
}

/** Groups items by the keys of their Notifications. */
export function indexByNotification<Item>(
  items: readonly Item[],
  getNotifications: (item: Item) => readonly NotificationIdentity[],
): (notification: NotificationIdentity) => readonly Item[] {
  const find = createIndex((it: Item) => getNotifications(it).map(getNotificationKey));
  return (notification) => find(items, [getNotificationKey(notification)]);
}
