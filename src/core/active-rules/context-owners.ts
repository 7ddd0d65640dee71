import type { CoreState } from "../state/core-state.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { findClusterTarget } from "../state/target-matcher.ts";
import { createGroupFinder } from "../state/group-finder.ts";
import { isGroupingRule } from "../group/repository-group.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";
import {
  compareRulePriority,
  getClaimedMarkName,
  buildConflictProblem,
  isGateRule,
  formatNotificationName,
  getHostedMarkName,
  getRuleMarkName,
  type RuleProblem,
  type ResolvedRules,
} from "../notification/resolving/context-conflicts.ts";
import type { ContextOwner, ContextOwners } from "../notification/resolving/context-owner.ts";
import { isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import { isMutedFor, type Rule } from "../notification/rule.ts";
import { getContextKey } from "../destination/status-context.ts";
import { listStreamsByName } from "../delivery/stream/state.ts";
import { isRuleForStream } from "../state/rule-for-deleted-git-repo.ts";

// Two GitRepos of one repository may write the same status context, such as "deploy", on the same commits. Only one owner keeps
// the name, and the other's rule is dropped with a problem. Stricter rules protect the name of a gate, because a branch
// protection rule trusts it. The **platform** is the namespaces fleet-default and fleet-local; any other is a tenant's. A
// **final** rule comes from a ClusterNotification, and the GitRepo's namespace can neither change nor mute it.

/** A rule's claim to write under a name on the git host, such as a status context. */
interface Claim extends ContextOwner {
  /** The name, as a `getContextKey`. */
  readonly key: string;
  /** True if the GitRepo belongs to another shard. */
  readonly isElsewhere: boolean;
}

/**
 * Finds the owner of each context that several GitRepos of a repository claim: their streams would overwrite each other. Returns
 * only contested contexts, usually none.
 */
export function findContextOwners(state: CoreState, repository: string): ContextOwners {
  const own = state.gitRepos.findByRepository(repository);
  const elsewhere = state.gitReposElsewhere.findByRepository(repository);
  const winners = new Map<string, ContextOwner>();
  if (own.length + elsewhere.length < 2) return winners;
  const all = [...listClaims(state, own, { isElsewhere: false }), ...listClaims(state, elsewhere, { isElsewhere: true })];
  for (const [key, claims] of Map.groupBy(all, (it) => it.key)) {
    if (new Set(claims.map((it) => it.owner)).size < 2) continue;
    const winner = selectWinner(state, claims);
    if (winner !== undefined) winners.set(key, winner);
  }
  return winners;
}

/**
 * The claims of the GitRepos' rules. A gate keeps its claim while it is muted or its GitRepo is being deleted, because a branch
 * protection rule still trusts the name.
 */
function listClaims(state: CoreState, gitRepos: readonly GitRepoRecord[], { isElsewhere }: { isElsewhere: boolean }): Claim[] {
  const getOwnerId = createOwnerIdGetter(state);
  return gitRepos.flatMap((gitRepo) =>
    state.notifications.resolution.getRules(gitRepo).rules.flatMap((rule) => {
      const key = getContextKey(state.installation, getHostedMarkName(rule, gitRepo, state.isOwnHost));
      const writesNoName = key === "";
      if (writesNoName || !(isActive({ rule, gitRepo }) || isGateRule(rule))) return [];
      return [{ owner: getOwnerId(rule, gitRepo), rule, gitRepo, key, isElsewhere }];
    }),
  );
}

function isActive({ rule, gitRepo }: Pick<Claim, "rule" | "gitRepo">): boolean {
  return !isMutedFor(rule, gitRepo) && !gitRepo.deleting;
}

/**
 * Chooses the owner of a contested name. Among the rules that can write in this shard, a final rule wins, then the oldest
 * Notification, then the first GitRepo by namespace and name. If a gate claims the name, only the rules in the namespace with the
 * strongest claim compete. If none of them can write, the strongest claim wins anyway, so that nobody here writes the name.
 */
function selectWinner(state: CoreState, claims: readonly Claim[]): Claim | undefined {
  const sorted = claims.toSorted(compareOwners);
  const writers = sorted.filter((it) => !it.isElsewhere && isActive(it));
  if (!claims.some((it) => isGateRule(it.rule))) return writers[0];
  const [strongest] = sorted.toSorted((one, other) => rankClaim(state, other) - rankClaim(state, one));
  // Only a final rule can take the name from a final rule.
  const canCompete = ({ rule, gitRepo }: Claim) =>
    gitRepo.namespace === strongest?.gitRepo.namespace && (rule.isFinal === true || strongest.rule.isFinal !== true);
  return writers.find(canCompete) ?? strongest;
}

/**
 * Ranks the claims to a gate's name: the platform's gate, then a final gate, then the rule that already uses the name. Age cannot
 * decide, because anyone can add a gate to an old Notification. Another shard's streams are not visible here, so a rule of that
 * shard may be using the name. A status that is not a gate counts only if it is the platform's, so that a tenant cannot take its
 * name by declaring a gate.
 */
function rankClaim(state: CoreState, claim: Claim): number {
  const isPlatform = isPlatformNamespace(claim.gitRepo.namespace);
  const usage = rankUsage(state, claim);
  if (!isGateRule(claim.rule)) return isPlatform ? usage : 0;
  // Each weight exceeds the sum of those after it. Even an unused gate ranks above a tenant's ordinary status.
  return (isPlatform ? 8 : 0) + (claim.rule.isFinal ? 4 : 0) + Math.max(usage, 1);
}

/** 3 if the rule uses the name, 2 if it may be using it in another shard, and 0 if it does not. */
function rankUsage(state: CoreState, claim: Claim): number {
  if (claim.isElsewhere) return 2;
  return hasWritten(state, claim) ? 3 : 0;
}

/** True if the rule's stream uses the name. A stream whose Notification, destination or target was gone does not count. */
function hasWritten(state: CoreState, { rule, gitRepo, key }: Claim): boolean {
  const name = isGroupingRule(rule) ? createGroupFinder(state)(gitRepo).name : gitRepo.name;
  return listStreamsByName(state.delivery, `${gitRepo.namespace}/${name}`).some(
    ({ identity, orphanedFor, repo, markName }) =>
      isRuleForStream(rule, identity) &&
      orphanedFor !== "unreported" &&
      parseRepositoryKey(repo) === parseRepositoryKey(gitRepo.repo) &&
      getContextKey(state.installation, markName) === key,
  );
}

/** Drops the rules whose context is owned by another GitRepo or group of the repository. */
export function removeLostContexts(state: CoreState, gitRepo: GitRepoRecord, rules: readonly Rule[]): ResolvedRules {
  const { contextOwners } = state.notifications;
  const repository = parseRepositoryKey(gitRepo.repo);
  const winners = contextOwners.get(repository) ?? findContextOwners(state, repository);
  contextOwners.set(repository, winners);
  if (winners.size === 0) return { rules, problems: [] };
  const getOwnerId = createOwnerIdGetter(state);
  const lost = new Map<Rule, ContextOwner>();
  for (const rule of rules) {
    const winner = winners.get(getContextKey(state.installation, getClaimedMarkName(rule, gitRepo, state.isOwnHost)));
    if (winner !== undefined && winner.owner !== getOwnerId(rule, gitRepo)) lost.set(rule, winner);
  }
  if (lost.size === 0) return { rules, problems: [] };
  return {
    rules: rules.filter((it) => !lost.has(it)),
    problems: [...lost].map(([rule, { rule: winner, gitRepo: other }]) => {
      return buildConflictProblem(rule, { winner, gitRepo, markName: getRuleMarkName(rule, gitRepo), other });
    }),
  };
}

/** False if the problem affects only clusters that are in no named target, and the GitRepo deploys to no such cluster. */
export function isProblemRelevant({ inventory }: CoreState, gitRepo: GitRepoRecord, { outsideOf }: RuleProblem): boolean {
  if (outsideOf === undefined) return true;
  const deployments = inventory.view(gitRepo.uid)?.bundleDeployments.values() ?? [];
  return [...deployments].some(({ clusterNamespace, clusterName }) => {
    const cluster = inventory.cluster(clusterNamespace, clusterName);
    return cluster !== null && findClusterTarget(outsideOf, { cluster, groups: inventory.getClusterGroups(cluster) }) === "";
  });
}

/** Returns a function that gives the id under which a rule claims a name. All GitRepos of a group count as one owner. */
function createOwnerIdGetter(state: CoreState): (rule: Rule, gitRepo: GitRepoRecord) => string {
  const getGroup = createGroupFinder(state);
  return (rule, gitRepo) =>
    isGroupingRule(rule)
      ? JSON.stringify([getGroup(gitRepo).uid, formatNotificationName(rule.notification), rule.destination])
      : gitRepo.uid;
}

function compareOwners(one: ContextOwner, other: ContextOwner): number {
  const [name, otherName] = [one, other].map(({ gitRepo }) => `${gitRepo.namespace}/${gitRepo.name}`) as [string, string];
  return compareRulePriority(one.rule, other.rule) || Number(name > otherName) - Number(name < otherName);
}
