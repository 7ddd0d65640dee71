import type { Octokit } from "@octokit/rest";
import type { Repository } from "../../core/git/relation.ts";

/** Authenticated clients for repositories: by a GitHub App's installations, by a token, or none at all. */
export interface GitHubClients {
  /** core/delivery handles retries and throttling. Throws NotInstalledError, or Octokit's RequestError. */
  forRepository(repository: Repository, signal: AbortSignal): Promise<Octokit>;
  /** The login of the author of our comments: "<app>[bot]", or the token's user. */
  botLogin(repository: Repository, signal: AbortSignal): Promise<string>;
}
