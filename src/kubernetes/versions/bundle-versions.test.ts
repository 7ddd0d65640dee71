import { hash } from "node:crypto";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import type { RawObject } from "../../core/fleet/raw-value.ts";
import { computeVariant } from "../../core/fleet/version.ts";
import { BundleContentCache, readBundleContent } from "./bundle-versions.ts";

const versionsOf = (bundle: RawObject) => readBundleContent(bundle).versions;

type Files = Readonly<Record<string, string | object>>;

const digest = `sha256:${"4f2a91c07be3".repeat(5)}abcd`;
const pod = (...images: readonly string[]) => ({ containers: images.map((image, index) => ({ name: `c${index}`, image })) });
const workload = (spec: object, name = "web") => ({ kind: "Deployment", metadata: { name }, spec: { template: { spec } } });
const deployment = (...images: readonly string[]) => workload(pod(...images));

function specOf(files: Files, more: object = {}) {
  const resources = Object.entries(files).map(([name, it]) => ({ name, content: typeof it === "string" ? it : stringify(it) }));
  return { resources, ...more };
}

function shown(spec: object, options = {}): string {
  const versions = versionsOf({ spec })?.[computeVariant(options)] ?? [];
  return versions.map((it) => `${it.kind === "chart" ? "chart " : ""}${it.name} ${it.version}`).join(", ");
}

test.each<[string, Files, string]>([
  ["several containers", { "a.yaml": deployment("acme/web:1.2", "envoy:v1.30", "acme/web:1.2") }, "acme/web 1.2, envoy v1.30"],
  ["a registry with a port", { "a.yml": deployment("reg.example:5000/web:2", "reg.example:5000/db") }, "reg.example:5000/web 2"],
  ["digests", { "a.yaml": deployment(`web@${digest}`, `db:7@${digest}`) }, "web sha256:4f2a91c07be3, db 7@sha256:4f2a91c07be3"],
  ["init containers", { "a.yaml": workload({ initContainers: pod("m:1").containers, ...pod("web:2") }) }, "web 2, m 1"],
  ["a CronJob", { "a.yaml": { kind: "CronJob", spec: { jobTemplate: deployment("job:3") } } }, "job 3"],
  ["JSON", { "a.json": JSON.stringify({ kind: "List", items: [{ kind: "Pod", spec: pod("web:1") }] }) }, "web 1"],
  ["CRLF and documents", { "a.yaml": `a: 1\n--- # web\n${stringify(deployment("web:1"))}`.replaceAll("\n", "\r\n") }, "web 1"],
  ["a Secret", { "a.yaml": { kind: "Secret", stringData: { image: "a:b", "x.yaml": stringify(deployment("a:b")) } } }, ""],
  ["no manifest", { "README.md": stringify(deployment("web:1")), "sub/Chart.yaml": "", "sub/a.yaml": deployment("a:1") }, ""],
  ["texts that are no images", { "a.yaml": deployment("<b>:1", "web:${TAG}", "me:pass@host/web:1", `${"a".repeat(200)}:1`) }, ""],
  ["a broken file", { "a.yaml": "containers: [image" }, ""],
])("manifests: %s", (_name, files, expected) => {
  expect(shown(specOf(files))).toBe(expected);
});

test("each of Fleet's overlays has its own images", () => {
  const files = {
    "web.yaml": deployment("web:1", "proxy:1"),
    "overlays/staging/web_patch.yaml": deployment("web:2"),
    "overlays/dev/web.yaml": deployment("web:3"),
  };
  const targets = ["staging", "dev"].map((it) => ({ yaml: { overlays: [it] } }));
  const spec = specOf(files, { targets });
  expect([{}, ...targets].map((it) => shown(spec, it))).toEqual(["web 1, proxy 1", "web 2, proxy 1", "web 3"]);
});

const operation = (path: string) => [{ target: { name: "web" }, patch: stringify([{ op: "replace", path, value: "x:9" }]) }];

