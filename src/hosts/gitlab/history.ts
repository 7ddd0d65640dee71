import type { z } from "zod";
import type { PullRequest } from "../../core/history/relation.ts";
import { limits } from "../../core/limits.ts";
import type { Comparison, HostHistory } from "../../ports/git-host.ts";
import { isAnswer, nullIfMissing } from "../shared/answer-error.ts";
import { commitByCommit } from "../shared/commit-by-commit.ts";
import { path } from "../shared/path.ts";
import * as answers from "./answers.ts";
import type { Project } from "./project.ts";

type MergeRequest = z.output<typeof answers.mergeRequest>;

export function gitLabHistory(project: Project): HostHistory {
  const { api, root, id, defaultBranch } = project;
  return {
    ...commitByCommit({
      async *list(base, head) {
        // A range with an unknown commit must fail, and not pass for an empty one.
        await relation(project, base, head);
        yield* api.list(`${root}/repository/commits`, answers.commits, { ref_name: `${base}..${head}`, order: "topo" });
      },
      get: (sha) => api.get(root + path`/repository/commits/${sha}`, answers.commit, { stats: "false" }),
      async mergeOf({ sha }, branch) {
        const found = await introducing(project, sha, branch);
        return {
          pullRequest: found && toPullRequest(found, landedCommit(found) ?? sha),
          mergedMs: found === null ? 0 : mergedMs(found),
          description: found?.description ?? "",
        };
      },
    }),
    pullRequestSign: "!",
    relation: async (base, head) => ({ relation: await relation(project, base, head), commits: [] }),
    branchHead: async (branch) => (await api.get(root + path`/repository/branches/${branch}`, answers.branch)).commit.id,
    defaultBranch: async () => defaultBranch,
    async openPullRequests(branch) {
      const open: PullRequest[] = [];
      for await (const it of api.list(`${root}/merge_requests`, answers.mergeRequests, {
        state: "opened",
        source_branch: branch,
      }))
        if (it.source_project_id === id && it.sha !== null) open.push(toPullRequest(it, it.sha));
      return open;
    },
    async mergedPullRequest(number) {
      const found = await api.get(`${root}/merge_requests/${number}`, answers.mergeRequest).catch(nullIfMissing);
      const sha = found?.state === "merged" ? landedCommit(found) : null;
      return found === null || sha === null ? null : toPullRequest(found, sha);
    },
    // The newer list, `diffs`, does not say whether it is complete.
    async changedFiles(number) {
      const { changes, changes_count, overflow } = await api.get(`${root}/merge_requests/${number}/changes`, answers.changes);
      const isWhole = overflow !== true && changes_count === String(changes.length) && changes.length <= limits.changedFilesMax;
      return isWhole ? [...new Set(changes.flatMap((it) => [it.new_path, it.old_path]))] : null;
    },
  };
}

async function relation({ api, root }: Project, base: string, head: string): Promise<Comparison["relation"]> {
  if (base === head) return "same";
  try {
    const { sha } = await api.get(root + path`/repository/merge_base?refs[]=${base}&refs[]=${head}`, answers.commit);
    if (sha.startsWith(base)) return sha.startsWith(head) ? "same" : "ahead";
    return sha.startsWith(head) ? "behind" : "diverged";
  } catch (error) {
    if (isAnswer(error, 404, /Merge Base/i)) return "diverged";
    throw isAnswer(error, 400, /\bref/i) ? error.meant("unknownCommit") : error;
  }
}

/**
 * GitLab lists every merge request that has the commit. One counts if it was merged in this project, and either it landed as this
 * commit or its target is the branch that Fleet follows. If several count, the first one merged wins.
 */
async function introducing({ api, root, id }: Project, sha: string, branch: string): Promise<MergeRequest | null> {
  let first: MergeRequest | null = null;
  for await (const it of api.list(root + path`/repository/commits/${sha}/merge_requests`, answers.mergeRequests)) {
    if (it.state !== "merged" || it.target_project_id !== id) continue;
    const counts = landedCommit(it) === sha || branch === "" || it.target_branch === branch;
    if (counts && (first === null || mergedMs(it) < mergedMs(first))) first = it;
  }
  return first;
}

/** A fast-forward makes no merge commit. */
function landedCommit({ merge_commit_sha, squash_commit_sha, sha }: MergeRequest): string | null {
  return merge_commit_sha ?? squash_commit_sha ?? sha;
}

function mergedMs({ merged_at }: MergeRequest): number {
  return Date.parse(merged_at ?? "") || 0;
}

function toPullRequest({ iid, sha, title, web_url, author }: MergeRequest, mergeCommit: string): PullRequest {
  return {
    number: iid,
    mergeCommit,
    headSha: sha ?? mergeCommit,
    title,
    url: web_url,
    ...(author && { author: author.username }),
  };
}
