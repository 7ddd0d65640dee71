import type { z } from "zod";
import { hosts } from "../../core/destination/hosts.ts";
import type { PullRequest } from "../../core/git/relation.ts";
import type { FileDiff, HostGit, QueryCache } from "../../ports/git-host.ts";
import { isResponseError, nullIfMissing } from "../shared/response-error.ts";
import { type CommitApi, createCommitReader, noCache } from "../shared/commit-by-commit.ts";
import { nullIfOversized } from "../shared/file-diffs.ts";
import { isGitDiff, parseGitDiff } from "../shared/git-diff.ts";
import type { MergedRequest } from "../shared/merged-request.ts";
import { encodePath } from "../shared/path.ts";
import { getAuthorFields } from "../shared/people.ts";
import * as responses from "./responses.ts";
import { refineGiteaError, fetchGiteaCommit, type GiteaRepository, plainCommitsQuery } from "./repository-api.ts";

type GiteaPullRequest = z.output<typeof responses.pullRequest>;

export function createGiteaGit(repository: GiteaRepository, defaultBranch: string, cached = noCache): HostGit {
  const { api, root } = repository;
  return {
    ...createCommitReader(createCommitApi(repository, cached), cached),
    withCache: (next) => createGiteaGit(repository, defaultBranch, next),
    numberPrefix: hosts.gitea.numberPrefix,
    // Gitea's compare API returns the same response for equal and for unrelated commits.
    async relation(base, head) {
      const isAhead = await hasCommitsNotIn(repository, head, base);
      const isBehind = await hasCommitsNotIn(repository, base, head);
      if (isAhead) return { relation: isBehind ? "diverged" : "ahead", commits: [] };
      return { relation: isBehind ? "behind" : "same", commits: [] };
    },
    branchHead: async (branch) => (await api.get(root + encodePath`/branches/${branch}`, responses.branch)).commit.id,
    defaultBranch: async () => defaultBranch,
    async openPullRequests(branch) {
      const open: PullRequest[] = [];
      for await (const it of api.list(`${root}/pulls`, responses.pullRequests, { state: "open" }))
        if (it.head.ref === branch && it.head.repo_id === it.base.repo_id) open.push(toPullRequest(it, it.head.sha));
      return open;
    },
    async mergedPullRequest(number) {
      const found = await api.get(`${root}/pulls/${number}`, responses.pullRequest).catch(nullIfMissing);
      if (!found?.merged_at || !found.merge_commit_sha) return null;
      const headSha = (await cached(`head ${number}`, () => fetchMergedHead(repository, number))) ?? found.merge_commit_sha;
      return { ...toPullRequest(found, found.merge_commit_sha), headSha };
    },
    diff: (sha) => fetchDiff(repository, sha),
  };
}

async function fetchDiff(repository: GiteaRepository, sha: string): Promise<readonly FileDiff[] | null> {
  try {
    const text = await repository.api.getText(repository.root + encodePath`/git/commits/${sha}.diff`, isGitDiff);
    // Gitea streams git's output, so the HTTP status does not show whether git stopped early.
    if (text !== "" && !text.endsWith("\n")) throw new Error("the diff was truncated");
    return parseGitDiff(text);
  } catch (error) {
    return nullIfOversized(await refineGiteaError(error, repository, sha));
  }
}

/** True if `sha` contains a commit that `other` does not. */
async function hasCommitsNotIn(repository: GiteaRepository, sha: string, other: string): Promise<boolean> {
  try {
    const query = { sha, not: other, limit: "1", ...plainCommitsQuery };
    const commits = await repository.api.get(`${repository.root}/commits`, responses.commits, query);
    return commits.length > 0;
  } catch (error) {
    throw await refineGiteaError(error, repository, sha, other);
  }
}

function createCommitApi(repository: GiteaRepository, cached: QueryCache): CommitApi {
  const { api, root } = repository;
  return {
    async *list(base, head) {
      try {
        yield* api.list(`${root}/commits`, responses.commits, { sha: head, not: base, ...plainCommitsQuery });
      } catch (error) {
        throw await refineGiteaError(error, repository, base, head);
      }
    },
    get: (sha) => fetchGiteaCommit(repository, sha),
    async *listBranchCommits(number) {
      try {
        yield* api.list(`${root}/pulls/${number}/commits`, responses.commits, plainCommitsQuery);
      } catch (error) {
        // The commits of an imported pull request can be permanently missing.
        if (!isResponseError(error, 500) || (await fetchMergedHead(repository, number)) !== null) throw error;
      }
    },
    async findPullRequests({ sha }) {
      const found = await api.get(root + encodePath`/commits/${sha}/pull`, responses.pullRequest).catch(nullIfMissing);
      return found === null ? [] : [toMergedRequest(found, sha)];
    },
    hidesPromotions: true,
    pageSize: 50,
    async *listRecent() {
      try {
        for await (const it of api.list(`${root}/pulls`, responses.pullRequests, { state: "closed", sort: "recentupdate" })) {
          const request = it.merged_at && it.merge_commit_sha ? toMergedRequest(it, it.merge_commit_sha) : null;
          yield { request, updatedMs: Date.parse(it.updated_at ?? "") || Number.MAX_SAFE_INTEGER, isUncertain: false };
        }
      } catch (error) {
        // A repository with pull requests switched off, such as a mirror, has no such list.
        nullIfMissing(error);
      }
    },
    // `head.sha` is the current tip of the branch, which may have commits that were never merged.
    async correct(request, { sha, parents }, loadBranchCommits) {
      const { number, headSha: tip } = request.pullRequest;
      if (tip === sha || tip === parents[1]) return request;
      const last = parents.length > 1 ? undefined : (await loadBranchCommits(request)).at(-1)?.sha;
      const headSha = last ?? (await cached(`head ${number}`, () => fetchMergedHead(repository, number))) ?? sha;
      return { ...request, pullRequest: { ...request.pullRequest, headSha } };
    },
  };
}

/** The head that was merged. Gitea stops updating this reference after the merge. */
async function fetchMergedHead({ api, root }: GiteaRepository, number: number): Promise<string | null> {
  const found = await api.get(`${root}/git/refs/pull/${number}/head`, responses.references).catch(nullIfMissing);
  return found?.[0]?.object.sha ?? null;
}

function toMergedRequest(response: GiteaPullRequest, mergeCommit: string): MergedRequest {
  const { merged_at, head, base } = response;
  return {
    pullRequest: toPullRequest(response, mergeCommit),
    mergedMs: Date.parse(merged_at ?? "") || 0,
    source: head.ref,
    target: base.ref,
  };
}

function toPullRequest({ number, head, title, html_url, user, merged_by }: GiteaPullRequest, mergeCommit: string): PullRequest {
  return {
    number,
    mergeCommit,
    headSha: head.sha,
    title,
    url: html_url,
    ...getAuthorFields({ login: user?.login }, { login: merged_by?.login }),
  };
}
