import { awaitsGitToClose } from "../reports/commits/orphan.ts";
import type { GitRepoRecord } from "../fleet/record.ts";
import type { GitQuery } from "../git/query.ts";
import { getRepositoryKey } from "../git/parse-repository.ts";
import type { CommitNode, Repository } from "../git/relation.ts";
import type { CoreState } from "../state/core-state.ts";

/**
 * Adds the commits of a push to the git cache. Pushes come from the host of Signalman's own GitHub App, so every namespace that
 * may read the repository trusts them.
 */
export function handlePush(
  state: CoreState,
  { repository, commits }: { repository: Repository; commits: readonly CommitNode[] },
): void {
  const namespaces = state.gitRepos
    .findByRepository(getRepositoryKey(repository))
    .filter(state.repositoryPolicy)
    .map((it) => it.namespace);
  // The GitHub App receives pushes of all its repositories. Skip unused ones: a GitRepo that is added later queries GitHub
  // instead.
  if (namespaces.length === 0) return;
  // "" selects the shared cache.
  for (const git of new Set(["", ...namespaces].map((it) => state.gitCaches.get(it)))) git.addCommits(repository, commits);
  requeueRepository(state, { repository });
}

/**
 * Requeues everything that may be waiting for the repository's history: its GitRepos, and orphans that have pending marks to
 * close. A tenant's `GitCache` has readers only in the tenant's namespace.
 */
export function requeueRepository(state: CoreState, { repository, tenant }: Pick<GitQuery, "repository" | "tenant">): void {
  const key = getRepositoryKey(repository);
  const mayRead = (namespace: string | undefined) => tenant === undefined || namespace === tenant;
  requeueGitRepos(
    state,
    state.gitRepos.findByRepository(key).filter((it) => mayRead(it.namespace)),
  );
  for (const { uid } of state.references.findReaders(key))
    if (mayRead(state.inventory.view(uid)?.gitRepo.namespace)) state.toEvaluate.add(uid);
  for (const stream of state.delivery.streamsByRepository.list(key)) {
    const { gitRepoNamespace: namespace, gitRepoName: name } = stream.identity;
    if (awaitsGitToClose(stream) && mayRead(namespace)) state.toCheckForOrphans.push({ namespace, name, repo: stream.repo });
  }
}

/** Schedules a new verdict for these GitRepos and their groups. */
export function requeueGitRepos(state: CoreState, gitRepos: readonly GitRepoRecord[]): void {
  for (const { uid } of gitRepos) {
    state.toEvaluate.add(uid);
    const group = state.repositoryGroups.getGroupUid(uid);
    if (group !== null) state.toEvaluate.add(group);
  }
}
