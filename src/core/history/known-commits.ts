import { forgetOldest } from "./forget-oldest.ts";
import type { CommitNode, Relation } from "./relation.ts";

/** Commits of one repository that are remembered. */
export const knownCommitsMax = 10_000;

/**
 * The known part of one repository's commit graph, from compare answers, push events and recordings.
 *
 * It keeps the parents of commits (at most `knownCommitsMax`, oldest forgotten first), and the relations that the host
 * returned. Both are immutable facts of git, so they never expire. Forgetting one only costs a question.
 */
export class KnownCommits {
  readonly #parents = new Map<string, readonly string[]>();
  readonly #relations = new Map<string, Relation>();

  add(commits: readonly CommitNode[]): void {
    for (const { sha, parents } of commits) {
      this.#parents.delete(sha);
      this.#parents.set(sha, parents);
    }
    forgetOldest(this.#parents, knownCommitsMax);
  }

  /** Records the relation of `head` to `base`, and its reverse. */
  addRelation(pair: { base: string; head: string }, relation: Relation): void {
    this.#relations.set(`${pair.base} ${pair.head}`, relation);
    this.#relations.set(`${pair.head} ${pair.base}`, mirrored(relation));
    forgetOldest(this.#relations, knownCommitsMax);
  }

  /** The relation of `head` to `base`; null if the known facts are not enough. */
  relation({ base, head }: { base: string; head: string }): Relation | null {
    if (base === head) return "same";
    const known = this.#relations.get(`${base} ${head}`);
    if (known !== undefined) return known;
    const forward = this.#reaches({ from: head, to: base });
    if (forward === "yes") return "ahead";
    const backward = this.#reaches({ from: base, to: head });
    if (backward === "yes") return "behind";
    return forward === "no" && backward === "no" ? "diverged" : null;
  }

  /** Walks parents from `from`. "no" only if every ancestor is known down to the roots. Bounded by `knownCommitsMax`. */
  #reaches({ from, to }: { from: string; to: string }): "yes" | "no" | "unknown" {
    const seen = new Set([from]);
    const open = [from];
    let complete = true;
    for (let sha = open.pop(); sha !== undefined; sha = open.pop()) {
      const parents = this.#parents.get(sha);
      if (parents === undefined) complete = false;
      for (const parent of parents ?? []) {
        if (parent === to) return "yes";
        if (!seen.has(parent)) {
          seen.add(parent);
          open.push(parent);
        }
      }
    }
    return complete ? "no" : "unknown";
  }
}

function mirrored(relation: Relation): Relation {
  if (relation === "ahead") return "behind";
  if (relation === "behind") return "ahead";
  return relation;
}
