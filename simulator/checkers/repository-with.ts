import type { RepositoryTruth } from "../simulation/repository-truth.ts";
import type { GitRepoOfWorld } from "../simulation/world-setting.ts";

/** The GitRepo's current or previous repository that has this commit. */
export function repositoryWith({ repository, formerly = [] }: GitRepoOfWorld, sha: string): RepositoryTruth {
  return [repository, ...formerly].find((it) => it.commits.has(sha)) ?? repository;
}
