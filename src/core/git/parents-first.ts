import type { CommitNode } from "./relation.ts";

/**
 * A stable topological sort. Hosts list commits by date, but two commits can have the same second, or come from different clocks.
 */
export function sortParentsFirst<Commit extends CommitNode>(commits: readonly Commit[]): readonly Commit[] {
  const unvisited = new Map(commits.map((it) => [it.sha, it]));
  const sorted: Commit[] = [];
  for (const commit of commits) {
    const stack = unvisited.delete(commit.sha) ? [commit] : [];
    for (let last = stack.at(-1); last !== undefined; last = stack.at(-1)) {
      const parent = unvisited.get(last.parents.find((it) => unvisited.has(it)) ?? "");
      if (parent === undefined) sorted.push(...stack.splice(-1));
      else if (unvisited.delete(parent.sha)) stack.push(parent);
    }
  }
  return sorted;
}
