import { expect, test } from "vitest";
import { buildViewForAddress } from "../../../src/commands/board/build-view.ts";
import { buildGitRepoApps } from "../../../src/core/history/queries/apps.ts";
import { emptyLiveStatus } from "../../../src/core/history/queries/live-status.ts";
import { failsMs } from "../apps/on-call.ts";
import { bundles, withoutBundle } from "../bundles/estate.ts";
import { columnsOf } from "../../support/samples/ask-history.ts";
import { chart, deploysMs, startWorld, tags } from "./world.ts";

// Production has several clusters. Its name appears without a cluster list only if a change is on all of the app's clusters
// there.

const three = ["harbour", "mole", "quay"];
const onEach = (sites: readonly string[], value: string) => Object.fromEntries(sites.map((it) => [it, value]));

function inFolders(app: string, bySite: Readonly<Record<string, string>>) {
  return bundles(Object.fromEntries(Object.entries(bySite).map(([site, tag]) => [`sites/${site}/${app}`, `acme/${app}:${tag}`])));
}

/** wiki and radio have a GitRepo for each cluster. mail has one GitRepo, with values for each cluster. */
async function startSites({ sites = three, labels = {} } = {}) {
  const first = onEach(sites, "1.0");
  const it = await startWorld({
    files: { ...inFolders("wiki", first), ...inFolders("radio", first), ...chart("mail", first) },
    stages: { c1: "dev", c2: "dev", ...onEach(sites, "prod") },
    gitRepos: [
      ...sites.map((name) => ({ name, cluster: name, paths: [`sites/${name}`], labels })),
      { name: "mail", paths: ["apps/mail"], labels },
    ],
  });
  for (const ring of sites) it.stage.fleet.setClusterLabels(ring, { stage: "prod", ring });
  await it.pass(deploysMs);
  it.headlines();
  return it;
}

test.each([
  ["clusters", {}],
  ["GitRepos", { "signalman.dev/stage": "prod" }],
])("a change of one cluster names it in both layouts, if the %s give the stage", async (_, labels) => {
  await using it = await startSites({ labels });
  await it.merge("Try mail", tags("mail", { mole: "1.1" }), deploysMs);
  await it.merge("Try wiki", inFolders("wiki", { mole: "1.1" }), deploysMs);
  await it.stage.restart();
  await it.pass(deploysMs);
  const [mail, wiki] = ["mail 1.1 (set in values)", "wiki 1.1"].map((app) => `${app} is deployed to prod (mole)`);
  expect(await it.toldTo(1)).toEqual([`✅ ${mail}`, `success: ${mail}`]);
  expect(await it.toldTo(2)).toEqual([`✅ ${wiki}`, `success: ${wiki}`]);
  expect(it.headlines()).toEqual([
    "✅ mail 1.0 → 1.1 (set in values) is deployed to prod (mole)",
    "✅ wiki 1.0 → 1.1 is deployed to prod (mole)",
  ]);
  for (const pullRequest of [1, 2])
    expect(columnsOf(it.status({ pullRequest }), "STAGE", "STATE").filter((row) => row.endsWith("| deployed"))).toEqual([
      "prod (mole) | deployed",
    ]);
  const known = { apps: buildGitRepoApps(it.stage.histories.all), present: emptyLiveStatus, now: it.now() };
  const page = buildViewForAddress({ app: "fleet-default/mail", commit: it.merges[0]!.sha }, known);
  expect(JSON.stringify(page)).toContain('"stages":["prod (mole)"]');
});

test("history names the part of a stage that a rollout has changed", async () => {
  await using it = await startSites();
  await it.merge("Try mail", tags("mail", { mole: "1.1" }), deploysMs);
  expect(columnsOf(it.history({ name: "mail", view: { width: 200 } }), "STAGE", "CHANGES")).toContain("prod (mole) | #1");
});

test("a comment adds up the clusters of its GitRepos, and counts those that are too many to name", async () => {
  const sites = [...three, "pier", "wharf"];
  await using it = await startSites({ sites });
  const expected = { 2: "prod (harbour, mole)", 4: "prod (4 of 5 clusters)", 5: "prod" };
  for (const [count, places] of Object.entries(expected)) {
    const next = onEach(sites.slice(0, Number(count)), `1.${count}`);
    const { number } = await it.merge("Raise", { ...inFolders("wiki", next), ...tags("mail", next) }, deploysMs);
    expect((await it.toldTo(number))[0]?.split(" are deployed to ")[1]).toBe(places);
  }
});

