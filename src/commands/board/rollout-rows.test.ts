import { expect, test } from "vitest";
import { samplePastRollout as rollout } from "../../../test/support/samples/rollout-history.ts";
import type { PastRollout } from "../../core/history/rollout-history.ts";
import { groupRollouts } from "./rollout-rows.ts";

function rowsOf(stages: Readonly<Record<string, readonly PastRollout[]>>): readonly string[] {
  const listed = Object.entries(stages).map(([name, all]) => ({ name, rollouts: all.map((it) => ({ ...it, address: {} })) }));
  return groupRollouts(listed).map(
    (row) => `${row.first.title} ${row.first.outcome} ${row.stages.map((it) => it.name).join("+")}`,
  );
}

test("stages share a row unless their outcomes differ", () => {
  expect(rowsOf({ dev: [rollout(2), rollout(1)], prod: [rollout(2, { outcome: "failed" }), rollout(1)] })).toEqual([
    "Change 2 (#2) failed prod",
    "Change 2 (#2) deployed dev",
    "Change 1 (#1) deployed dev+prod",
  ]);
});

test("a later promotion and a redeployed commit have their own rows", () => {
  const after = (ms: number) => rollout(1, { startedMs: rollout(1).startedMs + ms });
  expect(rowsOf({ dev: [after(0)], prod: [after(86_400_000)] })).toHaveLength(2);
  expect(rowsOf({ dev: [after(60_000), after(0)], prod: [after(61_000), after(1_000)] })).toEqual(
    Array.from({ length: 2 }, () => "Change 1 (#1) deployed dev+prod"),
  );
});
