import type { Octokit } from "@octokit/rest";
import type { Repository } from "../core/history/relation.ts";

/**
 * Checks the repository after a 404 on something in it. Throws if it is missing or hidden from us: then nothing was delivered.
 */
export async function checkRepository({
  octokit,
  repository,
  signal,
}: {
  readonly octokit: Octokit;
  readonly repository: Repository;
  readonly signal: AbortSignal;
}): Promise<void> {
  await octokit.rest.repos.get({ owner: repository.owner, repo: repository.name, request: { signal } });
}
