import { expect, test } from "vitest";
import { type DrawnFleet, estateOf } from "../random-stories/fleet.ts";
import { deploysMs } from "../stages/world.ts";
import { release, type Shop, startShop } from "./world.ts";

function startDivided(division: DrawnFleet["division"]): Promise<Shop> {
  return startShop(estateOf({ division, stages: { c1: "dev", c2: "prod" }, hasNeighbour: false }, ["cache", "cart", "pay"]));
}

async function statusOf(it: Shop, number: number, gitRepo: string) {
  return (await it.host.statuses(it.merges[number - 1]!.sha)).get(`fleet/fleet-default/${gitRepo}`);
}

test("no change is green in a GitRepo that has lost its only cluster, until that is back", async () => {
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

test("a change hears nothing of another GitRepo that has no cluster", async () => {
  await using it = await startDivided("a GitRepo for each app");
  it.fleet.changeGitRepo("pay", { targets: [{ name: "edge", matchLabels: { stage: "edge" } }] });
  await it.pass();
  await it.merge("Cart", release("cart"));
  await it.pass();
  expect(await it.toldTo(2)).toEqual(["✅ cart 2 is deployed to dev and prod", "success: cart 2 is deployed to dev and prod"]);
});

test("a GitRepo's only Bundle pages if it is deleted soon after its clusters got a further label", async () => {
  await using it = await startDivided("a GitRepo for each app");
  // The fault needs the watch of BundleDeployments to be ahead of that of Bundles, as it is about every second time.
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
