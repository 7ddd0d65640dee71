import { expect, test } from "vitest";
import { changeStateNames, getGateStateName, stageStateNames } from "./state-names.ts";

test.each([
  ["passed", undefined, "passed"],
  ["failed", undefined, "failed"],
  ["pending", 2_000, "soaking"],
  ["pending", 1_000, "waiting"],
  ["pending", undefined, "waiting"],
] as const)("a %s gate that opens at %s is %s at 1000", (state, opensAtMs, name) => {
  expect(getGateStateName({ commit: "a", state, healthyForMs: 500, opensAtMs }, 1_000)).toBe(name);
});

test("no two states in a table have the same name", () => {
  for (const names of [Object.values(stageStateNames), Object.values(changeStateNames)])
    expect(new Set(names).size).toBe(names.length);
});
