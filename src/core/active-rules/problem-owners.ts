import type { StreamState } from "../delivery/stream/stream.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { nameOf } from "../notification/resolving/context-conflicts.ts";
import { finalNamesOf } from "../notification/resolving/final-destinations.ts";
import { compileMatcher } from "../notification/resolving/match.ts";
import { destinationsIn } from "../notification/resolving/target-set.ts";
import { isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import type { NotificationIdentity } from "../notification/rule.ts";
import type { NotificationProblem } from "../notification/schema/notification.ts";
import type { CoreEffect } from "../state/core-effect.ts";
import type { CoreState } from "../state/core-state.ts";
import { keyOf } from "../state/notification-set.ts";

/**
 * Chooses the object that shows each problem of a GitRepo's rules. A ClusterNotification is shared by all namespaces, and a
 * tenant may not be able to read it. So a tenant's problem is shown on the tenant's Notification of the same name. Without such a
 * Notification, the problem becomes a Warning event of the GitRepo: once for each commit, because events expire.
 */
export function placeProblems(
  state: CoreState,
  gitRepo: GitRepoRecord,
  problems: readonly NotificationProblem[],
): readonly NotificationProblem[] {
  const { known, warnings } = state.notifications;
  const { uid, namespace, name, commit } = gitRepo;
  if (isPlatformNamespace(namespace)) return problems;
  const isUnshown = ({ notification }: NotificationProblem) =>
    notification.kind === "ClusterNotification" && !known.has(keyOf(overrideOf(notification, namespace)));
  const unshown = problems.filter(isUnshown).map(({ notification, problem }) => {
    const message = `${nameOf(notification)}: ${problem.message} [${problem.code}]`;
    return { notification, gitRepo: { namespace, name }, uid, code: "NotReported", message } as const;
  });
  const text = unshown.length === 0 ? "" : JSON.stringify([commit, unshown]);
  if (text === "") warnings.delete(uid);
  else if (text !== warnings.get(uid)?.text) {
    warnings.set(uid, { text, due: unshown });
    state.isReportDue = true;
  }
  return problems.filter((it) => !isUnshown(it)).map((it) => ({ ...it, notification: overrideOf(it.notification, namespace) }));
}

/** Takes the warnings that `placeProblems` has left for GitRepos. */
export function warnGitRepos({ notifications, inventory }: CoreState): CoreEffect[] {
  return [...notifications.warnings].flatMap(([uid, waiting]) => {
    if (inventory.view(uid) !== null) return waiting.due.splice(0).map((warning): CoreEffect => ({ kind: "warn", warning }));
    notifications.warnings.delete(uid);
    return [];
  });
}

/**
 * The Notification whose status shows a stream. That is the tenant's override if it has changed the request (`inheritsNoSecret`),
 * or if its `when` has failed. Other failures are shown on the ClusterNotification, because their text can quote the platform's
 * receiver.
 */
export function shownBy(
  state: CoreState,
  { identity, rule, conditionError }: Pick<StreamState, "identity" | "conditionError"> & Partial<Pick<StreamState, "rule">>,
): NotificationIdentity {
  const isTenants = rule?.inheritsNoSecret === true || (conditionError !== "" && hasWhenOfTenant(state, identity));
  return isTenants ? overrideOf(identity.notification, identity.gitRepoNamespace) : identity.notification;
}

/** The streams that a ClusterNotification shows, by the key of the Notification that overrides it for their GitRepo. */
export function overriddenStreams(
  state: CoreState,
  streams: readonly StreamState[],
): ReadonlyMap<string, readonly StreamState[]> {
  const inherited = streams.filter((it) => it.rule?.isFinal !== true && shownBy(state, it).kind === "ClusterNotification");
  const byOverride = Map.groupBy(inherited, ({ identity }) =>
    keyOf(overrideOf(identity.notification, identity.gitRepoNamespace)),
  );
  return new Map(
    [...byOverride].flatMap(([key, candidates]) => {
      const override = state.notifications.known.get(key)?.notification ?? null;
      if (override === null) return [];
      const selects = compileMatcher(override);
      // The stream of a cluster or of a group has no GitRepo to select.
      const isSelected = ({ gitRepoUid }: StreamState) => {
        const view = state.inventory.view(gitRepoUid);
        return view === null || selects(view.gitRepo);
      };
      return [[key, candidates.filter(isSelected)] as const];
    }),
  );
}

function hasWhenOfTenant({ notifications: { known } }: CoreState, identity: StreamState["identity"]): boolean {
  const { notification, gitRepoNamespace: namespace, destination, target } = identity;
  const specOf = (it: NotificationIdentity) => known.get(keyOf(it))?.notification?.spec ?? null;
  if (isPlatformNamespace(namespace) || finalNamesOf(specOf(notification)).has(destination)) return false;
  return destinationsIn(specOf(overrideOf(notification, namespace)), target).some(
    (it) => it.name === destination && it.when !== undefined,
  );
}

function overrideOf({ name }: NotificationIdentity, namespace: string): NotificationIdentity {
  return { kind: "Notification", namespace, name };
}
