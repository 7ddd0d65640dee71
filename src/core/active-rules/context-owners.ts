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

/** A rule's wish to write under a name. */
interface Claim extends ContextOwner {
  /** The name, as a `contextKey`. */
  readonly key: string;
  readonly isElsewhere: boolean;
}

/**
 * Finds the owner of each context that several GitRepos of the repository claim: their streams would overwrite each other. Returns
 * only contested contexts, usually none.
 */
function findContextOwners(state: CoreState, repository: string): ContextOwners {
  const [own, elsewhere] = [state.gitRepos.of(repository), state.gitReposElsewhere.of(repository)];
  const holders = new Map<string, ContextOwner>();
  if (own.length + elsewhere.length < 2) return holders;
  const all = [...claimsOf(state, own, { isElsewhere: false }), ...claimsOf(state, elsewhere, { isElsewhere: true })];
  for (const [key, claims] of Map.groupBy(all, (it) => it.key)) {
    if (new Set(claims.map((it) => it.owner)).size < 2) continue;
    const holder = holderAmong(state, claims);
    if (holder !== undefined) holders.set(key, holder);
  }
  return holders;
}

/** A gate keeps its claim while it is muted or its GitRepo is being deleted, because a branch rule still trusts the name. */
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
 * Of the rules that can write in this shard, a final one wins, then the oldest Notification, and within it the first GitRepo by
 * namespace and name. But if a gate claims the name, only the namespace with the strongest claim takes part.
 */
function holderAmong(state: CoreState, claims: readonly Claim[]): Claim | undefined {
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
 * decide, because anyone can add a gate to an old Notification. Another shard's streams are not known here, so its rule may have
 * the name. A status that is no gate counts only if it is the platform's, which no tenant may take by calling its own a gate.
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
  const holders = contextOwners.get(repository) ?? findContextOwners(state, repository);
  contextOwners.set(repository, holders);
  if (holders.size === 0) return { rules, problems: [] };
  const ownerOf = owners(state);
  const lost = new Map<Rule, ContextOwner>();
  for (const rule of rules) {
    const holder = holders.get(contextKey(state.installation, claimedNameOf(rule, gitRepo, state.isOwnHost)));
    if (holder !== undefined && holder.owner !== ownerOf(rule, gitRepo)) lost.set(rule, holder);
  }
  if (lost.size === 0) return { rules, problems: [] };
  return {
    rules: rules.filter((it) => !lost.has(it)),
    problems: [...lost].map(([rule, { rule: winner, gitRepo: other }]) => {
      return conflictOf(rule, { winner, gitRepo, place: markNameOf(rule, gitRepo), other });
    }),
  };
}

/** False for a problem of the clusters outside of all targets, while the GitRepo has no such cluster. */
export function hasEffect({ inventory }: CoreState, gitRepo: GitRepoRecord, { outsideOf }: RuleProblem): boolean {
  if (outsideOf === undefined) return true;
  const deployments = inventory.view(gitRepo.uid)?.bundleDeployments.values() ?? [];
  return [...deployments].some(({ clusterNamespace, clusterName }) => {
    const cluster = inventory.cluster(clusterNamespace, clusterName);
    return cluster !== null && targetOf(outsideOf, { cluster, groups: inventory.groupsOf(cluster) }) === "";
  });
}

/** All GitRepos of a group are one owner. */
function owners(state: CoreState): (rule: Rule, gitRepo: GitRepoRecord) => string {
  const groupOf = groupsIn(state);
  return (rule, gitRepo) =>
    isGrouping(rule) ? JSON.stringify([groupOf(gitRepo).uid, nameOf(rule.notification), rule.destination]) : gitRepo.uid;
}

function byPriority(one: ContextOwner, other: ContextOwner): number {
  const [name, otherName] = [one, other].map(({ gitRepo }) => `${gitRepo.namespace}/${gitRepo.name}`) as [string, string];
  return byAge(one.rule, other.rule) || Number(name > otherName) - Number(name < otherName);
}
