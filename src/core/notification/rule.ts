import type { DestinationConfig } from "../destination/kinds.ts";
import type { LabelSelector } from "../fleet/label-selector.ts";
import type { CelCondition } from "./conditions/condition.ts";
import type { HostAccount } from "../destination/account.ts";
import type { EventType } from "../event-schema/event-types.ts";
import type { Timing } from "../verdict/timing.ts";
import type { EvaluationSettings } from "../verdict/scope.ts";
import type { ErrorSetting } from "../destination/error-policy.ts";
import type { HostPages } from "../destination/pages.ts";

export { eventTypes, type EventType } from "../event-schema/event-types.ts";
export type { Timing } from "../verdict/timing.ts";
export type { CommitStatusConfig } from "../destination/kinds/commit-status.ts";
export type { PullRequestCommentConfig } from "../destination/kinds/pull-request-comment.ts";
export type { SecretReference } from "../fields/secret-reference.ts";
export type { WebhookConfig } from "../destination/kinds/webhook-config.ts";

export type { DestinationConfig };

/** Names a Notification or ClusterNotification (namespace ""). */
export interface NotificationIdentity {
  readonly kind: "Notification" | "ClusterNotification";
  readonly namespace: string;
  readonly name: string;
}

/** A location in a Notification. */
export interface FieldOrigin {
  readonly notification: NotificationIdentity;
  /** As in the YAML: `spec.destinations[0].webhook.url`. */
  readonly path: readonly (string | number)[];
}

/** The conditions under which a cluster belongs to a target. Every field that is set must match. */
export interface ClusterMatch {
  /** `metadata.name` of the Cluster, or its display name. */
  readonly clusterName?: string | undefined;
  /** Name of a ClusterGroup of the Cluster's namespace. */
  readonly clusterGroup?: string | undefined;
  readonly clusterSelector?: LabelSelector | undefined;
}

export interface Target extends EvaluationSettings {
  /** "" for the unnamed target. */
  readonly name: string;
  /** null matches every cluster that no earlier target matches. */
  readonly match: ClusterMatch | null;
  readonly timing: Timing;
}

/** The targets of a Notification, in the order in which clusters are matched. The unnamed target always exists and is last. */
export interface TargetSet {
  /** Equal for sets that partition and evaluate clusters in the same way, so that they can share one evaluation. */
  readonly key: string;
  readonly targets: readonly Target[];
  /**
   * Set if no Notification defines this set. It is derived from the set `configured`: the clusters of the unnamed target go to
   * the target of their stage, if there is one (core/state/stage-resolver.ts).
   */
  readonly configured?: TargetSet;
}

/** One of the Notifications that a rule is made of. */
export interface RuleLevel {
  readonly notification: NotificationIdentity;
  /**
   * What it configures for the rule's destination in the rule's target; absent if nothing. For a ClusterNotification, only the
   * name.
   */
  readonly configured?:
    | {
        readonly name: string;
        readonly events?: readonly string[] | undefined;
        readonly when?: string | undefined;
        readonly webhook?: object | undefined;
      }
    | undefined;
}

/**
 * One destination of one Notification for one target, with all defaults and levels applied. Code after `core/notification` reads
 * only rules, never a Notification.
 */
