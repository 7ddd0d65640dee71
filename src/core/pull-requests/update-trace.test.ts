import { expect, test } from "vitest";
import { shortHashLength } from "../fleet/short-hash.ts";
import { parseChangedFile } from "../git/landing.ts";
import { buildHashedDiff } from "./hashed-diff.ts";
import { type Trace, createTrace, traceHashesMax } from "./trace.ts";
import { type LaterChange, updateTrace } from "./update-trace.ts";

// Before #1, values.yaml has these lines:
//   1  cache:
//   2    name: a
//   3    size: 1
//   4  ingress:
//   5    name: b
//   6    tag: v1

/** A patch of values.yaml, a landing with other properties, or null for a diff that cannot be read. */
type Step = string | null | ({ patch: string; path?: string; oldPath?: string } & Partial<LaterChange>);

const resize = "@@ -3 +3 @@\n-  size: 1\n+  size: 2";
const revertResize = "@@ -3 +3 @@\n-  size: 2\n+  size: 1";
const removeSize = "@@ -3 +2,0 @@\n-  size: 1";
const addLimit = "@@ -3,0 +4 @@\n+  limit: 20";
const removeLimit = "@@ -4 +3,0 @@\n-  limit: 20";
const manyHosts = Array.from({ length: traceHashesMax + 1 }, (_, index) => `  host${index}: a`);
const addManyHosts = `@@ -6,0 +7,33 @@\n${manyHosts.map((it) => `+${it}`).join("\n")}`;
/** The one line of `addManyHosts` that is not in the sample. */
const unsampledIndex = manyHosts.findIndex((it) => !play(addManyHosts).hashes.includes(play(`+${it}`).hashes));

function toChange(step: Step, name: string): LaterChange {
  const {
    patch = null,
    path = "values.yaml",
    oldPath = path,
    ...others
  } = typeof step === "string" ? { patch: step } : (step ?? {});
  const diff = patch === null ? null : buildHashedDiff([parseChangedFile({ path, oldPath, patch })]);
  return { diff, direction: 1, name, mayAffectGitRepo: true, ownTrace: createTrace(diff), isNextCommit: true, ...others };
}

/** The trace of #1 after #2, #3 and so on. */
function play(first: Step, ...later: readonly Step[]): Trace {
  return later.reduce((trace, it, index) => updateTrace(trace, toChange(it, `#${index + 2}`)), toChange(first, "#1").ownTrace);
}

/** `content`, `unknownReason`, `loss`, `changedBy` and the first range, as far as they are set. */
function summarize({ content, unknownReason, loss, changedBy, ranges }: Trace): string {
  return [content, unknownReason, loss, changedBy, ranges?.split(" ")[0]?.slice(shortHashLength)].filter(Boolean).join(" ");
}

test.each<[string, readonly [Step, ...Step[]], string]>([
  ["the diff cannot be read", [resize, null], "unknown diffUnavailable"],
  ["it changes only other files", [resize, { path: "other.yaml", patch: revertResize }], "whole 3+1"],
  ["an undone change stays undone", [addLimit, removeLimit, "@@ -6,0 +7 @@\n+  limit: 20"], "undone inverse #2 4+0"],
  ["an adjacent edit restores nothing", [resize, revertResize, "@@ -4 +4 @@\n-ingress:\n+  size: 2"], "undone inverse #2 3+1"],
  [
    "it hides the lines by moving the file",
    [resize, { path: "new.yaml", oldPath: "values.yaml", patch: "" }],
    "unknown linesChanged 3~1",
  ],
  [
    "an uncounted edit moves the line",
    [addLimit, `${removeLimit}\n@@ -7,0 +7 @@\n+  limit: 20`],
    "unknown linesChanged edit #2 4+0",
  ],
  ["an uncounted edit fills the gap", [removeSize, "@@ -2,0 +3 @@\n+  size: 5"], "unknown linesChanged edit #2 3+1"],
  ["it changes only other lines, above", [resize, "@@ -0,0 +1 @@\n+# Settings"], "whole 4+1"],
  ["it adds the removed line under another key", [resize, "@@ -5,0 +6 @@\n+  size: 1"], "whole 3+1"],
  [
    "its line numbers are from another branch",
    [resize, { patch: "@@ -0,0 +1 @@\n+# Settings", isNextCommit: false }],
    "whole 3~1",
  ],
  ["a line that was only removed returns further down", [removeSize, "@@ -4,0 +5 @@\n+  size: 1"], "undone edit #2 3+0"],
  ["it is the inverse", [resize, revertResize], "undone inverse #2 3+1"],
  ["it is the inverse, and more", [resize, `${revertResize}\n@@ -5 +5 @@\n-  name: b\n+  name: c`], "undone edit #2 3+1"],
  ["it is a rollback", [resize, { patch: resize, direction: -1, isNextCommit: false }], "undone inverse #2 3~1"],
  [
    "it reverts only a second copy",
    [resize, { patch: resize, isNextCommit: false }, { patch: revertResize, isNextCommit: false }],
    "whole 3~1",
  ],
  ["it overwrites an added line", [addLimit, "@@ -4 +4 @@\n-  limit: 20\n+  limit: 30"], "undone overwrite #2 4+1"],
  ["it bumps a version", ["@@ -6 +6 @@\n-  tag: v1\n+  tag: v2", "@@ -6 +6 @@\n-  tag: v2\n+  tag: v3"], "partial bump #2 6+1"],
  ["it edits the value", [resize, "@@ -3 +3 @@\n-  size: 2\n+  size: 3"], "partial edit #2 3+1"],
  ["it restores the change", [resize, revertResize, resize], "whole 3+1"],
  ["an undone change gets a third value", [resize, revertResize, "@@ -3 +3 @@\n-  size: 1\n+  size: 3"], "undone inverse #2 3+1"],
  [
    "an undone change is partly restored",
    [`${resize}\n+  limit: 20`, "@@ -3,2 +3 @@\n-  size: 2\n-  limit: 20\n+  size: 1", resize],
    "unknown linesChanged inverse #2 3+1",
  ],
  ["it touches the file of a large change", [addManyHosts, "@@ -39,0 +40 @@\n+  port: 80"], "partial #2 7+33"],
  [
    "it removes an unsampled line of a large change",
    [addManyHosts, `@@ -${7 + unsampledIndex} +6,0 @@\n-${manyHosts[unsampledIndex]}`],
    "partial edit #2 7+32",
  ],
  ["the change itself could not be read", [null, resize], "unknown notTraced #2"],
])("a later diff: %s", (_name, steps, expected) => {
  expect(summarize(play(...steps))).toBe(expected);
});

test("a diff that neither changes nor moves the lines returns the same trace", () => {
  const trace = play(resize);
  expect(updateTrace(trace, toChange("@@ -5 +5 @@\n-  name: b\n+  name: c", "#2"))).toBe(trace);
});
