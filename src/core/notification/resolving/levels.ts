import { isSameValue } from "../../fleet/same-record.ts";
import type { NotificationIdentity } from "../rule.ts";
import type { InvalidNotification, Notification } from "../schema/notification.ts";
import {
  type Chain,
  getFamilyName,
  findNotificationsByName,
  hasOwnName,
  isClusterWide,
  isVisibleIn,
  toPlaceholderLevel,
} from "./chains.ts";
import { findSelectingNotifications } from "./find-selecting.ts";
import { coversNamespace, type SelectedGitRepo } from "./match.ts";
import { type ExpandedNotification, applyTargetsFrom } from "./targets-from.ts";

/**
 * All Notifications, prepared for merging as levels (see chains.ts): `targetsFrom` is applied, and a default that was never
 * valid remains as a level without destinations.
 */
export class Levels {
  readonly valid: readonly ExpandedNotification[];
  /** All levels that can apply, the ClusterNotifications first. A level stays the same object until it changes. */
  readonly all: readonly Notification[];
  readonly namespaces: ReadonlySet<string>;
  readonly clusterWide: readonly Notification[];
  readonly #byNamespace: ReadonlyMap<string, readonly Notification[]>;
  readonly #invalid: ReadonlySet<Notification>;
  /** The invalid Notifications whose targets are not known. */
  readonly #unreadable: readonly NotificationIdentity[];

  constructor(notifications: readonly Notification[], neverValid: readonly InvalidNotification[]) {
    const invalid = neverValid.filter((it) => !isOverride(toPlaceholderLevel(it), notifications));
    const sources = [...notifications, ...invalid.flatMap((it) => it.stages ?? [])];
    this.valid = notifications.map((it) => applyTargetsFrom(it, sources));
    this.#invalid = new Set(invalid.map((it) => applyTargetsFrom(toPlaceholderLevel(it), sources).notification));
    this.#unreadable = invalid.filter((it) => it.stages === undefined);
    const all = [...this.valid.map((it) => it.notification), ...this.#invalid];
    this.clusterWide = all.filter(isClusterWide);
    const namespaced = all.filter((it) => !isClusterWide(it));
    this.namespaces = new Set(namespaced.map((it) => it.identity.namespace));
    const applying = namespaced.filter((it) => !isDanglingOverride(it, all));
    this.all = [...this.clusterWide, ...applying];
    this.#byNamespace = Map.groupBy(applying, (it) => it.identity.namespace);
  }

  /** The ClusterNotifications, and then the namespace's Notifications. */
  listVisibleIn(namespace: string): readonly Notification[] {
    return [...this.clusterWide, ...(this.#byNamespace.get(namespace) ?? [])];
  }

  findSelecting(gitRepo: SelectedGitRepo): readonly Notification[] {
    return findSelectingNotifications(this.all, gitRepo);
  }

  /**
   * True if the chain's messages wait until a Notification is fixed. An override of an invalid default would send only a part of
   * its request. But a Notification with the name of an invalid ClusterNotification may be complete in itself.
   */
  isBlocked(chain: Chain): boolean {
    return chain.some((it) => this.#invalid.has(it) && (!isClusterWide(it) || chain.some(hasOwnName)));
  }

  /** Whether a level of the stream has its target; "unreadable" if an invalid Notification may have it. */
  hasTarget(stream: StreamScope, gitRepos: readonly SelectedGitRepo[]): boolean | "unreadable" {
    const levels = this.#findStreamLevels(stream, gitRepos);
    if (levels.some(({ spec }) => spec.targets?.some((it) => it.name === stream.target))) return true;
    const names = new Set(levels.flatMap((it) => [it.identity.name, it.spec.targetsFrom]));
    return this.#unreadable.some((it) => names.has(it.name) && isVisibleIn(stream.gitRepoNamespace, it)) ? "unreadable" : false;
  }

  /** True if an invalid Notification may have the stream's destination. */
  hasInvalid(stream: StreamScope, gitRepos: readonly SelectedGitRepo[]): boolean {
    return this.#findStreamLevels(stream, gitRepos).some(
      (it) => this.#invalid.has(it) && it.identity.kind === stream.notification.kind,
    );
  }

  /** The stream's own Notification, and the members of its family that select one of its GitRepos. */
  #findStreamLevels(
    { notification, gitRepoNamespace }: StreamScope,
    gitRepos: readonly SelectedGitRepo[],
  ): readonly Notification[] {
    const own = findNotificationsByName(this.all, gitRepoNamespace, notification.name).filter((it) =>
      isSameValue(it.identity, notification),
    );
    return [...own, ...gitRepos.flatMap((it) => this.findSelecting(it))].filter((it) => getFamilyName(it) === notification.name);
  }
}

interface StreamScope {
  readonly notification: NotificationIdentity;
  readonly gitRepoNamespace: string;
  readonly target: string;
}

/** True if the level sets `spec.overrides`, or has the name of a valid ClusterNotification that covers its namespace. */
function isOverride(level: Notification, valid: readonly Notification[]): boolean {
  const { name, namespace } = level.identity;
  const isDefault = (it: Notification) => isClusterWide(it) && coversNamespace(it, namespace);
  return hasOwnName(level) || findNotificationsByName(valid, namespace, name).some(isDefault);
}

/**
 * True for an override whose default does not exist. It is excluded, because otherwise both would send after a typo in
 * `overrides`.
 */
function isDanglingOverride(level: Notification, all: readonly Notification[]): boolean {
  return hasOwnName(level) && findNotificationsByName(all, level.identity.namespace, getFamilyName(level)).every(hasOwnName);
}
