import type { Octokit } from "@octokit/rest";
import type { Repository } from "../../core/history/relation.ts";
import type { GitHubClients } from "./clients.ts";
import { NotInstalledError } from "../shared/not-installed-error.ts";

/**
 * Restricts clients to repositories on the given GitHub hosts. A tenant can name any host in a GitRepo, and that must not decide
 * where a token or a lookup of "acme/shop" goes.
 */
export function onHosts(clients: GitHubClients, hosts: ReadonlySet<string>): GitHubClients {
  const check = (repository: Repository) => checkHost(repository, hosts);
  return {
    async forRepository(repository, signal): Promise<Octokit> {
      check(repository);
      return await clients.forRepository(repository, signal);
    },
    async botLogin(repository, signal): Promise<string> {
      check(repository);
      return await clients.botLogin(repository, signal);
    },
    forget: () => clients.forget(),
  };
}

/** Throws NotInstalledError if the repository is on none of the hosts. */
export function checkHost({ host }: Repository, hosts: ReadonlySet<string>): void {
  if (hosts.has(host)) return;
  const known = [...hosts].join(", ");
  throw new NotInstalledError(
    `Signalman connects to GitHub on ${known}, not to ${host}. If that is its name for SSH, set GHE_SSH_HOST, or sshHost beside apiUrl. For other hosts use a gitea, gitlab or webhook destination`,
  );
}
