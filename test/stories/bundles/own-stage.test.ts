import { expect, test } from "vitest";
import { columnsOf } from "../../support/samples/ask-history.ts";
import { bundles, startEstate } from "./estate.ts";

const values = (stage: string, tag: string) => ({ [`apps/cart/${stage}.yaml`]: `tag: ${tag}\n` });
const files = {
  ...bundles({ "apps/cart": "acme/cart:1", "apps/wiki": "acme/wiki:1" }),
  ...values("staging", "a"),
  ...values("prod", "a"),
};
const breakWiki = bundles({ "apps/wiki": "nowhere/wiki:2" });

test.each([false, true])("the revert of staging's values affects only staging; wiki is unhealthy: %s", async (isSick) => {
  await using it = await startEstate({ files, hasStages: true });
  if (isSick) await it.merge("Wiki", breakWiki, 900_000);
  const { number } = await it.merge("Try", values("staging", "b"));
  await it.merge("Revert", values("staging", "a"));
  expect(it.rows(number)).toEqual([expect.stringMatching(/^staging .*Reverted/)]);
});

test.each(["revert", "rollback"])("with `unchanged: report`, prod keeps its row through a %s", async (how) => {
  await using it = await startEstate({ files, hasStages: true });
  const targets = ["staging", "prod"].map((name) => ({ name, match: { clusterSelector: { matchLabels: { stage: name } } } }));
  const destinations = [{ name: "comment", unchanged: "report", github: { pullRequestComment: {} } }];
  await it.stage.notify("team", { destinations, targets });
  const { number } = await it.merge("Try", values("staging", "b"));
  if (how === "revert") await it.merge("Revert", values("staging", "a"));
  else it.stage.fleet.setRevision("house", it.first);
  await it.stage.rest();
  expect(it.rows(number).toSorted()).toEqual([
    "prod ➖ No changes",
    expect.stringMatching(/^staging .*(?:Reverted|Rolled back)/),
  ]);
});

test("a change of prod's values is not staging's last change while another app is deploying", async () => {
  await using it = await startEstate({ files, hasStages: true });
  await it.merge("Wiki", breakWiki);
  await it.merge("Promote", values("prod", "b"));
  expect(columnsOf(it.status({ name: "cart" }), "STAGE", "TITLE")).toEqual(["staging | Begin", "prod | #2 Promote"]);
});

test("a change that first runs with a later release does not name that version", async () => {
  await using it = await startEstate({ files: bundles({ "apps/cart": "slow/cart:1", "apps/wiki": "acme/wiki:1" }) });
  await it.merge("Settings", { "apps/cart/settings.yaml": "apiVersion: v1\nkind: ConfigMap\n" }, 30_000);
  await it.merge("Release", bundles({ "apps/cart": "slow/cart:2" }), 300_000);
  expect(it.comment(1)).toContain("✅ cart is deployed");
  expect(it.comment(2)).toContain("✅ cart 2 is deployed");
});

test.each([
  ["apps/shop-admin", /Deployed/],
  ["apps/shop/admin", /Failed|Blocked|Waiting/],
])("shop and %s change in one poll, and only the second fails", async (folder, state) => {
  await using it = await startEstate({ files: bundles({ "apps/shop": "acme/shop:1", [folder]: "acme/admin:1" }) });
  await it.merge("Shop", bundles({ "apps/shop": "acme/shop:2" }), 0);
  await it.merge("Admin", bundles({ [folder]: "nowhere/admin:2" }), 900_000);
  expect([it.rows(1), it.rows(2)]).toEqual([[expect.stringMatching(state)], [expect.stringContaining("Failed")]]);
});
