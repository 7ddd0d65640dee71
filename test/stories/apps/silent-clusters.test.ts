import { describe, expect, test } from "vitest";
import { bundles } from "../bundles/estate.ts";
import { readmeInstall } from "../../support/samples/readme-install.ts";
import { plain, shipped } from "./on-call.ts";
import { production, startTroubledFleet, type TroubledFleet } from "./troubled-fleet.ts";

const texts = (it: TroubledFleet, path = "/slack") => it.newPosts(path).map((post) => String(post["text"]));

async function started(...given: Parameters<typeof startTroubledFleet>): Promise<TroubledFleet> {
  const it = await startTroubledFleet(...given);
  it.headlines();
  return it;
}

async function silence(it: TroubledFleet, clusters: readonly string[]): Promise<void> {
  it.setOnline(clusters, false);
  await it.minutes(50);
}

describe("an offline cluster", () => {
  test("is reported with its stage, its last check-in and its apps", async () => {
    await using it = await started();
    await silence(it, ["c2"]);
    expect(texts(it)).toEqual([expect.stringMatching(/^❌ Cluster c2 \(prod\) .* at 12:15 UTC on 23 Nov\. .* · cart, pay$/)]);
    expect(it.alerts[0]!.summary).toMatch(/^fleet-default: Cluster c2 \(prod\) is offline: .* · cart, pay$/);
  });

  test("shares an alert with those that went offline with it, although their check-in times differ", async () => {
    await using it = await started();
    for (const cluster of production) {
      it.setOnline([cluster], false);
      it.setOnline([cluster], true);
      await it.minutes(4);
    }
    await silence(it, production);
    expect([it.headlines(), it.calls()]).toEqual([["❌ Clusters c2, c3 and c4 (prod) are offline"], ["open"]]);
    it.setOnline(["c2"], true);
    await it.stage.restart(180_000);
    it.fleet.removeCluster("c3");
    await it.minutes(3);
    expect(it.calls()).toEqual(["open"]);
    it.setOnline(["c4"], true);
    await it.minutes(3);
    expect(it.calls()).toEqual(["ended"]);
  });

  test("that is deleted while Signalman is down has its alert resolved", async () => {
    await using it = await started();
    await silence(it, ["c2"]);
    it.stage.kill();
    it.fleet.removeCluster("c2");
    await it.minutes(1);
    await it.stage.restart(180_000);
    expect(it.calls()).toEqual(["ended"]);
  });

  test("that goes offline and returns while the pager is down leaves no alert open", async () => {
    await using it = await started();
    await silence(it, ["c2"]);
    const { receiver } = it.stage;
    it.stage.receiver = () => ({ status: 503, headers: {}, body: "" });
    it.setOnline(["c2"], true);
    await it.minutes(2);
    await silence(it, ["c2"]);
    it.stage.receiver = receiver;
    await it.minutes(20);
    expect(it.calls()).toEqual(["ended", "open"]);
  });
});

describe("no unexpected notification is caused", () => {
  test("by an outage of the management cluster, after which the agents need minutes", async () => {
    await using it = await started();
    it.stage.kill();
    it.setOnline(it.clusters, false);
    await it.minutes(120);
    await it.stage.restart(14 * 60_000);
    it.setOnline(it.clusters, true);
    await it.minutes(60);
    expect([it.headlines(), it.calls()]).toEqual([[], []]);
  });

  test("by a cluster that was offline before the presets reported clusters, or by an event type that is not listed", async () => {
    await using it = await started();
    const old = { events: ["AppFailed", "AppRecovered", "AppRemoved"] };
    for (const name of ["slack", "pagerduty"]) await it.stage.notify(name, plain(shipped(name, old)));
    it.fleet.removeCluster("c4");
    await silence(it, ["c2"]);
    await it.minutes(25 * 60);
    for (const name of ["slack", "pagerduty"]) await it.stage.notify(name, plain(shipped(name)));
    await it.minutes(60);
    expect([it.headlines(), it.calls()]).toEqual([[], []]);
  }, 120_000);

  test("in an edge fleet, although only its statuses have maxOffline; a cluster above that limit pages", async () => {
    await using it = await started();
    await it.stage.notify("deployments", { ...readmeInstall().spec, maxOffline: 1 });
    it.setPods("pay", ["c2"], "0/2");
    await it.minutes(1);
    await silence(it, ["c2"]);
    expect([it.headlines(), it.calls()]).toEqual([[], []]);
    await silence(it, ["c3"]);
    expect([it.headlines(), it.calls()]).toEqual([["❌ Cluster c3 (prod) is offline"], ["open"]]);
    it.setOnline(["c3"], true);
    await it.minutes(3);
    expect(it.calls()).toEqual(["ended"]);
  });

  test.each([
    [{ when: 'production && app.namespace == "payments"' }, 0],
    [{ when: 'production && app.name != "legacy"' }, 1],
    [{ when: 'production && (cluster != null || app.name != "legacy")' }, 1],
    [{ when: "production" }, 1],
  ])("by a chat with %j, which gets %i messages and no error", async (fields, count) => {
    await using it = await started();
    await it.stage.notify("slack", plain(shipped("slack", fields)));
    await silence(it, ["c1", "c2"]);
    expect(it.headlines()).toEqual(["❌ Cluster c2 (prod) is offline"].slice(0, count));
    expect(JSON.stringify(it.stage.reports.get("slack"))).not.toMatch(/ConditionFailed|IdleFilter/);
  });

  test("by the apps of another team", async () => {
    await using it = await started();
    await it.stage.notify("slack", { ...plain(shipped("slack")), gitRepos: { names: ["pay"] } });
    await silence(it, ["c2"]);
    expect(texts(it)).toEqual([expect.stringMatching(/ · pay$/)]);
  });
});

