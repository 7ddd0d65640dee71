import type { CoreState } from "./state/core-state.ts";
import type { GitRepoRecord } from "./fleet/record.ts";
import { targetOf } from "./state/cluster-claims.ts";
import { groupsIn } from "./state/groups-in.ts";
import { isGrouping } from "./group/repository-group.ts";
import { repositoryKeyOf } from "./history/parse-repository.ts";
import {
  byAge,
  claimedNameOf,
  conflictOf,
  nameOf,
  markNameOf,
  type RuleProblem,
  type Settled,
} from "./notification/resolving/context-conflicts.ts";
import type { ContextOwner, ContextOwners } from "./notification/resolving/context-owner.ts";
import type { Rule } from "./notification/rule.ts";

/**
 * Finds the owner of each context that several GitRepos of the repository claim: their streams would overwrite each other. The
 * oldest Notification wins, and within it the first GitRepo by namespace and name. Returns only contested contexts, usually none.
 */
function findContextOwners(state: CoreState, repository: string): ContextOwners {
  const gitRepos = state.gitRepos.of(repository).filter((it) => !it.suspended && !it.deleting);
  const holders = new Map<string, ContextOwner>();
  const contested = new Set<string>();
  if (gitRepos.length < 2) return holders;
  const ownerOf = owners(state);
  for (const gitRepo of gitRepos) {
    for (const rule of state.notifications.resolution.rulesOf(gitRepo).rules) {
      const name = claimedNameOf(rule, gitRepo, state.isOwnHost).toLowerCase();
      if (name === "") continue;
      const holder = { owner: ownerOf(rule, gitRepo), rule, gitRepo };
      const before = holders.get(name);
      if (before !== undefined && before.owner !== holder.owner) contested.add(name);
      if (before === undefined || goesBefore(holder, before)) holders.set(name, holder);
    }
  }
  return new Map([...holders].filter(([name]) => contested.has(name)));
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
    const holder = holders.get(claimedNameOf(rule, gitRepo, state.isOwnHost).toLowerCase());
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

function goesBefore(one: ContextOwner, other: ContextOwner): boolean {
  const age = byAge(one.rule, other.rule);
  const [name, otherName] = [one, other].map(({ gitRepo }) => `${gitRepo.namespace}/${gitRepo.name}`) as [string, string];
  return age < 0 || (age === 0 && name < otherName);
}
