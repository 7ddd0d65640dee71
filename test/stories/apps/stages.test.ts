import { expect, test } from "vitest";
import { listFailedApps } from "../../../src/core/app/health.ts";
import { timingDefaults } from "../../../src/core/notification/resolving/defaults.ts";
import { evaluateRollout } from "../../../src/core/verdict/evaluate.ts";
import { bundles } from "../bundles/estate.ts";
import { columnsOf } from "../../support/samples/ask-history.ts";
import { deploysMs, startStory } from "./agreement-story.ts";
import { apps } from "./on-call.ts";

const files = bundles({ one: "acme/shop:1", other: "acme/shop:1" });

test("every event of a labelled stage passes its filter, also those after the GitRepo's deletion and a restart", async () => {
  const gitRepos = ["dev", "prod"].map((stage, index) => ({
    name: ["blue", "green"][index]!,
    paths: [["one", "other"][index]!],
    labels: { "signalman.dev/stage": stage },
  }));
  await using it = await startStory({ files, gitRepos });
  const events = [
    "GitRepoReady",
    "GitRepoDegraded",
    "GitRepoRemoved",
    "BundleFailed",
    "BundleRemoved",
    "AppFailed",
    "AppRemoved",
  ];
  const webhook = { url: "https://receiver.example.com/prod" };
  await it.stage.notify("prod", { destinations: [{ name: "prod", events, when: 'stage == "prod"', webhook }] });
  await it.merge("Two", bundles({ one: "acme/shop:2", other: "acme/shop:2" }), deploysMs);
  for (const { name, paths } of gitRepos) it.stage.fleet.setHealthy({ gitRepo: name, path: paths[0]!, cluster: "c1" }, false);
  await it.pass();
  await it.stage.restart();
  for (const { name } of gitRepos) it.stage.fleet.removeGitRepo(name);
  await it.pass();
  const got = it.newPosts("/prod") as { type: string; data: { stage: string; gitRepo: { name: string } } }[];
  expect(new Set(got.map(({ data }) => `${data.gitRepo.name} ${data.stage}`))).toEqual(new Set(["green prod"]));
  expect(new Set(got.map(({ type }) => type))).toEqual(new Set(events));
});

test("a change of two stages in one GitRepo is one message, and a pager for prod gets its own", async () => {
  const both = (image: string) => bundles({ "envs/dev/shop": image, "envs/prod/shop": image });
  await using it = await startStory(
    { files: both("acme/shop:1"), gitRepos: [{ name: "museum", paths: ["envs"] }] },
    'stage == "prod"',
  );
  await it.merge("Two", both("acme/shop:2"), deploysMs);
  expect(it.chat().map((text) => text.split(" · ")[0])).toEqual(["✅ shop 1 → 2 is deployed to dev and prod"]);
  await it.merge("Typo", both("acme/shop:3.l"));
  await it.pass();
  expect(it.alerts.map(({ key }) => key)).toEqual(["fleet/fleet-default/museum//museum-envs-prod-shop"]);
});

test("a cluster that runs the folders of two stages counts once in the message about both", async () => {
  const both = (image: string) => bundles({ "envs/dev/shop": image, "envs/prod/shop": image });
  await using it = await startStory({ files: both("acme/shop:1"), gitRepos: [{ name: "museum", paths: ["envs"] }] });
  const body = '{"text": "{{rollout.clusters.ready}}/{{rollout.clusters.total}}"}';
  const webhook = { preset: "slack", url: "https://receiver.example.com/counts", body };
  await it.stage.notify("counts", { destinations: [{ name: "counts", webhook }] });
  await it.merge("Two", both("acme/shop:2"), deploysMs);
  expect(it.chat("/counts")).toEqual(["2/2"]);
});

test("a new sibling GitRepo renames an app on the board without a commit, and its open alert is still resolved", async () => {
  await using it = await startStory({ files, gitRepos: [{ name: "shop-dev", paths: ["one"], cluster: "c1" }] });
  const place = { gitRepo: "shop-dev", path: "one", cluster: "c1" };
  it.stage.fleet.setHealthy(place, false);
  await it.pass();
  expect(columnsOf(it.status(), "APP", "STAGE")).toEqual(["shop-dev"]);
  it.stage.fleet.addGitRepo({ name: "shop-prod", repo: it.host.url, branch: "main", paths: ["other"] });
  await it.pass();
  expect(columnsOf(it.status(), "APP", "STAGE")).toEqual(["shop | dev", "shop | prod"]);
  it.stage.fleet.setHealthy(place, true);
  await it.pass();
  expect(it.alerts).toMatchObject([{ summary: expect.stringContaining("shop-dev (shop 1) is degraded"), isOpen: false }]);
});

test("an app's health distinguishes an edit from a missing resource and from Pods that are down", async () => {
  await using it = await startStory({ files: apps("cart", "pay", "wiki") });
  for (const name of ["cart", "pay"]) it.setWhole(name, "c1", false);
  it.stage.fleet.deleteWorkload({ gitRepo: "house", path: "apps/pay", cluster: "c1" });
  it.setHealthy("wiki", "c1", false);
  await it.pass();
  const { inventory, memories } = it.stage.state;
  const { uid } = inventory.gitRepo("fleet-default", "house")!;
  const { rollout } = evaluateRollout(
    { view: inventory.view(uid)!, memory: memories.get(uid)!, timing: timingDefaults, modified: "failure" },
    it.now(),
  );
  expect(listFailedApps(rollout).map(({ name, harm }) => `${name} ${harm}`)).toEqual([
    "house-apps-cart edited",
    "house-apps-pay down",
    "house-apps-wiki down",
  ]);
});
