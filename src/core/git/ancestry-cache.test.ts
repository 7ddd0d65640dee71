import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { AncestryCache, cachedCommitsMax } from "./ancestry-cache.ts";
import type { CommitNode, Relation } from "./relation.ts";

/** Random DAGs: each commit has up to three parents among the earlier ones; none makes it a root (merges, criss-cross, octopus). */
const graphs = fc.array(fc.array(fc.nat(1_000), { maxLength: 3 }), { minLength: 2, maxLength: 14 }).map((rows) =>
  rows.map((parents, index): CommitNode => ({
    sha: `c${index}`,
    parents: index === 0 ? [] : [...new Set(parents.map((it) => `c${it % index}`))],
  })),
);

/** The reference model: the set of all ancestors, by brute force. */
function ancestors(graph: readonly CommitNode[], sha: string): Set<string> {
  const found = new Set<string>();
  const visit = (at: string) => {
    for (const parent of graph.find((it) => it.sha === at)?.parents ?? []) {
      found.add(parent);
      visit(parent);
    }
  };
  visit(sha);
  return found;
}

function twin(graph: readonly CommitNode[], { base, head }: { base: string; head: string }): Relation {
  if (base === head) return "same";
  if (ancestors(graph, head).has(base)) return "ahead";
  return ancestors(graph, base).has(head) ? "behind" : "diverged";
}

describe("AncestryCache", () => {
  test("a complete graph gives the same relation as the reference model for every pair", () => {
    fc.assert(
      fc.property(graphs, (graph) => {
        const commits = new AncestryCache();
        commits.add(graph);
        for (const { sha: base } of graph) {
          for (const { sha: head } of graph) expect(commits.findRelation({ base, head })).toBe(twin(graph, { base, head }));
        }
      }),
      { numRuns: 200 },
    );
  });

  test("a graph with gaps never gives a wrong relation", () => {
    fc.assert(
      fc.property(graphs, fc.nat(), (graph, missing) => {
        const commits = new AncestryCache();
        commits.add(graph.filter((_, index) => index !== missing % graph.length));
        for (const { sha: base } of graph) {
          for (const { sha: head } of graph) {
            expect([null, twin(graph, { base, head })]).toContain(commits.findRelation({ base, head }));
          }
        }
      }),
      { numRuns: 200 },
    );
  });

  test("relations derived from the host's responses and from parents, added in any order, are correct", () => {
    const facts = fc.array(fc.tuple(fc.nat(), fc.nat(), fc.boolean()), { maxLength: 20 });
    fc.assert(
      fc.property(graphs, facts, (graph, learnt) => {
        const commits = new AncestryCache();
        for (const [one, other, isAnswer] of learnt) {
          const [node, { sha: head }] = [graph[one % graph.length]!, graph[other % graph.length]!];
          const pair = { base: node.sha, head };
          if (isAnswer) commits.addRelation(pair, twin(graph, pair));
          else commits.add([node]);
          for (const { sha: base } of graph)
            expect([null, twin(graph, { base, head })]).toContain(commits.findRelation({ base, head }));
        }
      }),
      { numRuns: 200 },
    );
  });

  test("a new commit costs the same after 1,000 others, and needs no query about an abandoned commit", () => {
    const commits = new AncestryCache();
    commits.add([{ sha: "left", parents: ["root"] }]);
    commits.addRelation({ base: "left", head: "c0" }, "diverged");
    const costs = Array.from({ length: 1_000 }, (_, index) => {
      const [head, before] = [`c${index + 1}`, commits.visitedCount];
      expect(commits.findRelation({ base: `c${index}`, head })).toBeNull();
      commits.add([{ sha: head, parents: [`c${index}`] }]);
      expect(["c0", "left"].map((base) => commits.findRelation({ base, head }))).toEqual(["ahead", "diverged"]);
      return commits.visitedCount - before;
    });
    expect(costs.at(-1)).toBe(costs[10]);
  });

  test("a relation from GitHub is known in both directions", () => {
    const commits = new AncestryCache();
    commits.addRelation({ base: "a", head: "b" }, "ahead");
    expect(commits.findRelation({ base: "b", head: "a" })).toBe("behind");
  });

  test("at most cachedCommitsMax commits are cached, and the oldest are evicted", () => {
    const commits = new AncestryCache();
    const chain = Array.from({ length: cachedCommitsMax + 2 }, (_, index) => ({
      sha: `c${index}`,
      parents: index === 0 ? [] : [`c${index - 1}`],
    }));
    commits.add(chain);
    expect(commits.findRelation({ base: "c0", head: "c1" })).toBeNull();
    expect(commits.findRelation({ base: `c${cachedCommitsMax}`, head: `c${cachedCommitsMax + 1}` })).toBe("ahead");
  });
});
