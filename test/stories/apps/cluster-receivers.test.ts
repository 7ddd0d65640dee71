import { expect, test } from "vitest";
import { startTroubledFleet, type TroubledFleet } from "./troubled-fleet.ts";

// A cluster's message goes to the receivers that report its apps, and names only those apps.

const url = (path: string) => `https://receiver.example.com/${path}`;
const chat = (path: string, fields: object = {}) => ({ name: "own", webhook: { preset: "slack", url: url(path) }, ...fields });
const pager = (path: string) => ({ name: "pager", webhook: { preset: "pagerduty", url: url(path) } });
const override = (gitRepo: string, destination: object) => ({
  overrides: "all",
  gitRepos: { names: [gitRepo] },
  destinations: [destination],
});

/** Cart runs on c2 and c3, and pay on c2 and c4. */
async function start(notifications: Readonly<Record<string, object>>) {
  const it = await startTroubledFleet();
  const targets = (names: readonly string[]) => names.map((name) => ({ name, clusterName: name, matchLabels: {} }));
  it.fleet.changeGitRepo("cart", { targets: targets(["c2", "c3"]) });
  it.fleet.changeGitRepo("pay", { targets: targets(["c2", "c4"]) });
  await it.minutes(5);
  for (const [name, spec] of Object.entries(notifications)) await it.stage.notify(name, spec);
  it.posts.length = 0;
  return it;
}

async function silence(it: TroubledFleet, cluster: string): Promise<void> {
  it.setOnline([cluster], false);
  await it.minutes(50);
}

/** For each request about an offline cluster at that path: the apps that it names. */
function named({ posts }: TroubledFleet, path: string): readonly string[] {
  const bodies = posts.filter((it) => it.path === `/${path}`).map((it) => JSON.stringify(it.body));
  return bodies
    .filter((it) => / (?:is|are) offline/.test(it))
    .map((body) => ["cart", "pay"].filter((app) => new RegExp(`\\b${app}\\b`).test(body)).join(" "));
}

const actions = ({ posts }: TroubledFleet, path: string) =>
  posts.filter((it) => it.path === `/${path}`).map((it) => it.body["event_action"]);

const twoTeams = {
  all: { destinations: [chat("all")] },
  cart: override("cart", pager("one")),
  pay: override("pay", pager("two")),
};

test.each([
  ["c2", ["cart"], ["pay"]],
  ["c3", ["cart"], []],
  ["c4", [], ["pay"]],
  ["c1", [], []],
])("two overrides add a pager with the same name, and %s goes offline", async (cluster, one, two) => {
  await using it = await start(twoTeams);
  await silence(it, cluster);
  expect([named(it, "one"), named(it, "two"), named(it, "all").length]).toEqual([one, two, 1]);
});

test("a team's alert pages once and resolves, although the other team's override is deleted and Signalman restarts", async () => {
  await using it = await start(twoTeams);
  await silence(it, "c2");
  await it.stage.deleteNotification("cart");
  await it.stage.restart(3_600_000);
  it.setOnline(["c2"], true);
  await it.minutes(3);
  for (const path of ["one", "two"]) expect(actions(it, path)).toEqual(["trigger", "resolve"]);
});

test.each([
  ["a filter", { all: { destinations: [chat("all", { when: 'production && (cluster != null || app.name != "pay")' })] } }],
  ["a filter that needs an app", { all: { destinations: [chat("all", { when: 'app.name == "cart"' })] } }],
  ["a selector", { all: { gitRepos: { names: ["cart"] }, destinations: [chat("all")] } }],
  ["an override with another URL", { all: { destinations: [chat("all")] }, pay: override("pay", chat("two")) }],
  ["an override that mutes", { all: { destinations: [chat("all")] }, pay: override("pay", { name: "own", suspend: true }) }],
])("pay is not named after %s has removed it from the receiver", async (_, notifications) => {
  await using it = await start(notifications);
  await silence(it, "c2");
  expect(named(it, "all")).toEqual(["cart"]);
});

test("a default without a filter reports a cluster whose apps are all muted or moved, and names no app", async () => {
  await using it = await start({ all: { destinations: [chat("all")] }, pay: override("pay", chat("two")) });
  it.fleet.annotateGitRepo("cart", { "signalman.dev/suspend": "true" });
  await silence(it, "c2");
  expect([named(it, "all"), named(it, "two")]).toEqual([[""], ["pay"]]);
});

