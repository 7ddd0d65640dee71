import { startGitLabApi } from "../../../simulator/faces/gitlab-api.ts";
import { createGitRepository, type Files } from "../../../simulator/world/git-repository.ts";
import { GitLabProject } from "../../../simulator/world/gitlab-project.ts";
import { revertEach, type Status, type TeamHost } from "./team-host.ts";

const states: Readonly<Record<string, Status["state"]>> = { success: "success", failed: "failure", canceled: "failure" };

/** Starts a simulated GitLab with the project acme/<name>. */
export async function gitLabTeamHost(now: () => number, name: string, files: Files): Promise<TeamHost> {
  const fullName = `acme/${name}`;
  const git = await createGitRepository({ now });
  const project = new GitLabProject(fullName, git);
  const face = await startGitLabApi(project);
  await git.commit(files, { message: "Begin" });
  return {
    name: "gitlab",
    git,
    url: `${face.url}/${fullName}.git`,
    fullName,
    apiUrl: face.url,
    token: "signalman-token",
    push: async () => {},
    open: ({ from, into, title, body }) => project.openMergeRequest(from, title, { base: into, body }),
    async merge(number, method) {
      const isAutomatic = method === "rebase" && number % 2 === 1;
      await project.merge(number, isAutomatic ? "automatic-rebase" : method);
    },
    async revert({ number, commits }, branch) {
      // The button names the merge request only for a merge commit. The new merge request takes its texts from the commit.
      const named = (subject: string) => `Revert "${subject}"\n\nThis reverts merge request !${number}`;
      await revertEach(git, { commits, branch }, (subject, isMerge) => (isMerge ? named(subject) : null));
      const [title = "", body = ""] = git.lookup(git.head(branch) ?? "")?.message.split("\n\n") ?? [];
      return { title, body: commits.length === 1 ? body : "" };
    },
    comments: async (number) => project.mergeRequest(number).notes.map((it) => it.body),
    statuses: async (sha) =>
      new Map(
        project.jobs
          .filter((it) => it.sha === sha && !it.retried)
          .map((it) => [it.name, { state: states[it.status] ?? "pending", description: it.description ?? "" }]),
      ),
    close: async () => void (await Promise.all([face.close(), git.close()])),
  };
}
