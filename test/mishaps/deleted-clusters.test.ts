import { expect, test } from "vitest";
import { apps, failsMs } from "../apps/on-call.ts";
import { chart, deploysMs, startWorld, tags } from "../stages/world.ts";
import { release } from "./world.ts";

const gitRepos = ["cart", "pay"].map((name) => ({ name, paths: [`apps/${name}`] }));

test("cluster-retired: the changes that waited for a deleted cluster are deployed, and nobody is called", async () => {
  await using it = await startWorld({ files: apps("cart", "pay"), gitRepos, stages: { c1: "dev", c2: "prod", c3: "prod" } });
  await it.pass(deploysMs);
  it.stage.fleet.setClusterAway("c3", 2 * failsMs);
  for (const app of ["cart", "pay"]) await it.merge(app, release(app), failsMs);
  expect((await it.toldTo(1))[1]).toMatch(/^pending: .*offline: c3/);
  it.chat();
  it.stage.fleet.removeCluster("c3");
  await it.pass(deploysMs);
  expect(it.headlines().toSorted()).toEqual(["✅ cart 1 → 2 is deployed to prod", "✅ pay 1 → 2 is deployed to prod"]);
  expect(await it.toldTo(1)).toEqual(["✅ cart 2 is deployed to dev and prod", "success: cart 2 is deployed to dev and prod"]);
  expect(it.comment(1) + it.comment(2)).not.toContain("@");
  expect(it.alerts).toEqual([]);
});

test.each([
  [{ dev: "2", prod: "2" }, /^success: cart 2 .* deployed to dev$/],
  [{ prod: "2" }, /^failure: Not confirmed/],
])("if the only cluster of prod is deleted, the change %j claims only what ran", async (byStage, status) => {
  const files = { ...chart("cart", { dev: "1", prod: "1" }), ...apps("pay") };
  await using it = await startWorld({ files, gitRepos, stages: { c1: "dev", c2: "prod" } });
  await it.pass(deploysMs);
  it.stage.fleet.setClusterOnline("c2", false);
  await it.merge("Cart", tags("cart", byStage), failsMs);
  it.chat();
  it.stage.fleet.removeCluster("c2");
  await it.pass(deploysMs);
  expect([(await it.toldTo(1))[1], it.chat(), it.alerts]).toEqual([expect.stringMatching(status), [], []]);
});
