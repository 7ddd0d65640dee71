import { expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { app, plain } from "../bundles/pod-estate.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { chart, startWorld, tags } from "../stages/world.ts";
import { deploysMs, startStory } from "./agreement-story.ts";
import { apps, failsMs, shipped } from "./on-call.ts";

// A recovery names what fixed the problem, and a change that keeps the version is not announced as a new version.

const release = (tag: string, ...names: readonly string[]) =>
  bundles(Object.fromEntries(names.map((it) => [`apps/${it}`, `acme/${it}:${tag}`])));
const files = apps("cart", "pay");

test("after a revert, the app is back on its version, and the message names what was reverted", async () => {
  await using it = await startStory({ files, hasLabels: true });
  await it.merge("Typo", release("2.l", "cart"), failsMs);
  it.chat();
  await it.stage.restart();
  await it.merge("Revert", release("1", "cart"), deploysMs);
  expect(it.chat().map(plain)).toEqual(["✅ cart is back on 1 in staging and prod: #1 was reverted · Revert by author2"]);
  expect(it.openAlerts()).toEqual([]);
});

test.each([
  ["one GitRepo", [{ name: "house", paths: ["apps"] }]],
  ["a GitRepo for each app", ["cart", "pay"].map((name) => ({ name, paths: [`apps/${name}`] }))],
])("with %s, the revert of a change to two apps names no failed version", async (_, gitRepos) => {
  await using it = await startStory({ files, gitRepos, hasLabels: true });
  await it.merge("Typo", release("2.l", "cart", "pay"), failsMs);
  it.chat();
  await it.merge("Revert", release("1", "cart", "pay"), deploysMs);
  expect(it.chat().map(plain)).toEqual([
    "✅ cart and pay are back on their previous versions in staging and prod: #1 was reverted · Revert by author2",
  ]);
});

test.each([
  ["waits for a slow git host", 30_000, ": #1 was reverted · Revert by author2"],
  ["cites nothing while the git host is down", failsMs, ""],
])("a recovery never cites the culprit, and %s", async (_, downMs, rest) => {
  await using it = await startStory({ files, hasLabels: true });
  await it.merge("Typo", release("2.l", "cart"), failsMs);
  it.chat();
  const upMs = it.now() + downMs;
  it.stage.front = (_request, pass) => (it.now() < upMs ? Promise.reject(new Error("connection refused")) : pass());
  await it.merge("Revert", release("1", "cart"), failsMs);
  expect(it.chat().map(plain)).toEqual([`✅ cart is back on 1 in staging and prod${rest}`]);
});

test("the revert of a change that was deployed before it failed names what was reverted", async () => {
  await using it = await startStory({ files, hasLabels: true });
  await it.merge("Two", release("2", "cart"), deploysMs);
  for (const cluster of ["c1", "c2"]) it.setHealthy("cart", cluster, false);
  await it.pass(failsMs);
  it.chat();
  await it.merge("Revert", release("1", "cart"), deploysMs);
  expect(it.chat().map(plain)).toEqual([
    "✅ cart 2 → 1 is deployed to staging and prod; the failure is resolved: #1 was reverted · Revert by author2",
  ]);
});

test("a revert resolves a warning as soon as its pull request shows it as deployed", async () => {
  const options = { files: { ...app("cart", "acme/cart:1"), ...app("pay", "acme/pay:1") }, workloadAccess: everyCluster };
  await using it = await startStory({ ...options, hasLabels: true });
  await it.stage.notify("living", shipped("slack-one-message"));
  await it.merge("Typo", app("cart", "acme/cart:2.l"), deploysMs);
  expect(it.chat().map(plain)).toEqual([expect.stringMatching(/^⚠️ cart 1 → 2.l has an image pull error/)]);
  await it.merge("Revert", app("cart", "acme/cart:1"), deploysMs);
  expect(it.headline(2)).toMatch(/^✅/);
  expect(it.chat().map(plain)).toEqual(["✅ cart is back on 1 in staging and prod: #1 was reverted · Revert by author2"]);
  const living = it.slack.messages.map(({ texts }) => plain(texts.at(-1)!).split("\n")[0]);
  expect(living).toContain("✅ cart is back on 1 in prod: #1 was reverted");
  await it.pass(failsMs);
  expect(it.chat().map(plain)).toEqual([]);
});

test("a change that keeps the version is called a change when it fails, is reverted and is deployed", async () => {
  await using it = await startStory({ files });
  await it.merge("Odd", { "apps/cart/odd.yaml": "kind: Nothing\n" }, failsMs);
  expect([...it.chat(), ...(await it.toldTo(1))]).toEqual([
    "❌ A change to cart failed on c1 and c2 · Odd by author1 <@U1>",
    "❌ A change to cart failed on c1 and c2",
    expect.stringMatching(/^failure: A change to cart failed on 2/),
  ]);
  await it.agreed();
  await it.merge("Revert", { "apps/cart/odd.yaml": null }, deploysMs);
  expect(it.chat().map(plain)).toEqual(["✅ cart has recovered on c1 and c2: #1 was reverted · Revert by author2"]);
  await it.merge("Dashboard", { "apps/cart/dashboard.yaml": "kind: ConfigMap\n" }, deploysMs);
  const success = "A change to cart (version 1) is deployed to c1 and c2";
  expect([...it.chat(), ...(await it.toldTo(3))]).toEqual([
    `✅ ${success} · Dashboard by author3`,
    `✅ ${success}`,
    expect.stringMatching(/^success: A change to cart \(version 1\) deployed to 2/),
  ]);
  await it.agreed();
});

test("a change of Helm values that keeps their tag is called a change", async () => {
  await using it = await startWorld({ files: { ...apps("wiki"), ...chart("web", { dev: "1.0", test: "1.0", prod: "1.0" }) } });
  await it.merge("Release", tags("web", { prod: "1.1" }), deploysMs);
  await it.merge("Resize", tags("web", { prod: "1.1\nreplicas: 3" }), deploysMs);
  expect([...(await it.toldTo(2)), ...it.headlines()]).toEqual([
    "✅ A change to web is deployed to prod",
    "success: A change to web is deployed to prod",
    "✅ web 1.0 → 1.1 (set in values) is deployed to prod",
    "✅ A change to web is deployed to prod",
  ]);
});
