import type { CoreState } from "./core-state.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { groupOf, isOfGroup, ofShard, repositoryOfGroup, type RepositoryGroup } from "../group/repository-group.ts";

/**
 * Returns a function that finds a GitRepo's group. The followed branches are collected only if a GitRepo is pinned to a revision,
 * and are cached in that function. O(GitRepos + streams) once.
 */
export function groupsIn(state: CoreState): (gitRepo: GitRepoRecord) => RepositoryGroup {
  let known: Map<string, Set<string>> | null = null;
  return (gitRepo) =>
    groupOf(gitRepo, (repository) => {
      known ??= branchesIn(state);
      return [...(known.get(repository) ?? [])];
    });
}

/**
 * "fleet-default/github.com/acme/shop" → the branches that GitRepos follow or that streams report on. Streams count because all
 * GitRepos may be pinned at once. The stream of a group that is named after a revision adds no branch.
 */
function branchesIn({ inventory, delivery }: CoreState): Map<string, Set<string>> {
  const branches = new Map<string, Set<string>>();
  const end = ofShard(delivery.shard);
  const add = (name: string) => {
    const repository = repositoryOfGroup(name);
    const known = branches.get(repository) ?? new Set();
    branches.set(repository, known.add(name.slice(repository.length + 1, name.length - end.length)));
  };
  const held = new Set<string>();
  for (const gitRepo of inventory.gitRepos()) {
    const name = `${gitRepo.namespace}/${groupOf(gitRepo, () => []).name}`;
    if (gitRepo.revision === "") add(name);
    else held.add(name);
  }
  for (const { identity, orphanedFor } of delivery.streams.values()) {
    const isTold = orphanedFor === "" || orphanedFor === "muted" || orphanedFor === "suspended";
    const name = `${identity.gitRepoNamespace}/${identity.gitRepoName}`;
    if (isTold && isOfGroup(identity) && !held.has(name)) add(name);
  }
  return branches;
}
