import { describe, expect, test } from "vitest";
import { recordedTimings } from "../../../simulator/world/fleet-timings.ts";
import { failsMs } from "../apps/on-call.ts";
import { deploysMs } from "../stages/world.ts";
import { payIsDeployed, release, startShop } from "./world.ts";
import { serverAlert } from "./server-alert.ts";

const advice = "Fleet does not retry automatically. To retry, use Force Update or push a commit.";
const cacheFails = expect.stringMatching(
  new RegExp(`^❌ Deployments of cache are blocked in dev and prod · Fleet could not apply [^·]*\\. ${advice}$`),
);

test.each(["versionGone", "serverDown"] as const)(
  "chart-gone (%s): cache fails, and the changes of other apps are blocked",
  async (fault) => {
    await using it = await startShop();
    it.setChartFault(fault);
    await it.merge("Cart", release("cart"), deploysMs);
    await it.merge("Pay again", release("pay", 3), deploysMs);
    await it.stage.restart(failsMs);
    expect([it.chat(), it.openAlerts()]).toEqual([[cacheFails], [serverAlert]]);
    const heldUp = expect.stringMatching(/^failure: Blocked by cache, which Fleet cannot apply: /);
    expect(await it.toldTo(2)).toEqual(["⚠️ cart is blocked in dev and prod by cache", heldUp]);
    expect(await it.toldTo(3)).toEqual(["⚠️ pay is blocked in dev and prod by cache", heldUp]);
    expect(await it.toldTo(1)).toEqual(payIsDeployed);
    expect(it.comment(2)).toContain(advice);
    expect(it.comment(2) + it.comment(3)).not.toContain("@");
    it.setChartFault(null);
    it.forceSync();
    await it.pass();
    expect([(await it.toldTo(2))[0], it.openAlerts()]).toEqual(["✅ cart 2 is deployed to dev and prod", []]);
  },
);

test("a change of cache itself is blamed for a version that is gone, but not for a server that is down", async () => {
  const told = async (fault: "versionGone" | "serverDown") => {
    await using it = await startShop();
    it.setChartFault(fault);
    await it.merge("Cache", { "apps/cache/fleet.yaml": "defaultNamespace: cache\n" }, deploysMs);
    return [(await it.toldTo(2))[0], it.chat().join().includes("<@U2>")];
  };
  expect(await told("versionGone")).toEqual(["❌ cache failed in dev and prod", true]);
  expect(await told("serverDown")).toEqual(["⚠️ cache is blocked in dev and prod", false]);
});

test("status shows first that Fleet is blocked, why, and which changes wait", async () => {
  await using it = await startShop();
  it.setChartFault("serverDown");
  await it.merge("Cart", release("cart"), deploysMs);
  const [banner, table] = it.status().text().split("\n\n");
  expect(banner!.split("\n")).toEqual([
    expect.stringMatching(/^Blocked for \d+ min: Fleet cannot apply commits for fleet-default\/house because of cache$/),
    expect.stringMatching(/^ {2}.*error code: 503$/),
    `  ${advice}`,
    "  Waiting: #2 Cart (author2)",
  ]);
  expect(table).not.toContain("503");
  expect(it.status().json()).toMatchObject({ blocked: [{ gitRepo: "fleet-default/house", apps: ["cache"], waitingCount: 1 }] });
  it.setChartFault(null);
  await it.merge("Readme", { "README.md": "Hello\n" }, deploysMs);
  expect(it.status().text()).not.toContain("Blocked");
});

describe.each(["0.16", "0.17"] as const)("forced-sync on Fleet %s", (fleetVersion) => {
  test("a Job that fails for an already running commit is reported once, without an author", async () => {
    await using it = await startShop({ fleetVersion });
    it.setChartFault("serverDown");
    for (const act of [it.forceSync, () => it.stage.restart(0), it.forceSync]) {
      await Promise.resolve(act());
      await it.pass();
      expect([await it.toldTo(1), it.openAlerts()]).toEqual([payIsDeployed, [serverAlert]]);
      expect(it.status().text()).toMatch(/^Blocked /);
    }
    expect([it.chat(), it.newPosts("/pagerduty").length]).toEqual([[cacheFails], 1]);
    it.setChartFault(null);
    it.forceSync();
    await it.pass();
    expect([it.headlines(), it.openAlerts()]).toEqual([["▶️ Deployments of cache are no longer blocked in dev and prod"], []]);
  });

  test("a successful sync is not reported, although Fleet loses the field that shows it", async () => {
    await using it = await startShop({ fleetVersion, fleetTimings: { ...recordedTimings, lostSyncs: 1 } });
    it.forceSync();
    await it.pass();
    await it.stage.restart(failsMs);
    it.stage.kill();
    it.forceSync();
    await it.pass(deploysMs);
    await it.stage.restart(failsMs);
    expect([it.chat(), it.alerts, await it.toldTo(1)]).toEqual([[], [], payIsDeployed]);
  });
});

test("stays-red: a change that ran is deployed again when its app recovers", async () => {
  await using it = await startShop();
  const { headSha } = await it.merge("Both", { ...release("cart"), ...release("pay", 3) }, deploysMs);
  await it.merge("Cart", release("cart", 3), deploysMs);
  it.setHealthy("pay", "c2", false);
  await it.pass();
  expect((await it.toldTo(2))[1]).toMatch(/^failure: /);
  it.setHealthy("pay", "c2", true);
  await it.pass();
  expect([...(await it.toldTo(2)), await it.stateOn(headSha)].map((text) => text.split(" ")[0])).toEqual([
    "✅",
    "success:",
    "success:",
  ]);
});

test("a forced sync during a Job failure does not blame the last change for another app's deleted Bundle", async () => {
  await using it = await startShop({ fleetVersion: "0.17" });
  it.setChartFault("serverDown");
  await it.merge("Pay", release("pay", 3), 700_000);
  await it.merge("Pay again", release("pay", 4), 85_000);
  it.deleteBundle("cart");
  await it.pass(3_000_000);
  it.forceSync();
  await it.pass(300_000);
  expect(it.comment(3)).not.toContain("@author");
});

test("a revert that has changed nothing is not credited with another app, when a later change repeats it", async () => {
  await using it = await startShop();
  const [broken, sound] = [{ "apps/cart/odd.yaml": "kind: Nothing\n" }, { "apps/cart/odd.yaml": null }];
  await it.merge("Break", broken, 0);
  await it.merge("Revert", sound, deploysMs);
  await it.merge("Break again", broken, deploysMs);
  await it.merge("Mend, and raise pay", { ...sound, ...release("pay", 3) }, deploysMs);
  expect((await it.toldTo(3))[0]).toMatch(/^✅ A change to cart .*is deployed to dev and prod/);
});
