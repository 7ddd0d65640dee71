import type { CoreState } from "../state/core-state.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { targetOf } from "../state/cluster-claims.ts";
import { groupsIn } from "../state/groups-in.ts";
import { isGrouping } from "../group/repository-group.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";
import {
  byAge,
  claimedNameOf,
  conflictOf,
  isGate,
  nameOf,
  nameOnHostOf,
  markNameOf,
  type RuleProblem,
  type Settled,
} from "../notification/resolving/context-conflicts.ts";
import type { ContextOwner, ContextOwners } from "../notification/resolving/context-owner.ts";
import { isPlatformNamespace } from "../notification/resolving/repository-policy.ts";
import { isMutedFor, type Rule } from "../notification/rule.ts";
import { contextKey } from "../destination/status-context.ts";
import { streamsNamed } from "../delivery/stream/state.ts";
import { isRuleOf } from "../state/rule-for-deleted-git-repo.ts";

/** A rule's claim to write under a name on the git host, such as a status context. */
interface Claim extends ContextOwner {
  /** The name, as a `contextKey`. */
  readonly key: string;
  /** True if the GitRepo belongs to another shard. */
  readonly isElsewhere: boolean;
}

/**
 * Finds the owner of each context that several GitRepos of a repository claim: their streams would overwrite each other. Returns
 * only contested contexts, usually none.
 */
export function findContextOwners(state: CoreState, repository: string): ContextOwners {
  const [own, elsewhere] = [state.gitRepos.of(repository), state.gitReposElsewhere.of(repository)];
  const winners = new Map<string, ContextOwner>();
  if (own.length + elsewhere.length < 2) return winners;
  const all = [...claimsOf(state, own, { isElsewhere: false }), ...claimsOf(state, elsewhere, { isElsewhere: true })];
  for (const [key, claims] of Map.groupBy(all, (it) => it.key)) {
    if (new Set(claims.map((it) => it.owner)).size < 2) continue;
    const winner = winnerAmong(state, claims);
    if (winner !== undefined) winners.set(key, winner);
  }
  return winners;
}

/**
 * The claims of the GitRepos' rules. A gate keeps its claim while it is muted or its GitRepo is being deleted, because a branch
 * protection rule still trusts the name.
 */
function claimsOf(state: CoreState, gitRepos: readonly GitRepoRecord[], { isElsewhere }: { isElsewhere: boolean }): Claim[] {
  const ownerOf = owners(state);
  return gitRepos.flatMap((gitRepo) =>
    state.notifications.resolution.rulesOf(gitRepo).rules.flatMap((rule) => {
      const key = contextKey(state.installation, nameOnHostOf(rule, gitRepo, state.isOwnHost));
      if (key === "" || !(isActive({ rule, gitRepo }) || isGate(rule))) return [];
      return [{ owner: ownerOf(rule, gitRepo), rule, gitRepo, key, isElsewhere }];
    }),
  );
}

function isActive({ rule, gitRepo }: Pick<Claim, "rule" | "gitRepo">): boolean {
  return !isMutedFor(rule, gitRepo) && !gitRepo.deleting;
}

/**
 * Chooses the owner of a contested name. Among the rules that can write in this shard, a final rule wins, then the oldest
 * Notification, then the first GitRepo by namespace and name. If a gate claims the name, only the rules in the namespace with the
 * strongest claim compete.
 */
function winnerAmong(state: CoreState, claims: readonly Claim[]): Claim | undefined {
  const inOrder = claims.toSorted(byPriority);
  const writers = inOrder.filter((it) => !it.isElsewhere && isActive(it));
  if (!claims.some((it) => isGate(it.rule))) return writers[0];
  const [strongest] = inOrder.toSorted((one, other) => strengthOf(state, other) - strengthOf(state, one));
  const takesPart = ({ rule, gitRepo }: Claim) =>
    gitRepo.namespace === strongest?.gitRepo.namespace && (rule.isFinal === true || strongest.rule.isFinal !== true);
  return writers.find(takesPart) ?? strongest;
}

