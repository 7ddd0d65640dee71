import { describe, expect, test } from "vitest";
import { apps, failsMs } from "../apps/on-call.ts";
import { bundles } from "../bundles/estate.ts";
import { chart, deploysMs, startWorld, tags } from "../stages/world.ts";
import { payIsDeployed, release, startShop } from "./world.ts";

const names = ["cart", "pay", "web"];
const divisions = {
  "one GitRepo": () => "house",
  "a GitRepo for each app": (app: string) => app,
};

describe.each(Object.entries(divisions))("pay goes down soon after its change, with %s", (_name, gitRepoOf) => {
  async function start(files = release("pay")) {
    const gitRepos = [...Map.groupBy(names, gitRepoOf)].map(([name, own]) => ({ name, paths: own.map((it) => `apps/${it}`) }));
    const it = await startWorld({ files: apps(...names), gitRepos, stages: { c1: "dev", c2: "prod" } });
    await it.merge("Pay", files, deploysMs);
    it.chat();
    const setAll = (isHealthy: boolean, cluster: string, own: readonly string[]) => {
      for (const app of own) it.stage.fleet.setHealthy({ gitRepo: gitRepoOf(app), path: `apps/${app}`, cluster }, isHealthy);
    };
    return {
      ...it,
      stop: (cluster: string, ...own: string[]) => setAll(false, cluster, own),
      heal: (cluster: string, ...own: string[]) => setAll(true, cluster, own),
      /** The outputs that blame #1. */
      async blaming() {
        const [verdict, status] = await it.toldTo(1);
        const outputs = {
          comment: !verdict!.startsWith("✅"),
          status: status!.includes("failure"),
          chat: JSON.stringify(it.posts).includes("<@U1>"),
        };
        return Object.entries(outputs).flatMap(([name, blames]) => (blames ? name : []));
      },
    };
  }
  const all = ["comment", "status", "chat"];

  test("together with cart: the change stays deployed, and both apps are posted and page", async () => {
    await using it = await start();
    it.stop("c2", "pay");
    await it.pass(40_000);
    it.stop("c2", "cart");
    await it.pass();
    expect([await it.blaming(), await it.toldTo(1)]).toEqual([[], payIsDeployed]);
    expect(it.comment(1)).not.toContain("@");
    expect(it.chat()).toEqual(["❌ cart 1 and pay 2 are degraded in prod"]);
    expect([it.openAlerts().length, it.series()]).toEqual([2, ["cart prod true down", "pay prod true down"]]);
  });

  test("together with web, while Signalman is down at the end of the grace period: the change stays deployed", async () => {
    await using it = await start();
    it.stop("c2", "pay", "web");
    await it.pass(deploysMs);
    it.stage.kill();
    await it.pass(failsMs / 2);
    await it.stage.restart(deploysMs);
    expect([await it.blaming(), it.openAlerts().length]).toEqual([[], 2]);
  });

  test("such an outage closes a gate", async () => {
    await using it = await start();
    const gate = { name: "gate", github: { commitStatus: { context: "gate/{{gitRepo.name}}", healthyFor: "20m" } } };
    await it.stage.notify("gate", { destinations: [gate] });
    const { sha } = await it.merge("Pay again", release("pay", 3), deploysMs);
    it.stop("c2", "pay", "cart");
    await it.pass();
    const statuses = await it.host.statuses(sha);
    const states = ["gate", "fleet/fleet-default"].map((prefix) => statuses.get(`${prefix}/${gitRepoOf("pay")}`)?.state);
    expect(states).toEqual(["failure", "success"]);
  });

  test("the change stays deployed if cart recovers first, through a restart and a Force Update", async () => {
    await using it = await start();
    it.stop("c2", "pay", "cart");
    await it.pass(failsMs / 2);
    it.heal("c2", "cart");
    await it.pass(deploysMs);
    await it.stage.restart(deploysMs);
    it.stage.fleet.forceSync(gitRepoOf("pay"));
    await it.pass();
    expect(await it.blaming()).toEqual([]);
  });

  test("alone after such an outage has ended: the change is blamed", async () => {
    await using it = await start();
    it.stop("c2", "pay", "cart");
    await it.pass(failsMs / 2);
    it.heal("c2", "pay", "cart");
    await it.pass(failsMs / 2);
    it.stop("c2", "pay");
    await it.pass();
    expect(await it.blaming()).toEqual(all);
  });

  test("next to an app that was already unhealthy, or is unhealthy only briefly: the change is blamed", async () => {
    await using it = await start();
    it.stop("c2", "web");
    await it.pass(deploysMs);
    it.stop("c2", "pay", "cart");
    await it.pass(60_000);
    it.heal("c2", "cart");
    await it.pass();
    expect(await it.blaming()).toEqual(all);
  });

  test("also on a cluster where all other apps run: the change is blamed", async () => {
    await using it = await start();
    it.stop("c1", "pay", "cart");
    it.stop("c2", "pay");
    await it.pass();
    expect(await it.blaming()).toEqual(all);
  });

  test("together with an app of the same change: the change is blamed", async () => {
    await using it = await start({ ...release("pay"), ...release("cart") });
    it.stop("c2", "pay", "cart");
    await it.pass();
    expect(await it.blaming()).toEqual(all);
  });

  test("while a broken change of cart arrives: the change is blamed", async () => {
    await using it = await start();
    await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2.l" }), 30_000);
    it.stop("c2", "pay");
    await it.pass();
    expect(await it.blaming()).toEqual(all);
  });
});

test("pay goes down together with an app of another repository: its change stays deployed", async () => {
  await using it = await startShop();
  const url = "https://git.example.com/acme/other.git";
  const sha = "a".repeat(40);
  const [heads, trees] = [new Map([["main", sha]]), new Map([[sha, it.trees.get(it.first)!]])];
  it.fleet.serve({ host: { ...it.host, url }, heads, trees, tags: new Map() });
  it.fleet.addGitRepo({ name: "other", repo: url, branch: "main", paths: ["apps/pay"] });
  await it.pass(deploysMs);
  for (const gitRepo of ["house", "other"]) it.fleet.setHealthy({ gitRepo, path: "apps/pay", cluster: "c2" }, false);
  await it.pass();
  expect([await it.toldTo(1), it.openAlerts().length]).toEqual([payIsDeployed, 2]);
});

test.each([15, 90])(
  "an outage in prod blames no change, although the next one has failed in dev for %i minutes",
  async (minutes) => {
    const files = { ...apps("cart", "web"), ...chart("pay", { dev: "1", prod: "1" }) };
    await using it = await startWorld({ files, stages: { c1: "dev", c2: "prod" } });
    await it.merge("Pay", tags("pay", { dev: "2", prod: "2" }), deploysMs);
    await it.merge("Try", tags("pay", { dev: "3.l" }), minutes * 60_000);
    await it.merge("Web", release("web"), deploysMs);
    for (const app of ["cart", "pay"]) it.setHealthy(app, "c2", false);
    await it.pass();
    expect(await it.toldTo(1)).toEqual([expect.stringMatching(/^✅/), expect.stringMatching(/^success/)]);
  },
);

test("a parent folder's bundle that goes down with its child does not clear a change of blame", async () => {
  await using it = await startShop({ files: { ...apps("cache", "cart", "pay"), ...bundles({ apps: "acme/base:1" }) } });
  for (const path of ["apps", "apps/pay"]) it.fleet.setHealthy({ gitRepo: "house", path, cluster: "c2" }, false);
  await it.pass();
  expect(await it.toldTo(1)).toEqual([expect.stringMatching(/^❌/), expect.stringMatching(/^failure/)]);
});
