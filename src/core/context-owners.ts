import type { CoreState } from "./state/core-state.ts";
import type { GitRepoRecord } from "./fleet/record.ts";
import { groupsIn } from "./state/groups-in.ts";
import { isGrouping } from "./group/repository-group.ts";
import { repositoryKeyOf } from "./history/parse-repository.ts";
import { byAge, claimedNameOf, conflictOf, nameOf, markNameOf, type Settled } from "./notification/context-conflicts.ts";
import type { ContextOwner, ContextOwners } from "./notification/context-owner.ts";
import type { Rule } from "./notification/rule.ts";

/**
 * Finds the owner of each context that several GitRepos of one repository claim: their streams would overwrite each other. The
 * oldest Notification wins, and within it the first GitRepo by namespace and name. Returns only contested contexts, usually none.
 * O(GitRepos × rules).
 */
export function findContextOwners(state: CoreState): ContextOwners {
  const holders = new Map<string, ContextOwner>();
  const contested = new Set<string>();
  const { resolution } = state.notifications;
  const ownerOf = owners(state);
  for (const [repository, gitRepos] of Map.groupBy(state.inventory.gitRepos(), ({ repo }) => repositoryKeyOf(repo))) {
    if (gitRepos.length === 1) continue;
    for (const gitRepo of gitRepos) {
      if (gitRepo.suspended || gitRepo.deleting) continue;
      for (const rule of resolution.rulesOf(gitRepo).rules) {
        const place = claimedNameOf(rule, gitRepo, state.isOwnHost);
        if (place === "") continue;
        const key = `${repository} ${place.toLowerCase()}`;
        const holder = { owner: ownerOf(rule, gitRepo), rule, gitRepo };
        const before = holders.get(key);
        if (before !== undefined && before.owner !== holder.owner) contested.add(key);
        if (before === undefined || goesBefore(holder, before)) holders.set(key, holder);
      }
    }
  }
  return new Map([...holders].filter(([key]) => contested.has(key)));
}

/** Drops the rules whose context is owned by another GitRepo or group of the repository. */
export function withoutLostContexts(
  state: CoreState,
  { rules, gitRepo, holders }: { rules: readonly Rule[]; gitRepo: GitRepoRecord; holders: ContextOwners },
): Settled {
  if (holders.size === 0) return { rules, problems: [] };
  const ownerOf = owners(state);
  const repository = repositoryKeyOf(gitRepo.repo);
  const lost = new Map<Rule, ContextOwner>();
  for (const rule of rules) {
    const place = claimedNameOf(rule, gitRepo, state.isOwnHost);
    const holder = place === "" ? undefined : holders.get(`${repository} ${place.toLowerCase()}`);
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
