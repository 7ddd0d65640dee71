import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { workload } from "../../../simulator/world/fleet-tree-of-files.ts";
import { ObjectStripper } from "../../commands/record/strip-object.ts";
import { type RawObject, toObject } from "../../core/fleet/raw-value.ts";
import { computeVariant } from "../../core/fleet/version.ts";
import { readBundleContent } from "./bundle-versions.ts";

type Files = Readonly<Record<string, string>>;
const stages = ["dev", "prod"];

/** The stages whose digest may change when a line is added to a file. */
function changedBy(path: string, files: Files, optionsOf: (stage: string) => RawObject): string {
  const digestsOf = (all: Files) => {
    const resources = Object.entries(all).map(([name, content]) => ({ name, content }));
    const bundle = { kind: "Bundle", spec: { resources, targets: stages.map(optionsOf) } };
    expect(readBundleContent(toObject(new ObjectStripper().strip(bundle))).digests).toEqual(readBundleContent(bundle).digests);
    return stages.map((it) => readBundleContent(bundle).digests?.[computeVariant(optionsOf(it))]);
  };
  const [before, after] = [digestsOf(files), digestsOf({ ...files, [path]: `${files[path] ?? ""}\n# more` })];
  return stages.filter((_, index) => before[index] === undefined || before[index] !== after[index]).join();
}

test.each<[string, string, string, Files?]>([
  ["dev/patch.yaml", "resources: [../base]", "dev"],
  ["base/web.yaml", "resources: [../base]", "dev,prod"],
  ["prod/new.yaml", "resources: [../base]", "prod"],
  ["dev/patch.yaml", "resources: [../dev/]", "dev,prod"],
  ["dev/app.env", "configMapGenerator: [{ files: [env=../dev/app.env] }]", "dev,prod"],
  ["dev/patch.yaml", "components: [../part]", "dev,prod", { "part/kustomization.yml": "resources: [../dev]" }],
  ["dev/patch.yaml", "resources: [", "dev,prod"],
  ["dev/patch.yaml", "resources: [../base]", "dev,prod", { "Chart.yaml": "name: web" }],
])("%s, if production has %j, changes %s", (path, prod, changed, more) => {
  const files = {
    "base/web.yaml": "",
    "dev/kustomization.yaml": "resources: [../base]",
    "prod/kustomization.yaml": prod,
    ...more,
  };
  expect(changedBy(path, files, (stage) => ({ kustomize: { dir: `./${stage}/` } }))).toBe(changed);
});

test("Fleet's own overlays, and a chart that only one stage uses, belong to that stage", () => {
  const files = { "web.yaml": "", "overlays/dev/web_patch.yaml": "", "overlays/prod/web_patch.yaml": "" };
  const changed = Object.keys(files).map((path) => changedBy(path, files, (stage) => ({ yaml: { overlays: [stage] } })));
  expect(changed).toEqual(["dev,prod", "dev", "prod"]);
  const charts = stages.map((it) => `.chart/${hash("sha256", `web:repo:${it}`)}/web/Chart.yaml`);
  const helmOf = (version: string) => ({ helm: { chart: "web", repo: "repo", version } });
  expect(charts.map((path) => changedBy(path, Object.fromEntries(charts.map((it) => [it, ""])), helmOf))).toEqual(stages);
});

test("an overlay's patch need not name its workload", () => {
  const patch = "spec: { template: { spec: { containers: [{ name: web, image: 'app:2' }] } } }";
  const resources = [
    { name: "web.yaml", content: workload("web", "app:1") },
    { name: "overlays/dev/web_patch.yaml", content: patch },
  ];
  expect(Object.values(readBundleContent({ spec: { resources, yaml: { overlays: ["dev"] } } }).versions ?? {})).toMatchObject([
    [{ version: "2" }],
  ]);
});
