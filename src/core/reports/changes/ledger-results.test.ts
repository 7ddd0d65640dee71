import { expect, test } from "vitest";
import type { Landing } from "../../git/landing.ts";
import { emptyLedger } from "../../pull-requests/ledger.ts";
import { advanceLedger } from "../../pull-requests/advance-ledger.ts";
import { correctResultsByLedger } from "./ledger-results.ts";

test("a commit does not share a later commit's success while its own change has no outcome", () => {
  const push: Landing = { commit: "a", pullRequest: null, files: [{ path: "f", oldPath: "f", lines: { x: 1 } }], carries: [] };
  const move = { to: { commit: "a", ms: 0, ready: 0, total: 1 }, gained: [push], lost: [], isExact: true };
  const ledger = advanceLedger(emptyLedger, move, { locate: () => "inside", numberPrefix: "#" });
  const results = correctResultsByLedger([{ commit: "a", result: "deployed" }], ledger);
  expect(results).toEqual([{ commit: "a", result: "unconfirmed", reason: "notSeenRunning" }]);
});
