import type { GitHost, HostedRepository } from "../../ports/git-host.ts";
import { type Access, parametersOf } from "./access.ts";
import type { GitHubClients } from "./clients.ts";
import { gitHubComments } from "./comments.ts";
import { gitHubFailure } from "./failure.ts";
import { gitOnGitHub, type KnownHeads } from "./git.ts";
import { gitHubStatuses } from "./statuses.ts";

/** The destinations that only GitHub has use `Access` beside the port. */
export type GitHubRepository = HostedRepository & Access;

export function gitHubHost(
  connect: (signal: AbortSignal) => Promise<GitHubClients>,
  heads: KnownHeads = new Map(),
): GitHost<GitHubRepository> {
  return {
    title: "GitHub",
    // An App is often installed on only some of the repositories that Fleet deploys.
    expectsAccess: false,
    failureOf: gitHubFailure,
    async open(repository, signal) {
      const clients = await connect(signal);
      const octokit = await clients.forRepository(repository, signal);
      const access = { octokit, repository, signal, login: () => clients.botLogin(repository, signal) };
      return {
        ...access,
        check: async () => void (await octokit.rest.repos.get(parametersOf(access))),
        git: gitOnGitHub(access, heads),
        statuses: gitHubStatuses(access),
        comments: gitHubComments(access),
      };
    },
  };
}
