import type { z } from "zod";
import { hosts } from "../../core/destination/hosts.ts";
import type { PullRequest } from "../../core/git/relation.ts";
import type { Comparison, HostGit } from "../../ports/git-host.ts";
import { isResponseError, nullIfMissing } from "../shared/response-error.ts";
import { type CommitApi, createCommitReader, noCache, branchCommitsMax } from "../shared/commit-by-commit.ts";
import type { MergedRequest } from "../shared/merged-request.ts";
import { encodePath } from "../shared/path.ts";
import { getAuthorFields } from "../shared/people.ts";
import type { RestQuery } from "../shared/rest-api.ts";
import * as responses from "./responses.ts";
import { fetchGitLabDiff } from "./diff.ts";
import type { GitLabProject } from "./project.ts";

type MergeRequest = z.output<typeof responses.mergeRequest>;

export function createGitLabGit(project: GitLabProject, cached = noCache): HostGit {
  const { api, root, id, defaultBranch } = project;
  return {
    ...createCommitReader(createCommitApi(project), cached),
    withCache: (next) => createGitLabGit(project, next),
    numberPrefix: hosts.gitlab.numberPrefix,
    relation: async (base, head) => ({ relation: await compareCommits(project, base, head), commits: [] }),
    branchHead: async (branch) => (await api.get(root + encodePath`/repository/branches/${branch}`, responses.branch)).commit.id,
    defaultBranch: async () => defaultBranch,
    async openPullRequests(branch) {
      const open: PullRequest[] = [];
      for await (const it of listMergeRequests(project, "/merge_requests", { state: "opened", source_branch: branch }))
        if (it.source_project_id === id && it.sha !== null) open.push(toPullRequest(it, it.sha));
      return open;
    },
    async mergedPullRequest(number) {
      const found = await api
        .get(`${root}/merge_requests/${number}`, responses.mergeRequest)
        .catch(nullIfMissing)
        .catch(nullIfDisabled);
      const sha = found?.state === "merged" ? getLandedCommit(found) : null;
      return found === null || sha === null ? null : toPullRequest(found, sha);
    },
    diff: (sha) => fetchGitLabDiff(project, sha),
  };
}

async function compareCommits({ api, root }: GitLabProject, base: string, head: string): Promise<Comparison["relation"]> {
  if (base === head) return "same";
  try {
    const { sha } = await api.get(root + encodePath`/repository/merge_base?refs[]=${base}&refs[]=${head}`, responses.commit);
    if (sha.startsWith(base)) return sha.startsWith(head) ? "same" : "ahead";
    return sha.startsWith(head) ? "behind" : "diverged";
  } catch (error) {
    if (isResponseError(error, 404, /Merge Base/i)) return "diverged";
    throw isResponseError(error, 400, /\bref/i) ? error.withMeaning("unknownCommit") : error;
  }
}

function createCommitApi(project: GitLabProject): CommitApi {
  const { api, root, id } = project;
  return {
    async *list(base, head) {
      const range = { ref_name: `${base}..${head}`, order: "topo" };
      let isEmpty = true;
      try {
        for await (const commit of api.list(`${root}/repository/commits`, responses.commits, range)) {
          isEmpty = false;
          yield commit;
        }
      } catch (error) {
        if (isResponseError(error, 500)) await compareCommits(project, base, head);
        throw error;
      }
      // A range with an unknown commit must fail with that error, and must not be mistaken for an empty range or an outage.
      if (isEmpty) await compareCommits(project, base, head);
    },
    get: (sha) => api.get(root + encodePath`/repository/commits/${sha}`, responses.commit, { stats: "false" }),
    async *listBranchCommits(number) {
      // Some releases list these commits without their parents. Then only the commit's subject identifies a merge.
      for await (const it of api.list(`${root}/merge_requests/${number}/commits`, responses.commits))
        yield it.parents.length === 0 && /^Merge (?:remote-tracking )?branch /.test(it.message)
          ? { ...it, parents: ["", ""] }
          : it;
    },
    async findPullRequests({ sha }, loadBranchCommits) {
      const found: MergedRequest[] = [];
      for await (const it of listMergeRequests(project, encodePath`/repository/commits/${sha}/merge_requests`)) {
        if (it.state !== "merged" || it.target_project_id !== id) continue;
        const request = toMergedRequest(it, getLandedCommit(it) ?? sha);
        // After an automatic rebase, no field names the commit that landed. It is the commit that GitLab associates with the
        // merge request, but that is not among the request's own commits.
        const commits =
          it.merge_commit_sha === null && request.pullRequest.mergeCommit !== sha ? await loadBranchCommits(request) : [];
        const hasLanded =
          commits.length > 0 && commits.length < branchCommitsMax && commits.every((commit) => commit.sha !== sha);
        found.push(hasLanded ? toMergedRequest(it, sha) : request);
      }
      return found;
    },
    async *listMergedInto(branch) {
      for await (const it of listMergeRequests(project, "/merge_requests", { state: "merged", target_branch: branch }))
        yield toMergedRequest(it, getLandedCommit(it) ?? "");
    },
    hidesPromotions: false,
    pageSize: 100,
    async *listRecent() {
      const query = { state: "merged", order_by: "updated_at", sort: "desc" };
      for await (const it of listMergeRequests(project, "/merge_requests", query)) {
        const updatedMs = Date.parse(it.updated_at ?? "") || Number.MAX_SAFE_INTEGER;
        yield { request: toMergedRequest(it, getLandedCommit(it) ?? ""), updatedMs, isUncertain: it.merge_commit_sha === null };
      }
    },
  };
}

async function* listMergeRequests(
  { api, root }: GitLabProject,
  list: string,
  query: RestQuery = {},
): AsyncIterable<MergeRequest> {
  try {
    yield* api.list(root + list, responses.mergeRequests, query);
  } catch (error) {
    nullIfDisabled(error);
  }
}

/** For `catch`. A project can disable merge requests. A token with a missing scope is denied with a different message. */
function nullIfDisabled(error: unknown): null {
  if (isResponseError(error, 403, /^403 Forbidden$/)) return null;
  throw error;
}

/** A fast-forward creates no merge commit. */
function getLandedCommit({ merge_commit_sha, squash_commit_sha, sha }: MergeRequest): string | null {
  return merge_commit_sha ?? squash_commit_sha ?? sha;
}

function toMergedRequest(response: MergeRequest, mergeCommit: string): MergedRequest {
  return {
    pullRequest: toPullRequest(response, mergeCommit),
    mergedMs: Date.parse(response.merged_at ?? "") || 0,
    source: response.source_branch,
    target: response.target_branch,
  };
}

function toPullRequest({ iid, sha, title, web_url, author, merge_user }: MergeRequest, mergeCommit: string): PullRequest {
  return {
    number: iid,
    mergeCommit,
    headSha: sha ?? mergeCommit,
    title,
    url: web_url,
    ...getAuthorFields({ login: author?.username }, { login: merge_user?.username }),
  };
}
