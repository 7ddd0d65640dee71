import { describe, expect, test } from "vitest";
import { type ReflogEntry, haveSameRef, isRollbackInReflog, updateReflog, reflogEntriesMax } from "./reflog.ts";

/** Each word is `COMMIT@BRANCH`, or a pinned commit. It becomes ready unless it ends with "!". */
function after(words: string): readonly ReflogEntry[] {
  let visits: readonly ReflogEntry[] = [];
  let last = "";
  for (const word of words.split(" ")) {
    const [commit = "", branch = ""] = word.replace("!", "").split("@");
    const look = { commit, ref: { branch, revision: branch === "" ? commit : "" } };
    visits = updateReflog(visits, { ...look, isNew: commit !== last, isReady: false });
    if (!word.endsWith("!")) visits = updateReflog(visits, { ...look, isNew: false, isReady: true });
    last = commit;
  }
  return visits;
}

const manyOnMain = Array.from({ length: 100 }, (_, index) => `m${index}@main`).join(" ");

describe("a move between two diverged commits is a rollback", () => {
  test.each([
    ["to the release before", "v1 v2 v1", "v2", "v1", true],
    ["across releases", "v1 v2 v3 v1", "v3", "v1", true],
    ["from a release that never ran", "v1 v2! v1", "v2", "v1", true],
    ["after an earlier return that did not end", "v1 v2 v1! v3! v2", "v3", "v2", true],
    ["for the second time", "v1 v2 v1 v2 v1", "v2", "v1", true],
    ["after a hundred commits of a branch", `v1 ${manyOnMain} v1`, "m99", "v1", true],
    ["but not to a release that never ran", "v1! v2 v1", "v2", "v1", false],
    ["but not forward again", "v1 v2 v1 v2", "v1", "v2", false],
    ["but not forward again after a fix of the older release", "v1 v2 v1 fix v2", "fix", "v2", false],
  ])("%s", (_, words, base, head, expected) => {
    expect(isRollbackInReflog(after(words), base, head)).toBe(expected);
  });
});

describe("two commits have the same ref", () => {
  test.each([
    ["on one branch", "a@main b@main!", true],
    ["not on two", "a@main b@next", false],
    ["not if Fleet still showed the first after the branch was changed", "a@main a@next! b@next", false],
    ["if the first got ready on the second's branch too", "a@main a@next b@next", true],
  ])("%s", (_, words, expected) => {
    expect(haveSameRef(after(words), "a", "b")).toBe(expected);
  });
});

test("the reflog is bounded, and keeps the running commit", () => {
  const visits = after(`a@main ${manyOnMain.replaceAll("@main", "@main!")}`);
  expect(visits).toHaveLength(reflogEntriesMax);
  expect(visits[0]).toMatchObject({ commit: "a", state: "runs" });
});
