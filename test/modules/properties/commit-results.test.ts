import fc from "fast-check";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { setShownStates } from "../../../src/core/delivery/stream/shown-states.ts";
import { sampleRollout } from "../../support/samples/rollout.ts";
import { collectResultsToReport } from "../../../src/core/reports/commits/commit-results.ts";
import { advanceJournalTip } from "../../../src/core/reports/commits/tip.ts";
import { type SeenCommit, emptyJournal } from "../../../src/core/delivery/stream/journal.ts";
import { observeRollout } from "../../../src/core/delivery/stream/observe-rollout.ts";
import { AncestryCache } from "../../../src/core/git/ancestry-cache.ts";
import { updateReflog } from "../../../src/core/git/reflog.ts";
import type { CommitNode } from "../../../src/core/git/relation.ts";
import { type GitGraph, GitGraphs } from "./git-graph.ts";
import { randomHistories } from "./random-history.ts";

let graphs: GitGraphs;
beforeAll(() => (graphs = new GitGraphs()));
afterAll(() => graphs.remove());

/** A sequence of rollouts: the commit's index in the history, the phase it reaches, and whether the receiver is reachable. */
const walks = fc.array(
  fc.record({ place: fc.nat(), phase: fc.constantFrom("deploying", "ready", "failed"), isTold: fc.boolean() }),
  { minLength: 1, maxLength: 8 },
);
type Walk = typeof walks extends fc.Arbitrary<infer T> ? T : never;

const at = (history: readonly CommitNode[], place: number) => history[place % history.length]?.sha ?? "";

/** The status of each commit after the walk's last commit runs and all messages are sent. */
function shownAtLast(history: readonly CommitNode[], walk: Walk): ReadonlyMap<string, SeenCommit> {
  const commits = new AncestryCache();
  commits.add(history);
  const relation = (base: string, head: string) => commits.findRelation({ base, head }) ?? "unknownYet";
  const last = walk.slice(-1).map((it) => ({ ...it, phase: "ready", isTold: true }) as const);
  let known = emptyJournal;
  for (const { place, phase, isTold } of [...walk, ...last]) {
    const commit = at(history, place);
    const key = { gitRepoUid: "u", commit, generation: 1, forceSyncGeneration: 0 };
    known = observeRollout(known, sampleRollout(key.commit, phase, { key }), { seenCommitsMax: 100, now: 1 });
    if (!isTold) continue;
    const words = new Map<string, SeenCommit["shows"]>([[commit, phase === "deploying" ? "pending" : "ended"]]);
    for (const it of collectResultsToReport(known, { isReady: phase === "ready" }, { relation })) words.set(it.commit, it.result);
    known = setShownStates(known, words);
  }
  return new Map(known.commits.map((it) => [it.commit, it]));
}

/** The statuses that a commit may show. They follow from its relation (by `git rev-list`) to the running commit. */
function allowed(git: GitGraph, { commit, outcome }: SeenCommit, runs: string): readonly string[] {
  const contains = (one: string, other: string) => git.range({ base: "", head: one }).includes(other);
  const own = outcome === "open" ? [] : ["ended"];
  if (commit === runs) return ["ended"];
  // The commit was never reported.
  if (contains(runs, commit)) return [...own, "deployed", "ran", ""];
  if (contains(commit, runs)) return ["rolledBack", ""];
  // The commits have diverged, so any earlier final status may stay.
  return ["ended", "ran", "deployed", "rolledBack", "switched", "failed", "leftBehind", ""];
}

describe("once a commit runs, the statuses of the other commits are correct, on random histories", () => {
  test("they agree with `git rev-list`", () => {
    const property = fc.property(randomHistories, walks, (history, walk) => {
      const git = graphs.write(history);
      const runs = at(history, walk.at(-1)?.place ?? 0);
      for (const turn of shownAtLast(history, walk).values())
        expect(allowed(git, turn, runs), `${turn.commit} shows ${turn.shows}`).toContain(turn.shows);
    });
    fc.assert(property, { numRuns: 60 });
  });

  test("the histories cover every possible status", () => {
    const samples = fc.sample(fc.tuple(randomHistories, walks), { numRuns: 100, seed: 1 });
    const found = new Set(samples.flatMap(([history, walk]) => [...shownAtLast(history, walk).values()].map((it) => it.shows)));
    expect([...found]).toEqual(expect.arrayContaining(["ended", "deployed", "rolledBack", "switched"]));
  });
});

test("the journal's tip changes no result, regardless of Fleet's steps and of which messages arrive", () => {
  const longWalks = fc.array(walks, { minLength: 3, maxLength: 5 }).map((it) => it.flat());
  let savedCount = 0;
  const property = fc.property(randomHistories, longWalks, (history, walk) => {
    const commits = new AncestryCache();
    commits.add(history);
    let askedCount = 0;
    const relation = (base: string, head: string) => (askedCount++, commits.findRelation({ base, head }) ?? "unknownYet");
    let journal = emptyJournal;
    for (const { place, phase, isTold } of walk) {
      const [commit, isReady] = [at(history, place), phase === "ready"];
      const key = { gitRepoUid: "u", commit, generation: 1, forceSyncGeneration: 0 };
      const reflog = updateReflog(journal.reflog ?? [], {
        commit,
        ref: null,
        isNew: journal.commits.at(-1)?.commit !== commit,
        isReady,
      });
      journal = { ...observeRollout(journal, sampleRollout(commit, phase, { key }), { seenCommitsMax: 6, now: 1 }), reflog };
      const withoutTip = { ...journal, commits: journal.commits.map((it) => ({ ...it, isTip: undefined })) };
      askedCount = 0;
      const commitResults = collectResultsToReport(withoutTip, { isReady }, { relation });
      const fullCount = askedCount;
      expect(collectResultsToReport(journal, { isReady }, { relation })).toEqual(commitResults);
      if (askedCount < 2 * fullCount) savedCount += 1;
      const words = new Map<string, SeenCommit["shows"]>(commitResults.map((it) => [it.commit, it.result]));
      if (isTold) journal = setShownStates(journal, words.set(commit, phase === "deploying" ? "pending" : "ended"));
      journal = advanceJournalTip(journal, { relation });
    }
  });
  fc.assert(property, { numRuns: 1_000 });
  expect(savedCount).toBeGreaterThan(0);
});
