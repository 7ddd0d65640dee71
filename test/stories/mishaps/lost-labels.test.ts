import { describe, expect, test } from "vitest";
import { failsMs, plain, shipped } from "../apps/on-call.ts";
import { deploysMs, startWorld } from "../stages/world.ts";
import { release, selecting, type Shop, startShop } from "./world.ts";
import { bundles } from "../bundles/estate.ts";

const uninstalledFrom = (cluster: string) =>
  `🗑️ cache, cart and pay are uninstalled from ${cluster} · No longer targeted because the cluster's labels or groups changed`;
const loseLabel = (it: Shop, cluster: string) => it.fleet.setClusterLabels(cluster, { stag: "prod" });

test("label-lost: the chat shows which apps left each cluster and why, with no page and no status", async () => {
  await using it = await startShop();
  const before = it.stage.requested.length;
  for (const cluster of ["c2", "c1"]) {
    loseLabel(it, cluster);
    await it.pass(deploysMs);
    await it.stage.restart(failsMs);
    expect(it.chat()).toEqual([uninstalledFrom(cluster)]);
  }
  expect(it.alerts).toEqual([]);
  expect(it.stage.requested.slice(before).filter((request) => request.includes("/statuses/"))).toEqual([]);
});

test.each([
  ["shop-dev", []],
  ["library", [expect.stringContaining("cart and pay are uninstalled from c2")]],
])("apps of another GitRepo replace those of shop-prod only in the same namespace: %s", async (namespace, expected) => {
  const inFolder = (folder: string) => bundles({ [`${folder}/cart`]: "acme/cart:1", [`${folder}/pay`]: "acme/pay:1" });
  // The simulator deploys to a namespace that is named after the GitRepo.
  await using it = await startWorld({
    files: { ...inFolder("apps"), ...inFolder("others") },
    gitRepos: [
      { name: "shop-prod", paths: ["apps"] },
      { name: namespace, paths: ["others"] },
    ],
  });
  it.stage.fleet.changeGitRepo("shop-prod", selecting("prod"));
  await it.pass(deploysMs);
  it.chat();
  it.stage.fleet.setClusterLabels("c2", { stage: "dev" });
  await it.pass(deploysMs);
  expect(it.chat().filter((text) => text.includes("uninstalled"))).toEqual(expected);
});

test("a cluster that loses its label creates no unnamed stage", async () => {
  await using it = await startShop({ stages: { c1: "dev", c2: "prod", c3: "prod" } });
  it.deleteBundle("cart");
  await it.pass();
  loseLabel(it, "c3");
  await it.pass();
  expect(it.stage.histories.all.map((history) => history.target).sort()).toEqual(["dev", "prod"]);
  expect(it.gauge()).toEqual(["dev cart down", "prod cart down"]);
});

test("a restart between the loss and its message loses nothing", async () => {
  await using it = await startShop();
  loseLabel(it, "c2");
  await it.pass(20_000);
  await it.stage.restart(failsMs);
  expect(it.chat()).toEqual([uninstalledFrom("c2")]);
});

test("a merge while no cluster is targeted gets no success, and shows why", async () => {
  await using it = await startShop();
  for (const cluster of ["c1", "c2"]) loseLabel(it, cluster);
  await it.pass();
  await it.merge("Cart", release("cart"), failsMs);
  expect(await it.toldTo(2)).toEqual(["", "pending: No clusters match this GitRepo"]);
  it.fleet.setClusterLabels("c2", { stage: "prod" });
  await it.pass();
  expect((await it.toldTo(2))[1]).toMatch(/^success: .*cart 2.* deployed to prod/);
});

test.each([
  ["lose their label", loseLabel],
  ["are unregistered", (it: Shop, cluster: string) => it.fleet.removeCluster(cluster)],
])("a change whose clusters %s before it runs gets no success, and has removed nothing", async (_, leave) => {
  await using it = await startShop();
  await it.merge("Cart", bundles({ "apps/cart": "nowhere/cart:2" }), 60_000);
  for (const cluster of ["c1", "c2"]) leave(it, cluster);
  await it.pass();
  expect((await it.toldTo(2)).join()).not.toMatch(/✅|🗑️|success/);
  expect(it.chat().join()).not.toContain("author2");
});

test.each([
  ["moves to another stage", (it: Shop) => it.fleet.setClusterLabels("c2", { stage: "dev" })],
  ["gets one more label", (it: Shop) => it.fleet.setClusterLabels("c2", { stage: "prod", zone: "a" })],
  ["is unregistered", (it: Shop) => it.fleet.removeCluster("c2")],
  ["is taken out of the GitRepo's targets", (it: Shop) => it.fleet.changeGitRepo("house", selecting("dev"))],
  [
    "has its label back within seconds",
    async (it: Shop) => {
      loseLabel(it, "c2");
      await it.pass(10_000);
      it.fleet.setClusterLabels("c2", { stage: "prod" });
    },
  ],
])("a cluster that %s is not reported as untargeted", async (_, act) => {
  await using it = await startShop();
  await it.stage.notify("pagerduty", plain(shipped("pagerduty", { untargeted: "failure" })));
  await Promise.resolve(act(it));
  await it.pass();
  expect([it.chat().filter((text) => text.includes("targeted")), it.alerts]).toEqual([[], []]);
});

describe("with `untargeted: failure`, a page is sent", () => {
  test.each([
    ["the label is back", (it: Shop) => it.fleet.setClusterLabels("c2", { stage: "prod" }), /: house has recovered/],
    ["the cluster is unregistered", (it: Shop) => it.fleet.removeCluster("c2"), /: house has recovered/],
    ["the GitRepo is deleted", (it: Shop) => it.fleet.removeGitRepo("house"), /: house is no longer reported/],
    ["a day has passed", (it: Shop) => it.pass(86_400_000), /: house is no longer reported/],
  ])("once, and the alert is resolved when %s", async (_, act, end) => {
    await using it = await startShop();
    await it.stage.notify("pagerduty", plain(shipped("pagerduty", { untargeted: "failure", when: "production" })));
    for (const cluster of ["c1", "c2"]) {
      loseLabel(it, cluster);
      await it.pass(deploysMs);
    }
    await it.stage.restart(failsMs);
    expect(it.alerts).toMatchObject([
      { isOpen: true, summary: expect.stringMatching(/cache, cart and pay .*c2.*labels or groups/) },
    ]);
    await Promise.resolve(act(it));
    await it.pass();
    expect(it.newPosts("/pagerduty")).toMatchObject([
      { event_action: "trigger" },
      { event_action: "resolve", payload: { summary: expect.stringMatching(end) } },
    ]);
    expect(it.openAlerts()).toEqual([]);
  });
});
