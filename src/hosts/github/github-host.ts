import type { GitHost, HostedRepository } from "../../ports/git-host.ts";
import { type GitHubContext, getRepoParams } from "./context.ts";
import type { GitHubClients } from "./clients.ts";
import { createGitHubComments } from "./comments.ts";
import { classifyGitHubError } from "./failure.ts";
import { createGitHubGit, type BranchHeadCache } from "./git.ts";
import { createGitHubStatuses } from "./statuses.ts";

/** GitHub-only destinations use `GitHubContext` in addition to the common interface. */
export type GitHubRepository = HostedRepository & GitHubContext;

export function createGitHubHost(
  connect: (signal: AbortSignal) => Promise<GitHubClients>,
  heads: BranchHeadCache = new Map(),
): GitHost<GitHubRepository> {
  return {
    title: "GitHub",
    // An App is often installed on only some of the repositories that Fleet deploys.
    expectsAccess: false,
    classifyError: classifyGitHubError,
    async open(repository, signal) {
      const clients = await connect(signal);
      const octokit = await clients.forRepository(repository, signal);
      const github = { octokit, repository, signal, login: () => clients.botLogin(repository, signal) };
      return {
        ...github,
        check: async () => void (await octokit.rest.repos.get(getRepoParams(github))),
        async isPrivate() {
          // `private` is also true for an internal repository, which every member of the enterprise can read.
          const { data } = await octokit.rest.repos.get(getRepoParams(github));
          // A truncated response arrives as a string.
          if (typeof data !== "object") throw new Error("GitHub's response does not contain a repository");
          return data.visibility === "private";
        },
        git: createGitHubGit(github, heads),
        statuses: createGitHubStatuses(github),
        comments: createGitHubComments(github),
      };
    },
  };
}
