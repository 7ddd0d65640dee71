import { describe, expect, test } from "vitest";
import { workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import { failsMs, startWorld } from "../../upgrade/open-alerts-world.ts";

// Overrides are added and deleted while apps fail and changes are merged.

const url = (path: string) => `https://receiver.example.com/${path}`;
const auth = { body: { secretRef: { namespace: "fleet-default", name: "pager", key: "key" } } };
const pager = { name: "pager", webhook: { preset: "pagerduty", url: url("all"), auth } };
const pagerAt = (path: string) => ({
  name: "pager",
  webhook: { url: url(path), auth: { body: { secretRef: { name: path, key: "key" } } } },
});
const of = (gitRepo: string, fields: object) => ({ overrides: "hook", gitRepos: { names: [gitRepo] }, ...fields });
const toShop = of("shop", { destinations: [pagerAt("shop")] });
const paths = { shop: "shop/prod", pay: "apps/pay" };

/** The GitRepos shop and pay run on two clusters, and the default `hook` has these destinations. */
async function start(destinations: readonly object[] = [pager], namespace = "") {
  const world = await startWorld();
  const { stage, host, posts } = world;
  await stage.notify("hook", { destinations }, namespace);
  for (const [name, path] of Object.entries(paths))
    stage.fleet.addGitRepo({ name, repo: host.url, branch: "main", paths: [path] });
  await stage.rest();
  return {
    ...world,
    async setHealthy(gitRepo: keyof typeof paths, isHealthy: boolean) {
      stage.fleet.setHealthy({ gitRepo, path: paths[gitRepo], cluster: "c2" }, isHealthy);
      await stage.pass(failsMs);
    },
    async change(tag: string) {
      await world.merge(`Shop ${tag}`, { "shop/prod/main.yaml": workload("main", `acme/shop:${tag}`) });
      await stage.rest();
    },
    told: (path: string) => posts.filter((it) => it.path === `/${path}`).map(({ body }) => body["event_action"] ?? body["type"]),
    /** The alerts whose last request, at that receiver and under that key, was a trigger. */
    open: () =>
      [...new Map(posts.map(({ path, body }) => [`${path} ${String(body["dedup_key"])}`, body["event_action"]]))].flatMap(
        ([alert, action]) => (action === "trigger" ? alert : []),
      ),
  };
}

describe.each([
  ["a ClusterNotification", "", pager],
  ["a Notification", "fleet-default", { ...pager, webhook: { ...pager.webhook, ...pagerAt("all").webhook } }],
])("an alert of %s is resolved where it was opened", (_, namespace, destination) => {
  test("after an override is added, and the neighbour's stays open", async () => {
    await using world = await start([destination], namespace);
    await world.setHealthy("shop", false);
    await world.setHealthy("pay", false);
    await world.stage.notify("hook-shop", toShop);
    await world.setHealthy("shop", true);
    expect([world.told("all"), world.told("shop")]).toEqual([["trigger", "trigger", "resolve"], ["resolve"]]);
    expect(world.open()).toEqual([expect.stringContaining("pay")]);
    await world.setHealthy("shop", false);
    await world.setHealthy("shop", true);
    expect([world.told("all").length, world.told("shop")]).toEqual([3, ["resolve", "trigger", "resolve"]]);
  });

  test("after the override is deleted while Signalman is down", async () => {
    await using world = await start([destination], namespace);
    await world.stage.notify("hook-shop", toShop);
    await world.setHealthy("shop", false);
    world.stage.kill();
    await world.stage.deleteNotification("hook-shop");
    await world.stage.restart();
    await world.setHealthy("shop", true);
    expect([world.told("shop"), world.open()]).toEqual([["trigger", "resolve"], []]);
    expect(JSON.stringify(await world.stage.stored())).not.toMatch(/alert at|alerted/);
  });
});

test.each([
  ["hook", "hook-shop"],
  ["hook-shop", "a-shop"],
])("renaming %s to %s repeats nothing, also in the destinations that it adds", async (before, after) => {
  await using world = await start();
  const added = [
    { name: "pr", github: { pullRequestComment: { announceFailures: false } } },
    { name: "log", webhook: { url: url("log") } },
  ];
  const spec = of("shop", { destinations: [pagerAt("shop"), ...added] });
  await world.stage.notify(before, spec);
  await world.change("1.1");
  await world.setHealthy("shop", false);
  await world.stage.notify(after, spec);
  await world.stage.deleteNotification(before);
  await world.stage.restart();
  await world.setHealthy("shop", true);
  expect(["all", "shop", "log"].map(world.told)).toEqual([
    [],
    ["trigger", "resolve"],
    ["GitRepoReady", "GitRepoDegraded", "GitRepoReady"],
  ]);
  expect(world.writes.filter((it) => it.method === "POST")).toHaveLength(1);
  expect(world.stage.reports.get(after)).toMatchObject({ problems: [], streams: { total: 4 } });
});

test.each(["all", "shop"])(
  "while /%s is down, the other receiver gets its resolve, and a restart loses neither resolve",
  async (down) => {
    await using world = await start();
    const { stage } = world;
    await world.setHealthy("shop", false);
    await stage.notify("hook-shop", toShop);
    const { receiver } = stage;
    stage.receiver = (request, take) =>
      request.url === url(down) ? { status: 503, headers: {}, body: "" } : receiver(request, take);
    await world.setHealthy("shop", true);
    expect(world.posts.slice(1).map((it) => it.path)).toEqual([down === "all" ? "/shop" : "/all"]);
    expect(stage.reports.get("hook-shop")?.failing?.code).toBe(down === "shop" ? "Retrying" : undefined);
    stage.receiver = receiver;
    await stage.restart(failsMs);
    expect([world.told("all"), world.told("shop")]).toEqual([["trigger", "resolve"], ["resolve"]]);
  },
);

test("an alert that was stored without its receiver is resolved there too", async () => {
  await using world = await start();
  await world.setHealthy("shop", false);
  const without = (text: string) => JSON.stringify({ ...JSON.parse(text), alerted: undefined });
  world.stage.loaded = (all) => all.map((it) => ({ ...it, spec: { ...it.spec, streams: it.spec.streams.map(without) } }));
  await world.stage.restart();
  await world.stage.notify("hook-shop", toShop);
  await world.setHealthy("shop", true);
  expect(world.told("all")).toEqual(["trigger", "resolve"]);
});

test("a pager whose address was edited still gets its resolve", async () => {
  await using world = await start();
  await world.stage.notify("hook-shop", of("shop", { destinations: [pagerAt("mistake")] }));
  await world.setHealthy("shop", false);
  await world.stage.notify("hook-shop", toShop);
  await world.setHealthy("shop", true);
  expect([world.told("mistake"), world.told("shop")]).toEqual([["trigger", "resolve"], ["resolve"]]);
});

test("the recoveries of a rollout, a bundle and a cluster reach the previous receiver in their own streams", async () => {
  const events = ["GitRepoDegraded", "GitRepoReady", "BundleFailed", "BundleDeployed", "ClusterOffline", "ClusterOnline"];
  const body = '{"type": "{{type}}", "stream": "{{stream}}"}';
  await using world = await start([{ name: "hook", events, webhook: { url: url("all"), format: "template", body } }]);
  world.posts.length = 0;
  await world.setHealthy("shop", false);
  world.stage.fleet.setClusterOnline("c1", false);
  await world.stage.pass(3 * failsMs);
  await world.stage.notify("ours", { overrides: "hook", destinations: [{ name: "hook", webhook: { url: url("ours") } }] });
  world.stage.fleet.setClusterOnline("c1", true);
  await world.setHealthy("shop", true);
  const bodies = world.posts.filter((it) => it.path === "/all").map((it) => it.body);
  const streams = [...Map.groupBy(bodies, (it) => it["stream"]).values()].map((it) => it.map(({ type }) => type).join(" "));
  expect(streams.sort()).toEqual(["BundleFailed BundleDeployed", "ClusterOffline ClusterOnline", "GitRepoDegraded GitRepoReady"]);
});

test.each([false, true])(
  "alerts are resolved if a stage is added and removed with its override (restart: %s)",
  async (restarts) => {
    await using world = await start();
    const targets = [{ name: "prod", match: { clusterName: "c2" }, destinations: [pagerAt("prod")] }];
    // The neighbour has a stage of the same name.
    await world.stage.notify("hook-pay", of("pay", { targets }));
    await world.setHealthy("shop", false);
    await world.stage.notify("hook-shop", of("shop", { targets }));
    await world.stage.pass(failsMs);
    expect(world.open()).toHaveLength(1);
    await world.setHealthy("shop", true);
    expect(world.open()).toEqual([]);
    await world.setHealthy("shop", false);
    expect(world.open()).toEqual([expect.stringMatching(/^\/prod /)]);
    if (restarts) world.stage.kill();
    await world.stage.deleteNotification("hook-shop");
    if (restarts) await world.stage.restart();
    await world.stage.pass(failsMs);
    expect(world.open()).toHaveLength(1);
    await world.setHealthy("shop", true);
    expect(world.open()).toEqual([]);
  },
);

test("two overrides of one GitRepo send once, and both statuses show which one applies", async () => {
  await using world = await start();
  await world.stage.notify("b", of("*p", { destinations: [pagerAt("b")] }));
  await world.stage.notify("a", of("shop", { destinations: [pagerAt("a")] }));
  await world.setHealthy("shop", false);
  expect(world.posts.map((it) => it.path)).toEqual(["/a"]);
  const conflict = [{ code: "OverrideConflict", message: expect.stringContaining('fleet-default/shop. "a" applies') }];
  expect(world.stage.reports.get("a")).toMatchObject({ problems: [], warnings: conflict });
  expect(world.stage.reports.get("b")).toMatchObject({ problems: conflict });
  await world.stage.deleteNotification("a");
  expect(world.stage.reports.get("b")?.problems).toEqual([]);
});

test.each(["hook", "hook-shop"])("the default pages until the new invalid override %s is fixed", async (name) => {
  await using world = await start();
  await world.stage.notify(name, of("shop", { destinations: [{ ...pagerAt("shop"), when: "1 +" }] }));
  await world.setHealthy("shop", false);
  await world.setHealthy("pay", false);
  expect(world.open()).toEqual([expect.stringMatching(/^\/all .*shop/), expect.stringMatching(/^\/all .*pay/)]);
  await world.stage.notify(name, toShop);
  await world.setHealthy("shop", true);
  expect(world.open()).toEqual([expect.stringMatching(/^\/all .*pay/)]);
  await world.setHealthy("shop", false);
  expect(world.open()).toContainEqual(expect.stringMatching(/^\/shop /));
});

test("a deleted GitRepo's alert is resolved, although its neighbour's override is suspended", async () => {
  await using world = await start();
  await world.stage.notify("hook", of("pay", { suspend: true }));
  await world.setHealthy("shop", false);
  world.stage.fleet.removeGitRepo("shop");
  await world.stage.rest();
  expect(world.told("all")).toEqual(["trigger", "resolve"]);
});

const hookAt = (path: string) => ({ name: "hook", webhook: { url: url(path) } });
const stageOf = (cluster: string) => ({ name: cluster, match: { clusterName: cluster }, destinations: [hookAt("shop")] });

test.each([
  ["a URL", { destinations: [hookAt("shop")] }],
  ["a stage", { targets: [stageOf("c2")] }],
  ["a stage for each cluster", { targets: [stageOf("c1"), stageOf("c2")] }],
])("adding and deleting an override with %s repeats no success and no comment", async (_, fields) => {
  const events = ["GitRepoAdded", "GitRepoReady", "BundleDeployed", "AppDeployed"];
  await using world = await start([
    { ...hookAt("all"), events },
    { name: "pr", github: { pullRequestComment: {} } },
  ]);
  const { stage, posts, writes } = world;
  posts.length = 0;
  for (const [tag, act] of [
    ["1.1", () => stage.notify("hook-shop", of("shop", fields))],
    ["1.2", () => stage.deleteNotification("hook-shop")],
    ["1.3", () => stage.notify("hook-shop", of("shop", fields))],
  ] as const) {
    await world.change(tag);
    expect(new Set(posts.splice(0).map(({ body }) => body["type"]))).toEqual(new Set(events.slice(1)));
    await act();
    await stage.pass(failsMs);
    expect([tag, world.told("all"), world.told("shop")]).toEqual([tag, [], []]);
  }
  expect(writes.filter((it) => it.method === "POST")).toHaveLength(3);
});

test("a success that one stage has not reported is still sent after its override is deleted", async () => {
  await using world = await start([{ ...hookAt("all"), unchanged: "skip" }]);
  await world.stage.notify(
    "hook-shop",
    of("shop", { targets: [stageOf("c1"), { ...stageOf("c2"), timing: { settle: "10m" } }] }),
  );
  await world.stage.pass(failsMs);
  world.posts.length = 0;
  await world.change("1.1");
  await world.stage.deleteNotification("hook-shop");
  expect([world.told("shop"), world.told("all")]).toEqual([["GitRepoReady"], ["GitRepoReady"]]);
});

test("both keys of an outage after an edit are resolved at the previous receiver", async () => {
  const body = '{"event_action": "{{#if endsFailure}}resolve{{else}}trigger{{/if}}", "dedup_key": "{{alertKey}}"}';
  await using world = await start([
    { name: "hook", events: ["AppFailed", "AppRecovered"], webhook: { url: url("all"), format: "template", body } },
  ]);
  const edited = { gitRepo: "shop", path: paths.shop, cluster: "c1" };
  world.stage.fleet.setWhole(edited, false);
  await world.stage.pass(failsMs);
  await world.setHealthy("shop", false);
  await world.stage.notify("hook-shop", of("shop", { destinations: [hookAt("shop")] }));
  world.stage.fleet.setWhole(edited, true);
  await world.setHealthy("shop", true);
  expect([world.told("all"), world.open()]).toEqual([["trigger", "trigger", "resolve", "resolve"], []]);
});

test("the item that a failure created at the previous receiver gets its follow-up", async () => {
  const followUp = { per: "failure", requests: [{ path: "{{remembered.id}}", body: '{"type": "{{type}}"}' }] };
  const webhook = { url: url("all"), format: "template", body: "{}", remember: { id: "answer.id" }, followUp };
  await using world = await start([{ name: "hook", events: ["AppFailed", "AppRecovered"], webhook }]);
  const { receiver } = world.stage;
  world.stage.receiver = (request, take) => ({ ...receiver(request, take), status: 200, body: '{"id": "7"}' });
  await world.setHealthy("shop", false);
  await world.stage.notify("hook-shop", of("shop", { destinations: [hookAt("shop")] }));
  await world.stage.restart();
  await world.setHealthy("shop", true);
  expect(world.posts.map((it) => it.path)).toEqual(["/all", "/all/7"]);
});
