import type { Repository } from "../../core/git/relation.ts";
import type { GitHubClients } from "./clients.ts";
import { NotInstalledError } from "../shared/not-installed-error.ts";

/**
 * Restricts clients to repositories on the given GitHub hosts. A tenant can name any host in a GitRepo, and that must not decide
 * where a token or a lookup of "acme/shop" goes.
 */
export function onHosts(clients: GitHubClients, hosts: ReadonlySet<string>): GitHubClients {
  return {
    async forRepository(repository, signal) {
      checkHost(repository, hosts);
      return await clients.forRepository(repository, signal);
    },
    async botLogin(repository, signal) {
      checkHost(repository, hosts);
      return await clients.botLogin(repository, signal);
    },
  };
}

/** Throws NotInstalledError if the repository is on none of the hosts. */
export function checkHost(repository: Repository, hosts: ReadonlySet<string>): void {
  const { host } = repository;
  if (hosts.has(host)) return;
  const known = [...hosts].join(", ");
  throw new NotInstalledError(`Signalman connects to GitHub on ${known}, not to ${host}. ${remedyFor(repository)}`);
}

/** Azure DevOps and Bitbucket are known by their hosts, and on a company's own server by their paths. */
function remedyFor({ host, owner }: Repository): string {
  const recipe = (title: string, name: string) => `For a status on ${title}, use the recipe docs/recipes/${name}.yaml`;
  if (/(?:^|\.)(?:dev\.azure|visualstudio)\.com$/.test(host) || /(?:^|\/)_git$/.test(owner))
    return recipe("Azure DevOps", "azure-devops");
  if (/(?:^|\.)bitbucket\.org$/.test(host)) return recipe("Bitbucket Cloud", "bitbucket-cloud");
  if (/(?:^|\/)scm\//.test(owner) || host.includes("bitbucket")) return recipe("Bitbucket Data Center", "bitbucket-data-center");
  return "If that is its name for SSH, set GHE_SSH_HOST, or sshHost beside apiUrl. For other hosts use a gitea or gitlab destination, or docs/recipes for Azure DevOps and Bitbucket";
}
