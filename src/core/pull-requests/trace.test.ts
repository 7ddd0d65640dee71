import { expect, test } from "vitest";
import { parseChangedFile } from "../git/landing.ts";
import { buildHashedDiff } from "./hashed-diff.ts";
import { type Trace, traceHashesMax, createTrace, dropTraceHashes } from "./trace.ts";
import { updateTrace } from "./update-trace.ts";
import { type UnconfirmedReason, explainUnconfirmed, unconfirmedReasons } from "./unconfirmed.ts";
import { limits } from "../limits.ts";

/** A patch for `a.yaml`, or the files of a landing. null: the host did not list them. */
type Change = string | readonly { path: string; oldPath?: string; patch: string | null }[] | null;

function diff(change: Change) {
  const files = typeof change === "string" ? [{ path: "a.yaml", patch: change }] : change;
  return files && buildHashedDiff(files.map((it) => parseChangedFile({ oldPath: it.path, ...it })));
}

function traceThrough(trace: Trace, later: readonly Change[]): Trace {
  return later.reduce<Trace>(
    (it, change, index) =>
      updateTrace(it, {
        diff: diff(change),
        direction: 1,
        name: `#${index + 2}`,
        mayAffectGitRepo: true,
        ownTrace: createTrace(null),
        isNextCommit: true,
      }),
    trace,
  );
}

function after(trace: Trace, ...later: readonly Change[]): string {
  const { content, changedBy } = traceThrough(trace, later);
  return changedBy === undefined ? content : `${content} by ${changedBy}`;
}

const bump = "@@ -1 +1 @@\n-tag: 1\n+tag: 2";
const back = "-tag: 2\n+tag: 1";
const many = (sign: string) => Array.from({ length: traceHashesMax + 1 }, (_, index) => `${sign}line ${index}`).join("\n");
const binary = [{ path: "logo.png", patch: null }];

test.each<[string, Change, readonly Change[], string]>([
  ["another line of its file changes", bump, ["-size: 1\n+size: 2"], "whole"],
  ["the same line changes in another file", bump, [[{ path: "b.yaml", patch: back }]], "whole"],
  ["it is undone", bump, [back], "undone by #2"],
  ["it is undone in an editor that writes CRLF and an empty line", bump, ["-tag: 2\r\n+tag: 1 \r\n+\r"], "undone by #2"],
  ["it is undone in two steps", bump, ["-tag: 2\n+tag: 3", "-tag: 3\n+tag: 1", "+more"], "undone by #3"],
  ["it is undone, and its line then gets a third value", bump, [back, "-tag: 1\n+tag: 3"], "undone by #2"],
  ["a part of its undoing is undone", `${bump}\n+size: 2`, [`${back}\n-size: 2`, bump], "unknown by #2"],
  ["its undoing is undone", bump, [back, bump], "whole"],
  ["a newer value replaces it", bump, ["-tag: 2\n+tag: 3"], "partial by #2"],
  ["one of two equal lines goes", "+- name: web\n+- name: web", ["-- name: web"], "partial by #2"],
  ["its file is moved", bump, [[{ path: "b.yaml", oldPath: "a.yaml", patch: "" }]], "unknown"],
  ["its file gets a patch that the host does not show", bump, [[{ path: "a.yaml", patch: null }]], "unknown"],
  ["a later commit cannot be read", bump, [null, "+more"], "unknown"],
  ["a binary file is left alone", binary, [bump], "whole"],
  ["a binary file is changed again", binary, [binary], "unknown by #2"],
  ["a large change is undone", many("+"), [many("-")], "undone by #2"],
  ["the file of a large change is touched", many("+"), ["+more"], "partial by #2"],
  ["it cannot be read itself, and nothing follows", null, [], "whole"],
  ["it cannot be read itself, and something follows", null, [bump], "unknown by #2"],
])("what remains of a change if %s", (_name, change, later, expected) => {
  expect(after(createTrace(diff(change)), ...later)).toBe(expected);
});

test("a change without hashes stays whole only until a landing may affect it", () => {
  const trace = dropTraceHashes(createTrace(diff(bump)));
  expect(
    updateTrace(trace, {
      diff: diff("+more"),
      direction: 1,
      name: "#2",
      mayAffectGitRepo: false,
      ownTrace: createTrace(null),
      isNextCommit: true,
    }).content,
  ).toBe("whole");
  expect(after(trace, "+more")).toBe("unknown by #2");
});

test.each<[string, Change, readonly Change[], UnconfirmedReason | undefined]>([
  ["a later commit cannot be read", bump, [null, bump], "diffUnavailable"],
  ["a binary file is changed again", binary, [binary, null], "linesChanged"],
  ["it cannot be read itself", null, [bump], "notTraced"],
  ["it is whole again", `${bump}\n+size: 2`, [`${back}\n-size: 2`, bump, "+size: 2"], undefined],
])("a trace keeps the first reason for which it is unknown, if %s", (_name, change, later, expected) => {
  expect(traceThrough(createTrace(diff(change)), later).unknownReason).toBe(expected);
});

test.each([...unconfirmedReasons, undefined])("the explanation of %s fits into a commit status", (reason) => {
  expect(`Not confirmed: ${explainUnconfirmed(reason)}`.length).toBeLessThanOrEqual(limits.statusDescriptionMax);
});
