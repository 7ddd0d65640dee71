import { expect, test } from "vitest";
import { askHistory } from "../../../../test/support/samples/ask-history.ts";
import { type SampleBundle, bundledHistory, platformHistory } from "../../../../test/support/samples/bundled-histories.ts";
import { sampleHistory } from "../../../../test/support/samples/rollout-history.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { buildGitRepoApps } from "./apps.ts";
import { buildBundleApps } from "./bundle-apps.ts";

const shown = (...histories: readonly RolloutHistory[]) =>
  buildBundleApps(buildGitRepoApps(histories)).map((app) => `${app.name} ${app.stages.map((it) => it.name).join()}`.trim());
const folders = (...names: readonly string[]) => names.map((folder) => ({ folder }));
const onOne = { clusters: [{ name: "one" }] };

test("an app is named by its release, or by its folder where two have one release", () => {
  const parts = [
    { folder: "a/db", releaseName: "postgres" },
    { folder: "b/db", releaseName: "postgres" },
    { folder: "c/app", releaseName: "wiki" },
  ];
  expect(shown(bundledHistory("house", parts))).toEqual(["a-db", "b-db", "wiki"]);
});

test("bundles join if either name agrees, also where Fleet has cut one", () => {
  const of = (name: string, more: readonly SampleBundle[]) =>
    bundledHistory(name, [{ folder: `north/${name}/weather-station-metrics-exporter` }, ...more], { paths: [`north/${name}`] });
  const heron = of("heron", [
    { folder: "north/heron/edge", releaseName: "gateway" },
    { folder: "north/heron/sso", releaseName: "login-a" },
  ]);
  const kingfisher = of("kingfisher", [
    { folder: "north/kingfisher/proxy", releaseName: "gateway" },
    { folder: "north/kingfisher/sso", releaseName: "login-b" },
  ]);
  expect(kingfisher.bundles?.[0]?.bundle.name).toMatch(/^.{46,47}-[0-9a-f]{5}$/);
  expect(shown(heron, kingfisher)).toEqual(
    ["gateway", "login", "weather-station-metrics-exporter"].map((it) => `${it} heron,kingfisher`),
  );
});

test.each<[string, Partial<RolloutHistory>]>([
  ["on the same cluster", onOne],
  ["of another repository", { repo: "https://github.com/acme/other" }],
  ["of a tenant without a grant", { namespace: "team-a" }],
])("the same folders %s are not stages", (_name, changes) => {
  expect(
    shown(bundledHistory("red", folders("a", "b"), onOne), bundledHistory("blue", folders("a", "b"), changes)).sort(),
  ).toEqual(["a", "a", "b", "b"]);
});

test("folders such as crds are parts of their own app", () => {
  const of = (name: string) => bundledHistory(name, folders(`${name}/app`, `${name}/crds`), { paths: [name] });
  expect(shown(of("logs"), of("mail"))).toEqual(["logs-app", "logs-crds", "mail-app", "mail-crds"]);
});

test("a GitRepo that a label calls an app stays one", () => {
  expect(shown(bundledHistory("house", folders("a", "b"), { labels: { app: "shop" } }))).toEqual(["shop"]);
});

test("a problem that only Fleet's counts show is reported, but is not the state of any bundle", () => {
  const fleet = { ready: 2, total: 3, isReadyOn: new Map() };
  const present = { counts: new Map([["fleet-default/platform", fleet]]), stoppedWriters: [] };
  const text = askHistory("status", [platformHistory], { present }).text();
  expect([text.match(/deployed/g)?.length, text.match(/At least one bundle of platform is not ready/g)?.length]).toEqual([3, 1]);
});

test("bundles that are too many to keep are counted", () => {
  expect(askHistory("status", [sampleHistory({ bundleCount: 4_000 })]).text()).toContain("too many bundles to list (4000)");
});
