import type { CoreState } from "./core-state.ts";
import { streamsNamed } from "../delivery/stream/state.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import { groupOf, isOfGroup, ofShard, placeOfRepository, type RepositoryGroup } from "../group/repository-group.ts";
import { repositoryKeyOf } from "../git/parse-repository.ts";

/**
 * Returns a function that finds a GitRepo's group. The followed branches are collected only if a GitRepo is pinned to a revision,
 * once for each repository.
 */
export function groupsIn(state: CoreState): (gitRepo: GitRepoRecord) => RepositoryGroup {
  const known = new Map<string, readonly string[]>();
  return (gitRepo) =>
    groupOf(gitRepo, (place) => {
      const branches = known.get(place) ?? followedBranches(state, gitRepo);
      known.set(place, branches);
      return branches;
    });
}

/**
 * The branches of the GitRepo's repository that GitRepos of its namespace follow, or that streams report on. Streams count
 * because all GitRepos may be pinned at once. The stream of a group that is named after a revision adds no branch.
 */
function followedBranches({ gitRepos, delivery }: CoreState, { namespace, repo }: GitRepoRecord): readonly string[] {
  const place = placeOfRepository({ namespace, repo });
  const followed = new Set<string>();
  const pinned = new Set<string>();
  for (const gitRepo of gitRepos.of(repositoryKeyOf(repo))) {
    const names = gitRepo.revision === "" ? followed : pinned;
    if (gitRepo.namespace === namespace) names.add(groupOf(gitRepo, () => []).name);
  }
  for (const { identity, orphanedFor } of streamsNamed(delivery, place)) {
    const isReported = orphanedFor === "" || orphanedFor === "muted" || orphanedFor === "suspended";
    if (isReported && isOfGroup(identity) && !pinned.has(identity.gitRepoName)) followed.add(identity.gitRepoName);
  }
  const start = `${place.slice(namespace.length + 1)}@`;
  const end = ofShard(delivery.shard);
  return [...followed].filter((name) => name.startsWith(start)).map((name) => name.slice(start.length, name.length - end.length));
}
