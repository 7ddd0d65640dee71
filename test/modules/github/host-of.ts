import type { Octokit } from "@octokit/rest";
import { type GitHubRepository, createGitHubHost } from "../../../src/hosts/github/github-host.ts";
import type { GitHost } from "../../../src/ports/git-host.ts";
import { type HostResolver, type HostConnections, connectHosts } from "../../../src/hosts/connect-hosts.ts";

/** GitHub behind this client. `login` is the author of its comments. */
export function hostThrough(forRepository: () => Promise<Octokit>, login = "ada"): GitHost<GitHubRepository> {
  return createGitHubHost(async () => ({ forRepository, botLogin: async () => login }));
}

/** The hosts of a test that has only GitHub. */
export function onlyGitHub(gitHubClients: HostConnections["gitHubClients"]): HostResolver {
  const unexpected = () => Promise.reject(new Error("this test has no other host"));
  return connectHosts({ gitHubClients, fetchTrusting: () => unexpected, readSecret: unexpected, now: () => 0 });
}
