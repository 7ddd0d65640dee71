import type { CommitNode } from "../../core/git/relation.ts";
import { limits } from "../../core/limits.ts";
import type { ListedCommit } from "../../ports/git-host.ts";
import { type GitHubContext, getRepoParams } from "./context.ts";
import { getOctokitStatus } from "./error-status.ts";

/** GitHub's maximum page size for a comparison (github-facts §1.6). */
const commitsInPage = 100;

/**
 * The commits in base..head with their parents, oldest first. Keeps the newest `limits.rangeCommitsMax`. Without a common
 * ancestor, returns only the head, so that at least its pull request is found.
 */
export async function fetchCommitRange(github: GitHubContext, base: string, head: string): Promise<readonly ListedCommit[]> {
  const basehead = `${base}...${head}`;
  try {
    const first = await fetchPage(github, basehead, 1);
    const pages = Math.ceil(first.total / commitsInPage);
    // Of a longer range, only the last pages are read. The first page is then dropped, unless they follow it directly.
    const from = Math.max(2, pages - limits.rangeCommitsMax / commitsInPage + 1);
    const commits = from > 2 ? [] : [...first.commits];
    for (let number = from; number <= pages; number += 1) commits.push(...(await fetchPage(github, basehead, number)).commits);
    return commits.slice(-limits.rangeCommitsMax);
  } catch (error) {
    if (hasNoCommonAncestor(error)) return [{ sha: head, parents: [], message: "" }];
    throw error;
  }
}

/** True if the history was rewritten from its root. GitHub reports that as a 404 with a distinct message (github-facts §1.6). */
export function hasNoCommonAncestor(error: unknown): boolean {
  return getOctokitStatus(error) === 404 && error instanceof Error && /no common ancestor/i.test(error.message);
}

/** Converts a comparison's commits to nodes of the commit graph. Skips commits that have no `parents` field. */
export function toCommitNodes(commits: readonly (ComparedCommit | undefined)[]): readonly CommitNode[] {
  const valid = commits.filter((it) => it !== undefined && Array.isArray(it.parents)) as readonly ComparedCommit[];
  return valid.map((it) => ({ sha: it.sha, parents: it.parents.flatMap((parent) => parent.sha ?? []) }));
}

interface ComparedCommit {
  readonly sha: string;
  readonly parents: readonly { readonly sha?: string }[];
}

async function fetchPage(
  github: GitHubContext,
  basehead: string,
  number: number,
): Promise<{ total: number; commits: readonly ListedCommit[] }> {
  const { data } = await github.octokit.rest.repos.compareCommitsWithBasehead({
    ...getRepoParams(github),
    basehead,
    per_page: commitsInPage,
    page: number,
  });
  const commits = data.commits.flatMap((it) => toCommitNodes([it]).map((node) => ({ ...node, message: it.commit.message })));
  return { total: data.total_commits, commits };
}
