import type { GitRepoRecord } from "../../core/fleet/record.ts";
import { parseRepository } from "../../core/git/parse-repository.ts";
import type { RepositoryGrant } from "../../core/notification/resolving/repository-policy.ts";

/**
 * The grants that let exactly these GitRepos report, without duplicates. A tenant chooses the URL, so a repository that would be
 * parsed as a pattern or as a second grant gets none.
 */
export function buildGrants(gitRepos: readonly GitRepoRecord[]): readonly RepositoryGrant[] {
  const grants = gitRepos.flatMap(({ namespace, repo }) => {
    const parsed = parseRepository(repo);
    const repository = parsed === null ? "" : `${parsed.owner}/${parsed.name}`;
    return /^[\w./~-]+$/.test(repository) ? { namespace, repository } : [];
  });
  return [...new Map(grants.map((it) => [`${it.namespace}=${it.repository}`, it])).values()];
}
