import { expect, test } from "vitest";
import { workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import { columnsOf } from "../../support/samples/ask-history.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { bundles, startEstate } from "./estate.ts";

const tag = (stage: string, version: string) => ({ [`apps/shop/${stage}.yaml`]: `image:\n  tag: ${version}\n` });
const chart = (image = "acme/shop") => ({
  "apps/shop/fleet.yaml": "{}\n",
  "apps/shop/main.yaml": workload("web", `${image}:{{ .Values.image.tag }}`),
  ...tag("staging", "1.0.0"),
  ...tag("prod", "1.0.0"),
});
const neighbour = bundles({ "apps/pay": "acme/pay:1" });
const workloadAccess = everyCluster;

test.each([
  ["one bundle", chart()],
  ["several bundles", { ...chart(), ...neighbour }],
  ["Pods that start after the settle time", { ...chart("slow/shop"), ...neighbour }],
])("%s: a tag that only the workload shows is the app's version", async (_, files) => {
  await using it = await startEstate({ files, hasStages: true, workloadAccess });
  const versions = () => columnsOf(it.status(), "STAGE", "VERSION").filter((row) => row.includes("1."));
  expect(versions()).toEqual(["staging | shop:1.0.0", "prod | shop:1.0.0"]);
  await it.merge("Both", { ...tag("staging", "1.2.0"), ...tag("prod", "1.1.0") }, 200_000);
  expect(versions()).toEqual(["staging | shop:1.2.0", "prod | shop:1.1.0"]);
  expect(it.comment(1)).toContain("Image in prod: shop `1.0.0` → `1.1.0`");
  expect(it.stage.webhooks.join()).toMatch(/shop 1\.0\.0 → 1\.2\.0\)? is deployed to staging/);
});

test("neither a restart nor a commit that changes nothing causes another read, or loses the version", async () => {
  await using it = await startEstate({ files: { ...chart(), ...neighbour }, hasStages: true, workloadAccess });
  const before = [it.stage.downstream.requested.length, columnsOf(it.status(), "VERSION")];
  await it.stage.restart();
  await it.merge("Words", { "README.md": "words\n" });
  expect([it.stage.downstream.requested.length, columnsOf(it.status(), "VERSION")]).toEqual(before);
});

test("the clusters of one target have their own versions, and a promotion among them is a change", async () => {
  await using it = await startEstate({ files: chart(), workloadAccess });
  await it.merge("Staging", tag("staging", "1.1.0"));
  expect(["c1", "c2"].flatMap((cluster) => columnsOf(it.status({ cluster }), "VERSION"))).toEqual(["shop:1.1.0", "shop:1.0.0"]);
  await it.merge("Prod", tag("prod", "1.1.0"));
  expect(it.comment(2)).toContain("Image: shop `1.0.0` → `1.1.0`");
});

test("while clusters deny access, the previous image is not shown as running; the new one is once they respond", async () => {
  await using it = await startEstate({ files: { ...chart(), ...neighbour }, workloadAccess });
  it.stage.downstream.refusing = ["c1", "c2"];
  await it.merge("Both", { ...tag("staging", "1.1.0"), ...tag("prod", "1.1.0") });
  expect(columnsOf(it.status(), "VERSION").join()).not.toContain("1.0.0");
  it.stage.downstream.refusing = [];
  await it.stage.rest();
  expect(columnsOf(it.status(), "VERSION")).toContain("shop:1.1.0");
});

test.each(["c1", "c2"])("with credentials for %s alone, no other cluster is tried, even if that is ready first", async (name) => {
  await using it = await startEstate({
    files: chart(),
    workloadAccess: { ...workloadAccess, covers: (cluster) => cluster.name === name },
  });
  it.stage.fleet.setClusterOnline(name, false);
  await it.merge("Both", { ...tag("staging", "1.1.0"), ...tag("prod", "1.1.0") });
  it.stage.fleet.setClusterOnline(name, true);
  await it.stage.rest();
  expect([it.stage.downstream.requested, it.comment(1)]).toEqual([
    [name, name],
    expect.stringContaining("(shop 1.1.0) is deployed"),
  ]);
});
