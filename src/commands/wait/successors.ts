import { type DescribedCommit, revertedIn } from "../../core/history/reverts.ts";
import type { ListedCommit } from "../../ports/git-host.ts";
import { limits } from "../../core/limits.ts";

/** The newer commits of a branch that deploy a commit's change, oldest first; or why there are none. */
export type Successors =
  | { readonly kind: "found"; readonly commits: readonly string[] }
  | { readonly kind: "reverted"; readonly by: string }
  | { readonly kind: "unknown"; readonly reason: string };

/** `commits`: the range from the commit to the head of a branch that contains it. */
export function successorsOf(sha: string, commits: readonly ListedCommit[]): Successors {
  // A long range is cut by whole pages, and a commit that is not listed may be a revert.
  if (commits.length > limits.rangeCommitsMax / 2)
    return { kind: "unknown", reason: `the branch is at least ${commits.length} commits ahead` };
  const seen: DescribedCommit[] = [{ sha, parents: [], message: "" }];
  /** The commit, and the merges that brought it. A revert may name any of them. */
  const bringing = new Set([sha]);
  /** The range also has the commits of side branches, which do not contain the commit. */
  let containing = new Set([sha]);
  let revertedBy: string | undefined;
  for (const commit of commits) {
    seen.push(commit);
    const parent = commit.parents.findIndex((it) => containing.has(it));
    if (parent >= 0) containing.add(commit.sha);
    if (parent > 0) bringing.add(commit.sha);
    const wasReverted = revertedBy !== undefined;
    revertedBy = revertedIn(seen).reverts.find((it) => bringing.has(it.commit))?.by;
    // After a revert of the revert, an earlier success may be about the time without the change.
    if (wasReverted && revertedBy === undefined) containing = new Set([commit.sha]);
  }
  if (revertedBy !== undefined) return { kind: "reverted", by: revertedBy };
  return { kind: "found", commits: [...containing].filter((it) => it !== sha) };
}
