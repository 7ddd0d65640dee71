import { expect, test } from "vitest";
import { apps } from "../apps/on-call.ts";
import { deploysMs, startWorld } from "./world.ts";

test("a new app's stage that is ready only after the first message gets a message of its own", async () => {
  await using it = await startWorld({ files: apps("cart") });
  await it.merge("Add pay and wiki", apps("pay", "wiki"), 0);
  while (it.liveOn("pay", "c3") === undefined) await it.pass(200);
  it.setHealthy("pay", "c3", false);
  await it.pass(100_000);
  expect(it.headlines()).toEqual(["✅ pay 1 in dev and prod and wiki 1 in dev, test and prod are deployed"]);
  await it.stage.restart();
  it.setHealthy("pay", "c3", true);
  await it.pass(deploysMs);
  expect(it.headlines()).toEqual(["✅ pay 1 is deployed to test"]);
});
