import { expect, test } from "vitest";
import { buildViewForAddress } from "../../../src/commands/board/build-view.ts";
import type { CommandOutput } from "../../../src/commands/terminal/view.ts";
import { buildGitRepoApps } from "../../../src/core/history/queries/apps.ts";
import { emptyLiveStatus } from "../../../src/core/history/queries/live-status.ts";
import { columnsOf } from "../../support/samples/ask-history.ts";
import { bundles, startEstate, withoutBundle } from "./estate.ts";

const table = (answer: CommandOutput) => columnsOf(answer, "APP", "STAGE", "VERSION", "STATE", "TITLE");

test("one GitRepo: each folder is an app with its own version, last change and history", async () => {
  const files = bundles({ "apps/wiki": "acme/wiki:1", "apps/media/radio": "acme/tuner:1", deploy: "acme/book:1" });
  await using it = await startEstate({
    files,
    gitRepos: [
      { name: "house", paths: ["apps"] },
      { name: "guestbook", paths: ["deploy"] },
    ],
  });
  await it.merge("Spring release", bundles({ "apps/wiki": "acme/wiki:2" }));
  const between = new Date(it.now()).toISOString();
  await it.merge("Cook", bundles({ "apps/recipes": "acme/recipes:1" }));
  expect(table(it.status())).toEqual([
    "guestbook | book:1 | deployed | Begin",
    "media-radio | tuner:1 | deployed | Begin",
    "recipes | recipes:1 | deployed | #2 Cook",
    "wiki | wiki:2 | deployed | #1 Spring release",
  ]);
  for (const name of ["radio", "Media_Radio", "house-apps-media-radio"])
    expect(columnsOf(it.status({ name }), "APP")).toEqual(["media-radio"]);
  expect(columnsOf(it.history({ name: "wiki" }), "VERSION", "TITLE")).toEqual(["wiki:2 | Spring release", "wiki:1 | Begin"]);
  expect(columnsOf(it.history({ name: "house", at: between }), "APP", "VERSION")).toEqual([
    "media-radio | tuner:1",
    "recipes | -",
    "wiki | wiki:2",
  ]);
  expect(it.status({ name: "wiki" }).json()).toMatchObject({
    apps: [
      { name: "house", stages: [{ gitRepo: "house", bundleCount: 3, bundles: [{ app: "wiki", bundle: "house-apps-wiki" }] }] },
    ],
  });
  const known = { apps: buildGitRepoApps(it.stage.histories.all), present: emptyLiveStatus, now: it.now() };
  expect(buildViewForAddress({ find: "wiki" }, known)).toMatchObject({
    apps: [{ name: "wiki", stages: [{ bundle: "house-apps-wiki" }] }],
  });
  const app = "fleet-default/house";
  const names = [{ app }, { app, bundle: "house-apps-wiki" }, { app: "fleet-default/wiki" }].map((address) =>
    buildViewForAddress(address, known),
  );
  expect(names).toMatchObject([{ name: "house" }, { name: "wiki" }, { name: "wiki" }]);
});

const stageFolders = bundles({
  "envs/dev/tickets": "acme/site:4",
  "envs/dev/archive": "acme/site:4",
  "envs/prod/tickets": "acme/site:4",
  "envs/prod/archive": "acme/site:4",
});

test.each([
  ["GitRepos", ["dev", "prod"].map((it) => ({ name: `museum-${it}`, paths: [`envs/${it}`] }))],
  ["folders", [{ name: "museum", paths: ["envs"] }]],
])("a folder for each stage: bundles join as the stages dev and prod, by their %s", async (_, gitRepos) => {
  await using it = await startEstate({ files: stageFolders, gitRepos });
  await it.merge("Theme", bundles({ "envs/dev/tickets": "acme/site:5", "envs/dev/archive": "acme/site:5" }));
  await it.merge("Promote", bundles({ "envs/prod/archive": "acme/site:5" }));
  expect(table(it.status())).toEqual([
    `archive | dev | site:5 | deployed | #1 Theme`,
    `archive | prod | site:5 | deployed | #2 Promote`,
    `tickets | dev | site:5 | deployed | #1 Theme`,
    `tickets | prod | site:4 | deployed | Begin`,
  ]);
  expect(it.status({ name: "museum" }).text()).toContain(`tickets: prod is 1 version behind dev:\n  site:5`);
});

