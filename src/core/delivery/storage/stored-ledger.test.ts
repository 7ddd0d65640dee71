import { expect, test } from "vitest";
import { type Ledger, emptyLedger } from "../../pull-requests/ledger.ts";
import { restoreLedger, storeLedger, storedLedger } from "./stored-ledger.ts";

test("the tags in Helm values outlive a restart, because no later diff may name them again", () => {
  const tag = { kind: "image", name: "acme/shop", version: "2" } as const;
  const bundles = [{ name: "shop-app", optionIds: ["a1b2c3"], tags: [tag] }];
  const edits = { removed: [tag], added: [{ ...tag, folder: "app" }], others: "harmless" } as const;
  const ledger: Ledger = { ...emptyLedger, tags: { before: bundles, edits, ran: bundles } };
  expect(restoreLedger(storedLedger.parse(JSON.parse(JSON.stringify(storeLedger(ledger)))))).toEqual(ledger);
});
