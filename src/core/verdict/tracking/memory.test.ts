import { expect, test } from "vitest";
import { Alarm } from "../alarm.ts";
import { newAssignment, observe } from "./assignment.ts";
import { broken } from "../ready-rule/clause.ts";
import { type RolloutMemory, beginAttempt, confirm, newMemory, noteApplied, noteCounted, noteWritten } from "./memory.ts";
import { recallAssignments, storeAssignments } from "./stored-assignments.ts";

function begin(memory: RolloutMemory, commit: string, isConfirmed: boolean, now: number): RolloutMemory {
  const key = { gitRepoUid: "u", commit, generation: now, forceSyncGeneration: 0 };
  beginAttempt(memory, { key, isConfirmed, former: null, failedJob: null }, now);
  return memory;
}

test.each<[string, commit: string, isConfirmed: boolean, Partial<RolloutMemory>]>([
  ["another commit", "b", true, { commitMs: 9, isChangedEverywhere: false, unconfirmedCommit: "" }],
  ["a commit that the last Job may have cloned", "b", false, { commitMs: 9, isChangedEverywhere: true, unconfirmedCommit: "a" }],
  ["the same commit", "a", true, { commitMs: 1, isChangedEverywhere: true, unconfirmedCommit: "" }],
])("an attempt at %s takes over no proof", (_name, commit, isConfirmed, expected) => {
  const memory = { ...begin(newMemory(), "a", true, 1), isChangedEverywhere: true, hasMetRule: true };
  noteApplied(memory, [], 2);
  noteWritten(memory, true, 2);
  confirm(memory, 3);
  noteCounted(memory, { version: 7, hasAll: true }, 4);
  const unproven = { appliedMs: Infinity, firstAppliedMs: Infinity, confirmedMs: Infinity, hasMetRule: false, version: -1 };
  expect(begin(memory, commit, isConfirmed, 9)).toMatchObject({
    ...unproven,
    startedMs: 9,
    hasAllDeployments: false,
    ...expected,
  });
});

test("each broken clause of rule A keeps its time, and only the first time that it holds is progress", () => {
  const memory = begin(newMemory(), "a", true, 1);
  noteApplied(memory, ["JobUnfinished"], 2);
  noteApplied(memory, ["NotAccepted", "JobUnfinished"], 3);
  expect(Object.fromEntries(memory.waits)).toEqual({ JobUnfinished: 2, NotAccepted: 3 });
  noteApplied(memory, [], 4);
  noteWritten(memory, true, 4);
  noteApplied(memory, ["NotAccepted"], 5);
  noteApplied(memory, [], 6);
  noteWritten(memory, true, 6);
  expect(memory).toMatchObject({ appliedMs: 6, firstAppliedMs: 4, progressMs: 4 });
});

test("the stored form of a trouble is worked out again only after a look at its object", () => {
  const memory = begin(newMemory(), "a", true, 1);
  const assignment = { ...newAssignment(), key: "abcdef" };
  memory.bundles.set("uid", assignment);
  const usual = { isLabelled: true, isSound: false, isNewWork: true, isPermanent: false, isResourceError: false, isBack: false };
  const fail = (now: number) => observe(assignment, { ...usual, found: broken("BundleError") }, now);
  const storedErrorMs = () => recallAssignments(storeAssignments(memory, new Alarm(9)), 1).get("abcdef")?.trouble?.errorMs;
  fail(2);
  expect(storedErrorMs()).toBe(2);
  const { troubleRow } = assignment;
  expect([storedErrorMs(), troubleRow !== undefined && assignment.troubleRow === troubleRow]).toEqual([2, true]);
  fail(5);
  expect(storedErrorMs()).toBe(5);
});
