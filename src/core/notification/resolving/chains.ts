import type { NotificationIdentity } from "../rule.ts";
import type { InvalidNotification, Notification } from "../schema/notification.ts";
import type { WrittenSpec } from "../schema/written-target.ts";
import { coversNamespace, selectsAll } from "./match.ts";
import { nameOf } from "./context-conflicts.ts";
import { indexBy, memoize } from "./lookup.ts";

// This file alone says which Notification overrides which. A **family** is a default with all its overrides, and has the default's
// name. The default is the ClusterNotification of that name. Where none applies, it is the Notification of that name.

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

export function familyNameOf({ identity, spec }: Notification): string {
  return ("overrides" in spec ? spec.overrides : undefined) ?? identity.name;
}

/** True for an override that names its default in `spec.overrides`, and has another name itself. */
export function hasOwnName(notification: Notification): boolean {
  return familyNameOf(notification) !== notification.identity.name;
}

export function isClusterWide({ identity }: Notification): boolean {
  return identity.kind === "ClusterNotification";
}

export function isVisibleIn(namespace: string, identity: NotificationIdentity): boolean {
  return identity.kind === "ClusterNotification" || identity.namespace === namespace;
}

/** The prefix of a Notification's keys in an index. */
export function scopeOf({ kind, namespace }: NotificationIdentity): string {
  return kind === "ClusterNotification" ? "*/" : `${namespace}/`;
}

/** The scopes that are visible in a namespace. */
export function scopesFor(namespace: string): readonly string[] {
  return ["*/", `${namespace}/`];
}

const findByRole = indexBy<Notification>((it) => {
  const [scope, family] = [scopeOf(it.identity), familyNameOf(it)];
  const role = hasOwnName(it) ? (selectsAll(it) ? [`${scope}name/${family}`] : []) : [`${scope}default`];
  return [`${scope}name/${it.identity.name}`, ...role];
});

/** What a name can refer to in a namespace: the Notifications of that name, and their overrides for the whole workspace. */
export function findNamed(all: readonly Notification[], namespace: string, name: string): readonly Notification[] {
  const keys = scopesFor(namespace).map((it) => `${it}name/${name}`);
  return findByRole(all, keys);
}

/** The Notifications that can be overridden in a namespace. */
export function findDefaults(all: readonly Notification[], namespace: string): readonly Notification[] {
  const keys = scopesFor(namespace).map((it) => `${it}default`);
  return findByRole(all, keys);
}

/** Sorts ClusterNotifications and the Notifications of one namespace into families, in the order of their first members. */
export function familiesOf(notifications: readonly Notification[]): readonly Family[] {
  return [...Map.groupBy(notifications, familyNameOf)].map(([name, members]) => familyOf(name, members));
}

function familyOf(name: string, given: readonly Notification[]): Family {
  const members = withoutTwins(given);
  const top = members.find(isClusterWide) ?? members.find((it) => !hasOwnName(it));
  const overrides = members.filter((it) => it !== top).sort(byPriority);
  const { wide = [], narrow = [] } = Object.groupBy(overrides, (it) => (selectsAll(it) ? "wide" : "narrow"));
  return { name, top: top === undefined ? [] : [top], wide, narrow };
}

/** Two files may have the same Notification, for two clusters. The last one counts, as for `kubectl apply`. */
export function withoutTwins(notifications: readonly Notification[]): readonly Notification[] {
  return [...new Map(notifications.map((it) => [nameOf(it.identity), it])).values()];
}

/** The default's own name wins, and then the alphabet. Age would differ in files, in the cluster and after a restore. */
function byPriority(one: Notification, other: Notification): number {
  return Number(hasOwnName(one)) - Number(hasOwnName(other)) || (one.identity.name < other.identity.name ? -1 : 1);
}

/** The chain in force for a GitRepo that all members select. */
export function winningChain({ top, wide, narrow }: Family): Chain {
  return [...top, ...wide.slice(0, 1), ...narrow.slice(0, 1)];
}

/** The chain in force for what belongs to no GitRepo, such as a cluster. */
export function workspaceChain(family: Family): Chain {
  return winningChain({ ...family, narrow: [] });
}

/** For each override, the chain that ends with it. */
export function overrideChains(family: Family): readonly Chain[] {
  return [...family.narrow.map((it) => [...workspaceChain(family), it]), ...family.wide.map((it) => [...family.top, it])];
}

/** The levels that a Notification builds on, the highest first, whichever GitRepos they select. */
export function levelsAbove(own: Notification, all: readonly Notification[]): readonly Notification[] {
  if (isClusterWide(own)) return [];
  const [name, { namespace }] = [familyNameOf(own), own.identity];
  const others = findNamed(all, namespace, name).filter((it) => familyNameOf(it) === name && it.identity !== own.identity);
  // A ClusterNotification for other namespaces gives way to the namespace's own default.
  const hasLocalDefault = others.some((it) => !isClusterWide(it) && !hasOwnName(it)) && hasOwnName(own);
  const applying = others.filter((it) => !hasLocalDefault || !isClusterWide(it) || coversNamespace(it, namespace));
  const family = familyOf(name, [...applying.filter((it) => !hasOwnName(it) || selectsAll(it)), own]);
  if (family.top.includes(own)) return [];
  return selectsAll(own) ? family.top : workspaceChain(family);
}

const levelOnce = memoize<Notification>();

/** An invalid Notification as a level without destinations. */
export function levelOfInvalid(invalid: InvalidNotification): Notification {
  const { stages, selection: spec = {}, kind, namespace, name } = invalid;
  return stages ?? levelOnce([invalid], () => ({ identity: { kind, namespace, name }, generation: 0, creationMs: 0, spec }));
}

export function specsOf(levels: readonly Notification[]): readonly WrittenSpec[] {
  return levels.map((it) => it.spec);
}
