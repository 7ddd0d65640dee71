import { expect, test } from "vitest";
import { parseChangedFile, removeCancelledFiles } from "./landing.ts";

const made = "@@ -0,0 +1,2 @@\n+a\n+b";
const deleted = "@@ -1,2 +0,0 @@\n-a\n-b";

test.each([
  ["is made and deleted", false, [made, deleted]],
  ["is made, and loses one line", true, [made, "@@ -1,2 +1 @@\n-a\n b"]],
  ["is made, deleted and made again", true, [made, deleted, made]],
  ["is deleted, and made with other lines", true, [deleted, "@@ -0,0 +1,2 @@\n+c\n+d"]],
  ["has a line moved in two steps", true, ["@@ -1,2 +1,3 @@\n+b\n a\n b", "@@ -1,3 +1,2 @@\n b\n a\n-b"]],
  ["is binary", true, [null, null]],
])("a file that %s counts for its landing: %s", (_, isKept, patches) => {
  const files = patches.map((patch) => parseChangedFile({ path: "a.yaml", oldPath: "a.yaml", patch }));
  expect(removeCancelledFiles(files)).toEqual(isKept ? files : []);
});
