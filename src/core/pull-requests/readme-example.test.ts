import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { shortHashLength } from "../fleet/short-hash.ts";
import { parseChangedFile } from "../git/landing.ts";
import { advanceLedger } from "./advance-ledger.ts";
import { applySuccess, recordLaterEdits } from "./apply-success.ts";
import { assignImpacts } from "./impacts.ts";
import { type Ledger, emptyLedger } from "./ledger.ts";
import { applyRevertsAndReturns } from "./reverts.ts";
import { parseTraceHashes } from "./trace.ts";

// Runs the diffs in README.md, and compares the entry of #1 with the tables on that page.

const readme = readFileSync(new URL("README.md", import.meta.url), "utf8");
const patches = [...readme.matchAll(/```diff\n([^`]+)\n```/g)].map((it) => it[1]!);

/** The cells of each row that begins with `prefix`, without the first cell. */
function readRows(prefix: string): readonly string[][] {
  const rows = readme.split("\n").filter((it) => it.startsWith(`| ${prefix}`));
  return rows.map((row) =>
    row
      .split("|")
      .slice(2, -1)
      .map((it) => it.replaceAll("`", "").trim()),
  );
}

function merge(ledger: Ledger, patch: string): Ledger {
  const number = ledger.entries.length + 1;
  const commit = `c${number}`;
  const pullRequest = { number, mergeCommit: commit, headSha: "", title: "", url: "" };
  const files = [parseChangedFile({ path: "values.yaml", oldPath: "values.yaml", patch })];
  const to = { commit, ms: number, ready: 0, total: 1 };
  const move = { to, gained: [{ commit, pullRequest, files, carries: [] }], lost: [], isExact: true };
  const advanced = advanceLedger(ledger, move, { locate: () => "inside", numberPrefix: "#" });
  return assignImpacts(applyRevertsAndReturns(advanced, to), { commit, change: "some", mixedWith: [] });
}

function succeed(ledger: Ledger): Ledger {
  const success = { commit: ledger.commit, ms: ledger.entries.length, ready: 1, total: 1, getRollbackFrom: () => undefined };
  return recordLaterEdits(applySuccess(ledger, success, "#"), undefined, "#");
}

function listTraceCells({ entries: [entry] }: Ledger): readonly string[] {
  const { ranges = "", content, loss = "" } = entry!;
  const getRemaining = (delta: number) => `${parseTraceHashes(entry!).find((it) => it.delta === delta)?.remaining}`;
  return [getRemaining(-1), getRemaining(1), ranges.slice(shortHashLength), content, loss];
}

function describeStatus({ entries: [entry] }: Ledger): string {
  const { status, by, changedSince, isRevertPending } = entry!.state;
  const details = [
    by && ` by ${by.join()}`,
    changedSince && `, changedSince ${changedSince}`,
    isRevertPending && ", isRevertPending",
  ];
  return [status, ...details].filter(Boolean).join("");
}

test("one change through a merge, an edit and a revert", () => {
  let ledger = emptyLedger;
  const rows = patches.map((patch) => {
    const merged = merge(ledger, patch);
    ledger = succeed(merged);
    return [...listTraceCells(merged), describeStatus(merged), describeStatus(ledger)];
  });
  expect(rows).toHaveLength(4);
  expect(readRows("after #")).toEqual(rows);
});

test("the same change, if the next one arrives before it has run", () => {
  const rows = [
    "@@ -1,1 +1,2 @@\n+# Settings\n cache:",
    "@@ -5,1 +5,2 @@\n   name: b\n+  size: 1",
    "@@ -3 +3 @@\n-  size: 2\n+  size: 3",
    "@@ -3 +3 @@\n-  size: 2\n+  size: 1",
    "@@ -3,3 +3,3 @@\n-  size: 2\n+  size: 1\n ingress:\n-  name: b\n+  name: c",
  ].map((patch) => {
    const ledger = succeed(merge(merge(emptyLedger, patches[0]!), patch));
    return [...listTraceCells(ledger), describeStatus(ledger)];
  });
  expect(readRows("#2 ")).toEqual(rows);
});
