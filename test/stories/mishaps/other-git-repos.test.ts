import { expect, test } from "vitest";
import { apps } from "../apps/on-call.ts";
import { bundles } from "../bundles/estate.ts";
import { deploysMs, startWorld } from "../stages/world.ts";
import { release } from "./world.ts";

const gitRepoOf = (name: string) => ({ name, paths: [`apps/${name}`] });
const cartIsDeployed = (tag: number) => ["✅", "success:"].map((it) => `${it} cart ${tag} is deployed to dev and prod`);

async function start(...names: readonly string[]) {
  const stages = { c1: "dev", c2: "prod", c3: "prod", c4: "prod" };
  const it = await startWorld({ files: apps("cart", "pay", "web"), gitRepos: names.map(gitRepoOf), stages });
  const { fleet } = it.stage;
  return { ...it, fleet, add: (name: string) => fleet.addGitRepo({ repo: it.host.url, branch: "main", ...gitRepoOf(name) }) };
}

test.each(["Force Update", "a commit"])(
  "other-gitrepo: pay's block is not reported for cart, and is resolved by %s",
  async (end) => {
    await using it = await start("cart", "pay");
    it.fleet.mishaps.setChartFault("apps/pay", "serverDown");
    await it.merge("First", release("cart", 2), deploysMs);
    await it.merge("Guide", { "README.md": "Read me\n" }, deploysMs);
    await it.stage.restart();
    await it.merge("Second", release("cart", 3), deploysMs);
    expect([await it.toldTo(1), await it.toldTo(3), it.openAlerts().length]).toEqual([cartIsDeployed(2), cartIsDeployed(3), 1]);
    it.fleet.mishaps.setChartFault("apps/pay", null);
    if (end === "Force Update") it.fleet.forceSync("pay");
    else await it.merge("Third", release("cart", 4));
    await it.pass();
    for (const { number } of it.merges)
      expect(it.comment(number) + (await it.toldTo(number)).join()).not.toMatch(/pay|No changes/);
    expect([it.comment(2), it.openAlerts()]).toEqual(["", []]);
    expect(it.chat().filter((text) => text.includes("pay"))).toEqual([
      expect.stringMatching(/^▶️ Deployments of pay are no longer blocked in dev and prod · [^·<]*$/),
      expect.stringMatching(/^❌ Deployments of pay are blocked in dev and prod · [^·<]*$/),
    ]);
  },
);

test("a change of a blocked GitRepo's own folder is blocked, and so is one of a folder that may be shared", async () => {
  await using it = await start("cart", "pay");
  it.fleet.mishaps.setChartFault("apps/pay", "serverDown");
  await it.merge("Pay", release("pay"), deploysMs);
  await it.merge("Base", { "charts/base/values.yaml": "replicas: 2\n" }, deploysMs);
  for (const number of [1, 2]) expect((await it.toldTo(number)).join()).toMatch(/blocked.*failure: /);
});

test("the folders of a GitRepo in fleet-local are not shared with fleet-default", async () => {
  await using it = await start("pay");
  it.fleet.addCluster({ name: "local", namespace: "fleet-local" });
  it.fleet.addGitRepo({ repo: it.host.url, branch: "main", namespace: "fleet-local", ...gitRepoOf("web") });
  await it.pass(deploysMs);
  it.fleet.mishaps.setChartFault("apps/pay", "serverDown");
  await it.merge("Web", release("web"), deploysMs);
  expect([it.comment(1), it.openAlerts().length]).toEqual(["", 1]);
});

test("new-gitrepo: a first rollout is not attributed to the newest pull request, and its failure is posted and pages", async () => {
  await using it = await start("cart");
  await it.merge("Prepare pay", bundles({ "apps/pay": "acme/pay:1.l" }), deploysMs);
  it.add("web");
  await it.pass(deploysMs);
  expect(it.chat()).toEqual(["✅ web 1 is deployed to dev and prod"]);
  await it.merge("Cart", release("cart"), deploysMs);
  it.chat();
  it.add("pay");
  await it.pass();
  expect([it.comment(1), await it.stateOn(it.merges[0]!.sha), await it.toldTo(2)]).toEqual(["", "", cartIsDeployed(2)]);
  expect(it.comment(2)).not.toMatch(/pay|@/);
  expect([it.chat(), it.openAlerts().length]).toEqual([["❌ pay 1.l failed in dev and prod"], 1]);
});

test("the newest pull request gets the outcome of a new GitRepo whose folder it changed", async () => {
  await using it = await start("cart");
  await it.merge("Prepare pay", bundles({ "apps/pay": "acme/pay:1.l" }), deploysMs);
  it.add("pay");
  await it.pass();
  expect([(await it.toldTo(1))[0], it.chat().join()]).toEqual([
    "❌ pay 1.l failed in dev and prod",
    expect.stringContaining("<@U1>"),
  ]);
});

test("cart is not credited with pay's Bundle, which was deleted manually and comes back with its commit", async () => {
  await using it = await start("cart", "pay");
  // Fleet's objects arrive in a different order in each round.
  for (const tag of [2, 3, 4, 5, 6]) {
    it.fleet.mishaps.deleteBundle({ gitRepo: "pay", path: "apps/pay" });
    await it.pass(2 * deploysMs);
    const { number } = await it.merge("Cart", release("cart", tag), deploysMs);
    const [verdict, statuses] = await it.toldTo(number);
    // pay's context can be pending before the host has listed the files. It then ends with "No changes".
    expect([verdict, ...statuses!.split(",").filter((text) => text !== "success: No changes")]).toEqual(cartIsDeployed(tag));
  }
});

test("cart is not credited with pay, which recovers by itself while cart's commit rolls out", async () => {
  await using it = await start("cart", "pay");
  for (const [index, delayMs] of [0, 10_000, 20_000].entries()) {
    it.setHealthy("pay", "c2", false);
    await it.pass();
    it.chat();
    const { number } = await it.merge("Cart", release("cart", index + 2), delayMs);
    it.setHealthy("pay", "c2", true);
    await it.pass();
    expect(await it.toldTo(number)).toEqual(cartIsDeployed(index + 2));
    expect(it.chat().filter((text) => text.includes("pay"))).toEqual([
      expect.stringMatching(/^✅ pay 1 has recovered in [^·]*$/),
    ]);
  }
});

test("a blocked GitRepo blocks no change of another shard's GitRepo", async () => {
  await using it = await start("pay");
  it.fleet.addGitRepo({ repo: it.host.url, branch: "main", ...gitRepoOf("cart"), labels: { "fleet.cattle.io/shard-ref": "b" } });
  await it.pass(deploysMs);
  it.fleet.mishaps.setChartFault("apps/pay", "serverDown");
  await it.merge("Cart", release("cart"), deploysMs);
  expect([await it.toldTo(1), it.openAlerts().length]).toEqual([["", ""], 1]);
});
