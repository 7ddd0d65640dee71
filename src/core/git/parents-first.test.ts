import { expect, test } from "vitest";
import { sortParentsFirst } from "./parents-first.ts";

/** Each word is a commit, and then its parents. */
test.each([
  ["ax ba ca dbc", "abcd"],
  ["ca ax ba dbc", "acbd"],
  ["dbc ca ba ax", "abcd"],
])("%s becomes %s", (listed, sorted) => {
  const commits = listed.split(" ").map(([sha = "", ...parents]) => ({ sha, parents }));
  expect(sortParentsFirst(commits).map((it) => it.sha)).toEqual(sorted.split(""));
});
