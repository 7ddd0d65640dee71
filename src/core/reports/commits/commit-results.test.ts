import { describe, expect, test } from "vitest";
import { sampleRollout } from "../../../../test/support/samples/rollout.ts";
import type { RelationOrUnknown } from "../../git/relation.ts";
import { markShownStatesUnknown } from "../../delivery/stream/shown-states.ts";
import { getReplacedCommitResult, collectResultsToReport } from "./commit-results.ts";
import type { Journal, SeenCommit } from "../../delivery/stream/journal.ts";
import { observeRollout } from "../../delivery/stream/observe-rollout.ts";

const turn = (commit: string, outcome: SeenCommit["outcome"], shows: SeenCommit["shows"]): SeenCommit => ({
  commit,
  outcome,
  shows,
});

/** Each commit is a letter and descends from earlier letters. An uppercase one has diverged, and "?" cannot be compared. */
function alphabetic(base: string, head: string): RelationOrUnknown {
  if (base === head) return "same";
  if (base === "?" || head === "?") return "unknownEver";
  if (base < "a" !== head < "a") return "diverged";
  return base < head ? "ahead" : "behind";
}

const failed = turn("d", "failed", "ended");
const [runsC, opensD] = [turn("c", "ran", "ended"), turn("d", "open", "pending")];

describe("the result of a replaced commit", () => {
  test.each([
    ["it keeps its own failure when a descendant runs", turn("b", "failed", "ended"), runsC, "c", null],
    ["the current commit contains it and runs", turn("b", "open", "waiting"), runsC, "c", "deployed"],
    ["it ran, unacknowledged, before a commit that failed", turn("c", "ran", "unknown"), failed, "c", "ran"],
    ["the running commit contains it, and a newer one is deploying", turn("b", "open", "waiting"), opensD, "c", "ran"],
    ["it is newer than the running commit", turn("d", "ran", "ended"), runsC, "c", "rolledBack"],
    ["a rollback from it is still in progress", turn("d", "ran", "ended"), turn("c", "open", "pending"), "d", "ran"],
    ["it may show its rollback, and a descendant is deploying", turn("b", "ran", "unknown"), opensD, "a", "waiting"],
    ["it waits for a descendant that is deploying", turn("c", "open", "pending"), opensD, "a", "waiting"],
    ["a descendant failed", turn("c", "open", "waiting"), failed, "a", "failed"],
    ["Fleet went back to an ancestor, which failed", turn("e", "open", "waiting"), failed, "a", "leftBehind"],
    ["the commit that it waited for has diverged", turn("A", "open", "waiting"), opensD, "", "switched"],
    ["its relation to the failed commit is unknown", turn("?", "open", "waiting"), failed, "", "unrelated"],
    ["it has its outcome, and a diverged commit runs", turn("A", "ran", "ended"), runsC, "c", null],
  ] as const)("%s", (_, before, now, runs, result) => {
    expect(getReplacedCommitResult(before, { commits: [before, now], runs, attempt: "", readyMs: 0 }, alphabetic)).toBe(result);
  });
});

test.each([
  ["the same branch brought both", { ref: "main", state: "seen" }, "rewritten"],
  ["another pin brought the current one", { ref: "v1", state: "seen" }, "switched"],
] as const)("a pending commit has diverged, and %s", (_, visit, result) => {
  const reflog = [
    { commit: "A", ref: "main", state: "seen" },
    { commit: "d", ...visit },
  ] as const;
  const before = turn("A", "open", "pending");
  expect(
    getReplacedCommitResult(before, { commits: [before, opensD], runs: "", attempt: "", readyMs: 0, reflog }, alphabetic),
  ).toBe(result);
});

test("results are cached until the rollout history or the known git history changes", () => {
  let questions = 0;
  const relation = (base: string, head: string) => (questions++, alphabetic(base, head));
  const journal: Journal = { commits: [turn("b", "open", "pending"), opensD], runs: "", attempt: "", readyMs: 0 };
  const look = (seen: Journal, revision: number) => collectResultsToReport(seen, { isReady: false }, { relation, revision });
  const asked = [journal, journal].map((it) => (look(it, 1), questions));
  expect(asked[0]).toBeGreaterThan(0);
  expect(asked[1]).toBe(asked[0]);
  look(journal, 2);
  expect(questions).toBe(2 * (asked[0] ?? 0));
  const key = { gitRepoUid: "u", commit: "e", generation: 1, forceSyncGeneration: 0 };
  look(observeRollout(journal, sampleRollout(key.commit, "deploying", { key }), { seenCommitsMax: 9, now: 1 }), 2);
  expect(questions).toBeGreaterThan(2 * (asked[0] ?? 0));
});

test("an unacknowledged shared failure is repeated while the commit is unhealthy, and revised when it recovers", () => {
  const commits = [turn("b", "open", "deployed"), turn("c", "degraded", "ended")];
  const unhealthy: Journal = { commits, runs: "c", attempt: "", readyMs: 1 };
  const resultsOf = (journal: Journal, isReady: boolean) =>
    collectResultsToReport(journal, { isReady }, { relation: alphabetic });
  const attempted = markShownStatesUnknown(unhealthy, "c", {
    mayLeavePending: false,
    commitResults: resultsOf(unhealthy, false),
  });
  expect(resultsOf(attempted, false)).toEqual([{ commit: "b", result: "failed", isRevised: true }]);
  const key = { gitRepoUid: "u", commit: "c", generation: 1, forceSyncGeneration: 0 };
  const healthy = observeRollout(attempted, sampleRollout(key.commit, "ready", { key }), { seenCommitsMax: 9, now: 2 });
  expect(resultsOf(healthy, true)).toEqual([{ commit: "b", result: "deployed", isRevised: true }]);
});