test("apps that were changed on different clusters each list their own clusters", async () => {
  await using it = await startSites();
  await it.merge("Raise", { ...inFolders("wiki", { mole: "1.1" }), ...inFolders("radio", onEach(three, "1.1")) }, deploysMs);
  expect((await it.toldTo(1))[0]).toBe("✅ radio 1.1 in prod and wiki 1.1 in prod (mole) are deployed");
});

test("a success does not cover the clusters on which the commit fails", async () => {
  await using it = await startSites();
  await it.merge("Raise", inFolders("radio", { harbour: "1.1", mole: "1.l", quay: "1.l" }), failsMs);
  expect(it.headlines().filter((line) => line.startsWith("✅"))).toEqual(["✅ radio 1.0 → 1.1 is deployed to prod (harbour)"]);
  expect(await it.toldTo(1)).toEqual([
    "❌ radio 1.l failed on mole and quay",
    expect.stringContaining("success: radio 1.1 is deployed to prod (harbour)"),
  ]);
  await it.merge("Mend one", inFolders("radio", { mole: "1.0" }), deploysMs);
  expect(it.headlines()).toEqual([expect.stringMatching(/^✅ radio .* prod \(mole\)/)]);
});

test("two pull requests for two clusters in one rollout each get their own verdict", async () => {
  await using it = await startSites();
  await it.merge("Good", tags("mail", { mole: "1.1" }), 0);
  await it.merge("Bad", tags("mail", { quay: "1.l" }), failsMs);
  expect((await it.toldTo(1))[0]).toMatch(/^✅ mail .*is deployed to prod \(mole\)/);
  expect((await it.toldTo(2))[0]).toMatch(/^❌ mail .*failed in prod$/);
  expect(it.chat()).toEqual(["❌ mail failed in prod · Bad by author2 <@U2>"]);
});

test("an app that leaves one cluster has not left the stage", async () => {
  await using it = await startSites();
  await it.merge("Drop", withoutBundle("sites/mole/wiki"), deploysMs);
  expect([...it.headlines(), ...(await it.toldTo(1))]).toEqual(
    Array(3).fill(expect.stringMatching(/wiki .* from prod \(mole\)$/)),
  );
});

test("a new app names its clusters, because others may follow. After that, its only cluster is its whole stage", async () => {
  await using it = await startSites();
  await it.merge("Add", inFolders("kiosk", { mole: "1.0" }), deploysMs);
  await it.merge("Raise", inFolders("kiosk", { mole: "1.1" }), deploysMs);
  expect(it.headlines()).toEqual(["✅ kiosk 1.0 is deployed to prod (mole)", "✅ kiosk 1.0 → 1.1 is deployed to prod"]);
  expect((await it.toldTo(1))[1]).toBe("success: kiosk 1.0 is deployed to prod (mole)");
  await it.merge("Add to all", inFolders("till", onEach(three, "1.0")), deploysMs);
  expect((await it.toldTo(3))[0]).toBe("✅ till 1.0 is deployed to prod");
});

test("the clusters of a tenant do not count, although its GitRepo reads the same repository", async () => {
  await using it = await startSites({ sites: ["mole"] });
  it.stage.fleet.addCluster({ name: "hut", namespace: "tenant", labels: { stage: "prod" } });
  it.stage.fleet.addGitRepo({ name: "hut", namespace: "tenant", repo: it.host.url, branch: "main", paths: ["sites/mole"] });
  await it.pass(deploysMs);
  await it.merge("Raise", inFolders("wiki", { mole: "1.1" }), deploysMs);
  expect(it.headlines()).toEqual(["✅ wiki 1.0 → 1.1 is deployed to prod"]);
});

test("an app that leaves its clusters one after the other has left the stage", async () => {
  await using it = await startSites();
  it.stage.fleet.changeGitRepo("quay", { pollingIntervalMs: 2 * deploysMs });
  await it.pass(30_000);
  const files = Object.keys(inFolders("wiki", onEach(three, "")));
  await it.merge("Drop", Object.fromEntries(files.map((path) => [path, null])), failsMs);
  expect(await it.toldTo(1)).toEqual(["✅ wiki is removed from prod", expect.stringContaining("from prod (mole)")]);
});

test("a long list shows an app once, although its clusters got different versions", async () => {
  await using it = await startSites();
  const others = ["cart", "kiosk", "till", "zoo"].map((app) => inFolders(app, onEach(three, "1.0")));
  await it.merge("Add", Object.assign(inFolders("atlas", { harbour: "1.0", mole: "1.0", quay: "2.0" }), ...others), deploysMs);
  expect((await it.toldTo(1))[0]).toBe("✅ atlas, cart 1.0, kiosk 1.0 and 2 more are deployed to prod");
});
