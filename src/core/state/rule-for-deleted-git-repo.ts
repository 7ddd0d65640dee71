import type { CoreState } from "./core-state.ts";
import type { StreamIdentity, StreamState } from "../delivery/stream/stream.ts";
import { asksToFollow, isFollowed } from "../delivery/stream/followed.ts";
import { selectsWithLabels } from "../notification/resolving/match.ts";
import type { Rule } from "../notification/rule.ts";
import { keyOf } from "./notification-set.ts";
import { isHistory } from "../notification/resolving/context-conflicts.ts";
import { withStageTargets } from "./staging.ts";

/**
 * The rule for a stream's last messages after its GitRepo was deleted; null if none is known. Prefers the Notification's current
 * rule to the stream's last one, whose address may be out of date. The result is suspended if its Notification or destination is
 * suspended or gone.
 */
export function ruleForDeletedGitRepo(state: CoreState, { rule, identity, repo }: StreamState): Rule | null {
  // A deleted GitRepo cannot be matched against selectors, so look among all rules of its namespace.
  const current = ruleAmong(state.notifications.resolution.clusterRulesOf(identity.gitRepoNamespace), identity);
  const last =
    ruleWithoutLabels(state, { ...identity, repo }) ?? rule ?? (isSelectedByLabels(state, identity) ? current : null) ?? null;
  if (last === null) return null;
  const { subject, gitRepoNamespace: namespace } = identity;
  if (isFollowed(subject) && !(asksToFollow(last, subject) && state.repositoryPolicy({ namespace, repo }))) return null;
  const suspended = current?.suspended ?? true;
  return last.suspended === suspended ? last : { ...last, suspended };
}

/** True if the Notification selects by label and otherwise matches the GitRepo. The stream proves that the labels matched. */
function isSelectedByLabels({ notifications }: CoreState, identity: StreamIdentity): boolean {
  const known = notifications.known.get(keyOf(identity.notification))?.notification ?? null;
  return known !== null && selectsWithLabels(known, { namespace: identity.gitRepoNamespace, name: identity.gitRepoName });
}

/**
 * Finds a stream's rule as if its GitRepo had no labels, because a deleted GitRepo's labels are unknown after a restart. So this
 * lookup misses rules that select by label.
 */
export function ruleWithoutLabels(state: CoreState, identity: StreamIdentity & { repo: string }): Rule | null {
  const gitRepo = {
    namespace: identity.gitRepoNamespace,
    name: identity.gitRepoName,
    labels: {},
    repo: identity.repo,
    branch: "",
    revision: "",
  };
  return ruleAmong(state.notifications.resolution.rulesOf(gitRepo).rules, identity) ?? null;
}

/** The history of a stage that clusters gave has no written rule of its own. */
function ruleAmong(rules: readonly Rule[], identity: StreamIdentity): Rule | undefined {
  const { target } = identity;
  const own = rules.find((it) => isRuleOf(it, identity));
  const whole = own ? undefined : rules.find((it) => isHistory(it) && isRuleOf(it, { ...identity, target: "" }));
  return own ?? (whole && { ...whole, target, targets: withStageTargets(whole.targets, [target]) });
}

/** True if the stream of that identity belongs to the rule, provided that its GitRepo is selected. */
export function isRuleOf(rule: Rule, identity: Pick<StreamIdentity, "notification" | "destination" | "target">): boolean {
  const [one, other] = [rule.notification, identity.notification];
  return (
    rule.destination === identity.destination &&
    rule.target === identity.target &&
    one.kind === other.kind &&
    one.namespace === other.namespace &&
    one.name === other.name
  );
}
