import { expect, test } from "vitest";
import { failsMs, plain, shipped } from "../apps/on-call.ts";
import { type Shop, startShop } from "./world.ts";

const changePay = (it: Shop, change: Parameters<Shop["fleet"]["mishaps"]["changeLive"]>[1]) => {
  it.fleet.mishaps.changeLive({ gitRepo: "house", path: "apps/pay", cluster: "c2" }, change);
};

test("deleted-but-ignored: `modified: ignore` covers an edited field, but not a missing workload", async () => {
  await using it = await startShop();
  for (const name of ["slack", "pagerduty"]) await it.stage.notify(name, { ...plain(shipped(name)), modified: "ignore" });
  changePay(it, { isWhole: false });
  await it.pass();
  expect([it.chat(), it.alerts]).toEqual([[], []]);
  changePay(it, { lacksWorkload: true });
  await it.pass(60_000);
  expect(it.alerts, "within the grace period").toEqual([]);
  await it.pass();
  expect([it.headlines(), it.openAlerts()]).toEqual([["❌ pay 2 is degraded in prod"], ["/pay"]]);
  changePay(it, { lacksWorkload: false });
  await it.pass();
  expect([it.headlines(), it.openAlerts()]).toEqual([["✅ pay 2 has recovered in prod"], []]);
});

test("not-owned: a resource of another owner is an edit, and does not page", async () => {
  await using it = await startShop();
  changePay(it, { isWhole: false, hasLostOwnership: true });
  await it.pass();
  const [post, ...others] = it.newPosts("/slack");
  expect(post?.["text"]).toMatch(/^⚠️ pay 2 was changed outside git .* ConfigMap \S+ has another owner \(on c2\)$/);
  expect([others, it.alerts, it.gauge()]).toEqual([[], [], ["prod pay edited"]]);
});

test.each([
  ["its Pods go down", { isHealthy: false }, /: Deployment \S+: Available: 0\/1/],
  ["its workload is deleted", { isWhole: false, lacksWorkload: true }, /: Deployment \S+ is missing/],
])("outage-behind-nuisance: next to a suspended Job, it is reported once that %s", async (_, outage, cause) => {
  await using it = await startShop();
  changePay(it, { hasSuspendedJob: true });
  await it.pass();
  expect([it.chat().length, it.newPosts("/pagerduty").length]).toEqual([1, 1]);
  changePay(it, outage);
  await it.pass();
  await it.stage.restart(failsMs);
  expect(it.newPosts("/slack")).toMatchObject([{ text: expect.stringMatching(cause) }]);
  expect(it.newPosts("/pagerduty")).toMatchObject([
    { event_action: "trigger", payload: { summary: expect.stringMatching(cause) } },
  ]);
  expect([it.alerts.length, it.status({ name: "pay" }).text()]).toEqual([2, expect.stringMatching(cause)]);
});

test("a Pod that restarts next to a suspended Job is not reported", async () => {
  await using it = await startShop();
  changePay(it, { hasSuspendedJob: true });
  await it.pass();
  it.chat();
  changePay(it, { isHealthy: false });
  await it.pass(30_000);
  changePay(it, { isHealthy: true });
  await it.pass();
  expect(it.chat()).toEqual([]);
});