test.each<[string, object, string]>([
  ["the base", {}, "acme/web 1, proxy 1"],
  [
    "a new tag, and an entry for no image",
    {
      images: [
        { name: "acme/web", newTag: "2" },
        { name: "x", newTag: "9" },
      ],
    },
    "acme/web 2, proxy 1",
  ],
  [
    "a new name and a digest",
    { images: [{ name: "proxy", newName: "r:5000/p", digest }] },
    "acme/web 1, r:5000/p sha256:4f2a91c07be3",
  ],
  ["a patch", { patches: [{ path: "patch.yaml" }] }, "acme/web 5, proxy 1"],
  ["a patch of something else", { patches: operation("/spec/template/spec/containers/0/env/0") }, "acme/web 1, proxy 1"],
  ["an operation on an image", { patches: operation("/spec/template/spec/containers/0/image") }, ""],
  ["a patch with a selector", { patches: [{ path: "patch.yaml", target: { kind: "Deployment" } }] }, ""],
  ["a replacement", { replacements: [{ targets: [{ fieldPaths: ["spec.template.spec.containers.0.image"] }] }] }, ""],
  ["a cycle", { resources: ["."] }, ""],
])("kustomize: %s", (_name, overlay, expected) => {
  const files = {
    "base/kustomization.yaml": { resources: ["web.yaml"] },
    "base/web.yaml": deployment("acme/web:1", "proxy:1"),
    "base/unused.yaml": deployment("unused:1"),
    "prod/kustomization.yaml": { resources: ["../base"], ...overlay },
    "prod/patch.yaml": deployment("acme/web:5"),
  };
  const options = { kustomize: { dir: "./prod" } };
  expect(shown(specOf(files, { targets: [options] }), options)).toBe(expected);
});

const template = `kind: Deployment
spec:
  template:
    spec:
      containers:
        - name: web
          {{- with .Values.securityContext }}
          securityContext: {{ toYaml . }}
          {{- end }}
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}"
        {{- if .Values.metrics.enabled }}
        - image: exporter:3
        {{- end }}
        {{- /*
        - image: former:1
        */}}
        - image: {{ include "other.image" . }}
        - image: proxy:1 # pinned
`;
const chartOf = (values: object = {}, folder = "") => ({
  [`${folder}Chart.yaml`]: { name: "shop", version: "1.2.0", appVersion: "7.0" },
  [`${folder}values.yaml`]: { image: { repository: "acme/web", tag: "" }, ...values },
  [`${folder}templates/web.yaml`]: template,
  [`${folder}charts/db/Chart.yaml`]: { name: "db", version: "9.0.0" },
});

test.each<[string, object, string]>([
  ["appVersion", specOf(chartOf()), "acme/web 7.0, proxy 1"],
  ["values", specOf(chartOf({ image: { repository: "w", tag: "8" }, metrics: { enabled: true } })), "w 8, exporter 3, proxy 1"],
  ["values of fleet.yaml", specOf(chartOf(), { valuesHash: "a" }), "proxy 1"],
  ["templateValues", specOf(chartOf(), { helm: { templateValues: { image: "tag: ${ .ClusterLabels.web }" } } }), "proxy 1"],
  ["a Secret for one target", specOf(chartOf(), { targets: [{ helm: { valuesFrom: [{ secretKeyRef: {} }] } }] }), "proxy 1"],
])("a chart in git: %s", (_name, spec, images) => {
  expect(shown(spec)).toBe(`chart shop 1.2.0, ${images}`);
});

test("a chart from a registry has the version that Fleet downloaded, also in a compressed Bundle", () => {
  const helm = { repo: "oci://reg.example:5000/shop", version: "1.x" };
  const folder = `.chart/${hash("sha256", `:${helm.repo}:1.x`, "hex")}/shop/`;
  const resources = specOf(chartOf({}, folder)).resources.map(({ name, content }) => {
    return { name, encoding: "base64+gz", content: gzipSync(content).toString("base64") };
  });
  expect(shown({ helm, resources }, { helm })).toBe("chart shop 1.2.0, acme/web 7.0, proxy 1");
});

test("the number of versions and the size of what is read are bounded", () => {
  const many = deployment(...Array.from({ length: 50 }, (_, index) => `web:${index}`));
  expect(versionsOf({ spec: specOf({ "a.yaml": many }) })?.[""]).toHaveLength(12);
  const content = gzipSync(" ".repeat(5_000_000) + JSON.stringify(many)).toString("base64");
  expect(versionsOf({ spec: { resources: [{ name: "a.yaml", encoding: "base64+gz", content }] } })).toBeUndefined();
});

