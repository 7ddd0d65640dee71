import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { octokitTo } from "../../../simulator/simulation/simulated-octokit.ts";
import type { CommitNode } from "../../../src/core/git/relation.ts";
import { limits } from "../../../src/core/limits.ts";
import { fetchCommitRange } from "../../../src/hosts/github/commit-range.ts";
import { type GitGraph, GitGraphs } from "./git-graph.ts";
import { type RandomCommit, randomHistories } from "./random-history.ts";

let graphs: GitGraphs;
beforeAll(() => (graphs = new GitGraphs()));
afterAll(() => graphs.remove());

const repository = { host: "github.com", owner: "acme", name: "shop" };

interface Pair {
  readonly base: string;
  readonly head: string;
}

/** The commits that `git rev-list --reverse base..head` lists, with their parents. */
function listed(git: GitGraph, history: readonly RandomCommit[], pair: Pair): readonly CommitNode[] {
  const commits = new Map(history.map(({ sha, parents }) => [sha, { sha, parents }]));
  return git
    .range(pair)
    .flatMap((sha) => commits.get(sha) ?? [])
    .toReversed();
}

/** Runs `fetchCommitRange` against a GitHub that returns `list` in pages. If `list` is null, GitHub finds no common ancestor. */
async function found({ base, head }: Pair, list: readonly CommitNode[] | null): Promise<readonly CommitNode[]> {
  const octokit = octokitTo(async ({ path, query }) => {
    expect(path).toBe(`/repos/acme/shop/compare/${base}...${head}`);
    const message = `No common ancestor between ${base} and ${head}.`;
    if (list === null) return await Promise.resolve({ status: 404, headers: {}, data: { message } });
    const [size, page] = [Number(query.get("per_page")), Number(query.get("page"))];
    const shown = list.slice((page - 1) * size, page * size);
    const commits = shown.map(({ sha, parents }) => ({
      sha,
      parents: parents.map((it) => ({ sha: it })),
      commit: { message: "" },
    }));
    return await Promise.resolve({ status: 200, headers: {}, data: { total_commits: list.length, commits } });
  });
  const { signal } = new AbortController();
  const range = await fetchCommitRange({ octokit, repository, signal, login: async () => "" }, base, head);
  return range.map(({ sha, parents }) => ({ sha, parents }));
}

const longLength = 1_500;

/** Builds a history of many pages by repeating one history on top of itself. */
function repeated(pattern: readonly RandomCommit[]): readonly RandomCommit[] {
  const tips = pattern.filter(({ sha }) => pattern.every((it) => !it.parents.includes(sha)));
  return Array.from({ length: longLength }, (_, index) => {
    const { parents, content } = pattern[index % pattern.length] ?? { parents: [], content: 0 };
    const begin = index - (index % pattern.length);
    const at = (sha: string) => Number(sha.slice(1)) + begin;
    const isOnTop = parents.length === 0 && begin > 0;
    return {
      sha: `c${index}`,
      parents: isOnTop ? tips.map((it) => `c${at(it.sha) - pattern.length}`) : parents.map((it) => `c${at(it)}`),
      content,
    };
  });
}

describe("a range is what `git rev-list` lists, on random histories", () => {
  test("whether the base is older, newer, diverged or unrelated", async () => {
    const picks = fc.array(fc.tuple(fc.nat(), fc.nat()), { minLength: 1, maxLength: 4 });
    const property = fc.asyncProperty(randomHistories, picks, async (history, picked) => {
      const git = graphs.write(history);
      for (const [one, other] of picked) {
        const pair = { base: `c${one % history.length}`, head: `c${other % history.length}` };
        const list = listed(git, history, pair);
        const isUnrelated = list.length > 0 && list.length === git.range({ ...pair, base: "" }).length;
        const expected = isUnrelated ? [{ sha: pair.head, parents: [] }] : list;
        expect(await found(pair, isUnrelated ? null : list)).toEqual(expected);
      }
    });
    await fc.assert(property, { numRuns: 20 });
  });

  test("a range that is too long keeps its newest commits", async () => {
    const distance = fc.oneof(fc.nat(longLength - 50), fc.integer({ min: 980, max: 1_120 }));
    const distances = fc.array(distance, { minLength: 10, maxLength: 10 });
    const property = fc.asyncProperty(randomHistories, distances, async (pattern, far) => {
      const history = repeated(pattern);
      const git = graphs.write(history);
      for (const it of far) {
        const pair = { base: `c${longLength - 1 - it}`, head: `c${longLength - 1}` };
        const list = listed(git, history, pair);
        const newest = await found(pair, list);
        expect(newest).toEqual(list.slice(list.length - newest.length));
        // The last page is rarely full.
        expect(newest.length).toBeGreaterThan(Math.min(list.length, limits.rangeCommitsMax - 100) - 1);
        if (list.length <= limits.rangeCommitsMax) expect(newest).toHaveLength(list.length);
      }
    });
    // Shrinking a failure would take minutes.
    await fc.assert(property, { numRuns: 2, endOnFailure: true });
  });
});
