import { expect, test } from "vitest";
import { bundles, withoutBundle } from "../bundles/estate.ts";
import { columnsOf } from "../../support/samples/ask-history.ts";
import { apps, failsMs, shipped, startOnCall } from "./on-call.ts";

const files = apps("cart", "pay", "wiki");
const image = (app: string, name: string) => bundles({ [`apps/${app}`]: name });
const removed = (app: string) => withoutBundle(`apps/${app}`);

/** The wiki is unhealthy in prod, and that has already been reported. */
async function besideSickWiki(notifications: Record<string, object> = {}) {
  const it = await startOnCall({ files }, notifications);
  it.deleteWorkload("wiki", "c2");
  await it.pass();
  expect([it.chat(), it.openAlerts()]).toEqual([["❌ wiki 1 is degraded in prod"], ["prod/wiki"]]);
  return it;
}

test("a good merge next to an unhealthy app is announced as deployed, and does not page", async () => {
  await using it = await besideSickWiki();
  await it.merge("Cart", image("cart", "acme/cart:2"), failsMs);
  expect(it.chat()).toEqual([
    "✅ cart 1 → 2 is deployed to prod · Cart by author1",
    "✅ cart 1 → 2 is deployed to staging · Cart by author1",
  ]);
  expect(it.newPosts("/pagerduty")).toHaveLength(1);
});

test("an app that crashes next to an unhealthy one has its own message and alert, and cites no unrelated change", async () => {
  await using it = await besideSickWiki();
  await it.merge("Cart", image("cart", "acme/cart:2"));
  it.chat();
  it.setHealthy("pay", "c2", false);
  await it.pass();
  expect([it.chat(), it.openAlerts()]).toEqual([["❌ pay 1 is degraded in prod"], ["prod/pay", "prod/wiki"]]);
  expect(it.alerts.at(-1)?.summary).toMatch(/^fleet-default\/house \(prod\): pay 1 is degraded in prod: not ready .* \(on c2\)$/);
  it.setHealthy("pay", "c2", true);
  await it.pass(60_000);
  expect([it.chat(), it.openAlerts()]).toEqual([["✅ pay 1 has recovered in prod"], ["prod/wiki"]]);
});

test("a broken change names the version that ran and its own author, once, and its fix resolves the alert", async () => {
  await using it = await besideSickWiki();
  await it.merge("Pay 2", image("pay", "acme/pay:2"));
  await it.merge("Pay 3", image("pay", "acme/pay:3.l"), 0);
  it.chat();
  const { sha } = await it.merge("Cart", image("cart", "acme/cart:2"), failsMs);
  await it.stage.restart();
  await it.merge("Cart again", image("cart", "acme/cart:3"), failsMs);
  expect(it.chat().filter((text) => / prod/.test(text))).toEqual([
    "✅ cart 1 → 2 is deployed to prod · Cart by author3",
    "✅ cart 2 → 3 is deployed to prod · Cart again by author4",
    "❌ pay 2 → 3.l failed in prod · Pay 3 by author2 <@U2>",
  ]);
  expect(it.openAlerts()).toEqual(["prod/pay", "prod/wiki", "staging/pay"]);
  expect(columnsOf(it.status(), "APP", "STATE")).toContain(`pay | failed ${sha.slice(0, 7)}`);
  await it.merge("Mend", image("pay", "acme/pay:3"));
  expect(it.chat()).toContain("✅ pay 2 → 3 is deployed to prod; the failure is resolved · Mend by author5");
  expect(it.openAlerts()).toEqual(["prod/wiki"]);
});

test("a fix that also fails is reported under the open alert", async () => {
  await using it = await startOnCall({ files });
  await it.merge("Wrong", image("pay", "acme/pay:2.l"), failsMs);
  it.chat();
  await it.merge("Still wrong", image("pay", "acme/pay:3.l"), failsMs);
  expect(it.chat()).toContain("❌ pay 1 → 3.l is still failing in prod");
  expect(it.alerts).toHaveLength(2);
});

test("a failure is resolved once the failed cluster is healthy, while another still waits for the fix", async () => {
  await using it = await startOnCall({ files, hasStages: false });
  it.stage.fleet.setClusterOnline("c2", false);
  it.setHealthy("pay", "c1", false);
  await it.pass();
  await it.merge("Mend", image("pay", "acme/pay:2"));
  expect([it.chat().at(0), it.openAlerts()]).toEqual(["✅ pay has recovered · Mend by author1", []]);
  it.stage.fleet.setClusterOnline("c2", true);
  await it.pass();
  expect(it.chat()).toEqual(["✅ pay 1 → 2 is deployed to c1 and c2 · Mend by author1"]);
});

