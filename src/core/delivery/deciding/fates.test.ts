import { describe, expect, test } from "vitest";
import type { RelationOrUnknown } from "../../history/relation.ts";
import { fateOf, fatesToReport } from "./fates.ts";
import { type RolloutHistory, type Turn, intended, observe } from "../stream/rollout-history.ts";

const turn = (commit: string, outcome: Turn["outcome"], shows: Turn["shows"]): Turn => ({ commit, outcome, shows });

/** Each commit is a letter, and descends from the letters before it; a capital one is on another line, and "?" nobody can compare. */
function alphabetic(base: string, head: string): RelationOrUnknown {
  if (base === head) return "same";
  if (base === "?" || head === "?") return "unknownEver";
  if (base < "a" !== head < "a") return "diverged";
  return base < head ? "ahead" : "behind";
}

const failed = turn("d", "failed", "ended");
const [runsC, opensD] = [turn("c", "ran", "ended"), turn("d", "open", "pending")];

describe("what is so of a commit that had its turn", () => {
  test.each([
    ["its own failure stands when what contains it runs", turn("b", "failed", "ended"), runsC, "c", null],
    ["it is in what Fleet brings, which runs", turn("b", "open", "waiting"), runsC, "c", "deployed"],
    ["it ran, unheard, before what failed", turn("c", "ran", "unknown"), failed, "c", "ran"],
    ["it is in what ran before what is on its way", turn("b", "open", "waiting"), opensD, "c", "ran"],
    ["it is newer than what runs", turn("d", "ran", "ended"), runsC, "c", "rolledBack"],
    ["Fleet goes back, and has not arrived", turn("d", "ran", "ended"), turn("c", "open", "pending"), "d", "ran"],
    ["it waits for what is on its way", turn("c", "open", "pending"), opensD, "a", "waiting"],
    ["what contains it failed", turn("c", "open", "waiting"), failed, "a", "failed"],
    ["Fleet went back, to what failed", turn("e", "open", "waiting"), failed, "a", "leftBehind"],
    ["what it waited for is on another line", turn("A", "open", "waiting"), opensD, "", "rewritten"],
    ["nobody can tell whether what failed contains it", turn("?", "open", "waiting"), failed, "", "unrelated"],
    ["another line runs, and it had its outcome", turn("A", "ran", "ended"), runsC, "c", null],
  ] as const)("%s", (_, before, now, runs, fate) => {
    expect(fateOf(before, { turns: [before, now], runs, attempt: "", readyMs: 0 }, alphabetic)).toBe(fate);
  });
});

test("a look asks nothing again before the history has changed, or more is known of git", () => {
  let questions = 0;
  const relation = (base: string, head: string) => (questions++, alphabetic(base, head));
  const history: RolloutHistory = { turns: [turn("b", "open", "pending"), opensD], runs: "", attempt: "", readyMs: 0 };
  const look = (seen: RolloutHistory, revision: number) => fatesToReport(seen, { isReady: false }, { relation, revision });
  const asked = [history, history].map((it) => (look(it, 1), questions));
  expect(asked[0]).toBeGreaterThan(0);
  expect(asked[1]).toBe(asked[0]);
  look(history, 2);
  expect(questions).toBe(2 * (asked[0] ?? 0));
  const key = { gitRepoUid: "u", commit: "e", generation: 1, forceSyncGeneration: 0 };
  look(observe(history, { phase: "deploying", key }, { turnsMax: 9, now: 1 }), 2);
  expect(questions).toBeGreaterThan(2 * (asked[0] ?? 0));
});

test("a shared failure that may have arrived is written again while the commit is ill, and taken back when it is well", () => {
  const turns = [turn("b", "open", "deployed"), turn("c", "ill", "ended")];
  const unhealthy: RolloutHistory = { turns, runs: "c", attempt: "", readyMs: 1 };
  const fatesOf = (history: RolloutHistory, isReady: boolean) => fatesToReport(history, { isReady }, { relation: alphabetic });
  const attempted = intended(unhealthy, "c", { event: "GitRepoFailed", fates: fatesOf(unhealthy, false) });
  expect(fatesOf(attempted, false)).toEqual([{ commit: "b", fate: "failed", isRevised: true }]);
  const key = { gitRepoUid: "u", commit: "c", generation: 1, forceSyncGeneration: 0 };
  const healthy = observe(attempted, { phase: "ready", key }, { turnsMax: 9, now: 2 });
  expect(fatesOf(healthy, true)).toEqual([{ commit: "b", fate: "deployed", isRevised: true }]);
});
