import { startGitLabApi } from "../../simulator/faces/gitlab-api.ts";
import { createGitRepository, type Files } from "../../simulator/world/git-repository.ts";
import { GitLabProject } from "../../simulator/world/gitlab-project.ts";
import type { Method } from "./story.ts";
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
    async open({ from, into, title, body }) {
      const number = await project.openMergeRequest(from, title);
      const commits = await git.range(git.head(into) ?? "", git.head(from) ?? "");
      Object.assign(project.mergeRequest(number), { description: body, target_branch: into, commits });
      return number;
    },
    async merge(number, method) {
      const landed = await land(project, number, method);
      Object.assign(project.mergeRequest(number), landed, { state: "merged", merged_at: new Date(now()).toISOString() });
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

/** Merges with GitLab's default messages, and returns the fields of the merge request that change. */
async function land(project: GitLabProject, number: number, method: Method): Promise<object> {
  const { git, paths } = project;
  const { sha, title, source_branch, target_branch: into } = project.mergeRequest(number);
  const before = git.head(into) ?? "";
  switch (method) {
    case "merge": {
      const message = `Merge branch '${source_branch}' into '${into}'\n\n${title}\n\nSee merge request ${paths[0]}!${number}`;
      return { merge_commit_sha: await git.merge(sha, { into, message }) };
    }
    case "squash":
      return { squash_commit_sha: await git.squash(sha, { into, message: title }) };
    case "rebase": {
      const rebased = await git.rebase(sha, { into });
      return { sha: rebased, commits: await git.range(before, rebased) };
    }
    case "fast-forward":
      await git.forcePush(into, sha);
      return {};
  }
}
