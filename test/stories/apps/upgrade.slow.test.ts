import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import {
  failsMs,
  heal,
  type LeftBehind,
  playBlocks,
  playFailures,
  playSilences,
  type Post,
  reconnect,
  startWorld,
  unblock,
  type World,
} from "../../upgrade/open-alerts-world.ts";
import { endOutages, playOutages, running, series, statusRows, takeNews } from "../../upgrade/guessed-stages.ts";
import { shipped } from "./on-call.ts";
import { askHistory, columnsOf } from "../../support/samples/ask-history.ts";
import { sweptHistories } from "../../support/samples/swept-histories.ts";
import { isNight } from "../../night.ts";

// An upgrade while alerts are open. test/upgrade/write-open-alerts.ts wrote each file with the version that it is named after.

const folder = join(import.meta.dirname, "../../upgrade/stored/open-alerts");

/**
 * Runs the story without Signalman, and loads everything that the earlier version left behind into the world. The next restart is
 * the upgrade.
 */
async function prepareUpgrade(world: World, left: LeftBehind, play = playFailures): Promise<void> {
  const { stage, host } = world;
  const writes = [...left.writes];
  stage.kill();
  await play(world, left.notifications, async () => {
    while (writes[0] !== undefined && writes[0].atMs <= world.now()) {
      const { method, path, body } = writes.shift()!;
      const headers = { authorization: `token ${host.token}`, "content-type": "application/json" };
      const response = await fetch(`${host.apiUrl}${path}`, { method, headers, body: JSON.stringify(body) });
      expect(response.ok, `${method} ${path}: ${await response.text()}`).toBe(true);
    }
  });
  expect([host.git.head("main"), writes, world.posts], "the world in which the file was written").toEqual([left.head, [], []]);
  world.writes.length = 0;
  await stage.store(left.deliveries);
  for (const object of Object.values(left.histories)) stage.histories.restore(object);
}

/** Each page as "trigger /pagerduty KEY". */
function pagesOf(posts: readonly Post[]): readonly string[] {
  return posts.flatMap(({ path, body }) =>
    "dedup_key" in body ? `${String(body["event_action"])} ${path} ${String(body["dedup_key"])}` : [],
  );
}

function openAlerts(posts: readonly Post[]): readonly string[] {
  const last = new Map(pagesOf(posts).map((it) => [it.replace(/^\w+ /, ""), it]));
  return [...last].flatMap(([alert, page]) => (page.startsWith("trigger") ? alert : [])).toSorted();
}

/** The files of the releases. Those that main wrote after 0.4.0, between two releases, are used only in the nightly run. */
function playedFilesIn(path: string): readonly string[] {
  return readdirSync(path).filter((it) => isNight || !/^0\.4\.0-[0-9a-f]{7}/.test(it));
}

