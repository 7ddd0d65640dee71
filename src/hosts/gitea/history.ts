import type { z } from "zod";
import type { PullRequest } from "../../core/history/relation.ts";
import { limits } from "../../core/limits.ts";
import type { FoundCommit, HostHistory } from "../../ports/git-host.ts";
import { nullIfMissing } from "../shared/answer-error.ts";
import { commitByCommit } from "../shared/commit-by-commit.ts";
import { path } from "../shared/path.ts";
import * as answers from "./answers.ts";
import { explained, getCommit, type Place, plainCommits } from "./place.ts";

export function giteaHistory(place: Place, defaultBranch: string): HostHistory {
  const { api, root } = place;
  const commits = commitByCommit({
    async *list(base, head) {
      try {
        yield* api.list(`${root}/commits`, answers.commits, { sha: head, not: base, ...plainCommits });
      } catch (error) {
        throw await explained(error, place, base, head);
      }
    },
    get: (sha) => getCommit(place, sha),
    async mergeOf({ sha }) {
      const found = await api.get(root + path`/commits/${sha}/pull`, answers.pullRequest).catch(nullIfMissing);
      return {
        pullRequest: found && toPullRequest(found, sha),
        mergedMs: Date.parse(found?.merged_at ?? "") || 0,
        description: found?.body ?? "",
      };
    },
  });
  return {
    ...commits,
    pullRequestSign: "#",
    // Gitea's own comparison gives the same answer for equal and for unrelated commits.
    async relation(base, head) {
      const [isAhead, isBehind] = [await hasMore(place, head, base), await hasMore(place, base, head)];
      if (isAhead) return { relation: isBehind ? "diverged" : "ahead", commits: [] };
      return { relation: isBehind ? "behind" : "same", commits: [] };
    },
    branchHead: async (branch) => (await api.get(root + path`/branches/${branch}`, answers.branch)).commit.id,
    defaultBranch: async () => defaultBranch,
    describe: async (nodes, branch) => withMergedSides(await commits.describe(nodes, branch)),
    async openPullRequests(branch) {
      const open: PullRequest[] = [];
      for await (const it of api.list(`${root}/pulls`, answers.pullRequests, { state: "open" }))
        if (it.head.ref === branch && it.head.repo_id === it.base.repo_id) open.push(toPullRequest(it, it.head.sha));
      return open;
    },
    async mergedPullRequest(number) {
      const found = await api.get(`${root}/pulls/${number}`, answers.pullRequest).catch(nullIfMissing);
      return found?.merged_at && found.merge_commit_sha ? toPullRequest(found, found.merge_commit_sha) : null;
    },
    changedFiles: (number) => changedFiles(place, number),
  };
}

async function changedFiles({ api, root }: Place, number: number): Promise<readonly string[] | null> {
  const files: (readonly string[])[] = [];
  for await (const { filename, previous_filename, status } of api.list(`${root}/pulls/${number}/files`, answers.changedFiles)) {
    // Some releases leave out the former path of a moved file.
    if (files.length === limits.changedFilesMax || (status === "renamed" && !previous_filename)) return null;
    files.push(previous_filename ? [filename, previous_filename] : [filename]);
  }
  return files.flat();
}

/** True if `sha` contains a commit that `other` lacks. */
async function hasMore(place: Place, sha: string, other: string): Promise<boolean> {
  try {
    return (
      (await place.api.get(`${place.root}/commits`, answers.commits, { sha, not: other, limit: "1", ...plainCommits })).length > 0
    );
  } catch (error) {
    throw await explained(error, place, sha, other);
  }
}

/** Gitea names a pull request only for its merge commit. The commits that this merged belong to it too. */
export function withMergedSides(commits: readonly FoundCommit[]): readonly FoundCommit[] {
  const bySha = new Map(commits.map((it) => [it.sha, it]));
  const reachedFrom = (shas: readonly string[]) => {
    const reached = new Set(shas);
    for (const sha of reached) for (const parent of bySha.get(sha)?.parents ?? []) reached.add(parent);
    return reached;
  };
  for (const { parents, pullRequest, mergedMs } of commits) {
    if (!pullRequest || parents.length < 2) continue;
    const before = reachedFrom(parents.slice(0, 1));
    for (const sha of reachedFrom(parents.slice(1))) {
      const commit = bySha.get(sha);
      if (commit?.pullRequest === null && !before.has(sha)) bySha.set(sha, { ...commit, pullRequest, mergedMs });
    }
  }
  return [...bySha.values()];
}

function toPullRequest(
  { number, head, title, html_url, user }: z.output<typeof answers.pullRequest>,
  mergeCommit: string,
): PullRequest {
  return { number, mergeCommit, headSha: head.sha, title, url: html_url, ...(user && { author: user.login }) };
}
