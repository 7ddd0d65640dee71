import { expect, test } from "vitest";
import { continuity } from "../../simulator/checkers/continuity.ts";
import { doctoredWorld, tell } from "./doctored-world.ts";

/** The checker's findings if commit a is reported first, and then a message with `fields`. */
function said(fields: Omit<Parameters<typeof tell>[1], "sequence">, destination: "chat" | "log" = "log"): readonly string[] {
  const world = doctoredWorld();
  tell(world, { commit: "a", sequence: 1 }, destination);
  tell(world, { sequence: 2, ...fields }, destination);
  return continuity(world).map(({ text }) => text.replace(/.* was told /, ""));
}

test("a message that goes on from the one before it is let through", () => {
  expect(said({ commit: "b", previousCommit: "a" })).toEqual([]);
  expect(said({ commit: "a", previousCommit: "a", relation: "same" })).toEqual([]);
});

test("one that goes on from another one is found, under `every` alone", () => {
  expect(said({ commit: "c", previousCommit: "b" })).toEqual(["GitRepoReady of c as ahead after b, and came from a"]);
  expect(said({ commit: "c", previousCommit: "b" }, "chat")).toEqual([]);
});

test("the same commit that is said to be newer than itself is found", () => {
  expect(said({ commit: "a", previousCommit: "a" })).toEqual(["GitRepoReady of a as ahead after a, and came from a"]);
});

test("a pull request that came in with what was deployed before is found", () => {
  const pullRequests = [{ number: 7 }, { number: 8 }];
  expect(said({ commit: "b", previousCommit: "a", pullRequests: [] })).toEqual([]);
  expect(said({ commit: "b", previousCommit: "a", pullRequests })).toEqual([
    "GitRepoReady of b with #7, #8, which came in before a",
  ]);
});
