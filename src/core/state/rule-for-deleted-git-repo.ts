import type { CoreState } from "./core-state.ts";
import type { StreamIdentity, StreamState } from "../delivery/stream/stream.ts";
import { shouldFollowSubject, isFollowedSubject } from "../delivery/stream/followed-subjects.ts";
import { selectsWithLabels } from "../notification/resolving/match.ts";
import type { Rule } from "../notification/rule.ts";
import { getNotificationKey } from "./notification-set.ts";
import { isHistoryRule } from "../notification/resolving/context-conflicts.ts";
import { addStageTargets } from "./stage-resolver.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { evictOldest } from "../git/evict-oldest.ts";
import { limits } from "../limits.ts";
import { getFamilyName } from "../notification/resolving/chains.ts";

/**
 * The rule for a stream's last messages after its GitRepo was deleted; null if none is known. Prefers the Notification's current
 * rule to the stream's last one, whose address may be out of date. The result is suspended if its Notification or destination is
 * suspended or gone.
 */
export function findDeletedGitRepoRule(state: CoreState, { rule, identity, repo }: StreamState): Rule | null {
  const current = findCurrentRule(state, { ...identity, repo });
  const last = current ?? rule;
  if (last === null) return null;
  const { subject, gitRepoNamespace: namespace } = identity;
  // The stream of a preview or of a source repository continues only while the rule reports it and the repository is allowed.
  const mayStillFollow = () => shouldFollowSubject(last, subject) && state.repositoryPolicy({ namespace, repo });
  if (isFollowedSubject(subject) && !mayStillFollow()) return null;
  // The stream's last rule may be out of date, so the suspension is read from a rule that exists now.
  const existing = current ?? findStreamRule(state.notifications.resolution.getClusterRules(namespace), identity);
  const suspended = existing?.suspended ?? true;
  return last.suspended === suspended ? last : { ...last, suspended };
}

/** Keeps the labels of a GitRepo that was just deleted. */
export function keepLastLabels({ notifications: { lastLabels } }: CoreState, { namespace, name, labels }: GitRepoRecord): void {
  lastLabels.set(`${namespace}/${name}`, labels);
  evictOldest(lastLabels, limits.cachedGitReposMax);
}

/**
 * The rule that the GitRepo would have now. After a restart its labels are unknown. The stream then proves that they matched the
 * Notification that has its destination, unless several Notifications could be that one.
 */
function findCurrentRule({ notifications }: CoreState, identity: StreamIdentity & { repo: string }): Rule | undefined {
  const { resolution, lastLabels } = notifications;
  const { gitRepoNamespace: namespace, gitRepoName: name, repo, notification } = identity;
  const labels = lastLabels.get(`${namespace}/${name}`);
  const gitRepo = { namespace, name, labels: labels ?? {}, repo, branch: "", revision: "" };
  const found = findStreamRule(resolution.getRules(gitRepo).rules, identity);
  if (labels !== undefined) return found;
  // The labels are unknown, so `found` comes only from Notifications that need no label. `byLabels` are those that need some, in
  // the stream's family: the default Notification and its overrides.
  const byLabels = resolution.levels
    .listVisibleIn(namespace)
    .filter((it) => getFamilyName(it) === notification.name && selectsWithLabels(it, gitRepo));
  const own = byLabels.filter((it) => getNotificationKey(it.identity) === getNotificationKey(notification));
  // If no rule was found and only one member needs labels, it must have selected the GitRepo. Otherwise only the stream's own
  // Notification is known to have selected it.
  const proven = found === undefined && byLabels.length === 1 ? byLabels : own;
  if (proven.length === 0) return found;
  const selecting = new Set([...proven, ...resolution.levels.findSelecting(gitRepo)]);
  return findStreamRule(resolution.getRulesForLevels([...selecting], gitRepo).rules, identity);
}

/** The stream's rule. The history of a cluster stage has no configured rule, so one is derived from the unnamed target's. */
function findStreamRule(rules: readonly Rule[], identity: StreamIdentity): Rule | undefined {
  const { target } = identity;
  const own = rules.find((it) => isRuleForStream(it, identity));
  if (own !== undefined) return own;
  const history = rules.find((it) => isHistoryRule(it) && isRuleForStream(it, { ...identity, target: "" }));
  return history && { ...history, target, targets: addStageTargets(history.targets, [target]) };
}

/** True if the stream of that identity belongs to the rule, provided that its GitRepo is selected. */
export function isRuleForStream(rule: Rule, identity: Pick<StreamIdentity, "notification" | "destination" | "target">): boolean {
  const { kind, namespace, name } = identity.notification;
  return (
    rule.destination === identity.destination &&
    rule.target === identity.target &&
    rule.notification.kind === kind &&
    rule.notification.namespace === namespace &&
    rule.notification.name === name
  );
}
