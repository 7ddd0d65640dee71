import { expect, test } from "vitest";
import { continuity } from "../../../simulator/checkers/continuity.ts";
import { doctoredWorld, addHook } from "./doctored-world.ts";

/** The checker's findings if commit a is reported first, and then a message with `fields`. */
function findings(
  fields: Omit<Parameters<typeof addHook>[1], "sequence">,
  destination: "chat" | "log" = "log",
): readonly string[] {
  const world = doctoredWorld();
  addHook(world, { commit: "a", sequence: 1 }, destination);
  addHook(world, { sequence: 2, ...fields }, destination);
  return continuity(world).map(({ text }) => text.replace(/.* was told /, ""));
}

test("accepts a message that continues from the previous one", () => {
  expect(findings({ commit: "b", previousCommit: "a" })).toEqual([]);
  expect(findings({ commit: "a", previousCommit: "a", relation: "same" })).toEqual([]);
});

test("finds a message that continues from another one, only under `every`", () => {
  expect(findings({ commit: "c", previousCommit: "b" })).toEqual(["GitRepoReady of c as ahead after b, and came from a"]);
  expect(findings({ commit: "c", previousCommit: "b" }, "chat")).toEqual([]);
});

test("finds a commit that is reported as newer than itself", () => {
  expect(findings({ commit: "a", previousCommit: "a" })).toEqual(["GitRepoReady of a as ahead after a, and came from a"]);
});

test("finds a pull request that belongs to an earlier deployment", () => {
  const pullRequests = [{ number: 7 }, { number: 8 }];
  expect(findings({ commit: "b", previousCommit: "a", pullRequests: [] })).toEqual([]);
  expect(findings({ commit: "b", previousCommit: "a", pullRequests })).toEqual([
    "GitRepoReady of b with #7, #8, which came in before a",
  ]);
});
