import type { CommitNode, PullRequest } from "../../core/git/relation.ts";
import type { FoundCommit } from "../../ports/git-host.ts";

/** A pull request that was merged in this repository. */
export interface MergedRequest {
  readonly pullRequest: PullRequest;
  readonly mergedMs: number;
  /** The branches from which and into which it was merged. */
  readonly source: string;
  readonly target: string;
}

type Candidate = Omit<FoundCommit, "pullRequest"> & { readonly requests: readonly MergedRequest[] };

/**
 * Chooses each commit's pull request from `requests`, which are all that contain it (stacks, release branches, promotions). A
 * pull request qualifies if it ends with one of the commits, or if its target is the branch that Fleet follows. The first one
 * merged wins. A later one that ends with this same commit is a promotion, if its target leads to that branch.
 */
export function assignPullRequests(candidates: readonly Candidate[], branch: string): readonly FoundCommit[] {
  const commits = assignMergedCommits(candidates);
  const shas = new Set(commits.map((it) => it.sha));
  const all = commits.flatMap((it) => it.requests);
  const targets = new Set(all.map((it) => it.target));
  // `branch`, and every branch that was merged into it, directly or not. The loop also visits the entries that it adds.
  const upstreamBranches = new Set([branch]);
  for (const target of upstreamBranches) for (const it of all) if (it.target === target) upstreamBranches.add(it.source);
  return commits.map(({ requests, ...commit }) => {
    const [first, ...later] = [...new Map(requests.map((it) => [it.pullRequest.number, it])).values()]
      .filter((it) => shas.has(it.pullRequest.mergeCommit) || branch === "" || it.target === branch)
      .filter((it) => !isForwardedElsewhere(it, branch))
      .sort((one, other) => one.mergedMs - other.mergedMs || one.pullRequest.number - other.pullRequest.number);
    if (first === undefined) return { ...commit, pullRequest: null };
    // If a commit was pushed without a pull request, the first pull request that contains it is a promotion.
    const isPromotion = targets.has(first.source) && first.pullRequest.headSha === commit.sha;
    const promotions = (isPromotion ? [first, ...later] : later)
      .filter((it) => it.pullRequest.mergeCommit === commit.sha && (branch === "" || upstreamBranches.has(it.target)))
      .map(({ pullRequest, target }) => ({ pullRequest, target }));
    const { pullRequest, target, mergedMs } = first;
    return { ...commit, pullRequest, target, mergedMs: mergedMs || undefined, promotions, ...findStackLayers(commit, all) };
  });
}

/** A host returns only some pull requests for one commit, so those of the other commits are searched too. */
function findStackLayers({ sha, parents }: CommitNode, all: readonly MergedRequest[]): Pick<FoundCommit, "layers"> {
  const endingHere = parents.length < 2 ? [] : all.filter(({ pullRequest: it }) => it.mergeCommit === sha && it.headSha !== sha);
  const layers = new Map(endingHere.map(({ pullRequest, target }) => [pullRequest.number, { pullRequest, target }]));
  return layers.size > 1 ? { layers: [...layers.values()] } : {};
}

/**
 * True for a fast-forward from `branch` to another branch. `branch` contains its last commit, but did not get it from this pull
 * request.
 */
function isForwardedElsewhere({ source, target, pullRequest }: MergedRequest, branch: string): boolean {
  return branch !== "" && source === branch && target !== branch && pullRequest.headSha === pullRequest.mergeCommit;
}

/** A host may return a pull request only for its merge commit. The merged commits belong to it too. */
function assignMergedCommits(candidates: readonly Candidate[]): readonly Candidate[] {
  const commits = new Map(candidates.map((it) => [it.sha, { ...it, requests: [...it.requests] }]));
  for (const merge of candidates) {
    const endingHere = merge.requests.filter((it) => it.pullRequest.mergeCommit === merge.sha);
    if (merge.parents.length < 2 || endingHere.length === 0) continue;
    for (const sha of listMergedCommits(merge, commits)) commits.get(sha)?.requests.unshift(...endingHere);
  }
  return [...commits.values()];
}

/** The commits that a merge commit merged, newest first. `commits` must have no gaps, like a range. */
function listMergedCommits({ parents }: CommitNode, commits: ReadonlyMap<string, CommitNode>): readonly string[] {
  const findReachable = (shas: readonly string[]) => {
    const reached = new Set(shas);
    for (const sha of reached) for (const parent of commits.get(sha)?.parents ?? []) reached.add(parent);
    return reached;
  };
  const before = findReachable(parents.slice(0, 1));
  return [...findReachable(parents.slice(1))].filter((it) => commits.has(it) && !before.has(it));
}
