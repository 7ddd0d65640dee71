import { expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { app } from "../bundles/pod-estate.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { release, startShop } from "../mishaps/world.ts";
import { chart, startWorld, tags } from "../stages/world.ts";
import { deploysMs, startStory } from "./agreement-story.ts";
import { apps, failsMs } from "./on-call.ts";

// The chat, the page, the comment and the status blame the same changes.

const typo = bundles({ "apps/cart": "acme/cart:2.l" });
const dashboard = { "apps/cart/dashboard.yaml": "kind: ConfigMap\n" };
const layouts = [
  ["one bundle", apps("cart")],
  ["several bundles", apps("cart", "pay")],
] as const;
const gitRepos = [{ name: "cart", paths: ["apps"] }];

test.each(layouts)("%s: a harmless change to an app that already fails causes no message and no page", async (_, files) => {
  await using it = await startStory({ files, gitRepos });
  await it.merge("Typo", typo, failsMs);
  expect([it.chat(), it.newPosts("/pagerduty").length]).toEqual([
    ["❌ cart 1 → 2.l failed on c1 and c2 · Typo by author1 <@U1>"],
    1,
  ]);
  await it.merge("Dashboard", dashboard, failsMs);
  expect(it.headline(2)).toMatch(/^⚠️ cart 2.l has been failing .* before this commit/);
  expect([it.chat(), it.newPosts("/pagerduty")]).toEqual([[], []]);
  await it.agreed();
});

test.each(layouts)("%s: a new version with the old error is still failing, and cites nobody", async (_, files) => {
  await using it = await startStory({ files, gitRepos });
  await it.merge("Typo", typo, failsMs);
  it.chat();
  await it.stage.restart();
  await it.merge("Another typo", bundles({ "apps/cart": "acme/cart:3.l" }), failsMs);
  expect(it.headline(2)).toMatch(/^⚠️ cart 3.l has been failing .* before this commit/);
  expect(it.chat()).toEqual(["❌ cart 1 → 3.l is still failing on c1 and c2"]);
  await it.agreed();
});

test.each(layouts)("%s: two changes that fail in one rollout are both cited and mentioned", async (_, files) => {
  await using it = await startStory({ files, gitRepos });
  await it.merge("Typo", typo, 30_000);
  await it.merge("Dashboard", dashboard, failsMs);
  expect([it.headline(1), it.headline(2)]).toEqual([expect.stringMatching(/^❌/), expect.stringMatching(/^❌/)]);
  expect(it.chat()).toEqual(["❌ cart 1 → 2.l failed on c1 and c2 · Typo by author1 · Dashboard by author2 <@U1> <@U2>"]);
  await it.agreed();
});

test("a warning cites each change whose comment shows the error", async () => {
  await using it = await startStory({ files: app("cart", "acme/cart:1"), gitRepos, workloadAccess: everyCluster });
  it.stage.fleet.setPaused("cart", true);
  await it.merge("Typo", app("cart", "acme/cart:2.l"), 30_000);
  await it.merge("Dashboard", dashboard, 30_000);
  it.stage.fleet.setPaused("cart", false);
  await it.pass(deploysMs);
  expect([it.headline(1), it.headline(2)]).toEqual([
    expect.stringContaining("image pull error"),
    expect.stringContaining("image pull error"),
  ]);
  expect(it.chat()).toEqual([expect.stringMatching(/has an image pull error .* Typo by author1 · Dashboard by author2$/)]);
});

test("six apps that go down soon after one change mention its author in the chat and on the pull request", async () => {
  const names = ["cart", "gateway", "mail", "pay", "search", "wiki"];
  await using it = await startStory({
    files: apps(...names),
    gitRepos: names.map((name) => ({ name, paths: [`apps/${name}`] })),
  });
  await it.merge("Rebuild", bundles(Object.fromEntries(names.map((name) => [`apps/${name}`, `acme/${name}:2`]))), deploysMs);
  it.chat();
  for (const name of names) it.setHealthy(name, "c2", false);
  await it.pass(failsMs);
  expect(it.chat()).toEqual([expect.stringMatching(/^❌ c2: 6 apps are degraded .* Rebuild by author1 <@U1>$/)]);
  expect(it.comment(1)).toContain("@author1 ❌");
  await it.agreed();
});

test("a Bundle that is deleted after its stage has returned during a Job failure blames no change", async () => {
  await using it = await startShop();
  it.fleet.setClusterLabels("c1", {});
  await it.pass(deploysMs);
  await it.merge("Pay", release("pay", 3), deploysMs);
  it.setChartFault("serverDown");
  await it.merge("Cart", release("cart"), deploysMs);
  it.fleet.setClusterLabels("c1", { stage: "dev" });
  await it.pass(deploysMs);
  it.chat();
  it.deleteBundle("pay");
  await it.pass();
  expect(it.chat().filter((text) => text.includes(" dev"))).toEqual([expect.stringMatching(/^❌ pay failed in dev[^·]*$/)]);
});

test("a change that was overwritten in its poll is not blamed later, when the culprit is overwritten too", async () => {
  await using it = await startStory({ files: apps("cart", "pay") });
  await it.merge("Two", release("cart", 2), 0);
  await it.merge("Typo", bundles({ "apps/cart": "acme/cart:3.l" }), failsMs);
  await it.merge("Another typo", bundles({ "apps/cart": "acme/cart:4.l" }), failsMs);
  expect(it.comment(1)).not.toMatch(/❌|@author1/);
  await it.agreed();
});

test("a failure whose deadline passes while Fleet applies the next commit cites its change", async () => {
  const start = async () => {
    const it = await startStory({ files: apps("cart", "pay") });
    await it.merge("Typo", typo, 0);
    return it;
  };
  await using measured = await start();
  const mergedMs = measured.now();
  await measured.pass(failsMs);
  const deadlineMs = measured.alerts[0]!.openedMs - mergedMs;
  for (const earlierMs of [5_000, 10_000, 15_000, 20_000]) {
    await using it = await start();
    await it.pass(deadlineMs - earlierMs);
    await it.merge("Pay", release("pay"), failsMs);
    expect(it.chat()).toContainEqual(expect.stringMatching(/^❌ cart .* · Typo by author1 <@U1>$/));
  }
});

test("a change that breaks one stage while another is still failing is cited and mentioned", async () => {
  const stages = { dev: "1.0", test: "1.0", prod: "1.0" };
  const perCluster = ["c1", "c2", "c3"].map((cluster) => ({ name: `house-${cluster}`, paths: ["apps"], cluster }));
  await using it = await startWorld({ files: { ...apps("wiki"), ...chart("web", stages) }, gitRepos: perCluster });
  await it.merge("Typo", tags("web", { dev: "2.l" }), failsMs);
  it.chat();
  await it.merge("Another typo", tags("web", { dev: "3.l", prod: "3.l" }), failsMs);
  const chat = it.chat().join("\n");
  expect(chat).toMatch(/ failed in .*prod.* · Another typo by author2 <@U2>$/m);
  expect(chat).not.toContain("author1");
});
