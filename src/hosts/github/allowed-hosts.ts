import type { Repository } from "../../core/git/relation.ts";
import type { GitHubClients } from "./clients.ts";
import { NotInstalledError } from "../shared/not-installed-error.ts";
import { describeNotOnGitHub } from "../../core/destination/no-account.ts";

/**
 * Restricts clients to repositories on the given GitHub hosts. A tenant can name any host in a GitRepo, and that must not decide
 * where a token or a lookup of "acme/shop" goes.
 */
export function restrictToHosts(clients: GitHubClients, hosts: ReadonlySet<string>): GitHubClients {
  return {
    async forRepository(repository, signal) {
      assertAllowedHost(repository, hosts);
      return await clients.forRepository(repository, signal);
    },
    async botLogin(repository, signal) {
      assertAllowedHost(repository, hosts);
      return await clients.botLogin(repository, signal);
    },
  };
}

/** Throws NotInstalledError if the repository is on none of the hosts. */
export function assertAllowedHost(repository: Repository, hosts: ReadonlySet<string>): void {
  if (!hosts.has(repository.host)) throw new NotInstalledError(describeNotOnGitHub(repository, hosts));
}
