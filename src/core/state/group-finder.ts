import type { CoreState } from "./core-state.ts";
import { listStreamsByName } from "../delivery/stream/state.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import {
  resolveRepositoryGroup,
  isGroupStream,
  formatShardSuffix,
  getGroupKeyPrefix,
  type RepositoryGroup,
} from "../group/repository-group.ts";
import { parseRepositoryKey } from "../git/parse-repository.ts";

// With `group: repository`, the GitRepos of a namespace that follow one branch of a repository form one group. A GitRepo
// that is pinned to a revision follows no branch, so `resolveRepositoryGroup` needs the branches that the other GitRepos follow.

/**
 * Returns a function that finds a GitRepo's group. The followed branches are collected only if a GitRepo is pinned to a revision,
 * once for each repository.
 */
export function createGroupFinder(state: CoreState): (gitRepo: GitRepoRecord) => RepositoryGroup {
  const cache = new Map<string, readonly string[]>();
  return (gitRepo) =>
    resolveRepositoryGroup(gitRepo, (keyPrefix) => {
      const branches = cache.get(keyPrefix) ?? listFollowedBranches(state, gitRepo);
      cache.set(keyPrefix, branches);
      return branches;
    });
}

/**
 * The branches of the GitRepo's repository that GitRepos of its namespace follow, or that streams report on. Streams count
 * because all GitRepos may be pinned at once. The stream of a group that is named after a revision adds no branch.
 */
function listFollowedBranches({ gitRepos, delivery }: CoreState, { namespace, repo }: GitRepoRecord): readonly string[] {
  const keyPrefix = getGroupKeyPrefix({ namespace, repo });
  const followed = new Set<string>();
  const pinned = new Set<string>();
  for (const gitRepo of gitRepos.findByRepository(parseRepositoryKey(repo))) {
    const names = gitRepo.revision === "" ? followed : pinned;
    if (gitRepo.namespace === namespace) names.add(resolveRepositoryGroup(gitRepo, () => []).name);
  }
  for (const { identity, orphanedFor } of listStreamsByName(delivery, keyPrefix)) {
    // `orphanedFor` is the reason why a stream has lost its rule or its GitRepo; "" if it has both.
    const isReported = orphanedFor === "" || orphanedFor === "muted" || orphanedFor === "suspended";
    if (isReported && isGroupStream(identity) && !pinned.has(identity.gitRepoName)) followed.add(identity.gitRepoName);
  }
  // A group is named REPOSITORY@BRANCH, followed by the shard's suffix.
  const prefix = `${keyPrefix.slice(namespace.length + 1)}@`;
  const suffix = formatShardSuffix(delivery.shard);
  return [...followed]
    .filter((name) => name.startsWith(prefix))
    .map((name) => name.slice(prefix.length, name.length - suffix.length));
}
