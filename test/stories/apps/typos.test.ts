import { expect, test } from "vitest";
import { apps, shipped, startOnCall } from "./on-call.ts";

const pagerWith = (when: string) => shipped("pagerduty", { when });

test("a typo in the pager's filter loses no resolve and no page, also after a restart", async () => {
  await using it = await startOnCall({ files: apps("cart", "pay") }, { pagerduty: pagerWith("production") });
  it.setHealthy("cart", "c2", false);
  await it.pass();
  await it.stage.notify("pagerduty", pagerWith("prodution"));
  await it.stage.restart();
  it.setHealthy("cart", "c2", true);
  await it.pass();
  expect(it.openAlerts()).toEqual([]);
  it.setHealthy("pay", "c2", false);
  await it.pass();
  await it.stage.notify("pagerduty", pagerWith("production"));
  it.setHealthy("cart", "c2", false);
  await it.pass();
  expect(it.alerts.map(({ apps, isOpen }) => `${[...apps.keys()].join()} ${isOpen}`)).toEqual([
    "cart false",
    "pay true",
    "cart true",
  ]);
});

test("an invalid pager without a saved spec, as in an upgrade from 0.5.0, resolves its alert once it is fixed", async () => {
  await using it = await startOnCall({ files: apps("cart", "pay") }, { pagerduty: pagerWith("production") });
  it.setHealthy("cart", "c2", false);
  await it.pass();
  it.stage.kill();
  it.stage.removeNotification("pagerduty");
  it.stage.applyNotification("pagerduty", pagerWith("prodution"));
  await it.stage.restart();
  it.setHealthy("cart", "c2", true);
  await it.pass(2 * 86_400_000);
  expect(it.alerts).toMatchObject([{ isOpen: true }]);
  await it.stage.notify("pagerduty", pagerWith("production"));
  await it.pass();
  expect(it.alerts).toMatchObject([{ isOpen: false }]);
});

test("a resolve updates the last sent time, although the app's stream is deleted with it", async () => {
  await using it = await startOnCall({ files: apps("cart", "pay") });
  let requestMs = 0;
  const { receiver } = it.stage;
  it.stage.receiver = (request, take) => {
    if (request.url.endsWith("/pagerduty")) requestMs = it.now();
    return receiver(request, take);
  };
  for (const isHealthy of [false, true]) {
    it.setHealthy("cart", "c2", isHealthy);
    await it.pass();
    expect(it.stage.reports.get("pagerduty")?.lastSentMs).toBe(requestMs);
  }
  expect(it.alerts).toMatchObject([{ isOpen: false }]);
});
