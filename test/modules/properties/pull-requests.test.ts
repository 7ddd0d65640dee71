import { sampleLanding } from "../../support/samples/landings.ts";
import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { CommitNode } from "../../../src/core/git/relation.ts";
import { listAffectedPullRequests } from "../../../src/core/message/pull-request-view.ts";
import { sampleRule } from "../../support/samples/rollout.ts";
import { StreamWorld } from "../../stories/random-worlds/stream-world.ts";
import { GitGraphs } from "./git-graph.ts";
import { type RandomCommit, randomHistories } from "./random-history.ts";

let graphs: GitGraphs;
beforeAll(() => (graphs = new GitGraphs()));
afterAll(() => graphs.remove());

/** A sequence of states that Fleet shows (a commit's index and a phase). The last state is always ready. */
const walks = fc
  .array(fc.record({ place: fc.nat(), phase: fc.constantFrom("deploying", "ready", "ready", "failed") }), {
    minLength: 1,
    maxLength: 6,
  })
  .chain((walk) => fc.nat().map((place) => [...walk, { place, phase: "ready" } as const]));
type Walk = typeof walks extends fc.Arbitrary<infer T> ? T : never;

/** The commits that `git rev-list` lists for a commit. */
type Contents = (sha: string) => ReadonlySet<string>;

/** git is queried only once for each commit, because that takes longer than many walks. */
function contentsOf(history: readonly RandomCommit[]): Contents {
  const git = graphs.write(history);
  const known = new Map<string, ReadonlySet<string>>();
  return (sha) => {
    const contents = known.get(sha) ?? new Set(git.range({ base: "", head: sha }));
    known.set(sha, contents);
    return contents;
  };
}

/** A chain of commits, each containing the earlier ones. Other commits enter it by merges. */
function lineOf(history: readonly CommitNode[], within: Contents): readonly string[] {
  const line: string[] = [];
  for (const { sha } of history.toReversed()) {
    const oldest = line.at(-1);
    if (oldest === undefined || within(oldest).has(sha)) line.push(sha);
  }
  return line;
}

/** The final state of each pull request. Every commit was merged by a pull request of its own. */
function shownStates(
  within: Contents,
  commits: readonly CommitNode[],
  walk: readonly { commit: string; phase: Walk[number]["phase"] }[],
) {
  const world = new StreamWorld(sampleRule("commitStatus"), () => "none");
  world.commits.add(commits);
  const landing = (sha: string) =>
    sampleLanding({ number: Number(sha.slice(1)) + 1, mergeCommit: sha, headSha: `${sha}'s`, title: "", url: "" });
  // The commits of a walk form one chain, so a range is empty or begins at its base.
  world.landings = (base, head) => {
    const shas = base === "" ? [head] : [...within(head)].filter((it) => !within(base).has(it));
    return { landings: shas.map(landing), root: shas.length === 0 ? head : base };
  };
  for (const { commit, phase } of walk) {
    world.show(commit, phase);
    world.rest(3_600_000);
  }
  const shown = new Map<string, string>();
  for (const { mergeCommit, state } of world.received.flatMap(({ message }) => listAffectedPullRequests(message)))
    shown.set(mergeCommit, state?.status ?? "nothing");
  return shown;
}

describe("the final states of pull requests, on random histories", () => {
  test("those in the running commit are deployed, and those of newer commits are rolled back", () => {
    const histories = fc.sample(randomHistories, { numRuns: 12, seed: 1 }).toSorted((one, other) => one.length - other.length);
    const known = histories.map((history) => ({ history, within: contentsOf(history) }));
    // A failure is reported with the smallest history that reproduces it.
    const any = fc.nat(known.length - 1).map((index) => known[index]!);
    const property = fc.property(any, walks, ({ history, within }, walk) => {
      const line = lineOf(history, within);
      const steps = walk.map(({ place, phase }) => ({ commit: line[place % line.length] ?? "", phase }));
      const shown = shownStates(within, history, steps);
      const running = within(steps.at(-1)?.commit ?? "");
      const first = within(steps[0]?.commit ?? "");
      const told = new Set(steps.flatMap(({ commit }) => [...within(commit)]));
      for (const sha of told) {
        // A commit that was deployed from the start need not be reported, unless it was rolled back.
        const expected = running.has(sha) ? (first.has(sha) ? [undefined, "deployed"] : ["deployed"]) : ["rolledBack"];
        expect(expected, `${sha} after ${JSON.stringify(steps)}`).toContain(shown.get(sha));
      }
    });
    fc.assert(property, { numRuns: 800, seed: 1 });
  });
});

test("a commit fails after an abandoned rollback: the next success names all of its pull requests again", () => {
  const history = [0, 1, 2, 3].map((it) => ({ sha: `c${it}`, parents: it === 0 ? [] : [`c${it - 1}`], content: it }));
  const shown = shownStates(contentsOf(history), history, [
    { commit: "c0", phase: "ready" },
    { commit: "c2", phase: "ready" },
    { commit: "c1", phase: "deploying" },
    { commit: "c2", phase: "failed" },
    { commit: "c3", phase: "deploying" },
    { commit: "c3", phase: "ready" },
  ]);
  expect(Object.fromEntries(shown)).toEqual({ c1: "deployed", c2: "deployed", c3: "deployed" });
});
