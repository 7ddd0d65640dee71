import { expect, test } from "vitest";
import { type Ledger, emptyLedger } from "../../pull-requests/ledger.ts";
import type { UnconfirmedReason } from "../../pull-requests/unconfirmed.ts";
import { restoreLedger, storeLedger, storedLedger } from "./stored-ledger.ts";

test("the tags in Helm values survive a restart, because no later diff may contain them again", () => {
  const tag = { kind: "image", name: "acme/shop", version: "2" } as const;
  const bundles = [{ name: "shop-app", optionIds: ["a1b2c3"], tags: [tag] }];
  const edits = { removed: [tag], added: [{ ...tag, folder: "app" }], others: "harmless" } as const;
  const ledger: Ledger = { ...emptyLedger, tags: { before: bundles, edits, ran: bundles } };
  expect(restoreLedger(storedLedger.parse(JSON.parse(JSON.stringify(storeLedger(ledger)))))).toEqual(ledger);
});

test.each([
  ["clustersGone", "clustersGone"],
  [undefined, undefined],
  ["fromALaterRelease", undefined],
])("the reason %s for an unconfirmed change is read as %s after a restart", (written, read) => {
  const reason = written as UnconfirmedReason;
  const state = { status: "unconfirmed", reason, commit: "b", ms: 1, ready: 1, total: 1 } as const;
  const trace = { hashes: "*,1,0", content: "unknown", unknownReason: reason } as const;
  const entry = {
    ...trace,
    number: 1,
    commit: "a",
    location: "inside",
    introducedBy: "a",
    state,
    version: 2,
    details: {},
  } as const;
  const stored: unknown = JSON.parse(JSON.stringify(storeLedger({ ...emptyLedger, entries: [entry] })));
  const [restored] = restoreLedger(storedLedger.parse(stored)).entries;
  expect([restored?.state.status, restored?.state.reason, restored?.unknownReason]).toEqual(["unconfirmed", read, read]);
});
