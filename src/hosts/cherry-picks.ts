import { type UnknownOriginal, isFullSha, pickedShas } from "../core/history/copies.ts";
import { type Original, mergesBringing } from "../core/history/originals.ts";
import type { CommitNode, PullRequest } from "../core/history/relation.ts";
import { type DescribedCommit, revertedShas } from "../core/history/reverts.ts";
import type { FoundCommit, HostHistory } from "../ports/git-host.ts";

/** Each picked commit costs requests, and so does each commit of a rebased pull request. */
const pickedMax = 100;

/** Finds the pull requests from which commits were picked. One instance serves one question. */
export class CherryPicks {
  readonly #history: HostHistory;
  readonly #isUnknownCommit: (error: unknown) => boolean;
  /** By number. */
  readonly #originals = new Map<number, Original>();
  #defaultHead: string | undefined;

  constructor(history: HostHistory, isUnknownCommit: (error: unknown) => boolean) {
    this.#history = history;
    this.#isUnknownCommit = isUnknownCommit;
  }

  /** Puts the commits that each merge commit brought before it: they have the lines of `cherry-pick -x`. */
  async withMergedCommits(commits: readonly DescribedCommit[]): Promise<readonly DescribedCommit[]> {
    const all = new Map<string, DescribedCommit>();
    for (const commit of commits) {
      const { sha, parents, pullRequest = null } = commit;
      const merged = parents.length > 1 ? await this.#range(parents[0], sha) : [];
      for (const it of merged) all.set(it.sha, { ...it, pullRequest });
      all.set(sha, commit);
    }
    return [...all.values()];
  }

  /** `originals` has the commits that the copies among `commits` were picked from, and those that they revert. */
  async find(
    commits: readonly DescribedCommit[],
  ): Promise<{ originals: ReadonlyMap<string, Original>; unknownOriginals: readonly UnknownOriginal[] }> {
    const picks = commits.flatMap((commit) => pickedShas(commit.message).map((named) => ({ commit, named }))).slice(-pickedMax);
    const reverted = picks.flatMap(({ commit }) => revertedShas(commit.message)).slice(-pickedMax);
    const found = await this.#describe([...new Set([...picks.map((it) => it.named), ...reverted])]);
    const originals = new Map<string, Original>();
    for (const commit of found) {
      const pullRequest = commit.pullRequest ?? (await this.#mergedWith(commit));
      if (pullRequest === null) continue;
      const original = this.#originals.get(pullRequest.number) ?? { pullRequest, wholes: await this.#wholesOf(pullRequest) };
      this.#originals.set(pullRequest.number, original);
      originals.set(commit.sha, original);
    }
    const unknown = picks.filter(({ named }) => found.every((it) => it.sha !== named));
    return { originals, unknownOriginals: unknown.map(({ commit, named }) => ({ commit: commit.sha, named })) };
  }

  /** Gitea names a pull request only for its merge commit. This finds the merge that brought `sha` to the default branch. */
  async #mergedWith({ sha }: CommitNode): Promise<PullRequest | null> {
    this.#defaultHead ??= await this.#history.branchHead(await this.#history.defaultBranch());
    const later = await this.#range(sha, this.#defaultHead);
    const merges = await this.#describe(mergesBringing(sha, later).slice(0, pickedMax));
    return merges.find((it) => it.pullRequest?.mergeCommit === it.sha)?.pullRequest ?? null;
  }

  async #wholesOf({ mergeCommit, headSha }: PullRequest): Promise<Original["wholes"]> {
    const [merge] = await this.#describe([mergeCommit]);
    if (merge === undefined) return [];
    const branch = (await this.#range(merge.parents[0], headSha)).filter((it) => it.parents.length === 1);
    // A merge or a squash makes one commit, and a rebase one for each of the branch. Gitea shows that only by their messages.
    const isPart = ({ pullRequest, message }: FoundCommit) =>
      pullRequest ? pullRequest.mergeCommit === mergeCommit : branch.some((it) => it.message === message);
    const made: FoundCommit[] = [];
    let commit: FoundCommit | undefined = merge;
    while (commit !== undefined && isPart(commit) && made.length <= pickedMax) {
      made.push(commit);
      [commit] = await this.#describe(commit.parents.length === 1 ? commit.parents : []);
    }
    // After a fast-forward, `branch` has only the last commit.
    return (headSha === mergeCommit ? [made] : [made, branch]).map((commits) => commits.map((it) => it.sha));
  }

  async #describe(shas: readonly string[]): Promise<readonly FoundCommit[]> {
    return await this.#history.describe(
      shas.filter(isFullSha).map((sha) => ({ sha, parents: [] })),
      "",
    );
  }

  /** Empty if the host lacks a commit, such as the head of a deleted branch. That must not hold back the whole answer. */
  async #range(base: string | undefined, head: string): ReturnType<HostHistory["range"]> {
    try {
      return base === undefined ? [] : await this.#history.range(base, head);
    } catch (error) {
      if (this.#isUnknownCommit(error)) return [];
      throw error;
    }
  }
}
