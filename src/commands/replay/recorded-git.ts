import type { CommitNode, PullRequest } from "../../core/git/relation.ts";
import { limits } from "../../core/limits.ts";
import { isWithinDiffLimits } from "../../hosts/shared/file-diffs.ts";
import { parseGitDiff } from "../../hosts/shared/git-diff.ts";
import { assignPullRequests } from "../../hosts/shared/merged-request.ts";
import type { Comparison, FileDiff, FoundCommit, HostGit, ListedCommit } from "../../ports/git-host.ts";
import type { RecordedCommits, RecordedPullRequest } from "./recorded-commits.ts";

/** The real host would have this data, but the recording does not. A retry would not help. */
export class NotRecordedError extends Error {
  override readonly name = "NotRecordedError";
}

interface RecordedRepository {
  readonly commits: RecordedCommits;
  readonly numberPrefix: string;
  /** The URL of a pull request's page, without its number. */
  readonly pullRequestsUrl: string;
  /** The head of a branch; null if it is unknown. */
  readonly getHead: (branch: string) => string | null;
}

/** One repository's history, from a recording. It only supplies the data, which the code of `run` interprets. */
export class RecordedGit implements HostGit {
  readonly numberPrefix: string;
  readonly #repository: RecordedRepository;
  readonly #commits: RecordedCommits;

  constructor(repository: RecordedRepository) {
    this.numberPrefix = repository.numberPrefix;
    this.#repository = repository;
    this.#commits = repository.commits;
  }

  async relation(base: string, head: string): Promise<Comparison> {
    if (!this.#commits.find(base) || !this.#commits.find(head)) throw new NotRecordedError("the commit is not in the recording");
    const fromBase = this.#commits.findReachable(base);
    const fromHead = this.#commits.findReachable(head);
    if (fromHead.shas.has(base)) return { relation: base === head ? "same" : "ahead", commits: [] };
    if (fromBase.shas.has(head)) return { relation: "behind", commits: [] };
    if (fromBase.isComplete && fromHead.isComplete) return { relation: "diverged", commits: [] };
    throw new NotRecordedError("the recording's history has gaps");
  }

  async branchHead(branch: string): Promise<string> {
    // The default branch has no name here. It is queried only to find the merges that introduced a commit.
    const sha = branch === "" ? this.#commits.newest : this.#repository.getHead(branch);
    if (sha === null) throw new NotRecordedError("a recording does not contain branch heads");
    return sha;
  }

  async defaultBranch(): Promise<string> {
    return "";
  }

  async range(base: string, head: string): Promise<readonly ListedCommit[]> {
    const range = this.#commits.range(base, head).slice(-limits.rangeCommitsMax);
    return range.map(({ sha, parents, message }) => ({ sha, parents, message }));
  }

  async describe(nodes: readonly CommitNode[], branch: string): Promise<readonly FoundCommit[]> {
    const found = nodes.flatMap(({ sha }) => this.#commits.find(sha) ?? []);
    const commits = found.map((commit) => {
      const { sha, parents, message, author } = commit;
      const requests = this.#commits.listPullRequests(commit).map((it) => ({
        pullRequest: this.#toPullRequest(it),
        mergedMs: it.mergeOrder,
        source: it.head,
        target: it.base || branch,
      }));
      return { sha, parents, message, author, requests };
    });
    // A recording has the order of the merges, and not their times.
    return assignPullRequests(commits, branch).map(({ mergedMs: _order, ...it }) => it);
  }

  async openPullRequests(): Promise<never> {
    throw new NotRecordedError("a recording does not contain open pull requests");
  }

  async mergedPullRequest(number: number): Promise<PullRequest | null> {
    const found = this.#commits.pullRequest(number);
    return found ? this.#toPullRequest(found) : null;
  }

  async diff(sha: string): Promise<readonly FileDiff[] | null> {
    const commit = this.#commits.find(sha);
    if (commit === undefined) throw new NotRecordedError("the commit is not in the recording");
    if (commit.diff !== undefined) return parseGitDiff(commit.diff);
    const files = this.#commits.listPullRequests(commit)[0]?.files?.map((path) => ({ path, oldPath: path, patch: null }));
    return files !== undefined && isWithinDiffLimits(files) ? files : null;
  }

  #toPullRequest({ number, title, headSha, merge }: RecordedPullRequest): PullRequest {
    return {
      number,
      mergeCommit: merge.sha,
      headSha: headSha || (merge.parents[1] ?? ""),
      title: title || (merge.message.split("\n", 1)[0] ?? ""),
      url: `${this.#repository.pullRequestsUrl}${number}`,
    };
  }
}
