import { describe, expect, test } from "vitest";
import { apps, failsMs, plain, shipped } from "../apps/on-call.ts";
import { bundles } from "../bundles/estate.ts";
import { type World, chart, deploysMs, startWorld, tags } from "./world.ts";

const files = { ...apps("wiki"), ...chart("web", { dev: "1.0", test: "1.0", prod: "1.0" }) };

/** The pager's new requests, as "trigger web". */
function pages(it: World): readonly string[] {
  return it
    .newPosts("/pagerduty")
    .map((post) => `${String(post["event_action"])} ${/[^-/]*$/.exec(String(post["dedup_key"]))![0]}`);
}

async function setHealthy(it: World, cluster: string, isHealthy: boolean): Promise<readonly string[]> {
  it.setHealthy("web", cluster, isHealthy);
  await it.pass();
  return pages(it);
}

/** The warnings in the condition of the pager's Notification. */
function warnings({ stage }: World): readonly string[] {
  return stage.reports.get("pagerduty")!.warnings?.map((it) => it.message) ?? [];
}

const targetOf = (name: string, stage: string) => ({ name, match: { clusterSelector: { matchLabels: { stage } } } });

test.each([
  ["prod", true],
  ["Production", true],
  ["prd", true],
  ["prod-eu", true],
  ["us-east-production", true],
  ["a name that nobody knows", true],
  ["dev", false],
  ["staging-eu", false],
  ["pre-prod", false],
  ["non-prod", false],
])("when: production, for a cluster whose label says %s: %s", async (label, isPaged) => {
  await using it = await startWorld({ files, when: "production", stages: { c1: "test", c2: label.replaceAll(" ", "_") } });
  expect(await setHealthy(it, "c2", false)).toEqual(isPaged ? ["trigger web"] : []);
});

describe.each(["production", 'stage == "prod"'])("when: %s", (when) => {
  test("a broken dev neither opens production's alert, nor keeps it open", async () => {
    await using it = await startWorld({ files, when });
    expect(await setHealthy(it, "c1", false)).toEqual([]);
    expect(await setHealthy(it, "c2", false), "the failure spreads to production").toEqual(["trigger web"]);
    await it.stage.restart(failsMs);
    expect(await setHealthy(it, "c2", true)).toEqual(["resolve web"]);
    expect(await setHealthy(it, "c1", true)).toEqual([]);
  });

  test.each([
    ["AppDeployed", "web 1.1 (set in values) is deployed to prod"],
    ["GitRepoReady", "1/1 clusters"],
  ])("a broken dev does not delay production's %s", async (event, words) => {
    await using it = await startWorld({ files, when });
    const webhook = { url: "https://receiver.example.com/log" };
    await it.stage.notify("log", { destinations: [{ name: "log", events: [event], when, webhook }] });
    it.newPosts("/log");
    await it.merge("Both", tags("web", { dev: "1.l", prod: "1.1" }), deploysMs);
    const told = it.newPosts("/log").map((post) => post["data"] as { summary: string; stages: string[] });
    expect(told.map(({ summary, stages }) => [summary.replace("1.0 → ", ""), stages])).toEqual([
      [expect.stringContaining(words), ["prod"]],
    ]);
  });

  test("a Job that fails in dev's folder blocks production, and pages", async () => {
    const folders = bundles({ "envs/dev/cart": "acme/cart:1", "envs/prod/cart": "acme/cart:1", "envs/prod/pay": "acme/pay:1" });
    await using it = await startWorld({ files: folders, when, hasLabels: false, gitRepos: [{ name: "house", paths: ["envs"] }] });
    await it.stage.notify("slack", plain(shipped("slack", { when })));
    it.headlines();
    await it.merge("Typo", { "envs/dev/cart/fleet.yaml": "a: [\n" }, failsMs);
    expect([pages(it), it.headlines()]).toEqual([["trigger "], ["❌ Deployments of cart are blocked in dev, and also in prod"]]);
    expect(it.series()).toEqual(["house dev false blocked", "house prod true blocked"]);
    await it.merge("Mend", { "envs/dev/cart/fleet.yaml": "{}\n" }, failsMs);
    expect([pages(it), it.series()]).toEqual([["resolve "], []]);
  });
});

test("a pager without targetsFrom gets its stages from another Notification's targets", async () => {
  await using it = await startWorld({ files, when: 'stage == "prod"', hasLabels: false });
  const targets = ["dev", "prod"].map((name) => ({ name, match: { clusterSelector: { matchLabels: { ring: name } } } }));
  await it.stage.notify("stages", { targets });
  expect([await setHealthy(it, "c1", false), await setHealthy(it, "c2", false)]).toEqual([[], ["trigger web"]]);
});

