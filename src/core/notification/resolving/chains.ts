import type { NotificationIdentity } from "../rule.ts";
import type { InvalidNotification, Notification } from "../schema/notification.ts";
import type { LevelSpec } from "../schema/target-spec.ts";
import { coversNamespace, selectsAllGitRepos } from "./match.ts";
import { formatNotificationName } from "./context-conflicts.ts";
import { createIndex, memoize } from "./lookup.ts";

// Only this file decides which Notification overrides which. A **family** is a default with all its overrides, and has the
// default's name. The default is the ClusterNotification of that name. Where none applies, it is the Notification of that name.
// A **level** is one Notification of a chain. The default is the highest level, and a lower level overrides those above it.

/** The Notifications that are merged into rules: the default, the workspace's override, and one for some GitRepos. Never empty. */
export type Chain = readonly Notification[];

/** The members of a family that apply in one namespace. In each list of overrides, the first wins. */
export interface Family {
  readonly name: string;
  /** Empty if the default does not apply. */
  readonly top: readonly Notification[];
  /** The overrides for the whole workspace. */
  readonly wide: readonly Notification[];
  /** The overrides for some GitRepos. */
  readonly narrow: readonly Notification[];
}

export function getFamilyName({ identity, spec }: Notification): string {
  return ("overrides" in spec ? spec.overrides : undefined) ?? identity.name;
}

/** True for an override that names its default in `spec.overrides`, and has another name itself. */
export function hasOwnName(notification: Notification): boolean {
  return getFamilyName(notification) !== notification.identity.name;
}

export function isClusterWide({ identity }: Notification): boolean {
  return identity.kind === "ClusterNotification";
}

export function isVisibleIn(namespace: string, identity: NotificationIdentity): boolean {
  return identity.kind === "ClusterNotification" || identity.namespace === namespace;
}

/** The prefix of a Notification's keys in an index. */
export function getScopePrefix({ kind, namespace }: NotificationIdentity): string {
  return kind === "ClusterNotification" ? "*/" : `${namespace}/`;
}

/** The scopes that are visible in a namespace. */
export function listVisibleScopes(namespace: string): readonly string[] {
  return ["*/", `${namespace}/`];
}

/** Indexes each Notification by name. A default is also under "default", and a workspace's override under its family's name. */
const findByRole = createIndex<Notification>((it) => {
  const scope = getScopePrefix(it.identity);
  const nameKey = `${scope}name/${it.identity.name}`;
  if (!hasOwnName(it)) return [nameKey, `${scope}default`];
  return selectsAllGitRepos(it) ? [nameKey, `${scope}name/${getFamilyName(it)}`] : [nameKey];
});

/** What a name can refer to in a namespace: the Notifications of that name, and their overrides for the whole workspace. */
export function findNotificationsByName(all: readonly Notification[], namespace: string, name: string): readonly Notification[] {
  const keys = listVisibleScopes(namespace).map((it) => `${it}name/${name}`);
  return findByRole(all, keys);
}

/** The Notifications that can be overridden in a namespace. */
export function findDefaultNotifications(all: readonly Notification[], namespace: string): readonly Notification[] {
  const keys = listVisibleScopes(namespace).map((it) => `${it}default`);
  return findByRole(all, keys);
}

/** Sorts ClusterNotifications and the Notifications of one namespace into families, in the order of their first members. */
export function groupIntoFamilies(notifications: readonly Notification[]): readonly Family[] {
  return [...Map.groupBy(notifications, getFamilyName)].map(([name, members]) => buildFamily(name, members));
}

function buildFamily(name: string, given: readonly Notification[]): Family {
  const members = dedupeNotifications(given);
  const top = members.find(isClusterWide) ?? members.find((it) => !hasOwnName(it));
  const overrides = members.filter((it) => it !== top).sort(compareOverrides);
  const { wide = [], narrow = [] } = Object.groupBy(overrides, (it) => (selectsAllGitRepos(it) ? "wide" : "narrow"));
  return { name, top: top === undefined ? [] : [top], wide, narrow };
}

/** Two files may have the same Notification, for two clusters. The last one counts, as for `kubectl apply`. */
export function dedupeNotifications(notifications: readonly Notification[]): readonly Notification[] {
  return [...new Map(notifications.map((it) => [formatNotificationName(it.identity), it])).values()];
}

/**
 * The override with the default's name wins, and then alphabetical order decides. Age would differ in files, in the cluster and
 * after a restore.
 */
function compareOverrides(one: Notification, other: Notification): number {
  return Number(hasOwnName(one)) - Number(hasOwnName(other)) || (one.identity.name < other.identity.name ? -1 : 1);
}

/** The chain in effect for a GitRepo that all members select. */
export function getWinningChain({ top, wide, narrow }: Family): Chain {
  return [...top, ...wide.slice(0, 1), ...narrow.slice(0, 1)];
}

/** The chain in effect for a subject that belongs to no GitRepo, such as a cluster. */
export function getWorkspaceChain(family: Family): Chain {
  return getWinningChain({ ...family, narrow: [] });
}

/** For each override, the chain that ends with it. */
export function listOverrideChains(family: Family): readonly Chain[] {
  return [...family.narrow.map((it) => [...getWorkspaceChain(family), it]), ...family.wide.map((it) => [...family.top, it])];
}

/** The levels that a Notification builds on, the highest first, whichever GitRepos they select. */
export function findLevelsAbove(own: Notification, all: readonly Notification[]): readonly Notification[] {
  if (isClusterWide(own)) return [];
  const name = getFamilyName(own);
  const { namespace } = own.identity;
  const others = findNotificationsByName(all, namespace, name).filter(
    (it) => getFamilyName(it) === name && it.identity !== own.identity,
  );
  // The namespace's own default takes priority over a ClusterNotification that is for other namespaces.
  const hasLocalDefault = others.some((it) => !isClusterWide(it) && !hasOwnName(it)) && hasOwnName(own);
  const applying = others.filter((it) => !hasLocalDefault || !isClusterWide(it) || coversNamespace(it, namespace));
  const family = buildFamily(name, [...applying.filter((it) => !hasOwnName(it) || selectsAllGitRepos(it)), own]);
  if (family.top.includes(own)) return [];
  return selectsAllGitRepos(own) ? family.top : getWorkspaceChain(family);
}

const levelOnce = memoize<Notification>();

/** An invalid Notification as a level without destinations. */
export function toPlaceholderLevel(invalid: InvalidNotification): Notification {
  const { stages, selection: spec = {}, kind, namespace, name } = invalid;
  return stages ?? levelOnce([invalid], () => ({ identity: { kind, namespace, name }, generation: 0, creationMs: 0, spec }));
}

export function listSpecs(levels: readonly Notification[]): readonly LevelSpec[] {
  return levels.map((it) => it.spec);
}
