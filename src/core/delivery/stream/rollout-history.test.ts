import { expect, test } from "vitest";
import { sampleRollout } from "../../../../test/samples/rollout.ts";
import type { RolloutPhase } from "../../rollout/rollout.ts";
import { type RolloutHistory, intended, noHistory, observe, ranBefore, shown } from "./rollout-history.ts";

function look(history: RolloutHistory, commit: string, phase: RolloutPhase, seenCommitsMax = 4): RolloutHistory {
  const key = { gitRepoUid: "u", commit, generation: 1, forceSyncGeneration: 0 };
  return observe(history, sampleRollout(key.commit, phase, { key }), { seenCommitsMax, now: 1 });
}

const textOf = ({ turns, runs }: RolloutHistory) =>
  [...turns.map((it) => `${it.commit} ${it.outcome}`), `runs ${runs}`].join(", ");

test("each commit has one turn, the current commit is last, and its outcome stays during a new attempt", () => {
  let history = noHistory;
  const histories = (["a ready", "b deploying", "b ready", "b deploying", "b failed", "a deploying", "a ready"] as const).map(
    (it) => {
      const [commit, phase] = it.split(" ") as [string, RolloutPhase];
      history = look(history, commit, phase);
      return textOf(history);
    },
  );
  expect(histories).toEqual([
    "a ran, runs a",
    "a ran, b open, runs a",
    "a ran, b ran, runs b",
    "a ran, b ran, runs b",
    "a ran, b ill, runs b",
    "b ill, a open, runs b",
    "b ill, a ran, runs a",
  ]);
});

test("an observation without changes returns the same history object, so nothing is stored or asked again", () => {
  const history = look(noHistory, "a", "ready");
  expect(look(history, "a", "ready")).toBe(history);
  expect(look(history, "a", "deploying")).toBe(history);
});

test("commits that show an outcome are forgotten first, then the oldest waiting ones, never the running one", () => {
  let history = look(noHistory, "a", "ready");
  for (const commit of ["b", "c", "d", "e", "f"]) {
    history = intended(look(history, commit, "deploying"), commit, { event: "GitRepoDeploying", fates: [] });
    if (commit === "c") history = shown(history, new Map([["c", "ended"]]));
  }
  expect(textOf(history)).toBe("a ran, d open, e open, f open, runs a");
});

test("the previous deployed commit is the nearest one, even if an earlier one ran unreported", () => {
  let history = look(look(noHistory, "a", "ready"), "b", "ready");
  history = look(shown(history, new Map([["b", "ended"]])), "c", "ready");
  expect(ranBefore(history, "c")).toBe("b");
});
