import type { Notification } from "../notification/schema/notification.ts";
import type { ContextOwners } from "../notification/resolving/context-owner.ts";
import { type Resolution, resolveRules } from "../notification/resolving/resolve.ts";
import type { NotificationIdentity, Problem } from "../notification/rule.ts";
import type { NotificationWarning } from "./core-effect.ts";

export interface KnownNotification {
  readonly identity: NotificationIdentity;
  readonly uid: string;
  readonly generation: number;
  /** null if the Notification is invalid: its last valid form does not keep running silently. */
  readonly notification: Notification | null;
  /** Its stages, which count also while it is invalid. If they cannot be read, they are the last that could. */
  readonly stages: Notification | undefined;
  readonly problems: readonly Problem[];
  /** The last report, as JSON; "" before the first. */
  reported: string;
}

/** All Notifications and their rules, which are resolved again when a Notification changes. */
export interface NotificationSet {
  /** By `keyOf`. */
  readonly known: Map<string, KnownNotification>;
  resolution: Resolution;
  /** The namespaces in which this process has seen a Cluster or a GitRepo. They keep their contexts when those are gone. */
  readonly workspaces: Set<string>;
  /** A cache by repository key. An entry is dropped when one of its GitRepos, or any Notification, changes. */
  readonly contextOwners: Map<string, ContextOwners>;
  /** The conflicts that GitRepos' rules have with each other, by GitRepo uid. */
  readonly conflicts: Map<string, readonly { notification: NotificationIdentity; problem: Problem }[]>;
  /** The problems that no Notification shows, by GitRepo uid: as they were last found, and those that are not yet events. */
  readonly warnings: Map<string, { readonly text: string; readonly due: NotificationWarning[] }>;
}

export function newNotificationSet(): NotificationSet {
  return {
    known: new Map(),
    resolution: resolveRules([]),
    workspaces: new Set(),
    contextOwners: new Map(),
    conflicts: new Map(),
    warnings: new Map(),
  };
}

export function keyOf({ kind, namespace, name }: NotificationIdentity): string {
  return `${kind}/${namespace}/${name}`;
}