test("an alert stays open while its cluster is offline", async () => {
  await using it = await besideSickWiki();
  it.stage.fleet.setClusterOnline("c2", false);
  await it.pass(4 * failsMs);
  expect([it.chat(), it.openAlerts()]).toEqual([
    ["❌ Cluster c2 (prod) is offline · cart, pay, wiki"],
    [expect.stringContaining("/cluster/c2+"), "prod/wiki"],
  ]);
});

test("an uninstalled app is reported, does not page, and resolves its own alert", async () => {
  await using it = await besideSickWiki();
  await it.merge("Drop pay", removed("pay"));
  expect(it.chat()).toContain("🗑️ pay is uninstalled from prod · Drop pay by author1");
  expect(it.openAlerts()).toEqual(["prod/wiki"]);
  await it.merge("Drop wiki", removed("wiki"));
  expect(it.chat()).toContain("🗑️ wiki is uninstalled from prod; the failure is resolved · Drop wiki by author2");
  expect([it.alerts.length, it.openAlerts()]).toEqual([1, []]);
});

test.each([false, true])("a deleted GitRepo resolves its alerts; after a restart: %s", async (restarts) => {
  await using it = await besideSickWiki();
  if (restarts) await it.stage.restart();
  it.stage.fleet.removeGitRepo("house");
  await it.pass();
  expect(it.chat().filter((text) => / prod/.test(text))).toEqual([
    "🗑️ cart, pay and wiki are uninstalled from prod; the failure is resolved · The GitRepo was deleted",
  ]);
  const streams = (await it.stage.stored()).flatMap(({ spec }) => (spec.destination === "pagerduty" ? spec.streams : []));
  expect([it.openAlerts(), JSON.stringify(streams)]).toEqual([[], expect.not.stringContaining("house")]);
});

test("a stage that loses its last cluster, or is removed, resolves its alerts and does not report its healthy apps", async () => {
  await using it = await besideSickWiki();
  it.stage.fleet.setClusterLabels("c2", { stage: "staging" });
  await it.pass();
  expect(it.chat()).toEqual([
    "❌ wiki 1 is degraded in staging",
    "🗑️ wiki is no longer reported in prod; its alert is resolved · The stage was removed or has no clusters for it",
  ]);
  await it.stage.notify("pagerduty", { ...shipped("pagerduty"), targetsFrom: undefined });
  // The pager has reported wiki all along, so its first alert stays open.
  expect([it.openAlerts(), it.alerts.length]).toEqual([["prod/wiki"], 1]);
});

test("a change of one stage's values is not reported for the other stage", async () => {
  await using it = await besideSickWiki();
  await it.merge(
    "Staging only",
    { "apps/cart/staging.yaml": "replicas: 2\n", "apps/wiki/staging.yaml": "replicas: 2\n" },
    failsMs,
  );
  expect(it.chat()).toEqual(["✅ A change to cart and wiki is deployed to staging · Staging only by author1"]);
});

test("a pin to an older commit is a rollback of the apps whose changes it undoes", async () => {
  await using it = await besideSickWiki();
  await it.merge("Cart", image("cart", "acme/cart:2"));
  it.chat();
  it.stage.fleet.setRevision("house", it.first);
  await it.pass();
  expect(it.chat().filter((text) => / prod/.test(text))).toEqual([
    `↩️ cart 2 → 1 was rolled back in prod to ${it.first.slice(0, 7)} · Cart by author1`,
  ]);
});

test("a failed Job opens one alert for each stage, and an app that crashes meanwhile is reported", async () => {
  await using it = await startOnCall({ files });
  await it.merge("Tidy", { "apps/cart/fleet.yaml": "labels2: [\n" }, failsMs);
  expect(it.chat()[0]).toMatch(
    /^❌ Deployments of cart are blocked in prod · Fleet could not apply this commit: .* · Tidy by author1 <@U1>$/,
  );
  await it.merge("Wiki", image("wiki", "acme/wiki:2"), failsMs);
  it.setHealthy("pay", "c2", false);
  await it.pass();
  expect([it.chat(), it.openAlerts()]).toEqual([["❌ pay is degraded in prod"], ["prod/", "prod/pay", "staging/"]]);
  await it.merge("Mend", { "apps/cart/fleet.yaml": "{}\n" }, 120_000);
  expect(it.chat()).toContain("✅ wiki 1 → 2 is deployed to prod · Wiki by author2");
  expect(it.openAlerts()).toEqual(["prod/pay"]);
});

