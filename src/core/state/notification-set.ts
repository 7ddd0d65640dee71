import type { NotificationProblem } from "../notification/schema/notification.ts";
import type { ContextOwners } from "../notification/resolving/context-owner.ts";
import { type RuleCache, type RuleResolution, resolveRules } from "../notification/resolving/resolve.ts";
import type { NotificationIdentity } from "../notification/rule.ts";
import type { SpecCandidates, EffectiveSpec } from "../notification/resolving/spec-in-effect.ts";
import type { NotificationWarning } from "./core-effect.ts";

export interface TrackedNotification extends SpecCandidates, EffectiveSpec {
  /** When this process last delivered one of its messages; 0 if never. A stream may be deleted before the next report. */
  lastSentMs: number;
  /** The last report, as JSON; "" before the first. */
  reported: string;
}

/** All Notifications and their rules, which are resolved again when a Notification changes. */
export interface NotificationSet {
  /** By `getNotificationKey`. */
  readonly byKey: Map<string, TrackedNotification>;
  /** The Notifications that have changed since `resolution` was computed, by `getNotificationKey`. */
  readonly edited: Map<string, NotificationIdentity>;
  resolution: RuleResolution;
  readonly ruleCache: RuleCache;
  /** The namespaces in which this process has ever seen a Cluster or a GitRepo. Their status contexts stay reserved. */
  readonly workspaces: Set<string>;
  /** The last labels of the GitRepos that this process saw deleted, by `namespace/name`. They select the last messages' rules. */
  readonly lastLabels: Map<string, Readonly<Record<string, string>>>;
  /** A cache by repository key. An entry is dropped when one of its GitRepos, or a Notification that selects one, changes. */
  readonly contextOwners: Map<string, ContextOwners>;
  /** The conflicts that GitRepos' rules have with each other, by GitRepo uid. */
  readonly conflicts: Map<string, readonly NotificationProblem[]>;
  /**
   * The problems that no Notification shows, by GitRepo uid. `text` identifies the problems that were found last, and `due` has
   * the warnings that are not yet Kubernetes events.
   */
  readonly warnings: Map<string, { readonly text: string; readonly due: NotificationWarning[] }>;
}

export function newNotificationSet(): NotificationSet {
  return {
    byKey: new Map(),
    edited: new Map(),
    resolution: resolveRules([]),
    ruleCache: new Map(),
    workspaces: new Set(),
    lastLabels: new Map(),
    contextOwners: new Map(),
    conflicts: new Map(),
    warnings: new Map(),
  };
}

export function getNotificationKey({ kind, namespace, name }: NotificationIdentity): string {
  return `${kind}/${namespace}/${name}`;
}
