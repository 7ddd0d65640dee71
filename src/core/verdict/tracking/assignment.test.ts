import { expect, test } from "vitest";
import {
  type Assignment,
  type RolloutTransition,
  carryOverAssignment,
  newAssignment,
  updateAssignmentIds,
} from "./assignment.ts";
import { newHealth } from "./health.ts";

type Some = Partial<Assignment>;

test.each<[string, Some, wanted: string, given: string, isProgress: boolean, Some]>([
  ["a change comes with the label", {}, "2", "2", true, { changedBy: "b", hasRun: false, staged: "withLabel", hasMoved: true }],
  ["a change comes after the label", { labelledMs: 1 }, "2", "2", true, { changedBy: "b", staged: "later" }],
  ["a change is only staged", {}, "2", "1", false, { changedBy: "b", hasMoved: false }],
  ["a staged change is handed over", { desiredId: "2" }, "2", "2", true, { changedBy: "a", hasMoved: true }],
  ["a staged change is taken back", { desiredId: "2" }, "1", "1", false, { changedBy: "", staged: "no" }],
  ["the cluster gets work a second time", { hasMoved: true }, "2", "2", false, { changedBy: "b" }],
  ["the object is new", { desiredId: null, givenId: null }, "1", "1", true, { changedBy: "b", hasMoved: false }],
])("%s", (_name, before, desiredId, givenId, isProgress, after) => {
  const assignment = { ...newAssignment(), desiredId: "1", givenId: "1", changedBy: "a", hasRun: true, ...before };
  expect(updateAssignmentIds(assignment, { desiredId, givenId, key: "key" }, { changedBy: "b", isCurrent: true, now: 0 })).toBe(
    isProgress,
  );
  expect(assignment).toMatchObject({ ...after, desiredId, givenId });
});

const unconfirmed = { isConfirmed: false };

test.each<[string, Some, Partial<RolloutTransition>, changedBy: string, Assignment["staged"]]>([
  ["a change that has run is closed", { hasRun: true }, {}, "", "no"],
  ["a change that has not run stays open", {}, {}, "a", "no"],
  ["an unconfirmed Job's change passes on", { hasRun: true }, unconfirmed, "b", "no"],
  ["unless it ran before a further attempt", { hasRun: true }, { ...unconfirmed, isRepeat: true }, "", "no"],
  ["however short it ran", { health: { ...newHealth(), okOrModifiedMs: 1 } }, { ...unconfirmed, isRepeat: true }, "", "no"],
  ["but an unconfirmed one passes through it", { staged: "unconfirmed" }, { ...unconfirmed, isRepeat: true }, "b", "no"],
  ["an older commit's change does not pass on", { changedBy: "older" }, unconfirmed, "older", "no"],
  ["a further attempt keeps an unconfirmed change", {}, { ...unconfirmed, to: "a" }, "a", "unconfirmed"],
  ["ids that came unseen are the new commit's", { changedBy: "" }, { isUnseen: true }, "b", "no"],
  ["a change that was seen before its GitRepo stays", { changedBy: "b" }, {}, "b", "withLabel"],
])("from commit a to b: %s", (_name, before, more, changedBy, staged) => {
  const assignment = { ...newAssignment(), changedBy: "a", labelledMs: 1, hasMoved: true, hasWorked: true, ...before };
  carryOverAssignment(assignment, { from: "a", to: "b", isConfirmed: true, isRepeat: false, isUnseen: false, ...more });
  expect(assignment).toMatchObject({ changedBy, staged, labelledMs: Infinity, hasMoved: false, hasWorked: false });
});
