import { expect, test } from "vitest";
import { sampleRollout } from "../../../../test/support/samples/rollout.ts";
import type { RolloutPhase } from "../../verdict/rollout.ts";
import { type Journal, emptyJournal, findPreviouslyRunCommit } from "./journal.ts";
import { observeRollout } from "./observe-rollout.ts";
import { setShownStates, markShownStatesUnknown } from "./shown-states.ts";

function look(journal: Journal, commit: string, phase: RolloutPhase, seenCommitsMax = 4): Journal {
  const key = { gitRepoUid: "u", commit, generation: 1, forceSyncGeneration: 0 };
  return observeRollout(journal, sampleRollout(key.commit, phase, { key }), { seenCommitsMax, now: 1 });
}

const textOf = ({ commits, runs }: Journal) => [...commits.map((it) => `${it.commit} ${it.outcome}`), `runs ${runs}`].join(", ");

test("each commit is listed once, the current commit is last, and its outcome stays during a new attempt", () => {
  let journal = emptyJournal;
  const histories = (["a ready", "b deploying", "b ready", "b deploying", "b failed", "a deploying", "a ready"] as const).map(
    (it) => {
      const [commit, phase] = it.split(" ") as [string, RolloutPhase];
      journal = look(journal, commit, phase);
      return textOf(journal);
    },
  );
  expect(histories).toEqual([
    "a ran, runs a",
    "a ran, b open, runs a",
    "a ran, b ran, runs b",
    "a ran, b ran, runs b",
    "a ran, b degraded, runs b",
    "b degraded, a open, runs b",
    "b degraded, a ran, runs a",
  ]);
});

test("an observation without changes returns the same journal, so nothing is stored or queried again", () => {
  const journal = look(emptyJournal, "a", "ready");
  expect(look(journal, "a", "ready")).toBe(journal);
  expect(look(journal, "a", "deploying")).toBe(journal);
});

test("commits that show an outcome are dropped first, then the oldest waiting ones, never the running one", () => {
  let journal = look(emptyJournal, "a", "ready");
  for (const commit of ["b", "c", "d", "e", "f"]) {
    journal = markShownStatesUnknown(look(journal, commit, "deploying"), commit, { mayLeavePending: true, commitResults: [] });
    if (commit === "c") journal = setShownStates(journal, new Map([["c", "ended"]]));
  }
  expect(textOf(journal)).toBe("a ran, d open, e open, f open, runs a");
});

test("the previous deployed commit is the nearest one, even if an earlier one ran unreported", () => {
  let journal = look(look(emptyJournal, "a", "ready"), "b", "ready");
  journal = look(setShownStates(journal, new Map([["b", "ended"]])), "c", "ready");
  expect(findPreviouslyRunCommit(journal, "c")).toBe("b");
});
