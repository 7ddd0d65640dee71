import { expect, test } from "vitest";
import { WakeTimer } from "../wake-timer.ts";
import { newAssignment, observeAssignment } from "./assignment.ts";
import { newViolation } from "../ready-rule/clause.ts";
import { type RolloutMemory, beginAttempt, newMemory, recordDeploymentCount, recordWritten } from "./memory.ts";
import { confirmCommit, recordApplied } from "./commit-proof.ts";
import { restoreAssignments, serializeAssignments } from "./stored-assignments.ts";

function begin(memory: RolloutMemory, commit: string, isConfirmed: boolean, now: number): RolloutMemory {
  const key = { gitRepoUid: "u", commit, generation: now, forceSyncGeneration: 0 };
  beginAttempt(memory, { key, isConfirmed, previous: null, failedJob: null }, now);
  return memory;
}

test.each<[string, commit: string, isConfirmed: boolean, Partial<RolloutMemory>]>([
  ["another commit", "b", true, { commitMs: 9, isChangedEverywhere: false, unconfirmedCommit: "" }],
  ["a commit that the last Job may have cloned", "b", false, { commitMs: 9, isChangedEverywhere: true, unconfirmedCommit: "a" }],
  ["the same commit", "a", true, { commitMs: 1, isChangedEverywhere: true, unconfirmedCommit: "" }],
])("an attempt at %s inherits no proof from the previous attempt", (_name, commit, isConfirmed, expected) => {
  const memory = { ...begin(newMemory(), "a", true, 1), isChangedEverywhere: true, hasMetRule: true };
  recordApplied(memory, [], 2);
  recordWritten(memory, true, 2);
  confirmCommit(memory, 3);
  recordDeploymentCount(memory, { version: 7, hasAll: true }, 4);
  const unproven = { appliedMs: Infinity, firstAppliedMs: Infinity, confirmedMs: Infinity, hasMetRule: false, version: -1 };
  expect(begin(memory, commit, isConfirmed, 9)).toMatchObject({
    ...unproven,
    startedMs: 9,
    hasAllDeployments: false,
    ...expected,
  });
});

test("each violated clause of rule A keeps its time, and only the first time that the rule holds is progress", () => {
  const memory = begin(newMemory(), "a", true, 1);
  recordApplied(memory, ["JobUnfinished"], 2);
  recordApplied(memory, ["NotAccepted", "JobUnfinished"], 3);
  expect(Object.fromEntries(memory.waits)).toEqual({ JobUnfinished: 2, NotAccepted: 3 });
  recordApplied(memory, [], 4);
  recordWritten(memory, true, 4);
  recordApplied(memory, ["NotAccepted"], 5);
  recordApplied(memory, [], 6);
  recordWritten(memory, true, 6);
  expect(memory).toMatchObject({ appliedMs: 6, firstAppliedMs: 4, progressMs: 4 });
});

test("the stored form of a problem is recomputed only after its object is observed again", () => {
  const memory = begin(newMemory(), "a", true, 1);
  const assignment = { ...newAssignment(), key: "abcdef" };
  memory.bundles.set("uid", assignment);
  const usual = {
    isLabelled: true,
    isOkOrModified: false,
    isNewWork: true,
    isPermanent: false,
    isResourceError: false,
    hasReconnected: false,
  };
  const fail = (now: number) => observeAssignment(assignment, { ...usual, violation: newViolation("BundleError") }, now);
  const storedErrorMs = () =>
    restoreAssignments(serializeAssignments(memory, new WakeTimer(9)), 1).get("abcdef")?.problem?.errorMs;
  fail(2);
  expect(storedErrorMs()).toBe(2);
  const { problemRow } = assignment;
  expect([storedErrorMs(), problemRow !== undefined && assignment.problemRow === problemRow]).toEqual([2, true]);
  fail(5);
  expect(storedErrorMs()).toBe(5);
});
