import { evictOldest } from "./evict-oldest.ts";
import type { CommitNode, Relation } from "./relation.ts";

/** The maximum number of cached commits for each repository. */
export const cachedCommitsMax = 10_000;

interface Pair {
  readonly base: string;
  readonly head: string;
}

type Links = Map<string, Set<string>>;

/**
 * The known part of one repository's commit graph, from compare responses, push events and recordings.
 * It caches the parents of commits (at most `cachedCommitsMax`, oldest evicted first), and the relations that the host returned
 * or that were derived. Both are immutable in git, so they never expire. An eviction only costs another query. A search ends at
 * the nearest cached relation, so the cost of a new commit does not depend on the length of the history.
 */
export class AncestryCache {
  readonly #parents = new Map<string, readonly string[]>();
  readonly #relations = new Map<string, Relation>();
  /** For each commit: its parents, and other ancestors that the host has confirmed. `#descendants` has the reverse links. */
  readonly #ancestors: Links = new Map();
  readonly #descendants: Links = new Map();
  #visitedCount = 0;

  /** The number of commits that lookups and searches have visited: a measure of work that does not depend on the machine. */
  get visitedCount(): number {
    return this.#visitedCount;
  }

  add(commits: readonly CommitNode[]): void {
    for (const { sha, parents } of commits) {
      this.#parents.delete(sha);
      this.#parents.set(sha, parents);
      for (const parent of parents) this.#link({ base: parent, head: sha });
    }
    evictOldest(this.#parents, cachedCommitsMax);
  }

  /** Records the relation of `head` to `base` that the host returned. */
  addRelation({ base, head }: Pair, relation: Relation): void {
    this.#cacheRelation({ base, head }, relation);
    if (relation === "ahead") this.#link({ base, head });
    if (relation === "behind") this.#link({ base: head, head: base });
  }

  /** The relation of `head` to `base`; null if it cannot be derived from the cache. */
  findRelation({ base, head }: Pair): Relation | null {
    if (base === head) return "same";
    this.#visitedCount += 1;
    const cached = this.#getCached({ base, head });
    if (cached !== undefined) return cached;
    const relation = this.#derive({ base, head });
    if (relation !== null) this.#cacheRelation({ base, head }, relation);
    return relation;
  }

  #derive(pair: Pair): Relation | null {
    const reverse = { base: pair.head, head: pair.base };
    if (this.#isAhead(pair)) return "ahead";
    if (this.#isAhead(reverse)) return "behind";
    if (!this.#parents.has(pair.base) || !this.#parents.has(pair.head)) return null;
    const exclusion = this.#proveNotContained(pair);
    if (exclusion !== "notContained") return exclusion;
    return this.#proveNotContained(reverse) === null ? null : "diverged";
  }

  /**
   * True if the cached links show that `head` descends from `base`. It searches from both commits alternately, and stops when
   * either search ends. That is usually soon, because a new commit has few descendants.
   */
  #isAhead({ base, head }: Pair): boolean {
    const descendants = walkBreadthFirst(base, this.#descendants);
    for (const ancestor of walkBreadthFirst(head, this.#ancestors)) {
      this.#visitedCount += 2;
      if (ancestor === base || this.#getCached({ base, head: ancestor }) === "ahead") return true;
      const { done, value: descendant } = descendants.next();
      if (done === true) return false;
      if (descendant === head) return true;
    }
    return false;
  }

  /**
   * Tries to prove that `head` does not contain `base`: each chain of parents must end at a root, or at a commit that is known
   * not to contain `base`. If such a commit has diverged from `base`, so has `head`. null if a chain has a gap or reaches `base`.
   */
  #proveNotContained({ base, head }: Pair): "notContained" | "diverged" | null {
    const ancestors = new Set([head]);
    let exclusion: "notContained" | "diverged" = "notContained";
    for (const sha of ancestors) {
      this.#visitedCount += 1;
      const cached = this.#getCached({ base, head: sha });
      if (cached === "diverged") exclusion = cached;
      if (cached === "diverged" || cached === "behind") continue;
      const parents = this.#parents.get(sha);
      if (parents === undefined || sha === base) return null;
      for (const parent of parents) ancestors.add(parent);
    }
    return exclusion;
  }

  #getCached({ base, head }: Pair): Relation | undefined {
    return this.#relations.get(`${base} ${head}`);
  }

  #cacheRelation({ base, head }: Pair, relation: Relation): void {
    this.#relations.set(`${base} ${head}`, relation);
    this.#relations.set(`${head} ${base}`, invertRelation(relation));
    evictOldest(this.#relations, cachedCommitsMax);
  }

  /** Records that `head` descends from `base`. */
  #link({ base, head }: Pair): void {
    this.#ancestors.set(head, (this.#ancestors.get(head) ?? new Set<string>()).add(base));
    this.#descendants.set(base, (this.#descendants.get(base) ?? new Set<string>()).add(head));
    for (const [oldest, ancestors] of this.#ancestors) {
      if (this.#ancestors.size <= cachedCommitsMax) return;
      this.#ancestors.delete(oldest);
      for (const ancestor of ancestors) {
        const descendants = this.#descendants.get(ancestor);
        if (descendants?.delete(oldest) === true && descendants.size === 0) this.#descendants.delete(ancestor);
      }
    }
  }
}

/** Yields the commits that are reachable from `start`, nearest first. */
function* walkBreadthFirst(start: string, links: Links): Generator<string, void> {
  const reached = new Set([start]);
  for (const sha of reached) {
    for (const next of links.get(sha) ?? []) {
      if (!reached.has(next)) yield next;
      reached.add(next);
    }
  }
}

function invertRelation(relation: Relation): Relation {
  if (relation === "ahead") return "behind";
  if (relation === "behind") return "ahead";
  return relation;
}
