import { expect, test } from "vitest";
import { bundles, withoutBundle } from "../bundles/estate.ts";
import { apps, failsMs, startOnCall } from "./on-call.ts";

// outages.test.ts checks the gauge together with the pager. These tests cover the rules that apply only to the gauge.

const files = apps("cart", "pay", "wiki");

test("the gauge keeps a series while a fix is deploying, also across a restart, and drops it with its app", async () => {
  await using it = await startOnCall({ files, exportsApps: true });
  await it.merge("Wrong", bundles({ "apps/pay": "nowhere/pay:2" }), failsMs);
  await it.merge("Still wrong", bundles({ "apps/pay": "nowhere/pay:3" }), 60_000);
  await it.stage.restart(0);
  expect(it.gauge()).toEqual(["prod pay down", "staging pay down"]);
  await it.merge("Drop", withoutBundle("apps/pay"), 120_000);
  expect(it.gauge()).toEqual([]);
});

test("the gauge is off by default", async () => {
  await using it = await startOnCall({ files });
  it.setHealthy("pay", "c2", false);
  await it.pass();
  expect([it.openAlerts(), it.gauge()]).toEqual([["prod/pay"], []]);
});

test("a series keeps its labels while its app fails, and uses the grace period of the Notification with the stages", async () => {
  await using it = await startOnCall({ files, exportsApps: true });
  await it.stage.notify("team", { ...it.spec, timing: { errorGrace: "20m" } });
  it.deleteWorkload("pay", "c2");
  await it.pass(1_140_000);
  expect(it.gauge()).toEqual([]);
  await it.pass(120_000);
  it.stage.fleet.changeGitRepo("house", { labels: { "signalman.dev/app": "mall" } });
  it.deleteWorkload("wiki", "c2");
  await it.pass();
  expect(it.gauge()).toEqual(["prod mall down", "prod pay down"]);
});
