import type { PullRequest } from "./relation.ts";
import { type DescribedCommit, mergeOf, nameOf, sideOf } from "./reverts.ts";

interface Undone {
  /** The commit that has undone each commit, by its SHA. See `revertedIn`. */
  readonly undoers: ReadonlyMap<string, DescribedCommit>;
  readonly sign: string;
}

/**
 * The value of `PullRequest.revertedInPartBy` for the pull requests of a range, by their number. Most often that is a promotion
 * that failed, and whose broken part the next promotion has reverted.
 */
export function revertedInPart(range: readonly DescribedCommit[], { undoers, sign }: Undone): ReadonlyMap<number, string> {
  const names = new Map<number, string>();
  if (undoers.size === 0) return names;
  for (const [{ number }, shas] of carriedBy(range)) {
    const carried = new Set(shas);
    const by = shas.map((it) => undoers.get(it)).find((it) => it && !carried.has(it.sha) && !carried.has(mergeOf(it)));
    if (by !== undefined) names.set(number, nameOf(by, sign));
  }
  return names;
}

/** Each pull request with the commits that it brought. A fast-forward brought all that no earlier one had. */
function* carriedBy(range: readonly DescribedCommit[]): Iterable<readonly [PullRequest, readonly string[]]> {
  const commits = new Map(range.map((it) => [it.sha, it]));
  const byNumber = Map.groupBy(range, (it) => it.pullRequest?.number);
  let promoted = "";
  for (const commit of range) {
    const { sha, pullRequest, ownCommits = [], promotions = [] } = commit;
    if (pullRequest?.mergeCommit === sha) {
      const parts = [...(byNumber.get(pullRequest.number) ?? []), ...ownCommits].map((it) => it.sha);
      yield [pullRequest, commit.parents.length > 1 ? [...parts, ...sideOf(commit, commits)] : parts];
    }
    if (promotions.length === 0) continue;
    const shas = sideOf({ sha, parents: [promoted, sha] }, commits);
    for (const it of promotions) yield [it.pullRequest, shas];
    promoted = sha;
  }
}
