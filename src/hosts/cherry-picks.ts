import { type UnknownOriginal, isFullSha, parseCherryPickShas } from "../core/git/cherry-pick-trailers.ts";
import type { CommitNode, PullRequest } from "../core/git/relation.ts";
import type { FoundCommit, HostGit } from "../ports/git-host.ts";

/** The number of cherry-picked commits whose originals one query looks up. Each costs requests. */
const pickedCommitsMax = 100;
/** The number of merge commits that are checked for the pull request of one original. */
const mergeCandidatesMax = 100;
/** How far a rebase is followed back from its last commit. Each step costs requests. */
const rebaseStepsBackMax = 100;
/** The last commit of a rebase is searched for among this many commits. The first commits of a longer rebase count as pushes. */
const rebaseStepsForwardMax = 30;

/** The git queries that are needed to find landings. */
export type CommitSource = Pick<HostGit, "range" | "describe" | "defaultBranch" | "branchHead">;

/** A merged pull request from which a commit was cherry-picked. */
interface Original {
  readonly pullRequest: PullRequest;
  /** The commits that its merge created, oldest first. Together they contain its whole change. */
  readonly commits: readonly string[];
}

/** Finds the pull requests from which commits were cherry-picked. Use one instance per query. */
export class CherryPicks {
  readonly unknownOriginals: UnknownOriginal[] = [];
  readonly #git: CommitSource;
  readonly #isUnknownCommit: (error: unknown) => boolean;
  /** By number. */
  readonly #originals = new Map<number, Original>();
  #pickedCount = 0;
  #defaultHead: string | undefined;

  constructor(git: CommitSource, isUnknownCommit: (error: unknown) => boolean) {
    this.#git = git;
    this.#isUnknownCommit = isUnknownCommit;
  }

  /** The commits of the source branch that a merge commit merged, attributed to its pull request. */
  async listMergedCommits(merge: FoundCommit): Promise<readonly FoundCommit[]> {
    const range = merge.parents.length > 1 ? await this.#range(merge.parents[0], merge.sha) : [];
    return range
      .filter((it) => it.sha !== merge.sha)
      .map((it) => ({ ...it, author: "", pullRequest: merge.pullRequest ?? null }));
  }

  async findOriginals({ sha, message }: FoundCommit): Promise<readonly Original[]> {
    const picked = parseCherryPickShas(message).slice(0, Math.max(0, pickedCommitsMax - this.#pickedCount));
    this.#pickedCount += picked.length;
    const found = await this.#describe(picked);
    for (const originalSha of picked)
      if (found.every((it) => it.sha !== originalSha)) this.unknownOriginals.push({ commit: sha, originalSha });
    const originals: Original[] = [];
    for (const commit of found) {
      const pullRequest = commit.pullRequest ?? (await this.#findMergingPullRequest(commit));
      if (pullRequest === null) continue;
      const original = this.#originals.get(pullRequest.number) ?? {
        pullRequest: { ...pullRequest, isCopy: true },
        commits: await this.listCommitsCreatedByMerge(pullRequest),
      };
      this.#originals.set(pullRequest.number, original);
      originals.push(original);
    }
    return originals;
  }

  /**
   * Gitea returns a pull request only for its last commit. This finds the merge or rebase that added `sha` to the default branch.
   */
  async #findMergingPullRequest({ sha }: CommitNode): Promise<PullRequest | null> {
    this.#defaultHead ??= await this.#git.branchHead(await this.#git.defaultBranch());
    const later = await this.#range(sha, this.#defaultHead);
    const merges = await this.#describe(findMergesContaining(sha, later).slice(0, mergeCandidatesMax));
    const merged = merges.find((it) => it.pullRequest?.mergeCommit === it.sha)?.pullRequest;
    if (merged) return merged;
    // Not a merge commit, so try a rebase: follow the commits after `sha` to reach its last commit.
    const line = [sha];
    for (const it of later) if (it.parents.length === 1 && it.parents[0] === line.at(-1)) line.push(it.sha);
    return (await this.#describe(line.slice(0, rebaseStepsForwardMax))).find((it) => it.sha === sha)?.pullRequest ?? null;
  }

  /** The commits that a merge created on the target branch, oldest first: a merge commit, a squash, or rebased commits. */
  async listCommitsCreatedByMerge({ mergeCommit, headSha }: PullRequest): Promise<Original["commits"]> {
    const [merge] = await this.#describe([mergeCommit]);
    if (merge === undefined) return [];
    if (merge.parents.length > 1) return [merge.sha];
    const branch = await this.#range(merge.parents[0], headSha);
    const created: string[] = [];
    // A squash creates one commit, and a rebase one for each commit of the branch. On Gitea, only their messages identify them.
    const isFromPullRequest = ({ pullRequest, message }: FoundCommit) =>
      pullRequest
        ? pullRequest.mergeCommit === mergeCommit
        : created.length < branch.length && branch.some((it) => it.message === message);
    let commit: FoundCommit | undefined = merge;
    while (commit !== undefined && isFromPullRequest(commit) && created.length <= rebaseStepsBackMax) {
      created.unshift(commit.sha);
      [commit] = await this.#describe(commit.parents.length === 1 ? commit.parents : []);
    }
    return created;
  }

  async #describe(shas: readonly string[]): Promise<readonly FoundCommit[]> {
    const nodes = shas.filter(isFullSha).map((sha) => ({ sha, parents: [] }));
    return nodes.length === 0 ? [] : await this.#git.describe(nodes, "");
  }

  /** Empty if a commit is missing on the host, such as the head of a deleted branch. That must not block the whole query. */
  async #range(base: string | undefined, head: string): ReturnType<HostGit["range"]> {
    try {
      return base === undefined ? [] : await this.#git.range(base, head);
    } catch (error) {
      if (this.#isUnknownCommit(error)) return [];
      throw error;
    }
  }
}

/** The merge commits that contain `sha` only through a merged branch. Each commit comes after its parents in `commits`. */
function findMergesContaining(sha: string, commits: readonly CommitNode[]): readonly string[] {
  const containing = new Set([sha]);
  for (const it of commits) if (it.parents.some((parent) => containing.has(parent))) containing.add(it.sha);
  return commits
    .filter((it) => it.sha !== sha && containing.has(it.sha) && !containing.has(it.parents[0] ?? ""))
    .map((it) => it.sha);
}
