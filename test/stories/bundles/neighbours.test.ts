import { expect, test } from "vitest";
import { columnsOf } from "../../support/samples/ask-history.ts";
import { bundles, type Estate, startEstate } from "./estate.ts";

const files = bundles({ "apps/cart": "acme/cart:1", "apps/pay": "acme/pay:1", "apps/disks": "acme/disks:1" });
const failsMs = 1_800_000;
const placesOf = (it: Estate, pullRequest: number) => columnsOf(it.status({ pullRequest }), "APP", "STATE");
const chatOf = (it: Estate) => it.stage.webhooks.map((body) => (JSON.parse(body) as { text: string }).text);
const refused = (app: string) => ({ [`apps/${app}/odd.yaml`]: "kind: Nothing\n" });

test("an unhealthy neighbour is only a note, while the commit's status stays red", async () => {
  await using it = await startEstate({ files });
  it.stage.fleet.setWhole({ gitRepo: "house", path: "apps/disks", cluster: "c1" }, false);
  await it.stage.pass(failsMs);
  await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }));
  await it.stage.restart();
  const { sha } = await it.merge("Pay", bundles({ "apps/pay": "acme/pay:2" }));
  expect(it.rows(2)).toEqual(["✅ Deployed"]);
  expect(it.comment(2)).toMatch(/Image: pay `1` → `2`\n\nℹ️ disks, which this pull request did not change/);
  expect([...(await it.host.statuses(sha)).values()]).toMatchObject([{ state: "failure" }]);
  await it.merge("Break", bundles({ "apps/cart": "nowhere/cart:3" }), failsMs);
  expect([2, 3].flatMap((number) => [...it.rows(number), ...placesOf(it, number)])).toEqual([
    "✅ Deployed",
    "pay | deployed",
    "❌ Failed",
    "cart | failed",
  ]);
  expect(columnsOf(it.status(), "APP", "STATE")).toEqual([
    expect.stringMatching(/^cart \| failed/),
    "disks | degraded",
    "pay | deployed",
  ]);
});

test("of two pull requests in one push, only the one whose bundle fails is blamed", async () => {
  await using it = await startEstate({ files });
  await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }), 0);
  await it.merge("Pay", refused("pay"), failsMs);
  expect([1, 2].flatMap((number) => [...it.rows(number), ...placesOf(it, number)])).toEqual([
    "✅ Deployed",
    "cart | deployed",
    "❌ Failed",
    "pay | failed",
  ]);
  expect(chatOf(it)).toEqual(["GitRepoFailed #2 @author2"]);
  expect(it.status({ pullRequest: 1 }).json()).toMatchObject({
    changes: [{ stages: [{ app: "house", state: "runs", bundles: [{ app: "cart" }] }] }],
  });
  await it.merge("Undo", { "apps/pay/odd.yaml": null });
  expect(chatOf(it).at(-1)).toMatch(/^GitRepoReady #1 #3 /);
});

test("a pull request does not wait for a neighbour that has no outcome yet, and each shows its own error", async () => {
  await using it = await startEstate({ files });
  await it.merge("Wrong tag", bundles({ "apps/cart": "nowhere/cart:2" }), 40_000);
  await it.merge("Disks", bundles({ "apps/disks": "acme/disks:2" }));
  expect([it.rows(1), it.rows(2), placesOf(it, 2)]).toEqual([[], ["✅ Deployed"], ["disks | deployed"]]);
  await it.stage.pass(120_000);
  expect(it.rows(1)).toEqual(["⏳ Waiting"]);
  await it.merge("Pay", refused("pay"), failsMs);
  expect([it.rows(1), it.rows(3)]).toEqual([["❌ Failed"], ["❌ Failed"]]);
  expect([1, 3].map((number) => [...new Set(it.comment(number).match(/\b(?:cart|pay)\b|@author\d/g))])).toEqual([
    ["cart", "@author1"],
    ["pay", "@author3"],
  ]);
});

test.each(["apps/cart", "apps"])(
  "comment, chat and history assign the same blame for a crash, with the paths %s",
  async (path) => {
    await using it = await startEstate({ files, gitRepos: [{ name: "house", paths: [path] }] });
    await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }));
    it.stage.fleet.setHealthy({ gitRepo: "house", path: "apps/cart", cluster: "c1" }, false);
    await it.stage.pass(120_000);
    await it.merge("Pay", bundles({ "apps/pay": "acme/pay:2" }), failsMs);
    expect([it.rows(1), chatOf(it).at(-1)]).toEqual([["❌ Failed"], "GitRepoFailed #1 @author1"]);
    expect(columnsOf(it.history({ name: "cart" }), "OUTCOME", "TITLE")[0]).toBe("degraded | Cart");
  },
);

test("a Job that fails affects every bundle", async () => {
  await using it = await startEstate({ files });
  await it.merge("Break", { "apps/cart/fleet.yaml": "a: [\n" }, failsMs);
  expect([it.rows(1), placesOf(it, 1)]).toEqual([["❌ Failed"], ["house | failed"]]);
  expect(it.status({ name: "pay" }).text()).toMatch(/^Blocked .*house.*did not find expected.*not up to date/s);
  await it.merge("Mend", { "apps/cart/fleet.yaml": "{}\n" });
  expect([it.rows(1), it.rows(2)]).toEqual([["↩️ Reverted by #2"], ["✅ Deployed"]]);
  expect(columnsOf(it.status(), "STATE")).toEqual(["deployed", "deployed", "deployed"]);
});

test("in a GitRepo of the whole repository, a shared file may count for a bundle, but documentation does not", async () => {
  await using it = await startEstate({ files, gitRepos: [{ name: "house" }] });
  await it.merge("Page", { "README.md": "# House\n" }, 0);
  await it.merge("Values", { "values/all.yaml": "a: 1\n" }, 0);
  await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }));
  expect([1, 2, 3].map(it.rows)).toEqual([[], ["✅ Deployed (in one rollout with #3)"], ["✅ Deployed"]]);
});

test("paths with a wildcard count as if their folders were listed", async () => {
  const gitRepos = ["staging", "prod"].map((name) => ({ name, paths: [`apps/*/${name}`] }));
  await using it = await startEstate({
    files: bundles({ "apps/cart/staging": "acme/cart:2", "apps/cart/prod": "acme/cart:1" }),
    gitRepos,
  });
  await it.merge("Promote", bundles({ "apps/cart/prod": "acme/cart:2" }), 0);
  await it.merge("Try", bundles({ "apps/cart/staging": "acme/cart:3" }));
  expect([1, 2].map(it.rows)).toEqual([["prod ✅ Deployed"], ["staging ✅ Deployed"]]);
});

test("bundles get their pull requests when the git host returns them late", async () => {
  await using it = await startEstate({ files });
  const { front } = it.stage;
  it.stage.front = async (request, pass) =>
    request.url.pathname.endsWith("/graphql") ? new Response("", { status: 502 }) : await pass();
  await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }), 180_000);
  await it.merge("Pay", bundles({ "apps/pay": "acme/pay:2" }), 180_000);
  it.stage.front = front;
  await it.stage.pass(failsMs);
  expect([1, 2].flatMap((number) => [...it.rows(number), ...placesOf(it, number)])).toEqual([
    "✅ Deployed",
    "cart | deployed",
    "✅ Deployed",
    "pay | deployed",
  ]);
  expect(columnsOf(it.status(), "TITLE")).toEqual(["#1 Cart", "Begin", "#2 Pay"]);
});
