import { type AlertedReceiver, buildAlertedReceiver } from "../delivery/stream/alerted-receivers.ts";
import { isAlertCleanupStream } from "../delivery/stream/cleanup-identity.ts";
import type { StreamState } from "../delivery/stream/stream.ts";
import { isWebhook } from "../destination/kinds.ts";
import { isPager } from "../destination/receiver.ts";
import { toObject } from "../fleet/raw-value.ts";
import type { SelectedGitRepo } from "../notification/resolving/match.ts";
import { isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import type { Rule } from "../notification/rule.ts";
import type { Notification } from "../notification/schema/notification.ts";
import { parseNotification } from "../notification/schema/parse-notification.ts";
import { apiVersion } from "../notification/schema/schema.ts";
import type { CoreState } from "./core-state.ts";
import { getNotificationKey } from "./notification-set.ts";
import { isRuleForStream } from "./rule-for-deleted-git-repo.ts";

// Rebuilds the rule with which a receiver gets the recovery from a failure, after the configuration has changed. For example, an
// override pages a team and is then deleted, but that team's alert must still be resolved. The stream stores the overrides and
// the pager's fields for this (`AlertedReceiver`). A level is one Notification in the chain of a default and its overrides.
//
// A tenant that may write its Deliveries could forge what is stored there. So the stored data is parsed as a Notification of the
// tenant's namespace, and gets no more privileges than one.

/**
 * The rule with which this process has paged. It also covers a ClusterNotification in a tenant's namespace, whose fields are not
 * stored.
 */
const pagingRules = new WeakMap<AlertedReceiver, Rule>();

/** The record of the receiver that has just received the stream's failure. */
export function describeReceiver({ identity, thread }: StreamState, rule: Rule, secretsHash?: string): AlertedReceiver {
  const named = buildAlertedReceiver(rule, identity);
  const receiver = { ...named, thread: thread ?? undefined, secretsHash: named.pager && secretsHash };
  if (isPager(rule.config)) pagingRules.set(receiver, rule);
  return receiver;
}

export function withSecretsHash(receiver: AlertedReceiver, secretsHash: string | undefined): AlertedReceiver {
  const copy = { ...receiver, secretsHash };
  const rule = pagingRules.get(receiver);
  if (rule !== undefined) pagingRules.set(copy, rule);
  return copy;
}

/**
 * The rule for resolving the failure of a stream that has no rule in effect. A pager takes precedence. The other receivers get a
 * copy of the message (`core/active-rules/previous-receivers.ts`).
 */
export function findResolveRule(state: CoreState, stream: StreamState): Rule | undefined {
  const rules = (stream.alerted ?? []).flatMap((it) => rebuildPreviousRule(state, stream, it) ?? []);
  return rules.findLast((it) => isPager(it.config)) ?? rules.at(-1);
}

/**
 * The rule for one receiver; undefined if it cannot be rebuilt. A pager keeps the configuration that opened its alert. Targets,
 * timing and suspension come from the current default with the stored overrides, if that still gives a rule.
 */
export function rebuildPreviousRule(state: CoreState, stream: StreamState, receiver: AlertedReceiver): Rule | undefined {
  const { notification, gitRepoNamespace } = stream.identity;
  const current = applyStoredOverrides(state, stream, receiver);
  const pagerRule = pagingRules.get(receiver) ?? parsePager(state, stream, receiver);
  const rule = pagerRule ?? current;
  if (rule === undefined || !isWebhook(rule.config)) return undefined;
  const namedLevel = state.notifications.resolution.levels
    .listVisibleIn(gitRepoNamespace)
    .find((it) => it.identity.name === notification.name);
  // The rule of a deleted Notification counts as suspended.
  const suspended = namedLevel === undefined || (current?.suspended ?? namedLevel.spec.suspend === true);
  const { targets, target, timing } = current ?? rule;
  const secretsHash = isAlertCleanupStream(stream.identity) ? receiver.secretsHash : undefined;
  return { ...rule, secretsHash, notification, targets, target, timing, suspended, order: "every", isPrevious: true };
}

/** Applies the stored overrides to the current default. */
function applyStoredOverrides(state: CoreState, stream: StreamState, receiver: AlertedReceiver): Rule | undefined {
  const { resolution } = state.notifications;
  const { identity, queue } = stream;
  const { notification, gitRepoNamespace: namespace } = identity;
  const defaults = resolution.levels
    .listVisibleIn(namespace)
    .filter((it) => !receiver.isAdded && getNotificationKey(it.identity) === getNotificationKey(notification));
  const overrides = receiver.overrides.flatMap(({ name, written: spec }, index) => {
    // Of two overrides, the first applied to the whole workspace, and the second to some GitRepos. `getRulesForLevels` checks
    // only whether a level has a selection, so any name works as a placeholder.
    const selection = index === 0 ? {} : { gitRepos: { names: ["some"] } };
    return parseLevel({ namespace, name }, { overrides: notification.name, ...selection, destinations: [spec] });
  });
  // A stored override did not parse.
  if (overrides.length < receiver.overrides.length) return undefined;
  const { rules } = resolution.getRulesForLevels([...defaults, ...overrides], toSelectedGitRepo(stream));
  const findRuleForTarget = (target: string) => rules.find((it) => isRuleForStream(it, { ...identity, target }));
  // A target that only an override had is gone with it.
  const found = findRuleForTarget(receiver.target ?? queue[0]?.target ?? identity.target) ?? findRuleForTarget("");
  // 0.5.0 did not store the target of a cluster's alert.
  const hasNoTarget = identity.gitRepoName === "" && receiver.target === undefined;
  return found ?? (hasNoTarget ? rules.find((it) => it.destination === identity.destination) : undefined);
}

/** The rule from the pager's stored fields; undefined if the receiver has none, or if they are invalid or not trusted. */
function parsePager({ notifications }: CoreState, stream: StreamState, { pager }: AlertedReceiver): Rule | undefined {
  if (pager === undefined) return undefined;
  const { notification, destination, gitRepoNamespace: namespace } = stream.identity;
  const { kind, name } = notification;
  // A tenant could have forged the stored fields, so they are parsed as a ClusterNotification only in the platform's namespaces.
  if (kind === "ClusterNotification" && !isPlatformNamespace(namespace)) return undefined;
  const spec = { destinations: [{ ...pager, name: destination }] };
  // A ClusterNotification names the namespace of each Secret, and a Notification or an override does not.
  const levels =
    kind === "Notification" ? parseLevel({ namespace, name }, spec) : parseLevel({ name }, addSecretNamespace(namespace, spec));
  return notifications.resolution.getRulesForLevels(levels, toSelectedGitRepo(stream)).rules[0];
}

function addSecretNamespace(namespace: string, spec: object): unknown {
  const complete = (key: string, value: unknown) =>
    /secretRef$/i.test(key) && value ? { namespace, ...toObject(value) } : value;
  return JSON.parse(JSON.stringify(spec, complete));
}

/** Empty if the spec is invalid. */
function parseLevel(metadata: { namespace?: string; name: string }, spec: unknown): readonly Notification[] {
  const kind = metadata.namespace === undefined ? "ClusterNotification" : "Notification";
  const parsed = parseNotification({ apiVersion, kind, metadata, spec });
  return parsed.kind === "valid" ? [parsed.notification] : [];
}

/** The stream's GitRepo, which may have been deleted. Fields that the stream has not stored are empty. */
function toSelectedGitRepo({ identity, repo, queue }: StreamState): SelectedGitRepo {
  const { gitRepoNamespace: namespace, gitRepoName: name } = identity;
  return { repo, branch: "", revision: "", ...queue[0]?.gitRepo, namespace, name, labels: {} };
}