test.each<[string, (count: number) => Files]>([
  ["a file that is named again and again", (count) => ({ "kustomization.yaml": { resources: Array(count).fill("a.yaml") } })],
  [
    "entries of images",
    (count) => ({
      "kustomization.yaml": { resources: Array(20).fill("a.yaml"), images: Array.from({ length: count }, () => ({ name: "x" })) },
    }),
  ],
  ["aliases", (count) => ({ "b.yaml": `containers: [${"&image a, *image, ".repeat(count)}]` })],
  ["folders of charts", (count) => Object.fromEntries(Array.from({ length: 3 * count }, (_, it) => [`${it}/Chart.yaml`, ""]))],
])("the work is bounded: %s", (_name, more) => {
  const files = { "a.yaml": deployment(...Array<string>(300).fill("web:1")) };
  const targets = [{ yaml: { overlays: ["prod"] } }];
  expect([2, 2_000].map((count) => shown(specOf({ ...files, ...more(count) }, { targets })))).toEqual(["web 1", ""]);
});

test("a Bundle's files are read once for each generation", () => {
  const known = new BundleContentCache();
  const bundle = (generation: number, tag: number) => ({
    metadata: { uid: "u", generation },
    spec: specOf({ "a.yaml": deployment(`web:${tag}`) }),
  });
  const read = [bundle(1, 1), bundle(1, 2), bundle(2, 3)].map((it) => known.get(it).versions?.[""]?.[0]?.version);
  expect(read).toEqual(["1", "1", "3"]);
});

const crd = { apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition", spec: { names: { kind: "Pod" } } };
const settings = "apiVersion: v1\nkind: ConfigMap\n";
const emptyChart = { "Chart.yaml": { name: "a", version: "1.0.0" }, "values.yaml": { isOn: true } };

test.each<[string, Files, object?]>([
  ["CRDs and settings", { "a.yaml": crd, "b.yml": `# Ours\n---\n${settings}---\n`, "README.md": "Hello", "fleet.yaml": {} }],
  ["a chart of CRDs", { ...emptyChart, "templates/a.yaml": `{{- if .Values.isOn }}\n---\n${stringify(crd)}{{- end }}` }],
  ["a kustomization", { "kustomization.yaml": { resources: ["a.yaml"] }, "a.yaml": crd }],
])("only configuration: %s", (_name, files) => {
  expect(readBundleContent({ spec: specOf(files) }).isConfiguration).toBe(true);
});

test.each<[string, Files, object?]>([
  ["a workload without a tag", { "a.yaml": `${settings}---\n${stringify(deployment("web"))}` }],
  ["an operator's resource", { "a.yaml": { apiVersion: "postgresql.cnpg.io/v1", kind: "Cluster" } }],
  ["another group's Service", { "a.yaml": { apiVersion: "serving.knative.dev/v1", kind: "Service" } }],
  ["JSON", { "a.json": JSON.stringify(deployment("web")) }],
  ["a template that includes more", { ...emptyChart, "templates/a.yaml": `${settings}{{ include "all" . }}` }],
  ["a template of another extension", { ...emptyChart, "templates/a.tpl": deployment("web") }],
  ["a subchart", { "Chart.yaml": { dependencies: [{ name: "web" }] } }],
  ["a chart that is not in the Bundle", {}, { targets: [{ helm: { chart: "oci://example.com/web" } }] }],
  ["a remote base", { "kustomization.yaml": { resources: ["https://example.com/web"] } }],
  ["kustomize's charts", { "kustomization.yaml": { helmCharts: [{ name: "web" }] } }],
  ["no files", {}, { resources: [] }],
])("may run something: %s", (_name, files, more) => {
  expect(readBundleContent({ spec: specOf({ "crd.yaml": crd, ...files }, more) }).isConfiguration).toBeUndefined();
});

test.each<[string, Files, string | undefined]>([
  ["a fixed sidecar", { "templates/b.yaml": "image: redis:7" }, "acme/web"],
  ["a second image", { "templates/b.yaml": "{{ if .Values.b }}\nimage: acme/job:{{ .Values.b.tag }}\n{{ end }}" }, undefined],
  ["an image from a helper", { "templates/_b.tpl": 'image: {{ include "image" . }}' }, undefined],
  ["a subchart", { "charts/redis.tgz": "" }, undefined],
  ["kustomize", { "kustomization.yaml": {} }, undefined],
])("the image that a tag in the values applies to, next to %s", (_name, files, name) => {
  const spec = specOf({ ...emptyChart, "templates/a.yaml": "image: acme/web:{{ .Values.tag }}", ...files }, { valuesHash: "a" });
  expect(readBundleContent({ spec }).taggedImage?.name).toBe(name);
});