test("a folder for each cluster: bundles join, also with a GitRepo that has only that one", async () => {
  const files = bundles({
    "north/heron/gateway": "acme/gate:30",
    "north/heron/login": "acme/login:1",
    "south/osprey/gateway": "acme/gate:30",
  });
  const gitRepos = [
    { name: "heron", paths: ["north/heron/*"], cluster: "c1" },
    { name: "osprey", paths: ["south/osprey/*"], cluster: "c2", branch: "production" },
  ];
  await using it = await startEstate({ files, gitRepos });
  await it.merge("Spring", bundles({ "north/heron/gateway": "acme/gate:31", "south/osprey/gateway": "acme/gate:31" }));
  expect(table(it.status({ name: "gateway" }))).toEqual([
    "gateway | c1 | gate:31 | deployed | #1 Spring",
    "gateway | c2 | gate:30 | deployed | Begin",
  ]);
  expect(columnsOf(it.status({ cluster: "c1" }), "APP")).toEqual(["gateway", "login"]);
});

test("a GitRepo's only bundle keeps its history when others are added, and a removed one is shown as removed", async () => {
  await using it = await startEstate({ files: bundles({ "apps/wiki": "acme/wiki:1" }) });
  await it.merge("Two", bundles({ "apps/wiki": "acme/wiki:2" }));
  await it.merge("More", bundles({ "apps/mail": "acme/mail:1", "apps/logs": "acme/logs:1" }));
  await it.merge("Less", withoutBundle("apps/logs"));
  expect(table(it.status())).toEqual([
    "mail | mail:1 | deployed | #2 More",
    "wiki | wiki:2 | deployed | #1 Two",
    "logs | - | removed",
  ]);
  expect(it.comment(3)).toContain("removes `logs`");
  expect(columnsOf(it.status({ pullRequest: 3 }), "APP", "STATE")).toEqual(["logs | removed"]);
});

test.each([{}, { "apps/other": "acme/other:1" }])(
  "different content under the same commit is a new entry, next to %j",
  async (others) => {
    await using it = await startEstate({
      files: bundles({ "apps/cache": "acme/cache:1.0", ...others }),
    });
    const entries = () => columnsOf(it.history({ name: "cache" }), "STARTED", "VERSION");
    const before = entries();
    it.stage.fleet.forceSync("house");
    await it.stage.rest();
    expect(entries()).toEqual(before);
    await it.publish(bundles({ "apps/cache": "acme/cache:1.1" }));
    it.stage.fleet.forceSync("house");
    await it.stage.rest();
    expect(entries()).toEqual([expect.stringContaining("cache:1.1"), ...before]);
  },
);

test("a rollback applies only to the bundles that it changes", async () => {
  await using it = await startEstate({ files: bundles({ "apps/wiki": "acme/wiki:1", "apps/mail": "acme/mail:1" }) });
  const { sha } = await it.merge("Wiki", bundles({ "apps/wiki": "acme/wiki:2" }));
  await it.merge("Mail", bundles({ "apps/mail": "acme/mail:2" }));
  it.stage.fleet.setRevision("house", sha);
  await it.stage.rest();
  expect([1, 2].flatMap((pullRequest) => columnsOf(it.status({ pullRequest }), "APP", "STATE"))).toEqual([
    "wiki | deployed",
    "mail | rolled back",
  ]);
  expect(columnsOf(it.status(), "APP", "VERSION")).toEqual(["mail | mail:1", "wiki | wiki:2"]);
});

test("the board collapses a configuration-only bundle until it gets a workload", async () => {
  const settings = { "apps/rules/fleet.yaml": "# Empty\n", "apps/rules/a.yaml": "apiVersion: v1\nkind: ConfigMap\n" };
  await using it = await startEstate({ files: { ...bundles({ "apps/wiki": "acme/wiki" }), ...settings } });
  const folded = () => {
    const view = buildViewForAddress(
      {},
      { apps: buildGitRepoApps(it.stage.histories.all), present: emptyLiveStatus, now: it.now() },
    );
    return view.kind === "board" && view.apps.filter((app) => app.isFolded).map((app) => app.name);
  };
  expect(folded()).toEqual(["rules"]);
  await it.merge("Enforce", bundles({ "apps/rules": "acme/rules" }));
  expect(folded()).toEqual([]);
});
