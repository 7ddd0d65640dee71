import type { Files } from "../../../simulator/world/git-repository.ts";
import type { GitHubWorld } from "../../../simulator/world/github.ts";
import { revertEach, type Status, type TeamHost } from "./team-host.ts";

export const gitHubToken = "signalman-token";

/** Creates acme/<name> on a simulated GitHub that is served at `apiUrl`. */
export async function gitHubTeamHost(
  { world, apiUrl }: { readonly world: GitHubWorld; readonly apiUrl: string },
  name: string,
  files: Files,
): Promise<TeamHost> {
  const fullName = `acme/${name}`;
  const repository = await world.createRepository(fullName);
  const { git } = repository;
  await git.commit(files, { message: "Begin" });
  return {
    name: "github",
    git,
    url: `https://github.com/${fullName}`,
    fullName,
    apiUrl,
    token: gitHubToken,
    push: async () => {},
    open: async ({ from, into, title, body }) =>
      (await repository.openPullRequest({ title, body, branch: from, base: into })).number,
    async merge(number, method) {
      if (method !== "fast-forward") return void (await repository.mergePullRequest(number, method));
      // GitHub has no button for it. It marks a pull request as merged once its head is pushed to its base.
      const request = repository.pullRequest(number);
      const broughtIn = new Set(await git.range(git.head(request.baseBranch) ?? "", request.headSha));
      await git.forcePush(request.baseBranch, request.headSha);
      Object.assign(request, { state: "closed", mergeCommitSha: request.headSha, broughtIn, mergedMs: world.now() });
    },
    async revert({ number, title, commits }, branch) {
      // The button is on merged pull requests, and always opens a new one. Otherwise the team has to use git.
      const hasButton = number !== 0 && branch !== "main";
      await revertEach(git, { commits, branch }, (_, isMerge) => (hasButton && isMerge ? `Revert "${title}"` : null));
      return { title: `Revert "${title}"`, body: hasButton ? `Reverts ${fullName}#${number}` : "" };
    },
    comments: async (number) => world.comments(fullName, number).map((it) => it.body),
    statuses: async (sha) =>
      new Map(
        [...world.latestStatuses(fullName, sha)].map(([context, { state, description }]): [string, Status] => [
          context,
          { state: state === "error" ? "failure" : state, description: description ?? "" },
        ]),
      ),
    // The world closes its repositories.
    close: async () => {},
  };
}
