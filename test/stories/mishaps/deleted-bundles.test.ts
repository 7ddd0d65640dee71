import { expect, test } from "vitest";
import { failsMs } from "../apps/on-call.ts";
import { deploysMs } from "../stages/world.ts";
import { payIsDeployed, release, removal, type Shop, startShop } from "./world.ts";
import { serverAlert } from "./server-alert.ts";

const payIsDown = "❌ pay 2 is degraded in dev and prod";

test.each(["a forced sync", "any commit"])(
  "bundle-deleted: it pages after the grace period, and %s resolves the alert",
  async (remedy) => {
    await using it = await startShop();
    it.deleteBundle("pay");
    await it.pass(60_000);
    expect([it.chat(), it.alerts]).toEqual([[], []]);
    await it.pass();
    await it.stage.restart(failsMs);
    expect([it.chat(), it.openAlerts(), it.gauge()]).toEqual([[payIsDown], ["/pay"], ["dev pay down", "prod pay down"]]);
    expect((await it.toldTo(1))[1]).toMatch(/^failure: .* its Bundle was deleted/);
    expect(it.table("pay", "STAGE", "STATE")).toEqual(["dev | degraded", "prod | degraded"]);
    expect(it.comment(1)).not.toContain("@");
    if (remedy === "any commit") await it.merge("Readme", { "README.md": "Hello\n" }, 0);
    else it.forceSync();
    await it.pass();
    expect([it.chat(), it.openAlerts(), it.gauge()]).toEqual([["✅ pay 2 has recovered in dev and prod"], [], []]);
    expect(await it.toldTo(1)).toEqual(payIsDeployed);
  },
);

test("a Bundle that is back within the grace period is not reported", async () => {
  await using it = await startShop();
  it.deleteBundle("pay");
  await it.pass(30_000);
  it.forceSync();
  await it.pass();
  expect([it.chat(), it.alerts, await it.toldTo(1)]).toEqual([[], [], payIsDeployed]);
});

test("a commit that then removes the app resolves the alert", async () => {
  await using it = await startShop();
  it.deleteBundle("pay");
  await it.pass();
  it.chat();
  await it.merge("No pay", removal("pay"), failsMs);
  expect([it.headlines(), it.openAlerts()]).toEqual([["🗑️ pay is uninstalled from dev and prod; the failure is resolved"], []]);
});

test("while no Job can recreate it, it stays down", async () => {
  await using it = await startShop();
  it.setChartFault("serverDown");
  it.deleteBundle("pay");
  await it.pass();
  await it.merge("Cart", release("cart"), failsMs);
  expect(it.openAlerts()).toEqual([serverAlert, "/pay"]);
  expect((await it.toldTo(1))[1]).toMatch(/^failure: /);
});

test.each([
  ["a commit", (it: Shop) => it.merge("No pay", removal("pay"), 0)],
  ["an edit of the GitRepo's paths", (it: Shop) => it.fleet.changeGitRepo("house", { paths: ["apps/cache", "apps/cart"] })],
  ["the deletion of the GitRepo", (it: Shop) => it.fleet.removeGitRepo("house")],
])("a Bundle that is deleted with %s is an intended removal, and does not page", async (_, act) => {
  await using it = await startShop();
  await Promise.resolve(act(it));
  await it.pass();
  expect([it.headlines(), it.alerts]).toEqual([[expect.stringMatching(/^🗑️ .*pay.* uninstalled from dev and prod$/)], []]);
});

test("no gate counts the time without the Bundle", async () => {
  await using it = await startShop();
  const gate = { name: "gate", github: { commitStatus: { context: "gate", healthyFor: "20m" } } };
  await it.stage.notify("gate", { destinations: [gate] });
  const { sha } = await it.merge("Cart", release("cart"), deploysMs);
  const gateState = async () => [...(await it.host.statuses(sha))].find(([context]) => context.startsWith("gate"))?.[1].state;
  it.deleteBundle("pay");
  await it.pass(failsMs);
  expect(await gateState()).toBe("failure");
  it.forceSync();
  await it.pass(900_000);
  expect(await gateState()).toBe("pending");
  await it.pass(600_000);
  expect(await gateState()).toBe("success");
});

test("a change whose deleted Bundle loses its last cluster gets no success for a removal", async () => {
  await using it = await startShop();
  it.deleteBundle("pay");
  await it.pass();
  for (const cluster of ["c1", "c2"]) it.fleet.setClusterLabels(cluster, {});
  await it.pass();
  it.fleet.setClusterLabels("c1", { stage: "dev" });
  await it.pass();
  expect((await it.toldTo(1)).at(-1)).toMatch(/^failure: Not confirmed/);
});

test("a stage that returns while a Job fails does not show a deleted app as deployed", async () => {
  await using it = await startShop();
  it.fleet.setClusterLabels("c1", {});
  await it.pass();
  it.setChartFault("serverDown");
  await it.merge("Pay", release("pay", 3));
  it.deleteBundle("cart");
  await it.pass();
  await it.merge("Pay", release("pay", 4));
  it.fleet.setClusterLabels("c1", { stage: "dev" });
  await it.pass();
  const text = it.sweptStatus().text();
  expect(text).toMatch(/^pay +dev /m);
  expect(text).not.toMatch(/^cart .* deployed\b/m);
});

test("a forced sync whose Job fails again does not resolve the alert for a deleted Bundle", async () => {
  await using it = await startShop({ stages: { c1: "dev", c2: "prod", c3: "prod" } });
  it.setChartFault("serverDown");
  it.deleteBundle("cart");
  await it.pass(failsMs);
  it.forceSync();
  await it.pass(65_000);
  await it.stage.restart(60_000);
  await it.pass(failsMs);
  it.forceSync();
  await it.pass(failsMs);
  expect(it.openAlerts()).toEqual([serverAlert, "/cart"]);
});