test("a page waits 30 s for a git host that is down", async () => {
  await using it = await startOnCall({ files });
  it.stage.front = async () => new Response("", { status: 503 });
  await it.merge("Refused", { "apps/pay/odd.yaml": "kind: Nothing\n" }, 300_000);
  expect(it.openAlerts()).toEqual(["prod/pay", "staging/pay"]);
});

test("under order: latest, a receiver that was down gets each app's newest state, with all its pull requests", async () => {
  await using it = await startOnCall({ files });
  const { receiver } = it.stage;
  it.stage.receiver = () => ({ status: 503, headers: {}, body: "" });
  await it.merge("Two", image("cart", "acme/cart:2"));
  await it.merge("Three", image("cart", "acme/cart:3"));
  await it.stage.restart();
  it.stage.receiver = receiver;
  await it.pass();
  expect(it.chat()).toEqual(
    ["prod", "staging"].map((stage) => `✅ cart 2 → 3 is deployed to ${stage} · Two by author1 · Three by author2`),
  );
});

test("the issue recipe opens an issue for each app, and closes it with that app's recovery", async () => {
  await using it = await besideSickWiki({ issue: shipped("issue") });
  it.setHealthy("pay", "c2", false);
  await it.pass();
  it.setHealthy("pay", "c2", true);
  await it.pass();
  const posts = it.posts.filter(({ path }) => path.startsWith("/issue"));
  const number = it.posts.indexOf(posts[1]!) + 1;
  expect(posts.map(({ path, body }) => [path, body["title"] ?? body["state"]])).toEqual([
    ["/issue", "❌ wiki 1 is degraded in prod"],
    ["/issue", "❌ pay 1 is degraded in prod"],
    [`/issue/${number}`, "closed"],
    [`/issue/${number}/comments`, undefined],
  ]);
});

test("a change's message is edited in place until its outcome, and a failure also posts a reply", async () => {
  await using it = await startOnCall({ files, hasStages: false }, { living: shipped("slack-one-message") });
  await it.merge("Cart", image("cart", "acme/cart:2"), 0);
  await it.merge("Pay", image("pay", "acme/pay:2.l"), failsMs);
  expect(it.slack.messages.map(({ threadTs, texts }) => [threadTs !== "", ...texts.map((text) => text.split("\n")[0])])).toEqual([
    [false, "⏳ cart 1 → 2 is deploying to c1 and c2", "✅ cart 1 → 2 is deployed to c1 and c2"],
    [
      false,
      "⏳ pay 1 → 2.l is deploying to c1 and c2",
      "⏳ pay 1 → 2.l is waiting to deploy to c1 and c2",
      "❌ pay 1 → 2.l failed on c1 and c2",
    ],
    [true, "❌ pay 1 → 2.l failed on c1 and c2"],
  ]);
});

test("a forced sync is not reported for a healthy or a failing app, but a later change still is", async () => {
  await using it = await startOnCall(
    { files: apps("cart", "pay", "wiki"), hasStages: false },
    { live: shipped("mattermost-one-message") },
  );
  await it.merge("Break", { "apps/pay/odd.yaml": "kind: Nothing\n" }, failsMs);
  const before = it.posts.length;
  it.chat();
  it.stage.fleet.forceSync("house");
  await it.pass();
  await it.stage.restart(failsMs);
  expect(it.posts.slice(before)).toEqual([]);
  await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }), failsMs);
  expect(it.chat()).toEqual(["✅ cart 1 → 2 is deployed to c1 and c2 · Cart by author2"]);
});

test("a forced sync that undoes a manual edit is that app's recovery", async () => {
  await using it = await startOnCall({ files: apps("cart", "wiki"), hasStages: false });
  it.setWhole("wiki", "c1", false);
  await it.merge("Cart", bundles({ "apps/cart": "acme/cart:2" }), failsMs);
  it.chat();
  it.stage.fleet.forceSync("house");
  await it.pass();
  expect([it.chat(), it.openAlerts()]).toEqual([["✅ wiki 1 has recovered on c1 and c2"], []]);
});
