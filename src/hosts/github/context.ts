import type { Octokit } from "@octokit/rest";
import type { Repository } from "../../core/git/relation.ts";

/** What a request about one repository on GitHub needs. */
export interface GitHubContext {
  readonly octokit: Octokit;
  readonly repository: Repository;
  readonly signal: AbortSignal;
  /** The author of our comments and check runs: "signalman[bot]", or the token's user. */
  readonly login: () => Promise<string>;
}

/** The parameters that every REST request has. */
export function getRepoParams({ repository, signal }: GitHubContext) {
  return { owner: repository.owner, repo: repository.name, request: { signal } };
}
