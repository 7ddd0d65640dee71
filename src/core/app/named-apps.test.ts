import { expect, test } from "vitest";
import { sampleRollout } from "../../../test/support/samples/rollout.ts";
import { readBundleContent } from "../../kubernetes/versions/bundle-versions.ts";
import type { BundleRecord } from "../fleet/bundle-record.ts";
import type { Version } from "../fleet/version.ts";
import { formatAppWithVersion } from "../message/sentences/app-text.ts";
import { computeChangesSince } from "../message/changes.ts";
import { createAppResolver } from "./app-resolver.ts";
import { buildNamedApps } from "./named-apps.ts";
import { createChildVersionFilter } from "../verdict/bundles/parent-bundle.ts";
import type { TargetBundles } from "../verdict/rollout.ts";

/** `chart:1.0 shop:2` is a chart and an image. */
function factsOf(text: string) {
  const versions = text.split(" ").map((it): Version => {
    const [name = "", version = ""] = it.split(/:(.*)/);
    return { kind: name === "chart" ? "chart" : "image", name: `acme/${name}`, version };
  });
  return { name: "shop-app", revision: text, versions, chartVersion: versions.find((it) => it.kind === "chart")?.version };
}

test.each([
  ["redis:7 shop:1", "redis:8 shop:2", "shop 1 → 2"],
  ["redis:7 shop:1", "redis:8 shop:1", "shop (redis 7 → 8)"],
  ["redis:7 shop:1", "redis:7 shop:1", "shop 1"],
  ["frontend:1", "frontend:2", "shop (frontend 1 → 2)"],
  ["chart:1.0 redis:7", "chart:1.1 redis:7", "shop (chart 1.0 → 1.1)"],
  ["chart:0.1.0", "chart:0.1.0", "shop (chart 0.1.0)"],
  ["api:1 redis:7", "api:1 redis:7", "shop"],
  ["chart:2.29.0 exporter:1", "chart:2.30.0 exporter:1", "shop (chart 2.29.0 → 2.30.0)"],
  ["api:1", "api:1 redis:7", "shop"],
  ["shop:1", "shop:1 shop:2", "shop"],
  ["shop:1@sha256:aa", "shop:2@sha256:bb", "shop 1 → 2"],
  ["shop:1@sha256:aa", "shop:1@sha256:bb", "shop 1@sha256:aa → 1@sha256:bb"],
])("from %s to %s is %j", (before, after, text) => {
  const facts = factsOf(after);
  const changes = computeChangesSince(
    { bundles: [factsOf(before)], touched: [facts.name] },
    new Map([[facts.name, { facts, isOnTarget: true }]]),
  );
  const naming = { bundles: [facts.name], count: 1, changes, getVersions: () => facts.versions };
  const rollout = sampleRollout("a", "ready");
  expect(buildNamedApps({ rollout, apps: createAppResolver(rollout, {}), ...naming }).listed.map(formatAppWithVersion)).toEqual([
    text,
  ]);
});

/** The first line's apps if all these bundles of the GitRepo shop have changed. */
function namesOf(...records: readonly (Pick<BundleRecord, "name" | "below" | "releaseName"> & { cluster?: string })[]) {
  const bundles = records.map(({ cluster: key = "a", ...record }) => {
    const bundle = { record, facts: { name: record.name }, isOnTarget: true, clusters: () => [{ key }] };
    return [record.name, bundle] as const;
  });
  const targetBundles = { byName: new Map(bundles) } as unknown as TargetBundles;
  const naming = { bundles: records.map((it) => it.name), count: records.length, changes: undefined };
  const rollout = { ...sampleRollout("a", "ready"), targetBundles };
  const { listed, more } = buildNamedApps({ rollout, apps: createAppResolver(rollout, {}), ...naming, getVersions: () => [] });
  return [...listed.map((it) => it.name), ...(more ? [more] : [])].join();
}

test("parent folders do not push an app out of the first line, and a sibling folder with a longer name is not a child", () => {
  const parents = ["shop-a", "shop-a-b", "shop-a-b-c"].map((name) => ({ name, below: ["shop-a-b-c-radio"] }));
  expect(namesOf(...parents, { name: "shop-a-b-c-radio" })).toBe("a-b-c-radio");
  expect(namesOf({ name: "shop-dns" }, { name: "shop-dns-zones" })).toBe("dns,dns-zones");
});

test("a release names its app unless another has that name on the same cluster", () => {
  const on = (cluster: string) => [
    { name: "shop-east-cert-mana", releaseName: "cert-manager" },
    { name: "shop-west-cert-mana", releaseName: "cert-manager", cluster },
  ];
  expect([namesOf(...on("b")), namesOf(...on("a"))]).toEqual(["cert-manager", "east-cert-mana,west-cert-mana"]);
});

test("a parent folder's bundle does not have the versions of the app below it", () => {
  const recordOf = (name: string, files: Readonly<Record<string, string>>) => {
    const resources = Object.entries(files).map(([file, image]) => ({
      name: file,
      content: JSON.stringify({ kind: "Pod", spec: { containers: [{ image }] } }),
    }));
    return { name, ...readBundleContent({ metadata: { name }, spec: { resources } }) } as BundleRecord;
  };
  const parent = recordOf("shop-media", { "a.json": "index:1", "radio/pods/a.json": "radio:2" });
  const own = createChildVersionFilter([parent, recordOf("shop-media-radio", { "pods/a.json": "radio:2" })])(parent);
  expect(own.versions?.[""]?.map((it) => it.name)).toEqual(["index"]);
});
