import type { Octokit } from "@octokit/rest";
import type { Repository } from "../../core/git/relation.ts";

/** Provides a client for each repository, authenticated as a GitHub App's installation, with a token, or not at all. */
export interface GitHubClients {
  /** core/delivery handles retries and throttling. Throws NotInstalledError, or Octokit's RequestError. */
  forRepository(repository: Repository, signal: AbortSignal): Promise<Octokit>;
  /** The login of the author of our comments: "<app>[bot]", or the token's user. */
  botLogin(repository: Repository, signal: AbortSignal): Promise<string>;
}