describe.each(playedFilesIn(folder))("an upgrade from %s", (file) => {
  const left = JSON.parse(readFileSync(join(folder, file), "utf8")) as LeftBehind;
  const open = openAlerts(left.pages);

  test("begins with open alerts of each kind, and with failures on the git host", () => {
    const kinds = [/^\/checker .*canary-checker$/, /^\/pagerduty .*canary-checker$/, /cart$/, /\/shop-dev\//, /\/shop-prod\//];
    for (const kind of [...kinds, /disks(@prod)?\+/]) expect(open).toContainEqual(expect.stringMatching(kind));
    // The app of this stage has an alert of its own, or shares that of disks.
    expect(JSON.stringify(left.pages)).toMatch(/-overlays-harbour"|(?:no longer healthy|degraded) in prod and harbour/);
    const written = JSON.stringify(left.writes);
    for (const text of ['"state":"failure"', "### ❌"]) expect(written).toContain(text);
  });

  test("sends nothing, and each alert is resolved under its key when its apps are healthy", async () => {
    await using world = await startWorld();
    await prepareUpgrade(world, left);
    const beginnings = () => world.stage.histories.all.map((it) => it.knownSinceMs);
    const stored = beginnings();
    await world.stage.restart(4 * failsMs);
    // The second process reads the earlier records as the first process converted them.
    await world.stage.restart(failsMs);
    expect({ posts: world.posts, writes: world.writes }).toEqual({ posts: [], writes: [] });
    await heal(world);
    expect(pagesOf(world.posts).toSorted()).toEqual(open.map((it) => `resolve ${it}`));
    expect(beginnings(), "each history stays").toEqual(expect.arrayContaining(stored));
    const histories = sweptHistories(world.stage, world.now());
    expect(askHistory("history", histories, { name: "house" }).text()).toContain("Cart and shop 1.1");
    const states = columnsOf(askHistory("status", histories, { pullRequest: 1, name: "house" }), "STATE");
    expect(states).toContainEqual(expect.stringMatching(/^deployed(?:, later changed)?$/));
  });

  test("a switch from the copied recipes to presets repeats nothing, and each alert is resolved under its key", async () => {
    await using world = await startWorld();
    await prepareUpgrade(world, left);
    await world.stage.restart(failsMs);
    for (const name of ["slack", "pagerduty"]) await world.stage.notify(name, shipped(name));
    await world.stage.pass(failsMs);
    await world.stage.restart(failsMs);
    expect(world.posts).toEqual([]);
    await heal(world);
    expect(pagesOf(world.posts).toSorted()).toEqual(open.map((it) => `resolve ${it}`));
    expect(JSON.stringify(world.posts.filter((it) => it.path === "/slack"))).toContain("has recovered");
  });

  test("would page again if it could not read the Deliveries", async () => {
    await using world = await startWorld();
    await prepareUpgrade(world, { ...left, deliveries: [] });
    await world.stage.restart(failsMs);
    expect(pagesOf(world.posts)).toContainEqual(expect.stringMatching(/^trigger/));
  });
});

test.each(playedFilesIn(join(folder, "../blocked")))(
  "an upgrade from %s with blocked GitRepos sends nothing, and their alerts are resolved",
  async (file) => {
    const left = JSON.parse(readFileSync(join(folder, "../blocked", file), "utf8")) as LeftBehind;
    const open = openAlerts(left.pages);
    expect(open.map((it) => it.split("/").at(-3))).toEqual(["house", "shop-prod", "tools"]);
    await using world = await startWorld();
    await prepareUpgrade(world, left, playBlocks);
    await world.stage.restart(4 * failsMs);
    await world.stage.restart(failsMs);
    // The one exception corrects a wrong result: 0.3.0 marked the deployed change of scanner as failed because of the forced
    // sync.
    const { corrections = [], others = [] } = Object.groupBy(world.writes, (it) =>
      JSON.stringify(it.body).includes("scanner 1.1") ? "corrections" : "others",
    );
    expect({ posts: world.posts, others }).toEqual({ posts: [], others: [] });
    if (file === "0.3.0.jsonl") expect(JSON.stringify(corrections.at(-1))).toContain("✅ scanner 1.1 is deployed");
    else expect(corrections).toEqual([]);
    await unblock(world);
    expect(pagesOf(world.posts).toSorted()).toEqual(open.map((it) => `resolve ${it}`));
  },
);

test.each(playedFilesIn(folder).filter((it) => it.startsWith("0.5.0")))(
  "an upgrade from %s edits its comments and announcements when their failures are resolved, and adds none",
  async (file) => {
    await using world = await startWorld();
    await prepareUpgrade(world, JSON.parse(readFileSync(join(folder, file), "utf8")) as LeftBehind);
    await world.stage.restart(failsMs);
    const before = await world.host.comments(2);
    expect(before.at(-1)).toContain("@author2 ❌");
    await heal(world);
    const after = await world.host.comments(2);
    expect(after).toHaveLength(before.length);
    expect(after.at(-1)).toMatch(/^\*\*Now:\*\* ↪️ .*\s+Earlier: ❌ canary-checker/m);
  },
);

test.each(playedFilesIn(join(folder, "../silent-clusters")))(
  "an upgrade from %s with offline clusters sends nothing, and their alerts are resolved",
  async (file) => {
    const left = JSON.parse(readFileSync(join(folder, "../silent-clusters", file), "utf8")) as LeftBehind;
    const open = openAlerts(left.pages);
    expect(open.length).toBeGreaterThanOrEqual(3);
    for (const text of ["Clusters c1 and c2", "Cluster c3"]) expect(JSON.stringify(left.pages)).toContain(text);
    await using world = await startWorld();
    await prepareUpgrade(world, left, playSilences);
    await world.stage.restart(4 * failsMs);
    await world.stage.restart(failsMs);
    expect({ posts: world.posts, writes: world.writes }).toEqual({ posts: [], writes: [] });
    await reconnect(world);
    expect(pagesOf(world.posts).toSorted()).toEqual(open.map((it) => `resolve ${it}`));
  },
);

test("an upgrade from 0.4.0 that changes stages pages only for the outages that were suppressed", async () => {
  const left = JSON.parse(readFileSync(join(folder, "../guessed-stages/0.4.0.jsonl"), "utf8")) as LeftBehind;
  await using world = await startWorld();
  world.stage.exportsApps = true;
  await prepareUpgrade(world, left, playOutages);
  await world.stage.restart(4 * failsMs);
  await world.stage.restart(failsMs);
  const open = openAlerts([...left.pages, ...world.posts]);
  const silenced = [
    "ab-testing",
    "data-integration-pipes-importer",
    "gitops-dev-workbench-editor",
    "mirror-staging-copies-mirror",
  ];
  expect([takeNews(world), world.writes]).toEqual([silenced.map((it) => `trigger ${it}`), []]);
  const replaced = ["ab-testing", "editor", "importer", "mirror-staging"].map((it) => `${it} prod true`);
  const kept = ["cart", "gateway", "ledger", "mail", "news", "pay"].map((it) => `${it}  true`);
  expect(series(world)).toEqual([...replaced, ...kept, "broker integration false", "wiki dev false"].sort());
  expect(open).toHaveLength(replaced.length + kept.length);
  expect(["editor", "mirror-staging", "importer", "news", "ledger"].map((it) => statusRows(world, it))).toEqual([
    ["prod | down"],
    ["prod | down"],
    ["dev | deployed", "prod | down"],
    ["staging | down", "production | deployed"],
    ["uat | down", "(others) | deployed"],
  ]);
  await endOutages(world);
  expect(pagesOf(world.posts).toSorted()).toEqual(open.map((it) => `resolve ${it}`));
  expect(series(world)).toEqual([]);
  const contextsIn = (writes: LeftBehind["writes"]) => writes.flatMap((it) => (it.body as { context?: string }).context ?? []);
  world.writes.length = 0;
  await world.merge("Raise all again", running("1.2"));
  await world.stage.pass(120_000);
  expect(new Set(contextsIn(world.writes))).toEqual(new Set(contextsIn(left.writes)));
});
