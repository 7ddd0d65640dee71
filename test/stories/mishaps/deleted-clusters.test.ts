import { expect, test } from "vitest";
import { recordedTimings } from "../../../simulator/world/fleet-timings.ts";
import { apps, failsMs } from "../apps/on-call.ts";
import { chart, deploysMs, startWorld, tags } from "../stages/world.ts";
import { release } from "./world.ts";

const gitRepos = ["cart", "pay"].map((name) => ({ name, paths: [`apps/${name}`] }));

test("cluster-retired: the changes that waited for a deleted cluster are deployed, and nobody is paged", async () => {
  await using it = await startWorld({ files: apps("cart", "pay"), gitRepos, stages: { c1: "dev", c2: "prod", c3: "prod" } });
  await it.pass(deploysMs);
  it.stage.fleet.setClusterAway("c3", 2 * failsMs);
  for (const app of ["cart", "pay"]) await it.merge(app, release(app), failsMs);
  expect((await it.toldTo(1))[1]).toMatch(/^pending: .*offline: c3/);
  expect(it.openAlerts()).toHaveLength(1);
  it.chat();
  it.stage.fleet.removeCluster("c3");
  await it.pass(deploysMs);
  expect(it.headlines().toSorted()).toEqual([
    "✅ cart 1 → 2 is deployed to prod",
    "✅ pay 1 → 2 is deployed to prod",
    "🗑️ Cluster c3 (prod) was removed from fleet-default",
  ]);
  expect(await it.toldTo(1)).toEqual(["✅ cart 2 is deployed to dev and prod", "success: cart 2 is deployed to dev and prod"]);
  expect(it.comment(1) + it.comment(2)).not.toContain("@");
  expect(it.alerts).toMatchObject([{ isOpen: false }]);
});

/** #1 sets these tags of cart, and waits for c2, the only cluster of prod. From then on Fleet takes `stepMs` for each step. */
async function waitForOnlyCluster(byStage: Readonly<Record<string, string>>, stepMs = 20) {
  const [files, fleetTimings] = [{ ...chart("cart", { dev: "1", prod: "1" }), ...apps("pay") }, { ...recordedTimings }];
  const it = await startWorld({ files, gitRepos, fleetTimings, stages: { c1: "dev", c2: "prod" } });
  await it.pass(deploysMs);
  it.stage.fleet.setClusterOnline("c2", false);
  await it.merge("Cart", tags("cart", byStage), failsMs);
  it.chat();
  Object.assign(fleetTimings, { reconcile: stepMs, betweenWrites: stepMs });
  return it;
}

test.each([
  [{ dev: "2", prod: "2" }, 20, /^success: cart 2 .* deployed to dev$/],
  [{ prod: "2" }, 20, /^failure: Not confirmed/],
  [{ prod: "2" }, 60_000, /^failure: Not confirmed/],
])("if prod's only cluster is deleted, the change %j reports only what ran (steps of %d ms)", async (byStage, stepMs, status) => {
  await using it = await waitForOnlyCluster(byStage, stepMs);
  it.stage.fleet.removeCluster("c2");
  await it.pass();
  expect([(await it.toldTo(1))[1], it.headlines(), it.alerts]).toEqual([
    expect.stringMatching(status),
    ["🗑️ Cluster c2 (prod) was removed from fleet-default"],
    [],
  ]);
});

test("a change for only a deleted cluster is not green if Signalman stops before its outcome", async () => {
  await using it = await waitForOnlyCluster({ prod: "2" });
  it.stage.fleet.removeCluster("c2");
  await it.pass(12_000);
  it.stage.kill();
  await it.pass(deploysMs);
  await it.stage.restart(deploysMs);
  expect((await it.toldTo(1))[1]).toMatch(/^failure: Not confirmed/);
});

test("a change for only a cluster that is deleted while Signalman is down is not green", async () => {
  await using it = await waitForOnlyCluster({ prod: "2" });
  it.stage.kill();
  it.stage.fleet.removeCluster("c2");
  await it.pass(deploysMs);
  await it.stage.restart(deploysMs);
  expect((await it.toldTo(1))[1]).toMatch(/^failure: Not confirmed/);
});