test("a Notification that names production's clusters dev does not suppress any page", async () => {
  await using it = await startWorld({ files, when: "production" });
  await it.stage.notify("mistaken", { targets: [targetOf("dev", "prod")] });
  expect(await setHealthy(it, "c2", false)).toEqual(["trigger web"]);
});

test("an alert stays open while its stage is renamed, and is resolved under the same key", async () => {
  await using it = await startWorld({ files, when: "production" });
  await setHealthy(it, "c2", false);
  it.stage.fleet.setClusterLabels("c2", { stage: "prod", "signalman.dev/stage": "live" });
  await it.pass();
  expect([pages(it), it.series()]).toEqual([[], ["web prod true down"]]);
  expect([await setHealthy(it, "c2", true), it.series()]).toEqual([["resolve web"], []]);
});

test.each([
  ["deleted", (it: World) => it.stage.deleteNotification("stages")],
  ["changed", (it: World) => it.stage.notify("stages", { targets: [targetOf("live", "prod")] })],
])("a series of the gauge keeps its labels while the Notification with the targets is %s", async (_, act) => {
  await using it = await startWorld({ files });
  await it.stage.notify("stages", { targets: [targetOf("production", "prod"), targetOf("dev", "dev")] });
  await setHealthy(it, "c2", false);
  const open = it.seriesInFull();
  expect(open).toMatchObject([{ target: "production", stage: "production", isProduction: true }]);
  await act(it);
  await it.pass();
  await it.stage.restart(failsMs);
  expect(it.seriesInFull()).toEqual(open);
  await setHealthy(it, "c2", true);
  expect(it.series()).toEqual([]);
});

test("the gauge has a series for each stage that fails", async () => {
  await using it = await startWorld({ files, stages: { c1: "dev", c2: "production" } });
  await setHealthy(it, "c1", false);
  await setHealthy(it, "c2", false);
  expect(it.series()).toEqual(["web dev false down", "web production true down"]);
  await setHealthy(it, "c1", true);
  expect(it.series()).toEqual(["web production true down"]);
});

test.each([
  ['stage == "prod"', { c1: "dev", c2: "prod" }, undefined],
  ["production", { c1: "dev", c2: "production" }, undefined],
  [
    'stage == "prod"',
    { c1: "dev", c2: "production" },
    /never equal "prod".* Did you mean "production"\?.* Existing stages: "dev", "production"\.$/,
  ],
  ['stage == "prod"', { c1: "prod-eu", c2: "prod" }, /"prod" does not match the stage "prod-eu"\. Use "when: production"/],
  ['stage in ["prod", "prod-eu"]', { c1: "prod-eu", c2: "prod" }, undefined],
  ['stage == "qa"', { c1: "dev", c2: "prod" }, /no app has that stage\. Existing stages: "dev", "prod"\.$/],
  ['stage == "prod"', { c1: "red", c2: "blue" }, /No app has a stage: label the clusters, for example with env: prod\.$/],
])("the condition of %s together with %j warns: %s", async (when, stages, warning) => {
  await using it = await startWorld({ files, when, stages });
  expect(warnings(it)).toEqual(warning === undefined ? [] : [expect.stringMatching(warning)]);
});

test("the condition warns as soon as a cluster gets another spelling", async () => {
  await using it = await startWorld({ files, when: 'stage == "prod"' });
  it.stage.fleet.setClusterLabels("c2", { stage: "production" });
  await it.pass();
  expect(warnings(it)).toEqual([expect.stringContaining('Did you mean "production"?')]);
});

test("a filter for an app's name matches each of its stages, and production narrows it", async () => {
  const folders = bundles({ "shop/dev": "acme/shop:1", "shop/prod": "acme/shop:1" });
  const gitRepos = ["dev", "prod"].map((it, index) => ({ name: `shop-${it}`, paths: [`shop/${it}`], cluster: `c${index + 1}` }));
  await using it = await startWorld({ files: folders, gitRepos, hasLabels: false, when: 'app.name == "shop"' });
  await it.merge("Wrong", bundles({ "shop/dev": "nowhere/shop:2" }), failsMs);
  expect(pages(it)).toEqual(["trigger dev"]);
  await it.merge("Mend", folders, failsMs);
  await it.stage.notify("pagerduty", plain(shipped("pagerduty", { when: 'app.name == "shop" && production' })));
  await it.merge("Wrong", bundles({ "shop/dev": "nowhere/shop:3", "shop/prod": "nowhere/shop:3" }), failsMs);
  expect(pages(it)).toEqual(["resolve dev", "trigger prod"]);
});
