import { sortParentsFirst } from "../../core/git/parents-first.ts";
import { hosts } from "../../core/destination/hosts.ts";
import { evictOldest } from "../../core/git/evict-oldest.ts";
import { getRepositoryKey } from "../../core/git/parse-repository.ts";
import { limits } from "../../core/limits.ts";
import type { Comparison, HostGit } from "../../ports/git-host.ts";
import { type GitHubContext, getRepoParams } from "./context.ts";
import { fetchCommitRange, hasNoCommonAncestor, toCommitNodes } from "./commit-range.ts";
import { fetchGitHubDiff } from "./diff.ts";
import { routineQueryHeaders } from "./throttled-fetch.ts";
import { describeGitHubCommits, fetchMergedPullRequest, fetchOpenPullRequests } from "./pull-requests.ts";
import { noCache } from "../shared/commit-by-commit.ts";
import { getOctokitStatus } from "./error-status.ts";

/**
 * The last head of each branch, with its ETag: a 304 does not count against the rate limit. Bounded by `limits.gitQueriesMax`.
 */
export type BranchHeadCache = Map<string, { readonly etag: string; readonly sha: string }>;

export function createGitHubGit(github: GitHubContext, heads: BranchHeadCache, cached = noCache): HostGit {
  const { octokit } = github;
  return {
    numberPrefix: hosts.github.numberPrefix,
    relation: (base, head) => compareCommits(github, `${base}...${head}`),
    branchHead: (branch, options) => fetchBranchHead(github, { branch, ...options }, heads),
    defaultBranch: async () => (await octokit.rest.repos.get(getRepoParams(github))).data.default_branch,
    range: async (base, head) =>
      sortParentsFirst(await cached(`range ${base} ${head}`, () => fetchCommitRange(github, base, head))),
    withCache: (next) => createGitHubGit(github, heads, next),
    describe: (commits, branch) => describeGitHubCommits(github, commits, branch),
    openPullRequests: (branch) => fetchOpenPullRequests(github, branch),
    mergedPullRequest: (number) => fetchMergedPullRequest(github, number),
    diff: (sha) => fetchGitHubDiff(github, sha),
  };
}

const relations = new Map([
  ["identical", "same"],
  ["ahead", "ahead"],
  ["behind", "behind"],
  ["diverged", "diverged"],
] as const);

/** Requests one commit per page, because only the status is needed. Page 2 omits the files' patches (github-facts §1.6). */
async function compareCommits(github: GitHubContext, basehead: string): Promise<Comparison> {
  try {
    const { data } = await github.octokit.rest.repos.compareCommitsWithBasehead({
      ...getRepoParams(github),
      basehead,
      per_page: 1,
      page: 2,
    });
    const relation = relations.get(data.status);
    if (relation === undefined) throw new Error("GitHub's comparison was truncated, or the server is not a GitHub server");
    return { relation, commits: toCommitNodes([data.base_commit, data.merge_base_commit, ...data.commits]) };
  } catch (error) {
    if (hasNoCommonAncestor(error)) return { relation: "diverged", commits: [] };
    throw error;
  }
}

async function fetchBranchHead(
  github: GitHubContext,
  { branch, isRoutine = false }: { branch: string; isRoutine?: boolean },
  heads: BranchHeadCache,
): Promise<string> {
  const key = `${getRepositoryKey(github.repository)} ${branch}`;
  const cachedHead = heads.get(key);
  try {
    const { data, headers } = await github.octokit.request("GET /repos/{owner}/{repo}/commits/{ref}", {
      ...getRepoParams(github),
      ref: `heads/${branch}`,
      headers: {
        accept: "application/vnd.github.sha",
        ...(cachedHead && { "if-none-match": cachedHead.etag }),
        ...(isRoutine && routineQueryHeaders),
      },
    });
    const sha = parseSha(data);
    heads.delete(key);
    if (headers.etag) heads.set(key, { etag: headers.etag, sha });
    evictOldest(heads, limits.gitQueriesMax);
    return sha;
  } catch (error) {
    if (cachedHead !== undefined && getOctokitStatus(error) === 304) return cachedHead.sha;
    throw error;
  }
}

/** The body of `application/vnd.github.sha` is only the SHA. An older GHES may return the whole commit. */
function parseSha(data: unknown): string {
  const text = data instanceof ArrayBuffer ? new TextDecoder().decode(data) : data;
  const sha = typeof text === "string" ? text.trim() : (text as { sha?: unknown } | null)?.sha;
  if (typeof sha !== "string" || !/^[0-9a-f]{40,64}$/.test(sha)) throw new Error("GitHub's response is not a commit SHA");
  return sha;
}
