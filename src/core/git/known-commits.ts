import { forgetOldest } from "./forget-oldest.ts";
import type { CommitNode, Relation } from "./relation.ts";

/** Commits of one repository that are remembered. */
export const knownCommitsMax = 10_000;

interface Pair {
  readonly base: string;
  readonly head: string;
}

type Links = Map<string, Set<string>>;

/**
 * The known part of one repository's commit graph, from compare answers, push events and recordings.
 *
 * It keeps the parents of commits (at most `knownCommitsMax`, oldest forgotten first), and the relations that the host
 * returned or that followed from others. Both are immutable facts of git, so they never expire. Forgetting one only costs a
 * question. A search ends at the nearest known relation, so a new commit costs the same however long the history is.
 */
export class KnownCommits {
  readonly #parents = new Map<string, readonly string[]>();
  readonly #relations = new Map<string, Relation>();
  /** For each commit: its parents, and other ancestors that the host has confirmed. `#newer` has the reverse links. */
  readonly #older: Links = new Map();
  readonly #newer: Links = new Map();
  #visitedCount = 0;

  /** The number of commits that were looked up or visited by a search. It measures work equally on every machine. */
  get visitedCount(): number {
    return this.#visitedCount;
  }

  add(commits: readonly CommitNode[]): void {
    for (const { sha, parents } of commits) {
      this.#parents.delete(sha);
      this.#parents.set(sha, parents);
      for (const parent of parents) this.#link({ base: parent, head: sha });
    }
    forgetOldest(this.#parents, knownCommitsMax);
  }

  /** Records the host's answer about the relation of `head` to `base`. */
  addRelation({ base, head }: Pair, relation: Relation): void {
    this.#keep({ base, head }, relation);
    if (relation === "ahead") this.#link({ base, head });
    if (relation === "behind") this.#link({ base: head, head: base });
  }

  /** The relation of `head` to `base`; null if the known facts are not enough. */
  relation({ base, head }: Pair): Relation | null {
    if (base === head) return "same";
    this.#visitedCount += 1;
    const known = this.#kept({ base, head });
    if (known !== undefined) return known;
    const relation = this.#derive({ base, head });
    if (relation !== null) this.#keep({ base, head }, relation);
    return relation;
  }

  #derive(pair: Pair): Relation | null {
    const reverse = { base: pair.head, head: pair.base };
    if (this.#isAhead(pair)) return "ahead";
    if (this.#isAhead(reverse)) return "behind";
    if (!this.#parents.has(pair.base) || !this.#parents.has(pair.head)) return null;
    const lack = this.#lack(pair);
    return lack === "diverged" || (lack === "lacks" && this.#lack(reverse) !== null) ? "diverged" : null;
  }

  /**
   * True if known links show that `head` descends from `base`. It searches from both commits in turns, and stops when either
   * search ends. That is usually soon, because a new commit has few descendants.
   */
  #isAhead({ base, head }: Pair): boolean {
    const descendants = reachedFrom(base, this.#newer);
    for (const ancestor of reachedFrom(head, this.#older)) {
      this.#visitedCount += 2;
      if (ancestor === base || this.#kept({ base, head: ancestor }) === "ahead") return true;
      const { done, value: descendant } = descendants.next();
      if (done === true) return false;
      if (descendant === head) return true;
    }
    return false;
  }

  /**
   * Tries to prove that `head` does not contain `base`: each chain of parents must end at a root, or at a commit that is known to
   * lack `base`. If such a commit has diverged from `base`, so has `head`. null if a chain has a gap or reaches `base`.
   */
  #lack({ base, head }: Pair): "lacks" | "diverged" | null {
    const ancestors = new Set([head]);
    let lack: "lacks" | "diverged" = "lacks";
    for (const sha of ancestors) {
      this.#visitedCount += 1;
      const known = this.#kept({ base, head: sha });
      if (known === "diverged") lack = known;
      if (known === "diverged" || known === "behind") continue;
      const parents = this.#parents.get(sha);
      if (parents === undefined || sha === base) return null;
      for (const parent of parents) ancestors.add(parent);
    }
    return lack;
  }

  #kept({ base, head }: Pair): Relation | undefined {
    return this.#relations.get(`${base} ${head}`);
  }

  #keep({ base, head }: Pair, relation: Relation): void {
    this.#relations.set(`${base} ${head}`, relation);
    this.#relations.set(`${head} ${base}`, mirrored(relation));
    forgetOldest(this.#relations, knownCommitsMax);
  }

  /** Records that `head` descends from `base`. */
  #link({ base, head }: Pair): void {
    this.#older.set(head, (this.#older.get(head) ?? new Set<string>()).add(base));
    this.#newer.set(base, (this.#newer.get(base) ?? new Set<string>()).add(head));
    for (const [oldest, ancestors] of this.#older) {
      if (this.#older.size <= knownCommitsMax) return;
      this.#older.delete(oldest);
      for (const ancestor of ancestors) {
        const descendants = this.#newer.get(ancestor);
        if (descendants?.delete(oldest) === true && descendants.size === 0) this.#newer.delete(ancestor);
      }
    }
  }
}

/** The commits to which the links lead, nearest first. */
function* reachedFrom(start: string, links: Links): Generator<string, void> {
  const reached = new Set([start]);
  for (const sha of reached) {
    for (const next of links.get(sha) ?? []) {
      if (!reached.has(next)) yield next;
      reached.add(next);
    }
  }
}

function mirrored(relation: Relation): Relation {
  if (relation === "ahead") return "behind";
  if (relation === "behind") return "ahead";
  return relation;
}
