import { expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { type DrawnFleet, estateOf } from "../random/fleet.ts";
import { chart, deploysMs, startWorld, tags } from "../stages/world.ts";
import { release, removal, type Shop, startShop } from "./world.ts";

function startDivided(division: DrawnFleet["division"]): Promise<Shop> {
  return startShop(estateOf({ division, stages: { c1: "dev", c2: "prod" }, hasNeighbour: false }, ["cache", "cart", "pay"]));
}

async function statusOf(it: Shop, number: number, gitRepo: string) {
  return (await it.host.statuses(it.merges[number - 1]!.sha)).get(`fleet/fleet-default/${gitRepo}`);
}

test("no change is green in a GitRepo that has lost its only cluster, until the cluster is back", async () => {
  await using it = await startDivided("a GitRepo for each cluster");
  it.fleet.setClusterLabels("c2", {});
  await it.pass();
  for (const app of ["cart", "pay"]) await it.merge("Raise", release(app, 3), deploysMs);
  it.setChartFault("serverDown");
  it.forceSync();
  await it.pass();
  for (const number of [2, 3]) expect.soft(await statusOf(it, number, "house-c2")).not.toMatchObject({ state: "success" });
  it.setChartFault(null);
  it.fleet.setClusterLabels("c2", { stage: "prod" });
  it.forceSync();
  await it.pass();
  for (const number of [2, 3]) expect(await statusOf(it, number, "house-c2")).toMatchObject({ state: "success" });
});

test("a change is not credited with another GitRepo whose forced sync had failed", async () => {
  await using it = await startDivided("a GitRepo for each app");
  it.setChartFault("serverDown");
  it.forceSync();
  await it.pass();
  it.setChartFault(null);
  await it.merge("Cart", release("cart"), deploysMs);
  expect(await it.toldTo(2)).toEqual(["✅ cart 2 is deployed to dev and prod", "success: cart 2 is deployed to dev and prod"]);
});

test("a change gets no report about another GitRepo that has no cluster", async () => {
  await using it = await startDivided("a GitRepo for each app");
  it.fleet.changeGitRepo("pay", { targets: [{ name: "edge", matchLabels: { stage: "edge" } }] });
  await it.pass();
  await it.merge("Cart", release("cart"));
  await it.pass();
  expect(await it.toldTo(2)).toEqual(["✅ cart 2 is deployed to dev and prod", "success: cart 2 is deployed to dev and prod"]);
});

test("a GitRepo's only Bundle pages if it is deleted soon after its clusters got another label", async () => {
  await using it = await startDivided("a GitRepo for each app");
  // The fault occurs only if the BundleDeployment watch is ahead of the Bundle watch, which happens about half of the time.
  for (const rack of ["1", "2", "3", "4"]) {
    it.fleet.setClusterLabels("c1", { stage: "dev", rack });
    it.fleet.setClusterLabels("c2", { stage: "prod", rack });
    await it.pass(deploysMs);
    it.deleteBundle("pay");
    await it.pass(2 * deploysMs);
    expect(it.gauge()).toEqual(["dev pay down", "prod pay down"]);
    it.fleet.forceSync("pay");
    await it.pass(deploysMs);
  }
});

test("a change of a deleted Bundle waits while no cluster is left, and is deployed when one returns", async () => {
  await using it = await startShop();
  const label = async (cluster: string, labels = {}) => {
    it.fleet.setClusterLabels(cluster, labels);
    await it.pass(deploysMs);
  };
  await label("c1");
  for (const app of ["cart", "pay"]) it.deleteBundle(app);
  await it.pass();
  await label("c1", { stage: "dev" });
  for (const cluster of ["c2", "c1"]) await label(cluster);
  await it.merge("Pay", release("pay", 3));
  await it.pass();
  expect(await it.toldTo(2)).toEqual(["", "pending: No clusters match this GitRepo"]);
  await label("c1", { stage: "dev" });
  expect(await it.toldTo(2)).toEqual(["✅ pay 3 is deployed to dev", "success: pay 3 is deployed to dev"]);
});

test("a change of a deleted Bundle is no removal, if its only cluster has left while Signalman was down", async () => {
  await using it = await startDivided("a GitRepo for each cluster");
  it.deleteBundle("pay");
  await it.pass();
  it.stage.kill();
  it.fleet.setClusterLabels("c2", {});
  await it.pass(deploysMs);
  await it.stage.restart(deploysMs);
  await it.merge("Pay", release("pay", 3), deploysMs);
  expect((await statusOf(it, 1, "house-c2"))?.description).not.toContain("removed");
  expect(await statusOf(it, 2, "house-c2")).toMatchObject({ state: "pending" });
});

test.each(["one GitRepo", "a GitRepo for each cluster"] as const)(
  "with %s, a failure and a concurrent removal name their stages",
  async (division) => {
    const fleet = { division, stages: { c1: "dev", c2: "prod", c3: "prod" }, hasNeighbour: false };
    await using it = await startShop(estateOf(fleet, ["cache", "cart", "pay"]));
    await it.merge("Typo", bundles({ "apps/pay": "nowhere/pay:3" }));
    await it.pass();
    await it.merge("Remove", removal("cart"), deploysMs);
    expect(it.comment(2)).toMatch(/### ❌ pay 3 failed in dev and prod\n\n> .*\(on c1, c2, c3\)/);
    expect(await it.toldTo(3)).toEqual(["✅ cart is removed from dev and prod", expect.not.stringContaining("clusters")]);
  },
);

test.each(["one GitRepo", "a GitRepo for each cluster"] as const)(
  "with %s, dev's values do not reach prod with another change of their poll",
  async (division) => {
    const fleet = { division, stages: { c1: "dev", c2: "prod" }, hasNeighbour: false };
    const files = { ...chart("cart", { dev: "1", prod: "1" }), ...release("pay", 1) };
    await using it = await startWorld({ files, ...estateOf(fleet, ["cart", "pay"]) });
    await it.pass(deploysMs);
    await it.merge("Settings", { "apps/cart/more.yaml": "kind: ConfigMap\n" }, 0);
    await it.merge("Dev", tags("cart", { dev: "2" }), deploysMs);
    expect(await it.toldTo(2)).toEqual([
      expect.stringMatching(/^✅ cart .*is deployed to dev$/),
      expect.not.stringContaining("prod"),
    ]);
  },
);