test("a pager whose events omit the recovery still resolves its alerts", async () => {
  await using it = await started();
  await it.stage.notify("pagerduty", plain(shipped("pagerduty", { events: ["AppFailed"] })));
  it.setPods("pay", ["c2"], "0/2");
  await silence(it, ["c3"]);
  it.setPods("pay", ["c2"], "all");
  await it.minutes(3);
  expect(it.calls()).toEqual(["ended"]);
});

describe("nobody is blamed", () => {
  const outcomeOf = async (it: TroubledFleet, number: number) => (await it.toldTo(number)).join(" ");

  test("for a drain soon after their change, and the other app still deploys", async () => {
    await using it = await started("one GitRepo");
    await it.raise("pay");
    it.setPods("pay", ["c2"], "1/2", { isError: true });
    await it.minutes(15);
    await it.stage.restart(300_000);
    await it.raise("cart");
    expect(texts(it)[1]).toMatch(/^⚠️ pay 2 has unavailable Pods in prod · [^·]*Available: 1\/2 \(seen on c2\)$/);
    for (const number of [1, 2]) expect(await outcomeOf(it, number)).toMatch(/^✅ .* success: /);
    expect(it.calls()).toEqual([]);
  });

  test("for a new cluster on which their app does not start, even next to an unhealthy app", async () => {
    await using it = await started("one GitRepo");
    it.setPods("cart", ["c1"], "0/2");
    await it.raise("pay");
    it.fleet.addCluster({ name: "c5", labels: { stage: "prod" } });
    await it.pass(10_000);
    it.setPods("pay", ["c5"], "0/2");
    await it.minutes(40);
    expect(it.calls()).toEqual(["open"]);
    expect(await outcomeOf(it, 1)).toMatch(/^✅ .* success: /);
    expect(JSON.stringify(it.posts)).not.toContain("<@");
  });

  test("while Fleet's controller is down; a broken change is blamed afterwards", async () => {
    await using it = await started("one GitRepo");
    it.fleet.mishaps.setControllerDown(true);
    await it.merge("Break pay", bundles({ "apps/pay": "nowhere/pay:2" }), 900_000);
    expect(await outcomeOf(it, 1)).toMatch(/^⚠️ .*blocked.* failure: Blocked because Fleet's controller may be down$/);
    expect(texts(it)).toEqual([
      expect.stringMatching(/^❌ Deployments of house are blocked .* · Fleet's controller may be down/),
    ]);
    it.fleet.mishaps.setControllerDown(false);
    await it.minutes(30);
    expect([await outcomeOf(it, 1), it.calls()]).toEqual([expect.stringMatching(/^❌ pay 2 failed/), ["ended", "open"]]);
  });
});

test("a rollout that gets only half of its Pods ready pages", async () => {
  await using it = await started();
  await it.raise("pay", 25_000);
  it.setPods("pay", ["c2"], "1/2");
  await it.minutes(30);
  expect(it.calls()).toEqual(["open"]);
});

test("a recurring error pages once more after the first time, and then no more", async () => {
  await using it = await started();
  for (let round = 0; round < 6; round += 1) {
    it.setPods("pay", production, "0/2", { isError: true });
    await it.minutes(4);
    it.setPods("pay", production, "all");
    await it.minutes(5);
  }
  expect(it.calls()).toEqual(["ended", "open"]);
});
