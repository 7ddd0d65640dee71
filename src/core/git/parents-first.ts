import type { CommitNode } from "./relation.ts";

/**
 * Puts each commit after its parents, and keeps the order otherwise. Hosts list commits by date, and two of them can have the
 * same second, or come from different clocks.
 */
export function parentsFirst<Commit extends CommitNode>(commits: readonly Commit[]): readonly Commit[] {
  const unseen = new Map(commits.map((it) => [it.sha, it]));
  const sorted: Commit[] = [];
  for (const commit of commits) {
    const path = unseen.delete(commit.sha) ? [commit] : [];
    for (let last = path.at(-1); last !== undefined; last = path.at(-1)) {
      const parent = unseen.get(last.parents.find((it) => unseen.has(it)) ?? "");
      if (parent === undefined) sorted.push(...path.splice(-1));
      else if (unseen.delete(parent.sha)) path.push(parent);
    }
  }
  return sorted;
}