test("an override with the default's address causes no second message", async () => {
  await using it = await start({ all: { destinations: [chat("all")] }, pay: override("pay", { name: "own", order: "every" }) });
  await silence(it, "c2");
  expect(named(it, "all")).toEqual(["cart pay"]);
});

test.each([
  [["AppFailed", "ClusterOffline"], []],
  [["ClusterOffline"], [""]],
])("an override that lists %j gets %j for another team's cluster", async (events, expected) => {
  const all = { destinations: [chat("all", { events: ["AppFailed"] })] };
  await using it = await start({ all, cart: override("cart", chat("one", { events })) });
  await silence(it, "c4");
  await silence(it, "c2");
  expect(named(it, "one")).toEqual([...expected, "cart"]);
});

test.each([
  [{}, []],
  [{ events: ["BundleFailed", "ClusterOffline"] }, ["cart"]],
])("an override of a destination without app events, with %j, gets %j", async (fields, expected) => {
  const all = { destinations: [chat("all", { events: ["BundleFailed", "ClusterOffline"] })] };
  await using it = await start({ all, cart: override("cart", { name: "own", webhook: { url: url("one") }, ...fields }) });
  await silence(it, "c2");
  expect([named(it, "all"), named(it, "one")]).toEqual([["pay"], expected]);
});

test("a suspended default with a selector also suspends an override that lists only cluster events", async () => {
  const all = { gitRepos: { names: ["cart"] }, suspend: true, destinations: [chat("all")] };
  await using it = await start({ all, cart: override("cart", chat("one", { events: ["ClusterOffline"] })) });
  await silence(it, "c2");
  expect([named(it, "all"), named(it, "one")]).toEqual([[], []]);
});

test("an override for a GitRepo that its default does not select gets that GitRepo's clusters", async () => {
  await using it = await start({ pay: override("pay", pager("two")) });
  await it.stage.notify("all", { gitRepos: { names: ["cart"] }, destinations: [pager("all")] }, "");
  await silence(it, "c4");
  expect([named(it, "all"), named(it, "two")]).toEqual([[], ["pay"]]);
});

const inProd = {
  targets: [{ name: "prod", match: { clusterSelector: { matchLabels: { stage: "prod" } } }, destinations: [pager("one")] }],
};

test.each([false, true])(
  "an offline cluster that leaves the pager's target has its alert resolved there (restart: %s)",
  async (restarts) => {
    await using it = await start({ all: inProd });
    await silence(it, "c2");
    it.fleet.setClusterLabels("c2", { stage: "dev" });
    await (restarts ? it.stage.restart(25 * 3_600_000) : it.minutes(5));
    expect(actions(it, "one")).toEqual(["trigger"]);
    it.setOnline(["c2"], true);
    await it.minutes(3);
    expect(actions(it, "one")).toEqual(["trigger", "resolve"]);
  },
);

test("a cluster that has left the pager's target does not keep the alert of the others open", async () => {
  await using it = await start({ all: inProd });
  it.setOnline(["c2", "c3"], false);
  await it.minutes(50);
  it.fleet.setClusterLabels("c2", { stage: "dev" });
  it.setOnline(["c3"], true);
  await it.minutes(3);
  expect(actions(it, "one")).toEqual(["trigger", "resolve"]);
});

test("an offline cluster pages once a label makes it production", async () => {
  await using it = await start({});
  await silence(it, "c1");
  expect(it.calls()).toEqual([]);
  it.fleet.setClusterLabels("c1", { stage: "prod" });
  await it.minutes(3);
  expect(it.calls()).toEqual(["open"]);
});

test("a cluster that returns and goes offline again while the pager is suspended pages again", async () => {
  await using it = await start({ all: inProd });
  await silence(it, "c2");
  await it.stage.notify("all", { ...inProd, suspend: true });
  it.setOnline(["c2"], true);
  await it.minutes(3);
  await silence(it, "c2");
  expect(actions(it, "one")).toEqual(["trigger"]);
  await it.stage.notify("all", inProd);
  expect(actions(it, "one")).toEqual(["trigger", "resolve", "trigger"]);
});
