import type { Octokit } from "@octokit/rest";
import { type GitHubRepository, gitHubHost } from "../../../src/hosts/github/github-host.ts";
import type { GitHost } from "../../../src/ports/git-host.ts";
import { type HostOf, type HostConnections, connectHosts } from "../../../src/hosts/connect-hosts.ts";

/** GitHub behind this client. `login` is the author of its comments. */
export function hostThrough(forRepository: () => Promise<Octokit>, login = "ada"): GitHost<GitHubRepository> {
  return gitHubHost(async () => ({ forRepository, botLogin: async () => login }));
}

/** The hosts of a test that has only GitHub. */
export function onlyGitHub(gitHubClients: HostConnections["gitHubClients"]): HostOf {
  const unexpected = () => Promise.reject(new Error("this test has no other host"));
  return connectHosts({ gitHubClients, fetchTrusting: () => unexpected, secret: unexpected, now: () => 0 });
}
