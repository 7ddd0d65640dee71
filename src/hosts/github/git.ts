import { parentsFirst } from "../../core/git/parents-first.ts";
import { hosts } from "../../core/destination/hosts.ts";
import { forgetOldest } from "../../core/git/forget-oldest.ts";
import { repositoryKey } from "../../core/git/parse-repository.ts";
import { limits } from "../../core/limits.ts";
import type { Comparison, HostGit } from "../../ports/git-host.ts";
import { type Access, parametersOf } from "./access.ts";
import { commitRange, hasNoCommonAncestor, nodesOf } from "./commit-range.ts";
import { gitHubDiff } from "./diff.ts";
import { routine } from "./paced-fetch.ts";
import { describe, mergedPullRequest, openPullRequests } from "./pull-requests.ts";
import { forgetful } from "../shared/commit-by-commit.ts";
import { statusOf } from "./status-of.ts";

/** The last head of each branch, with its ETag: a 304 costs nothing of the rate limit. Bounded by `limits.inquiriesMax`. */
export type KnownHeads = Map<string, { readonly etag: string; readonly sha: string }>;

export function gitOnGitHub(access: Access, heads: KnownHeads, recall = forgetful): HostGit {
  const { octokit } = access;
  return {
    numberPrefix: hosts.github.numberPrefix,
    relation: (base, head) => compare(access, `${base}...${head}`),
    branchHead: (branch, options) => branchHead(access, { branch, ...options }, heads),
    defaultBranch: async () => (await octokit.rest.repos.get(parametersOf(access))).data.default_branch,
    range: async (base, head) => parentsFirst(await recall(`range ${base} ${head}`, () => commitRange(access, base, head))),
    remembering: (next) => gitOnGitHub(access, heads, next),
    describe: (commits, branch) => describe(access, commits, branch),
    openPullRequests: (branch) => openPullRequests(access, branch),
    mergedPullRequest: (number) => mergedPullRequest(access, number),
    diff: (sha) => gitHubDiff(access, sha),
  };
}

const relations = new Map([
  ["identical", "same"],
  ["ahead", "ahead"],
  ["behind", "behind"],
  ["diverged", "diverged"],
] as const);

/** One commit a page: only the status is wanted, and page 2 leaves out the files' patches (github-facts §1.6). */
async function compare(access: Access, basehead: string): Promise<Comparison> {
  try {
    const { data } = await access.octokit.rest.repos.compareCommitsWithBasehead({
      ...parametersOf(access),
      basehead,
      per_page: 1,
      page: 2,
    });
    const relation = relations.get(data.status);
    if (relation === undefined) throw new Error("GitHub's comparison was truncated, or the server is not a GitHub server");
    return { relation, commits: nodesOf([data.base_commit, data.merge_base_commit, ...data.commits]) };
  } catch (error) {
    if (hasNoCommonAncestor(error)) return { relation: "diverged", commits: [] };
    throw error;
  }
}

async function branchHead(
  access: Access,
  { branch, isRoutine = false }: { branch: string; isRoutine?: boolean },
  heads: KnownHeads,
): Promise<string> {
  const key = `${repositoryKey(access.repository)} ${branch}`;
  const known = heads.get(key);
  try {
    const { data, headers } = await access.octokit.request("GET /repos/{owner}/{repo}/commits/{ref}", {
      ...parametersOf(access),
      ref: `heads/${branch}`,
      headers: { accept: "application/vnd.github.sha", ...(known && { "if-none-match": known.etag }), ...(isRoutine && routine) },
    });
    const sha = shaOf(data);
    heads.delete(key);
    if (headers.etag) heads.set(key, { etag: headers.etag, sha });
    forgetOldest(heads, limits.inquiriesMax);
    return sha;
  } catch (error) {
    if (known !== undefined && statusOf(error) === 304) return known.sha;
    throw error;
  }
}

/** The body of `application/vnd.github.sha`: the SHA alone. An older GHES may answer the whole commit. */
function shaOf(data: unknown): string {
  const text = data instanceof ArrayBuffer ? new TextDecoder().decode(data) : data;
  const sha = typeof text === "string" ? text.trim() : (text as { sha?: unknown } | null)?.sha;
  if (typeof sha !== "string" || !/^[0-9a-f]{40,64}$/.test(sha)) throw new Error("GitHub's response is not a commit SHA");
  return sha;
}