export interface Rule {
  /**
   * Identifies the rule's streams and comments. It has the default's name, so that overrides can be added and removed. For a
   * destination that an override adds, there may be no object with this identity: `getRuleAuthor` returns the one to show to
   * people.
   */
  readonly notification: NotificationIdentity;
  /** Set if an override applies. The highest level comes first. */
  readonly levels?: readonly RuleLevel[];
  readonly generation: number;
  readonly creationMs: number;
  /** `spec.destinations[].name`. */
  readonly destination: string;
  /** The target's name; "" for the unnamed target. */
  readonly target: string;
  /** All targets of the Notification, including `target`. */
  readonly targets: TargetSet;
  readonly events: ReadonlySet<EventType>;
  /** The condition that an event must meet to be sent; null if there is none. */
  readonly when: CelCondition | null;
  /** Set for a preset: once an app's failure was sent, its resolve is sent too, regardless of `when`. */
  readonly alwaysResolvesAlerts?: true;
  /** Set if the events are a preset's, because the destination lists none. */
  readonly hasPresetEvents?: true;
  /** "skip": a commit is not reported for a GitRepo that it does not change. */
  readonly unchanged: "report" | "skip";
  /** Set if an app fails when its cluster is no longer targeted. Otherwise the app is removed there. */
  readonly untargeted?: "failure";
  /** Set by the destination or its preset. Read it with `getErrorPolicy`. */
  readonly errors?: ErrorSetting | undefined;
  readonly order: "latest" | "every";
  readonly timing: Timing;
  readonly modified: "failure" | "ignore";
  readonly suspended: boolean;
  /** Set if a ClusterNotification alone made the rule, and nothing in the GitRepo's namespace can change or mute it. */
  readonly isFinal?: true;
  /** The tenant's namespace that defined the destination, or changed what it sends. Absent for the platform's destinations. */
  readonly owner?: string;
  /** Set if a tenant chose the URL of the webhook. For a git host, the account has this flag. */
  readonly isTenantUrl?: true;
  /** Set if a tenant's override changed a field that is not open to it. The request is then the tenant's own. */
  readonly inheritsNoSecret?: true;
  /** Set for the history of a tenant's GitRepo that has a full grant for its repository. */
  readonly isGranted?: true;
  /** Where the name of the rule's marks is configured. Absent for a default name. */
  readonly namedAt?: FieldOrigin;
  readonly config: DestinationConfig;
  /** For a pager: the fields that made `config` and `events`, with all levels merged. An open alert keeps them (`AlertedReceiver`). */
  readonly pager?: { readonly events?: readonly string[] | undefined; readonly webhook?: object | undefined };
  /** Set if the rule is no longer in effect, and only resolves what it has opened (core/state/previous-rule.ts). */
  readonly isPrevious?: true;
  /**
   * Set for a previous address whose Secret another address uses now. It gets a request only if the Secret's values have not
   * changed.
   */
  readonly secretsHash?: string | undefined;
  /** The account for requests to the git host; null for Signalman's own account, and for a webhook. */
  readonly account: HostAccount | null;
  /** The web pages of the GitRepo's server. Absent if they are not known, and for a public server. */
  readonly pages?: HostPages;
  /** The board's address. Absent if there is none, or the GitRepo's target has no history. */
  readonly boardUrl?: string;
  /** `SIGNALMAN_NAME`; absent if there is none. */
  readonly installation?: string;
}

/** The Notifications that a rule is made of, the highest level first. */
export function listRuleNotifications({ notification, levels }: Rule): readonly NotificationIdentity[] {
  return levels?.map((it) => it.notification) ?? [notification];
}

/** The highest Notification that has the rule's destination. */
export function getRuleAuthor({ notification, levels }: Rule): NotificationIdentity {
  return levels?.find((it) => it.configured !== undefined)?.notification ?? notification;
}

/** True if the rule sends nothing about the GitRepo: it is suspended, or the GitRepo's annotation mutes it. */
export function isMutedFor(rule: Rule, gitRepo: { readonly suspended: boolean }): boolean {
  return rule.suspended || (gitRepo.suspended && rule.isFinal !== true);
}

/**
 * True if the GitRepo did not exist before the rule's Notification. Kubernetes stores whole seconds, so the two objects of one
 * `kubectl apply` usually have the same time.
 */
export function isCreatedSince(rule: Rule, gitRepo: { readonly creationMs: number }): boolean {
  return gitRepo.creationMs >= rule.creationMs;
}

/** An error in a Notification, with a stable code. `message` names the mistake, the allowed values and the remedy. */
export interface Problem {
  readonly code: string;
  /** As in the YAML: `spec.destinations[0].webhook.url`. */
  readonly path: readonly (string | number)[];
  readonly message: string;
  /** The position inside a text such as a template. Line and column count from 1. */
  readonly at?: { readonly line: number; readonly column: number };
}

/**
 * True if the rule gives each commit the outcome of the apps that it changed (`scope: apps`). Any of the three events can bring
 * such an outcome, so the rule must have all of them.
 */
export function hasAppScope({ config, events }: Pick<Rule, "config" | "events">): boolean {
  return "scope" in config && (["GitRepoDeploying", "GitRepoReady", "GitRepoFailed"] as const).every((it) => events.has(it));
}

/** A cache, because streams compare their rules by identity. */
const orderEveryCache = new WeakMap<Rule, Rule>();

/** The rule with `order: every`, for streams whose messages may not be withdrawn. */
export function withOrderEvery(rule: Rule): Rule {
  const cached = orderEveryCache.get(rule) ?? { ...rule, order: "every" };
  orderEveryCache.set(rule, cached);
  return cached;
}
