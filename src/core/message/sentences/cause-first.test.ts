import { expect, test } from "vitest";
import { formatCauseFirst } from "./cause-first.ts";
import type { Sentence } from "./sentence.ts";

const crash = { workload: { name: "cart", isCrashing: true }, text: "exit code 1", seenOn: "prod1" };
const ofOne = { prefix: "1/1 clusters failed", plainPrefix: "", names: ["prod1"], cause: crash };
const ofTwo = { prefix: "2/40 clusters failed", plainPrefix: "2 of 40 clusters", names: ["prod1", "prod7"] };

test.each<[string, Sentence, string[]]>([
  ["cart crashes: exit code 1 (on prod1)", ofOne, []],
  ["cart crashes: exit code 1", ofOne, ["prod1"]],
  ["cart crashes: exit code 1 (2 of 40 clusters: seen on prod1, also on prod7)", { ...ofTwo, cause: crash }, []],
  ["no quota (2 of 40 clusters: prod1, prod7)", { ...ofTwo, cause: { text: "no quota" } }, []],
  ["no quota (2 of 40 clusters)", { ...ofTwo, cause: { text: "no quota" } }, ["prod1", "prod7"]],
  ["no quota (on a, b, c and 6 more)", { prefix: "", names: ["a", "b", "c"], count: 9, cause: { text: "no quota" } }, []],
  ["0/3 clusters ready, 3 paused", { prefix: "0/3 clusters ready, 3 paused" }, []],
  ["Not ready on prod1", { prefix: "0/1 clusters ready, 1 updating", plainPrefix: "", names: ["prod1"] }, []],
  [
    "Fleet could not apply this commit: no such path",
    { prefix: "Fleet could not apply this commit", isPrefixCause: true, cause: { text: "no such path" } },
    [],
  ],
])("%s", (text, sentence, said) => {
  expect(formatCauseFirst(sentence, 300, said)).toBe(text);
});

test("a long cause is truncated, and keeps its clusters", () => {
  const text = formatCauseFirst({ ...ofTwo, cause: { text: "word ".repeat(100) } }, 100);
  expect(text.length).toBeLessThanOrEqual(100);
  expect(text).toMatch(/….* \(2 of 40 clusters: prod1, prod7\)$/);
});
