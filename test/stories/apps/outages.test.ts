import { expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { apps, copiedPager, failsMs, type OnCall, shipped, startOnCall, withTypo } from "./on-call.ts";

// The table in docs/guide/chat-and-paging.md#who-is-notified, row by row.
// A word in brackets names the recording or story that showed the fault.

const files = apps("cart", "mail", "pay", "wiki");
const pages = (it: OnCall, path = "/pagerduty") =>
  it
    .newPosts(path)
    .map((body) => `${String(body["event_action"])} ${String(body["dedup_key"]).replace(/.*house\/|house-apps-/g, "")}`);
const onlyProd = () => shipped("pagerduty", { when: 'stage == "prod"' });

async function withProdOf(count: number, notifications: Record<string, object> = {}) {
  const it = await startOnCall({ files, exportsApps: true }, notifications);
  for (let index = 3; index <= count + 1; index += 1) it.stage.fleet.addCluster({ name: `c${index}`, labels: { stage: "prod" } });
  await it.pass();
  return it;
}

test("a manual edit is posted and does not page, but a missing resource does not count as an edit [worse]", async () => {
  await using it = await withProdOf(1);
  it.setWhole("pay", "c2", false);
  await it.pass();
  expect([it.chat(), pages(it), it.gauge()]).toEqual([["⚠️ pay 1 was changed outside git in prod"], [], ["prod pay edited"]]);
  it.deleteWorkload("pay", "c2");
  await it.pass(60_000);
  expect([it.chat(), pages(it), it.gauge()]).toEqual([["❌ pay 1 is degraded in prod"], ["trigger prod/pay"], ["prod pay down"]]);
  it.setWhole("pay", "c2", true);
  await it.pass();
  expect([it.chat(), pages(it), it.gauge()]).toEqual([["✅ pay 1 has recovered in prod"], ["resolve prod/pay"], []]);
});

test("undoing an edit sends nothing to the pager either", async () => {
  await using it = await withProdOf(1);
  for (const isWhole of [false, true]) {
    it.setWhole("pay", "c2", isWhole);
    await it.pass();
  }
  expect([it.chat().at(-1), pages(it)]).toEqual(["✅ pay 1 has recovered in prod", []]);
});

test("a failure that gets worse is posted and paged [gets-worse]", async () => {
  await using it = await withProdOf(3);
  it.setWhole("pay", "c2", false);
  it.setHealthy("wiki", "c2", false);
  await it.pass();
  expect([it.chat().length, pages(it)]).toEqual([2, ["trigger prod/wiki"]]);
  for (const app of ["pay", "wiki"]) for (const cluster of ["c2", "c3", "c4"]) it.setHealthy(app, cluster, false);
  await it.pass();
  expect(
    it
      .newPosts("/slack")
      .map((body) => String(body["text"]).replace(/ · .* \(/, " ("))
      .sort(),
  ).toEqual(["❌ pay 1 and wiki 1 are degraded in prod (on c2, c3, c4)"]);
  expect([pages(it).sort(), it.alerts.length]).toEqual([["trigger prod/pay", "trigger prod/wiki+worse1"], 3]);
});

test("above four clusters, one more is not reported, and a failure that has shrunk can grow again", async () => {
  await using it = await withProdOf(8);
  const set = async (from: number, to: number, isHealthy: boolean) => {
    for (let index = from; index <= to; index += 1) it.setHealthy("pay", `c${index}`, isHealthy);
    await it.pass();
    return it.newPosts("/slack").map((body) => /\d of 8/.exec(String(body["text"]))?.[0]);
  };
  expect([await set(2, 2, false), await set(3, 3, false), await set(4, 5, false)]).toEqual([["1 of 8"], ["2 of 8"], ["4 of 8"]]);
  expect([await set(6, 6, false), await set(3, 6, true), await set(3, 5, false)]).toEqual([[], [], ["4 of 8"]]);
  expect([await set(3, 5, true), await set(3, 5, false), it.alerts.length]).toEqual([[], ["4 of 8"], 4]);
  await set(2, 5, true);
  expect(it.openAlerts()).toEqual([]);
});

test("a recipe that was copied from 0.2.0 still pages for an edit, and that alert does not hide an outage", async () => {
  await using it = await withProdOf(1, { copied: copiedPager() });
  it.setWhole("pay", "c2", false);
  await it.pass();
  it.setHealthy("pay", "c2", false);
  await it.pass();
  await it.stage.restart();
  expect(pages(it, "/copied")).toEqual(["trigger prod/pay", "trigger prod/pay+down"]);
  it.chat();
  it.setHealthy("pay", "c2", true);
  it.setWhole("pay", "c2", true);
  await it.pass();
  expect([pages(it, "/copied"), it.chat()]).toEqual([
    ["resolve prod/pay", "resolve prod/pay+down"],
    ["✅ pay 1 has recovered in prod"],
  ]);
});

test("an outage is resolved when the app runs again, even if it is still edited", async () => {
  await using it = await withProdOf(1);
  it.setWhole("pay", "c2", false);
  it.setHealthy("pay", "c2", false);
  await it.pass();
  it.chat();
  it.setHealthy("pay", "c2", true);
  await it.pass();
  expect([it.chat(), it.openAlerts(), it.gauge()]).toEqual([
    ["⚠️ pay 1 was changed outside git in prod", "⚠️ pay has recovered in prod, but still differs from git"],
    [],
    ["prod pay edited"],
  ]);
});

test.each([false, true])(
  "an app that an alert expected, and that fails later, has its own alert; restart: %s [swallowed-page]",
  async (restarts) => {
    await using it = await withProdOf(1);
    const setOthers = (isHealthy: boolean) => ["cart", "mail", "pay"].forEach((app) => it.setHealthy(app, "c2", isHealthy));
    it.setHealthy("wiki", "c2", false);
    await it.pass(590_000);
    setOthers(false);
    while (it.alerts.length === 0) await it.pass(10_000);
    setOthers(true);
    await (restarts ? it.stage.restart(failsMs) : it.pass());
    it.setHealthy("pay", "c2", false);
    await it.pass();
    expect(it.openAlerts()).toEqual(["prod/pay", expect.stringMatching(/^prod\/wiki\+\d/)]);
  },
);

test("a member of a shared alert that recovers, and fails later, has an alert of its own [swallowed-page]", async () => {
  await using it = await withProdOf(1);
  for (const [index, app] of ["wiki", "cart", "mail", "pay"].entries())
    it.stage.after(index * 60_000, () => it.setHealthy(app, "c2", false));
  await it.pass();
  expect(it.alerts.map((one) => [...one.apps.keys()].sort())).toEqual([["cart", "mail", "pay", "wiki"]]);
  for (const isHealthy of [true, false]) {
    it.setHealthy("pay", "c2", isHealthy);
    await it.pass();
  }
  expect([it.alerts.length, it.openAlerts()]).toEqual([2, expect.arrayContaining(["prod/pay"])]);
});

test("another cluster that breaks pages once more for all apps of the shared alert", async () => {
  await using it = await withProdOf(2);
  for (const cluster of ["c2", "c3"]) {
    for (const app of ["cart", "mail", "pay", "wiki"]) it.setHealthy(app, cluster, false);
    await it.pass();
  }
  expect([it.alerts.length, pages(it).length, it.chat().length]).toEqual([2, 2, 2]);
});

test.each([false, true])("an invalid Notification keeps its stages; restart: %s [typo-stops-paging]", async (restarts) => {
  await using it = await withProdOf(1, { pagerduty: onlyProd() });
  it.setHealthy("pay", "c2", false);
  await it.pass();
  await it.stage.notify("team", withTypo(it.spec));
  if (restarts) await it.stage.restart();
  it.setHealthy("cart", "c2", false);
  await it.pass();
  expect([pages(it), it.gauge()]).toEqual([
    ["trigger prod/pay", "trigger prod/cart"],
    ["prod cart down", "prod pay down"],
  ]);
});

test("a typo in the stages keeps the last valid ones; without a saved spec, open alerts wait for the fix", async () => {
  await using it = await withProdOf(1, { pagerduty: onlyProd() });
  const misspelt = JSON.parse(JSON.stringify(it.spec).replace("matchLabels", "matchLables")) as object;
  await it.stage.notify("team", misspelt);
  it.setHealthy("pay", "c2", false);
  await it.pass();
  await it.stage.restart(failsMs);
  expect([pages(it), it.gauge()]).toEqual([["trigger prod/pay"], ["prod pay down"]]);
  it.stage.kill();
  it.stage.removeNotification("team");
  it.stage.applyNotification("team", misspelt);
  await it.stage.restart(failsMs);
  // Without its targets the pager reports all clusters together, and their labels still let a failure pass its filter.
  expect([pages(it), it.gauge()]).toEqual([["trigger prod/pay"], ["prod pay down"]]);
  await it.stage.notify("team", it.spec);
  expect([pages(it), it.gauge()]).toEqual([[], ["prod pay down"]]);
  it.setHealthy("pay", "c2", true);
  await it.pass();
  expect([pages(it), it.alerts.length]).toEqual([["resolve prod/pay"], 1]);
});

test.each(["targetsFrom", "targets"])(
  "a renamed destination with %s resolves nothing, and does not page again [renamed-destination]",
  async (field) => {
    await using it = await withProdOf(1);
    const own = field === "targets" && { targetsFrom: undefined, targets: (it.spec as { targets: unknown }).targets };
    await it.stage.notify("pagerduty", { ...shipped("pagerduty"), ...own });
    it.setHealthy("pay", "c2", false);
    await it.pass();
    await it.stage.notify("pagerduty", { ...shipped("pagerduty", { name: "on-call" }), ...own });
    expect([pages(it), it.alerts.length]).toEqual([["trigger prod/pay", "trigger prod/pay"], 1]);
  },
);

test.each([
  ["ignore", false],
  ["ignore", true],
  ["failure", false],
])(
  "after hours of drift under modified: %s, a Pod gets its whole grace period; restart: %s [ignored-drift]",
  async (modified, restarts) => {
    await using it = await withProdOf(1, { pagerduty: { ...shipped("pagerduty"), modified } });
    it.setWhole("pay", "c2", false);
    await it.pass(4 * failsMs);
    if (restarts) it.stage.kill();
    it.setHealthy("pay", "c2", false);
    const times = [0, 60_000].map((ms) => new Date(it.now() + ms).toISOString().slice(11, 16));
    if (restarts) await it.pass(10_000).then(() => it.stage.restart(0));
    await it.pass(580_000);
    expect(pages(it)).toEqual([]);
    await it.pass();
    expect(times).toContain(/not ready since (\S+) UTC/.exec(it.alerts[0]!.summary)?.[1]);
  },
);

test("an edited app that keeps crashing pages, although it runs between its crashes", async () => {
  await using it = await withProdOf(1);
  it.setWhole("pay", "c2", false);
  await it.pass();
  for (let round = 0; round < 24; round += 1) {
    it.setHealthy("pay", "c2", round % 2 === 1);
    await it.pass(round % 2 === 1 ? 45_000 : 120_000);
  }
  expect(pages(it)).toEqual(["trigger prod/pay"]);
});

test("a Job's recovery is reported as such, and not as that of an app that is still down [false-recovery]", async () => {
  await using it = await withProdOf(1);
  it.setHealthy("pay", "c2", false);
  await it.pass();
  await it.merge("Attempt", { "apps/pay/fleet.yaml": "dependsOn: [\n" }, failsMs);
  expect(it.gauge()).toEqual(["prod house blocked", "prod pay down", "staging house blocked"]);
  it.chat();
  const { sha } = await it.merge("Correction", { "apps/pay/fleet.yaml": "{}\n" }, failsMs);
  expect([it.chat(), it.openAlerts(), it.gauge()]).toEqual([
    ["prod", "staging"].map(
      (stage) => `▶️ Deployments of pay are no longer blocked in ${stage} · Fleet has applied ${sha.slice(0, 7)}`,
    ),
    ["prod/pay"],
    ["prod pay down"],
  ]);
});

test("a cluster that failed and went offline keeps the alert open, also if a fix counts as deployed without it", async () => {
  await using it = await withProdOf(3, {
    pagerduty: { ...shipped("pagerduty"), maxOffline: 1 },
    slack: { ...shipped("slack"), maxOffline: 1 },
  });
  it.setHealthy("pay", "c2", false);
  await it.pass();
  it.stage.fleet.setClusterOnline("c2", false);
  it.chat();
  await it.merge("Mend", bundles({ "apps/pay": "acme/pay:2" }), 4 * failsMs);
  await it.stage.restart(failsMs);
  expect([it.chat().at(0), it.openAlerts(), it.gauge()]).toEqual([
    "✅ pay 1 → 2 is deployed to prod; offline: c2 · Mend by author1",
    ["prod/pay"],
    ["prod pay down"],
  ]);
  it.stage.fleet.setClusterOnline("c2", true);
  await it.pass();
  expect([it.chat(), it.openAlerts(), it.gauge()]).toEqual([["✅ pay has recovered in prod"], [], []]);
});

test("a receiver that was down still gets a failure that a later success has not resolved", async () => {
  await using it = await withProdOf(3, { slack: { ...shipped("slack"), maxOffline: 1 } });
  const { receiver } = it.stage;
  it.stage.receiver = () => ({ status: 503, headers: {}, body: "" });
  it.setHealthy("pay", "c2", false);
  await it.pass();
  it.stage.fleet.setClusterOnline("c2", false);
  await it.merge("Mend", bundles({ "apps/pay": "acme/pay:2" }), 4 * failsMs);
  it.stage.receiver = receiver;
  await it.pass(2 * failsMs);
  expect(it.chat()).toContain("❌ pay 1 is degraded in prod");
});
