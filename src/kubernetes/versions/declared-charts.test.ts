import { expect, test } from "vitest";
import { stringify } from "yaml";
import { readBundleContent } from "./bundle-versions.ts";

type Files = Readonly<Record<string, string | object>>;

function shown(files: Files): string {
  const resources = Object.entries(files).map(([name, it]) => ({ name, content: typeof it === "string" ? it : stringify(it) }));
  const versions = readBundleContent({ metadata: { name: "town-apps-wiki" }, spec: { resources } }).versions?.[""] ?? [];
  return versions.map((it) => `${it.name} ${it.version}`).join(", ");
}

const on = (name: string, version: string, more = {}) => ({ name, version, repository: "https://charts.example.test", ...more });
const wrapper = (...dependencies: readonly object[]) => ({ "Chart.yaml": { name: "wiki", version: "0.1.0", dependencies } });
const lock = { "Chart.lock": { dependencies: [on("pages", "2.3.0")] } };

test.each<[string, Files, string]>([
  ["one dependency", wrapper(on("pages", "v2.0.0")), "pages v2.0.0"],
  ["settings of its own", { ...wrapper(on("pages", "2.0.0")), "templates/a.yaml": "kind: Ingress" }, "pages 2.0.0"],
  ["a namesake among several", wrapper(on("redis", "7.0.0"), on("wiki", "2.0.0")), "wiki 2.0.0"],
  ["an alias", wrapper(on("redis", "7.0.0"), on("pages", "2.0.0", { alias: "wiki" })), "pages 2.0.0"],
  ["several strangers", wrapper(on("redis", "7.0.0"), on("pages", "2.0.0")), "redis 7.0.0, pages 2.0.0"],
  ["a range", wrapper(on("pages", "2.x")), ""],
  ["a range beside a helper", wrapper(on("pages", "2.x"), on("redis", "7.0.0")), ""],
  ["a range and a lock", { ...wrapper(on("pages", "^2.0.0")), ...lock }, "pages 2.3.0"],
  ["a range and an archive", { ...wrapper(on("pages", "^2.0.0")), ...lock, "charts/pages-2.4.0.tgz": "" }, "pages 2.4.0"],
  ["requirements.yaml", { ...wrapper(), "requirements.yaml": { dependencies: [on("pages", "2.0.0")] } }, "pages 2.0.0"],
  ["a workload of its own", { ...wrapper(on("redis", "7.0.0")), "templates/a.yaml": "kind: Deployment" }, "wiki 0.1.0"],
  ["a library", { ...wrapper(on("common", "3.0.0")), "templates/a.yaml": '{{ include "common.all" . }}' }, "wiki 0.1.0"],
])("a chart in git with %s", (_name, files, expected) => {
  expect(shown(files)).toBe(expected);
});

const head = (name: string) => ({ apiVersion: "helm.cattle.io/v1", kind: "HelmChart", metadata: { name } });
const helmChart = (chart: string, version?: unknown) => stringify({ ...head("main"), spec: { chart, version } });
const helper = stringify({ kind: "Pod", spec: { containers: [{ image: "exporter:v1.0.1" }] } });
const patchedBy = (patch: object) => ({
  "a.yaml": helmChart("wiki", "2.0.0"),
  "kustomization.yaml": { resources: ["a.yaml"], patches: [{ patch: stringify(patch) }] },
});

test.each<[string, Files, string]>([
  ["among documents", { "a.yaml": `${helper}---\n${helmChart("oci://r.test/wiki", "2.30.0")}` }, "wiki 2.30.0, exporter v1.0.1"],
  ["beside another", { "a.yaml": helmChart("db", "1.0.0"), "b.yaml": helmChart("wiki", "2.0.0") }, "db 1.0.0, wiki 2.0.0"],
  ["with a range", { "a.yaml": helmChart("wiki", "2.x"), "b.yaml": helper }, ""],
  ["without a version", { "a.yaml": helmChart("wiki"), "b.yaml": helmChart("db", "1.0.0") }, ""],
  ["beside one without a version", { "a.yaml": helmChart("wiki", "2.0.0"), "b.yaml": helmChart("db") }, "wiki 2.0.0"],
  ["of Flux", { "a.yaml": helmChart("wiki", "2.0.0").replace("helm.cattle.io", "source.toolkit.fluxcd.io") }, ""],
  ["with a patched version", patchedBy({ ...head("main"), spec: { version: "3.0.0" } }), "wiki 3.0.0"],
  ["with patched values", patchedBy({ ...head("main"), spec: { valuesContent: "a: 1" } }), "wiki 2.0.0"],
  ["with an operation on its version", patchedBy([{ op: "replace", path: "/spec/version", value: "3.0.0" }]), ""],
])("a HelmChart %s", (_name, files, expected) => {
  expect(shown(files)).toBe(expected);
});
