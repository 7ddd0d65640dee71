import type { z } from "zod";
import { hosts } from "../../core/destination/hosts.ts";
import type { PullRequest } from "../../core/git/relation.ts";
import type { FileDiff, HostGit, Recall } from "../../ports/git-host.ts";
import { isAnswer, nullIfMissing } from "../shared/answer-error.ts";
import { type Commits, commitByCommit, forgetful } from "../shared/commit-by-commit.ts";
import { nullIfOversized } from "../shared/file-diffs.ts";
import { isGitDiff, parseGitDiff } from "../shared/git-diff.ts";
import type { MergedRequest } from "../shared/merged-request.ts";
import { path } from "../shared/path.ts";
import { peopleOf } from "../shared/people.ts";
import * as answers from "./answers.ts";
import { explained, getCommit, type RepositoryApi, plainCommits } from "./repository-api.ts";

type Answer = z.output<typeof answers.pullRequest>;

export function gitOnGitea(repository: RepositoryApi, defaultBranch: string, recall = forgetful): HostGit {
  const { api, root } = repository;
  return {
    ...commitByCommit(giteaCommits(repository, recall), recall),
    remembering: (next) => gitOnGitea(repository, defaultBranch, next),
    numberPrefix: hosts.gitea.numberPrefix,
    // Gitea's own comparison gives the same answer for equal and for unrelated commits.
    async relation(base, head) {
      const [isAhead, isBehind] = [await hasMore(repository, head, base), await hasMore(repository, base, head)];
      if (isAhead) return { relation: isBehind ? "diverged" : "ahead", commits: [] };
      return { relation: isBehind ? "behind" : "same", commits: [] };
    },
    branchHead: async (branch) => (await api.get(root + path`/branches/${branch}`, answers.branch)).commit.id,
    defaultBranch: async () => defaultBranch,
    async openPullRequests(branch) {
      const open: PullRequest[] = [];
      for await (const it of api.list(`${root}/pulls`, answers.pullRequests, { state: "open" }))
        if (it.head.ref === branch && it.head.repo_id === it.base.repo_id) open.push(toPullRequest(it, it.head.sha));
      return open;
    },
    async mergedPullRequest(number) {
      const found = await api.get(`${root}/pulls/${number}`, answers.pullRequest).catch(nullIfMissing);
      if (!found?.merged_at || !found.merge_commit_sha) return null;
      const headSha = (await recall(`head ${number}`, () => mergedHead(repository, number))) ?? found.merge_commit_sha;
      return { ...toPullRequest(found, found.merge_commit_sha), headSha };
    },
    diff: (sha) => diff(repository, sha),
  };
}

async function diff(repository: RepositoryApi, sha: string): Promise<readonly FileDiff[] | null> {
  try {
    const text = await repository.api.text(repository.root + path`/git/commits/${sha}.diff`, isGitDiff);
    // Gitea passes git's output on as it comes, so the status cannot tell that git broke off.
    if (text !== "" && !text.endsWith("\n")) throw new Error("the diff was truncated");
    return parseGitDiff(text);
  } catch (error) {
    return nullIfOversized(await explained(error, repository, sha));
  }
}

/** True if `sha` contains a commit that `other` lacks. */
async function hasMore(repository: RepositoryApi, sha: string, other: string): Promise<boolean> {
  try {
    return (
      (await repository.api.get(`${repository.root}/commits`, answers.commits, { sha, not: other, limit: "1", ...plainCommits }))
        .length > 0
    );
  } catch (error) {
    throw await explained(error, repository, sha, other);
  }
}

function giteaCommits(repository: RepositoryApi, recall: Recall): Commits {
  const { api, root } = repository;
  return {
    async *list(base, head) {
      try {
        yield* api.list(`${root}/commits`, answers.commits, { sha: head, not: base, ...plainCommits });
      } catch (error) {
        throw await explained(error, repository, base, head);
      }
    },
    get: (sha) => getCommit(repository, sha),
    async *ownCommits(number) {
      try {
        yield* api.list(`${root}/pulls/${number}/commits`, answers.commits, plainCommits);
      } catch (error) {
        // An imported pull request can lack its commits for ever.
        if (!isAnswer(error, 500) || (await mergedHead(repository, number)) !== null) throw error;
      }
    },
    async requestsOf({ sha }) {
      const found = await api.get(root + path`/commits/${sha}/pull`, answers.pullRequest).catch(nullIfMissing);
      return found === null ? [] : [toMerged(found, sha)];
    },
    hidesPromotions: true,
    pageSize: 50,
    async *recent() {
      try {
        for await (const it of api.list(`${root}/pulls`, answers.pullRequests, { state: "closed", sort: "recentupdate" })) {
          const request = it.merged_at && it.merge_commit_sha ? toMerged(it, it.merge_commit_sha) : null;
          yield { request, updatedMs: Date.parse(it.updated_at ?? "") || Number.MAX_SAFE_INTEGER, isUncertain: false };
        }
      } catch (error) {
        // A repository with pull requests switched off, such as a mirror, has no such list.
        nullIfMissing(error);
      }
    },
    // `head.sha` is the present tip of the branch, which may have commits that were never merged.
    async settle(request, { sha, parents }, own) {
      const { number, headSha: tip } = request.pullRequest;
      if (tip === sha || tip === parents[1]) return request;
      const last = parents.length > 1 ? undefined : (await own(request)).at(-1)?.sha;
      const headSha = last ?? (await recall(`head ${number}`, () => mergedHead(repository, number))) ?? sha;
      return { ...request, pullRequest: { ...request.pullRequest, headSha } };
    },
  };
}

/** The head that was merged: Gitea stops moving this reference with the merge. */
async function mergedHead({ api, root }: RepositoryApi, number: number): Promise<string | null> {
  const found = await api.get(`${root}/git/refs/pull/${number}/head`, answers.references).catch(nullIfMissing);
  return found?.[0]?.object.sha ?? null;
}

function toMerged(answer: Answer, mergeCommit: string): MergedRequest {
  const { merged_at, head, base } = answer;
  return {
    pullRequest: toPullRequest(answer, mergeCommit),
    mergedMs: Date.parse(merged_at ?? "") || 0,
    source: head.ref,
    target: base.ref,
  };
}

function toPullRequest({ number, head, title, html_url, user, merged_by }: Answer, mergeCommit: string): PullRequest {
  return {
    number,
    mergeCommit,
    headSha: head.sha,
    title,
    url: html_url,
    ...peopleOf({ login: user?.login }, { login: merged_by?.login }),
  };
}
