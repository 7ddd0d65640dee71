import { expect, test } from "vitest";
import type { Landing } from "../git/landing.ts";
import { type Ledger, emptyLedger, mapEntries } from "./ledger.ts";
import { advanceLedger } from "./advance-ledger.ts";

const push: Landing = { commit: "b", pullRequest: null, files: [{ path: "a", oldPath: "a", lines: { x: 1 } }], carries: [] };

function to(commit: string, ledger: Ledger, { gained = [], lost = [] }: Partial<Record<"gained" | "lost", Landing[]>>): Ledger {
  const move = { to: { commit, ms: 0, ready: 1, total: 1 }, gained, lost, isExact: true };
  return advanceLedger(ledger, move, { locate: () => "inside", numberPrefix: "#" });
}

test("a landing that returns keeps its impact, but not the group that it was evaluated in", () => {
  const evaluated = mapEntries(to("b", emptyLedger, { gained: [push] }), (it) => ({
    ...it,
    impact: "none",
    isEvaluatedInGroup: true,
  }));
  const { entries } = to("b", to("a", evaluated, { lost: [push] }), { gained: [push] });
  expect(entries.map((it) => [it.impact, it.isEvaluatedInGroup])).toEqual([["none", undefined]]);
});

test.each([
  ["the same lines is whole", { x: 1, y: 1 }, ["whole", undefined]],
  ["only some of its lines is unknown, and keeps that reason", { x: 1 }, ["unknown", "copyDiffers"]],
])("a change whose promotion has %s", (_, lines, expected) => {
  const original: Landing = { ...push, commit: "o", files: [{ path: "a", oldPath: "a", lines: { x: 1, y: 1 } }] };
  const promotion: Landing = { ...push, files: [{ path: "a", oldPath: "a", lines }], carries: [original] };
  const entry = to("b", emptyLedger, { gained: [promotion] }).entries.find((it) => it.commit === "o");
  expect([entry?.content, entry?.unknownReason]).toEqual(expected);
});
