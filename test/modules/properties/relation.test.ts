import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { GitCache } from "../../../src/core/git/git-cache.ts";
import { AncestryCache } from "../../../src/core/git/ancestry-cache.ts";
import type { CommitNode } from "../../../src/core/git/relation.ts";
import { isNight } from "../../night.ts";
import { GitGraphs } from "./git-graph.ts";
import { randomHistories } from "./random-history.ts";

let graphs: GitGraphs;
beforeAll(() => (graphs = new GitGraphs()));
afterAll(() => graphs.remove());

const numRuns = isNight ? 60 : 20;
const picks = fc.array(fc.tuple(fc.nat(), fc.nat()), { minLength: 1, maxLength: 4 });
const pairsOf = (history: readonly CommitNode[], picked: readonly (readonly [number, number])[]) =>
  picked.map(([base, head]) => ({
    base: history[base % history.length]?.sha ?? "",
    head: history[head % history.length]?.sha ?? "",
  }));
const repository = { host: "github.com", owner: "acme", name: "shop" };

describe("which commit is newer, on random histories with merges, criss-cross, octopus and reverts", () => {
  test("a fully known graph agrees with `git merge-base`", () => {
    const property = fc.property(randomHistories, picks, (history, picked) => {
      const git = graphs.write(history);
      const commits = new AncestryCache();
      commits.add(history);
      for (const pair of pairsOf(history, picked)) expect(commits.findRelation(pair)).toBe(git.relation(pair));
    });
    fc.assert(property, { numRuns });
  });

  test("conclusions from comparisons, in any order, never contradict git", () => {
    const property = fc.property(randomHistories, picks, picks, (history, asked, wanted) => {
      const git = graphs.write(history);
      const known = new GitCache();
      for (const pair of pairsOf(history, asked)) {
        known.relation({ repository, ...pair }, 0);
        const listed = new Set(git.range(pair));
        const commits = history.filter(({ sha }) => listed.has(sha));
        for (const query of known.takeDue(0))
          known.handleResult({ query, answer: { kind: "relation", relation: git.relation(pair), commits }, requestedMs: 0 }, 0);
        expect(known.relation({ repository, ...pair }, 0)).toBe(git.relation(pair));
      }
      for (const pair of pairsOf(history, wanted))
        expect(["unknownYet", git.relation(pair)]).toContain(known.relation({ repository, ...pair }, 0));
    });
    fc.assert(property, { numRuns });
  });

  test("the histories cover all four relations", () => {
    const found = new Set<string>();
    for (const history of fc.sample(randomHistories, { numRuns: 30, seed: 1 })) {
      const git = graphs.write(history);
      for (const pair of pairsOf(history, [
        [0, 1],
        [1, 0],
        [0, 0],
        [history.length - 1, history.length - 2],
      ]))
        found.add(git.relation(pair));
    }
    expect([...found].toSorted()).toEqual(["ahead", "behind", "diverged", "same"]);
  });
});
