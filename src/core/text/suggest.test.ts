import { expect, test } from "vitest";
import { findClosestMatch } from "./suggest.ts";

const events = ["GitRepoReady", "GitRepoFailed", "BundleDeployed", "BundleFailed"];

test.each([
  ["GitRepoRaedy", "GitRepoReady", "two letters that are exchanged"],
  ["gitrepoready", "GitRepoReady", "other capitals"],
  ["ready", "GitRepoReady", "a suffix of one candidate"],
  ["failed", null, "a suffix of two candidates"],
  ["ed", null, "a suffix that is too short"],
  ["GitRepo", null, "a beginning"],
  ["", null, "no word"],
])("%s means %s: %s", (word, meant, _why) => {
  expect(findClosestMatch(word, events)).toBe(meant);
});
