import { type DescribedCommit, mergeOf, revertedIn } from "../../core/history/reverts.ts";
import type { HostHistory } from "../../ports/git-host.ts";
import { limits } from "../../core/limits.ts";

/** The newer commits of a branch that deploy a commit's change, oldest first; or why there are none. */
export type Successors =
  | { readonly kind: "found"; readonly commits: readonly string[] }
  | { readonly kind: "reverted"; readonly by: string }
  | { readonly kind: "unknown"; readonly reason: string };

/** Reads the range from the commit to the head of a branch that contains it. */
export async function readSuccessors(
  history: HostHistory,
  { sha, head, isRefusal }: { sha: string; head: string; isRefusal: (error: unknown) => boolean },
): Promise<Successors> {
  const range = await history.range(sha, head);
  // A long range is cut by whole pages, and a commit that is not listed may be a revert.
  if (range.length > limits.rangeCommitsMax / 2)
    return { kind: "unknown", reason: `the branch is at least ${range.length} commits ahead` };
  const own = { sha, parents: [], message: "" };
  // Only its pull request shows that a squashed commit is a revert. A token that may not read those still gets the messages.
  const found = await history.describe([own, ...range], "").catch((error: unknown) => {
    if (isRefusal(error)) return [];
    throw error;
  });
  const described = (commit: DescribedCommit) => found.find((it) => it.sha === commit.sha) ?? commit;
  return successorsOf(described(own), range.map(described));
}

function successorsOf(own: DescribedCommit, commits: readonly DescribedCommit[]): Successors {
  const { sha } = own;
  const seen = [own];
  /** The commit, and the merges that brought it. A revert may name any of them. */
  const bringing = new Set([sha, mergeOf(own)]);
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
