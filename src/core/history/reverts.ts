import type { PullRequest } from "./relation.ts";

/** A commit that a later commit has undone. Git still says that the later commit contains it. */
export interface Revert {
  readonly commit: string;
  /** The commit that undid it, or the merge commit of that commit's pull request. */
  readonly by: string;
  /** The same for people: "#2", or a short SHA. */
  readonly byName: string;
  /** Set if `commit` merged a pull request, and all of that is undone. */
  readonly pullRequest?: PullRequest | undefined;
}

export interface DescribedCommit {
  readonly sha: string;
  readonly parents: readonly string[];
  readonly message: string;
  /** The pull request that brought the commit. */
  readonly pullRequest?: PullRequest | null;
  /** The merge commits of the pull requests that this commit's pull request names as reverted. */
  readonly revertedMerges?: readonly string[];
}

/** The commits that `git revert` named in a message. With `--reference` it shortens them. */
export function revertedShas(message: string): readonly string[] {
  return [...message.matchAll(/^This reverts commit ([0-9a-f]{7,64})\b/gm)].map(([, sha = ""]) => sha);
}

/**
 * The pull requests that a Revert button named in a text. GitLab writes "This reverts merge request !1". GitHub writes "Reverts
 * acme/shop#1", which counts only if it names the repository of the pull request at `url`.
 */
export function revertedNumbers(text: string, url: string): readonly number[] {
  const lines = /^[ \t]*(?:This reverts merge request !(\d{1,9})\b|Reverts ([\w./-]+)#(\d{1,9})[ \t]*$)/gm;
  return [...text.matchAll(lines)].flatMap(([, onGitLab, repository, number = onGitLab]) =>
    repository === undefined || url.toLowerCase().includes(`/${repository.toLowerCase()}/pull`) ? [Number(number)] : [],
  );
}

/**
 * Finds what is undone after the commits of `range`, and the earlier pull requests that a revert of their revert has restored.
 * `earlier` has the commits before the range that reverts name. Both lists are oldest first.
 */
export function revertedIn(
  range: readonly DescribedCommit[],
  earlier: readonly DescribedCommit[] = [],
  pullRequestSign = "#",
): { readonly reverts: readonly Revert[]; readonly restored: readonly PullRequest[] } {
  const commits = [...earlier, ...range];
  const parts = Map.groupBy(commits, mergeOf);
  const undoneBy = new Map<DescribedCommit, DescribedCommit>();
  const spared = new Set<DescribedCommit>();
  const undoerOf = (merge: DescribedCommit) => {
    const changes = (parts.get(merge.sha) ?? []).filter((it) => !isMerge(it));
    return changes.every((it) => undoneBy.has(it)) ? undoneBy.get(changes.at(-1) ?? merge) : undefined;
  };
  // Newest first: a revert that is itself undone undoes nothing.
  for (const commit of commits.toReversed()) {
    const named = revertedShas(commit.message).flatMap((sha) => commits.find((it) => it.sha.startsWith(sha)) ?? []);
    const merges = [...named.filter(isMerge).map(({ sha }) => sha), ...(commit.revertedMerges ?? [])];
    for (const target of [...named, ...merges.flatMap((it) => parts.get(it) ?? [])]) {
      if (undoneBy.has(commit) || undoerOf(commit) !== undefined) spared.add(target);
      else undoneBy.set(target, commit);
    }
  }
  const whole = commits.filter((it) => it.sha === mergeOf(it));
  const reverts = whole.flatMap((it): readonly Revert[] => {
    const by = undoerOf(it);
    if (by === undefined || mergeOf(by) === it.sha) return [];
    const byName = by.pullRequest ? `${pullRequestSign}${by.pullRequest.number}` : by.sha.slice(0, 7);
    return [{ commit: it.sha, by: mergeOf(by), byName, ...(it.pullRequest && { pullRequest: it.pullRequest }) }];
  });
  const back = whole.filter((it) => earlier.includes(it) && spared.has(it) && !undoneBy.has(it));
  return { reverts, restored: back.flatMap((it) => it.pullRequest ?? []) };
}

/** The commit with which this one reached the branch. */
export function mergeOf({ sha, pullRequest }: DescribedCommit): string {
  return pullRequest?.mergeCommit ?? sha;
}

function isMerge({ parents }: DescribedCommit): boolean {
  return parents.length > 1;
}
