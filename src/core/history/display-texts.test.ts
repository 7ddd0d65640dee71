import { expect, test } from "vitest";
import { cleanUpTitle, formatVersion } from "./display-texts.ts";

test.each([
  ["Add tea (#4)", "Add tea"],
  ["Add tea (#3)", "Add tea (#3)"],
  [`Revert "Merge pull request 'Ann's tea' (#2) from ann/tea into main"`, `Revert "Ann's tea"`],
  [`Merge pull request 'Revert "Merge pull request 'Tea' (#2) from tea into main"' (#4) from undo into main`, `Revert "Tea"`],
  ["Merge pull request 'Tea' (#2) fro…", "Merge pull request 'Tea' (#2) fro…"],
])("the title %j of #4 is shown as %j", (title, shown) => {
  expect(cleanUpTitle({ title, number: 4 })).toBe(shown);
});

test.each([
  [{ kind: "pin", name: "", version: "v2" }, "v2"],
  [{ kind: "chart", name: "", version: "1.2.0" }, "chart 1.2.0"],
  [{ kind: "image", name: "example.com:5000/acme/web", version: "1.2.0" }, "web:1.2.0"],
  [{ kind: "image", name: "web", version: "sha256:4f2a91c07be3" }, "web@sha256:4f2a91c07be3"],
] as const)("the version %j is %j", (version, text) => {
  expect(formatVersion(version)).toBe(text);
});
