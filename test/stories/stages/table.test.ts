import { describe, expect, test } from "vitest";
import { buildViewForAddress } from "../../../src/commands/board/build-view.ts";
import { buildGitRepoApps } from "../../../src/core/history/queries/apps.ts";
import { emptyLiveStatus } from "../../../src/core/history/queries/live-status.ts";
import { apps, failsMs } from "../apps/on-call.ts";
import { bundles } from "../bundles/estate.ts";
import { type World, chart, deploysMs, startWorld, tags } from "./world.ts";

// The reports with the README's install and Slack, and without `targets`. c1 is dev, c3 is test, and c2 is prod.

const files = { ...apps("wiki"), ...chart("web", { dev: "1.0", test: "1.0", prod: "1.0" }) };

/** Each cell of an app's row on the board, as "prod failed 1.0". */
function board(it: World, app: string): readonly string[] {
  const view = buildViewForAddress(
    {},
    { apps: buildGitRepoApps(it.stage.histories.all), present: emptyLiveStatus, now: it.now() },
  );
  const stages = view.kind === "board" ? view.apps.find(({ name }) => name === app)?.stages : undefined;
  return (stages ?? []).map(({ name, state, ownVersion }) => `${name} ${state} ${ownVersion?.version}`);
}

test("a change that reaches three stages together is one message", async () => {
  await using it = await startWorld({ files });
  await it.merge("Wiki", bundles({ "apps/wiki": "acme/wiki:2" }), deploysMs);
  expect(it.headlines()).toEqual(["✅ wiki 1 → 2 is deployed to dev, test and prod"]);
  expect(await it.toldTo(1)).toEqual([
    "✅ wiki 2 is deployed to dev, test and prod",
    "success: wiki 2 is deployed to dev, test and prod",
  ]);
});

describe.each([
  ["labels", true, ["dev", "test", "prod"]],
  ["no labels", false, ["c1", "c3", "c2"]],
])("with %s", (_, hasLabels, places) => {
  test("each step of a promotion names only where it deploys", async () => {
    await using it = await startWorld({ files, hasLabels });
    for (const [index, stage] of ["dev", "test", "prod"].entries()) {
      const { number } = await it.merge(stage, tags("web", { [stage]: "1.1" }), deploysMs);
      const end = `1.1 (set in values) is deployed to ${places[index]}`;
      expect([...(await it.toldTo(number)), ...it.headlines()]).toEqual([
        `✅ web ${end}`,
        `success: web ${end}`,
        `✅ web 1.0 → ${end}`,
      ]);
    }
  });

  test("a change of dev's values is deployed while the app fails in production, and is not blamed", async () => {
    await using it = await startWorld({ files, hasLabels });
    await it.merge("Wrong", tags("web", { prod: "1.l" }), failsMs);
    it.headlines();
    it.newPosts("/pagerduty");
    await it.merge("Dev", tags("web", { dev: "1.1" }), failsMs);
    await it.merge("Wiki", bundles({ "apps/wiki": "acme/wiki:2" }), failsMs);
    for (const text of await it.toldTo(2))
      expect(text).toMatch(new RegExp(`^(?:✅|success:) web .*is deployed to ${places[0]}$`));
    expect([it.headlines().filter((text) => !text.startsWith("✅")), it.newPosts("/pagerduty")]).toEqual([[], []]);
  });

  test("a fix that also fails is not blamed, even if a change of dev follows immediately", async () => {
    await using it = await startWorld({ files, hasLabels });
    await it.merge("Wrong", tags("web", { prod: "1.l" }), failsMs);
    it.headlines();
    await it.merge("Still wrong", tags("web", { prod: "2.l" }), 40_000);
    await it.merge("Dev", tags("web", { dev: "1.1" }), failsMs);
    expect(await it.toldTo(2)).toEqual([
      expect.stringContaining("before this commit"),
      expect.stringContaining("before this commit"),
    ]);
    // Without labels, a tag that only some clusters have is unknown, so nothing shows that the version differs.
    const update = "❌ web 1.0 → 2.l (set in values) is still failing in prod";
    expect(it.chat().filter((text) => text.startsWith("❌"))).toEqual(hasLabels ? [update] : []);
  });
});

test("many clusters without labels are counted", async () => {
  const more = Object.fromEntries([3, 4, 5, 6, 7].map((it) => [`c${it}`, "prod"]));
  await using it = await startWorld({ files, hasLabels: false, stages: { c1: "dev", c2: "prod", ...more } });
  await it.merge("Prod", tags("web", { prod: "1.1" }), deploysMs);
  expect([...(await it.toldTo(1)), ...it.headlines()]).toEqual([
    "✅ web 1.1 (set in values) is deployed to 6 clusters",
    "success: web 1.1 (set in values) deployed to 6/6 clusters",
    "✅ web 1.0 → 1.1 (set in values) is deployed to 6 clusters",
  ]);
});

