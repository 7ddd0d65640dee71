import { type DescribedCommit, revertedIn } from "../../core/history/reverts.ts";
import { wholeList } from "../../github/whole-list.ts";

/** The newer commits of a branch that deploy a commit's change, oldest first; or why there are none. */
export type Successors =
  | { readonly kind: "found"; readonly commits: readonly string[] }
  | { readonly kind: "reverted"; readonly by: string }
  | { readonly kind: "unknown"; readonly reason: string };

interface ComparedCommit {
  readonly sha: string;
  readonly parents: readonly { readonly sha: string }[];
  readonly commit: { readonly message: string };
}

/** GitHub's comparison of a commit with a branch that contains it. */
interface Comparison {
  readonly base_commit: ComparedCommit;
  readonly commits: ComparedCommit[];
  readonly total_commits: number;
}

export function successorsOf({ base_commit: base, commits, total_commits: total }: Comparison): Successors {
  // A commit that GitHub does not list may be a revert.
  if (wholeList(commits).length < total) return { kind: "unknown", reason: `the branch is ${total} commits ahead` };
  const seen = [described(base)];
  /** The commit, and the merges that brought it. A revert may name any of them. */
  const bringing = new Set([base.sha]);
  /** The range also has the commits of side branches, which do not contain the commit. */
  let containing = new Set([base.sha]);
  let revertedBy: string | undefined;
  for (const commit of commits.map(described)) {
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
  return { kind: "found", commits: [...containing].filter((it) => it !== base.sha) };
}

function described({ sha, parents, commit }: ComparedCommit): DescribedCommit {
  return { sha, parents: parents.map((it) => it.sha), message: commit.message };
}
