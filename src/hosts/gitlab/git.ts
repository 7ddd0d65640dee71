import type { z } from "zod";
import { hosts } from "../../core/destination/hosts.ts";
import type { PullRequest } from "../../core/git/relation.ts";
import type { Comparison, HostGit } from "../../ports/git-host.ts";
import { isAnswer, nullIfMissing } from "../shared/answer-error.ts";
import { type Commits, commitByCommit, forgetful, ownCommitsMax } from "../shared/commit-by-commit.ts";
import type { MergedRequest } from "../shared/merged-request.ts";
import { path } from "../shared/path.ts";
import { peopleOf } from "../shared/people.ts";
import type { Query } from "../shared/rest-api.ts";
import * as answers from "./answers.ts";
import { gitLabDiff } from "./diff.ts";
import type { Project } from "./project.ts";

type MergeRequest = z.output<typeof answers.mergeRequest>;

export function gitOnGitLab(project: Project, recall = forgetful): HostGit {
  const { api, root, id, defaultBranch } = project;
  return {
    ...commitByCommit(gitLabCommits(project), recall),
    remembering: (next) => gitOnGitLab(project, next),
    numberPrefix: hosts.gitlab.numberPrefix,
    relation: async (base, head) => ({ relation: await relation(project, base, head), commits: [] }),
    branchHead: async (branch) => (await api.get(root + path`/repository/branches/${branch}`, answers.branch)).commit.id,
    defaultBranch: async () => defaultBranch,
    async openPullRequests(branch) {
      const open: PullRequest[] = [];
      for await (const it of mergeRequests(project, "/merge_requests", { state: "opened", source_branch: branch }))
        if (it.source_project_id === id && it.sha !== null) open.push(toPullRequest(it, it.sha));
      return open;
    },
    async mergedPullRequest(number) {
      const found = await api
        .get(`${root}/merge_requests/${number}`, answers.mergeRequest)
        .catch(nullIfMissing)
        .catch(nullIfSwitchedOff);
      const sha = found?.state === "merged" ? landedCommit(found) : null;
      return found === null || sha === null ? null : toPullRequest(found, sha);
    },
    diff: (sha) => gitLabDiff(project, sha),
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

function gitLabCommits(project: Project): Commits {
  const { api, root, id } = project;
  return {
    async *list(base, head) {
      const range = { ref_name: `${base}..${head}`, order: "topo" };
      let isEmpty = true;
      try {
        for await (const commit of api.list(`${root}/repository/commits`, answers.commits, range)) {
          isEmpty = false;
          yield commit;
        }
      } catch (error) {
        if (isAnswer(error, 500)) await relation(project, base, head);
        throw error;
      }
      // A range with an unknown commit must fail as such, and not pass for an empty one or for an outage.
      if (isEmpty) await relation(project, base, head);
    },
    get: (sha) => api.get(root + path`/repository/commits/${sha}`, answers.commit, { stats: "false" }),
    async *ownCommits(number) {
      // Some releases list these commits without their parents. Then only git's subject shows a merge.
      for await (const it of api.list(`${root}/merge_requests/${number}/commits`, answers.commits))
        yield it.parents.length === 0 && /^Merge (?:remote-tracking )?branch /.test(it.message)
          ? { ...it, parents: ["", ""] }
          : it;
    },
    async requestsOf({ sha }, own) {
      const found: MergedRequest[] = [];
      for await (const it of mergeRequests(project, path`/repository/commits/${sha}/merge_requests`)) {
        if (it.state !== "merged" || it.target_project_id !== id) continue;
        const request = toMerged(it, landedCommit(it) ?? sha);
        // After an automatic rebase no field names the commit that landed. It is the one that has the merge request, but is not in it.
        const commits = it.merge_commit_sha === null && request.pullRequest.mergeCommit !== sha ? await own(request) : [];
        const hasLanded = commits.length > 0 && commits.length < ownCommitsMax && commits.every((commit) => commit.sha !== sha);
        found.push(hasLanded ? toMerged(it, sha) : request);
      }
      return found;
    },
    async *mergedInto(branch) {
      for await (const it of mergeRequests(project, "/merge_requests", { state: "merged", target_branch: branch }))
        yield toMerged(it, landedCommit(it) ?? "");
    },
    hidesPromotions: false,
    pageSize: 100,
    async *recent() {
      for await (const it of mergeRequests(project, "/merge_requests", {
        state: "merged",
        order_by: "updated_at",
        sort: "desc",
      })) {
        const updatedMs = Date.parse(it.updated_at ?? "") || Number.MAX_SAFE_INTEGER;
        yield { request: toMerged(it, landedCommit(it) ?? ""), updatedMs, isUncertain: it.merge_commit_sha === null };
      }
    },
  };
}

async function* mergeRequests({ api, root }: Project, list: string, query: Query = {}): AsyncIterable<MergeRequest> {
  try {
    yield* api.list(root + list, answers.mergeRequests, query);
  } catch (error) {
    nullIfSwitchedOff(error);
  }
}

/** For `catch`. A project can switch merge requests off. A token that lacks a scope is refused in other words. */
function nullIfSwitchedOff(error: unknown): null {
  if (isAnswer(error, 403, /^403 Forbidden$/)) return null;
  throw error;
}

/** A fast-forward makes no merge commit. */
function landedCommit({ merge_commit_sha, squash_commit_sha, sha }: MergeRequest): string | null {
  return merge_commit_sha ?? squash_commit_sha ?? sha;
}

function toMerged(answer: MergeRequest, mergeCommit: string): MergedRequest {
  return {
    pullRequest: toPullRequest(answer, mergeCommit),
    mergedMs: Date.parse(answer.merged_at ?? "") || 0,
    source: answer.source_branch,
    target: answer.target_branch,
  };
}

function toPullRequest({ iid, sha, title, web_url, author, merge_user }: MergeRequest, mergeCommit: string): PullRequest {
  return {
    number: iid,
    mergeCommit,
    headSha: sha ?? mergeCommit,
    title,
    url: web_url,
    ...peopleOf({ login: author?.username }, { login: merge_user?.username }),
  };
}