test("status and the board show each stage with its version, and what it is missing", async () => {
  await using it = await startWorld({ files });
  await it.merge("All", tags("web", { dev: "1.1", test: "1.1", prod: "1.1" }), deploysMs);
  await it.merge("Dev", tags("web", { dev: "1.2" }), deploysMs);
  expect(it.table("web", "STAGE", "VERSION", "TITLE")).toEqual([
    "dev | 1.2 (set in values) | #2 Dev",
    "test | 1.1 (set in values) | #1 All",
    "prod | 1.1 (set in values) | #1 All",
  ]);
  expect(it.status({ name: "web" }).text()).toContain("test is 1 version behind dev:\n  web:1.2 (set in values) (test has 1.1)");
  expect(board(it, "web")).toEqual(["dev deployed 1.2", "test deployed 1.1", "prod deployed 1.1"]);
});

test("every output reports a failure on production's clusters as in prod", async () => {
  await using it = await startWorld({ files });
  await it.merge("All", tags("web", { dev: "1.1", test: "1.1", prod: "1.l" }), failsMs);
  const page = it.newPosts("/pagerduty").map((post) => (post["payload"] as { summary: string }).summary);
  const failures = [...(await it.toldTo(1)), ...it.headlines().filter((text) => text.startsWith("❌")), ...page];
  expect(failures).toEqual(
    Array.from({ length: 4 }, () => expect.stringMatching(/1\.l \(set in values\) failed in prod(?::|$)/)),
  );
  expect(it.series()).toEqual(["web prod true down"]);
  expect(it.table("web", "STAGE", "STATE").map((row) => row.replace(/ \w{7}$/, ""))).toEqual([
    "dev | deployed",
    "test | deployed",
    "prod | failed",
  ]);
  expect(board(it, "web").map((cell) => cell.replace(/ \S+$/, ""))).toEqual(["dev deployed", "test deployed", "prod failed"]);
});

test("the status of a change that fails in prod lists no cluster of a dev that was already unhealthy", async () => {
  await using it = await startWorld({ files });
  it.setHealthy("web", "c1", false);
  await it.pass();
  await it.merge("Wrong", tags("web", { prod: "1.l" }), failsMs);
  expect((await it.toldTo(1))[1]).toMatch(/^failure: web 1\.l \(set in values\) failed in prod: c2: not ready/);
});

test("a failed Job blocks every stage", async () => {
  await using it = await startWorld({ files });
  await it.merge("Typo", { "apps/web/fleet.yaml": "a: [\n" }, failsMs);
  expect(it.headlines()).toEqual(["❌ Deployments of web are blocked in dev, test and prod"]);
  expect(it.series()).toEqual(["house dev false blocked", "house prod true blocked", "house test false blocked"]);
});

test("a change whose app a later change removes still names its stages", async () => {
  await using it = await startWorld({ files });
  await it.merge("Odd", { "apps/wiki/odd.yaml": "kind: Nothing\n" }, failsMs);
  await it.merge("Drop", { "apps/wiki/fleet.yaml": null, "apps/wiki/main.yaml": null, "apps/wiki/odd.yaml": null }, failsMs);
  expect((await it.toldTo(1))[0]).toContain(" in dev, test and prod");
  expect((await it.toldTo(2))[0]).toBe("✅ wiki is removed from dev, test and prod");
});

test("an event about several apps lists the affected stages of each app", async () => {
  await using it = await startWorld({ files: { ...files, ...chart("pay", { prod: "1.0" }) }, logsApps: true, isSilent: false });
  await it.merge("Both", { ...tags("web", { dev: "1.1" }), ...tags("pay", { prod: "1.1" }) }, deploysMs);
  const events = it.stage.webhooks.map((body) => JSON.parse(body) as { type: string; data: object });
  expect(events.findLast(({ type }) => type === "AppDeployed")?.data).toMatchObject({
    stages: ["dev", "prod"],
    apps: [
      { name: "pay", stages: ["prod"] },
      { name: "web", stages: ["dev"] },
    ],
  });
});

test("the link of a status, which names no stage, leads to the stage that the commit has changed", async () => {
  await using it = await startWorld({ files });
  const { sha } = await it.merge("Test", tags("web", { test: "1.1" }), deploysMs);
  const known = { apps: buildGitRepoApps(it.stage.histories.all), present: emptyLiveStatus, now: it.now() };
  const view = buildViewForAddress({ app: "fleet-default/house", commit: sha }, known);
  expect(view).toEqual(buildViewForAddress({ app: "fleet-default/house", commit: sha, target: "test" }, known));
  expect(view.kind).toBe("rollout");
});