/**
 * Ranks the claims to a gate's name: the platform's gate, then a final gate, then the rule that has the name already. Age cannot
 * decide, because anyone can add a gate to an old Notification. Another shard's streams are not known here, so a rule of that
 * shard may have the name. A status that is not a gate counts only if it is the platform's, so that a tenant cannot take its name
 * by declaring a gate.
 */
function strengthOf(state: CoreState, claim: Claim): number {
  const isPlatform = isPlatformNamespace(claim.gitRepo.namespace);
  const possession = claim.isElsewhere ? 2 : hasWritten(state, claim) ? 3 : 0;
  if (!isGate(claim.rule)) return isPlatform ? possession : 0;
  return (isPlatform ? 8 : 0) + (claim.rule.isFinal ? 4 : 0) + Math.max(possession, 1);
}

/** True if the rule's stream uses the name, and has not lost it. */
function hasWritten(state: CoreState, { rule, gitRepo, key }: Claim): boolean {
  const name = isGrouping(rule) ? groupsIn(state)(gitRepo).name : gitRepo.name;
  return streamsNamed(state.delivery, `${gitRepo.namespace}/${name}`).some(
    ({ identity, orphanedFor, repo, markName }) =>
      isRuleOf(rule, identity) &&
      orphanedFor !== "unreported" &&
      repositoryKeyOf(repo) === repositoryKeyOf(gitRepo.repo) &&
      contextKey(state.installation, markName) === key,
  );
}

/** Drops the rules whose context is owned by another GitRepo or group of the repository. */
export function withoutLostContexts(state: CoreState, gitRepo: GitRepoRecord, rules: readonly Rule[]): Settled {
  const { contextOwners } = state.notifications;
  const repository = repositoryKeyOf(gitRepo.repo);
  const winners = contextOwners.get(repository) ?? findContextOwners(state, repository);
  contextOwners.set(repository, winners);
  if (winners.size === 0) return { rules, problems: [] };
  const ownerOf = owners(state);
  const lost = new Map<Rule, ContextOwner>();
  for (const rule of rules) {
    const winner = winners.get(contextKey(state.installation, claimedNameOf(rule, gitRepo, state.isOwnHost)));
    if (winner !== undefined && winner.owner !== ownerOf(rule, gitRepo)) lost.set(rule, winner);
  }
  if (lost.size === 0) return { rules, problems: [] };
  return {
    rules: rules.filter((it) => !lost.has(it)),
    problems: [...lost].map(([rule, { rule: winner, gitRepo: other }]) => {
      return conflictOf(rule, { winner, gitRepo, place: markNameOf(rule, gitRepo), other });
    }),
  };
}

/** False if the problem concerns only clusters that are in no named target, and the GitRepo deploys to no such cluster. */
export function hasEffect({ inventory }: CoreState, gitRepo: GitRepoRecord, { outsideOf }: RuleProblem): boolean {
  if (outsideOf === undefined) return true;
  const deployments = inventory.view(gitRepo.uid)?.bundleDeployments.values() ?? [];
  return [...deployments].some(({ clusterNamespace, clusterName }) => {
    const cluster = inventory.cluster(clusterNamespace, clusterName);
    return cluster !== null && targetOf(outsideOf, { cluster, groups: inventory.groupsOf(cluster) }) === "";
  });
}

/** Returns a function that gives the id under which a rule claims a name. All GitRepos of a group count as one owner. */
function owners(state: CoreState): (rule: Rule, gitRepo: GitRepoRecord) => string {
  const groupOf = groupsIn(state);
  return (rule, gitRepo) =>
    isGrouping(rule) ? JSON.stringify([groupOf(gitRepo).uid, nameOf(rule.notification), rule.destination]) : gitRepo.uid;
}

function byPriority(one: ContextOwner, other: ContextOwner): number {
  const [name, otherName] = [one, other].map(({ gitRepo }) => `${gitRepo.namespace}/${gitRepo.name}`) as [string, string];
  return byAge(one.rule, other.rule) || Number(name > otherName) - Number(name < otherName);
}
