import { gzipSync } from "node:zlib";
import { WriteEntry, createSync } from "tar";
import { expect, test } from "vitest";
import { readSecretAccess } from "./secret-access.ts";

type Files = Readonly<Record<string, string | Buffer>>;

const lookup = '{{ (lookup "v1" "Secret" .Release.Namespace "db").data.password }}';
const tpl = "{{ tpl .Values.extra . }}";
const chart = {
  "Chart.yaml": "name: pay",
  "values.yaml": "replicas: 1",
  "templates/main.yaml": "replicas: {{ .Values.replicas }}",
};

function pack(files: Files): Buffer {
  const entries = Object.entries(files).map(([path, content]) => new WriteEntry({ path }, content));
  return Buffer.concat([...createSync({ gzip: true }, entries)]);
}

/** Fleet compresses binary files, and all files of a large Bundle. */
function read(files: Files, spec: object = {}) {
  const resources = Object.entries(files).map(([name, content]) =>
    typeof content === "string"
      ? { name, content }
      : { name, content: gzipSync(content).toString("base64"), encoding: "base64+gz" },
  );
  return readSecretAccess({ spec: { resources, ...spec } }).secretAccess;
}

test.each([
  lookup,
  '{{lookup "v1" "Secret" "a" "b"}}',
  '{{- $old := lookup "v1" "Secret" "a" "b" -}}',
  '{{ "db" | lookup "v1" "Secret" "a" }}',
  "{{ lookup $version $kind $namespace $name }}",
  "{{ lookup .version .kind .namespace .name }}",
  "{{ lookup `v1` `Secret` `a` `b` }}",
  '{{ lookup (print "v1") "Secret" "a" "b" }}',
  '{{ with\r\n  lookup\r\n\t"v1" "Secret" "a" "b" }}',
  '{{ printf "}} %s" (lookup "v1" "Secret" "a" "b") }}',
  '{{ print `}}` \'"\' "}}" (lookup "v1" "Secret" "a" "b") }}',
  `# ${lookup}`,
  `{{/* a comment */}}${lookup}`,
  `{{/* never closed ${lookup}`,
  String.raw`{{ tpl "{{ lookup \"v1\" \"Secret\" \"a\" \"b\" }}" . }}`,
])("a template with %j may read a Secret", (template) => {
  expect(read({ ...chart, "templates/_helpers.tpl": template })).toBe("possible");
});

test.each([
  "command: nslookup {{ .Values.host }}",
  '# DNS lookup "db" (slow)\nname: {{ .Values.name }}',
  '{{ .Values.lookup "a" }} {{ $lookup .b }} {{ dnsLookup "c" }}',
  '{{ include "pay.lookup" . }} {{ .Values.lookup_table }} {{ index .Values "lookup" "a" }}',
  '{{- /* Unlike lookup "v1" "Secret", this works in a dry run. */ -}}',
  '{{ include (print $.Template.BasePath "/_config.tpl") . }}',
])("a template with %j reads none", (template) => {
  expect(read({ ...chart, "templates/other.yaml": template })).toBe("none");
});

const longFolder = `db/charts/${"long-name/".repeat(12)}common`;

test.each<[string, Files, string]>([
  ["a plain manifest, which Fleet does not render", { "policy.yaml": lookup }, "none"],
  ["`templates` without a Chart.yaml, which Fleet renders", { "templates/a.yaml": lookup }, "possible"],
  ["a chart whose README mentions lookup", { ...chart, "README.md": lookup }, "none"],
  ["a compressed template", { ...chart, "templates/a.yaml": Buffer.from(lookup) }, "possible"],
  ["a downloaded chart", { ".chart/1a2b/pay/Chart.yaml": "", ".chart/1a2b/pay/templates/a/b.yaml": lookup }, "possible"],
  ["a subchart in a folder", { ...chart, "charts/db/templates/a.yaml": lookup }, "possible"],
  [
    "an ordinary packed subchart",
    { ...chart, "charts/db-1.0.0.tgz": pack({ "db/templates/a.yaml": "a: {{ .Values.a }}" }) },
    "none",
  ],
  ["a packed subchart", { ...chart, "charts/db-1.0.0.tgz": pack({ "db/templates/a.yaml": lookup }) }, "possible"],
  ["a long path in an archive", { ...chart, "charts/db.tgz": pack({ [`${longFolder}/templates/a.yaml`]: lookup }) }, "possible"],
  [
    "an archive in an archive",
    { ...chart, "charts/db.tgz": pack({ "db/charts/common.tgz": pack({ "common/templates/_a.tpl": lookup }) }) },
    "possible",
  ],
  ["a broken archive", { ...chart, "charts/db.tgz": pack({ "db/values.yaml": "a: 1" }).subarray(0, 40) }, "possible"],
  ["a pointer of git LFS instead of an archive", { ...chart, "charts/db.tgz": "version 1\noid sha256:1a2b\n" }, "possible"],
  ["a template of 40 MB", { ...chart, "templates/a.yaml": Buffer.alloc(40e6, " ") }, "possible"],
  ["a chart with 10 MB of CRDs", { ...chart, "templates/crds.yaml": Buffer.alloc(10e6, "a: b\n") }, "none"],
  ["tpl", { ...chart, "templates/a.yaml": tpl }, "throughValues"],
  ["tpl in a subchart", { ...chart, "charts/db.tgz": pack({ "db/templates/a.yaml": tpl }) }, "throughValues"],
  [
    "tpl, and lookup in a value",
    { ...chart, "templates/a.yaml": tpl, "values.yaml": `extra: ${JSON.stringify(lookup)}` },
    "possible",
  ],
  ["tpl, and lookup in a file", { ...chart, "templates/a.yaml": tpl, "files/app.conf": lookup }, "possible"],
])("%s", (_, files, access) => {
  expect(read(files)).toBe(access);
});

test("a chart that is not among the Bundle's files cannot be inspected", () => {
  const helm = { repo: "https://charts.example.com", chart: "pay" };
  expect(read({ "a.yaml": "" }, { helm })).toBe("possible");
  expect(read({ "a.yaml": "" }, { targets: [{ helm }] })).toBe("possible");
  expect(readSecretAccess({ spec: { contentsId: "s-1a2b" } }).secretAccess).toBe("possible");
});

test.each([
  [{ count: 4, secretAccess: "none", versions: { "": [{ kind: "chart" }] } }, "none"],
  [{ count: 4, secretAccess: "of a later release" }, "possible"],
  [{ count: 4, versions: { "": [{ kind: "chart" }] } }, "possible"],
  [{ count: 4, versions: { "": [{ kind: "image" }] } }, "none"],
  [{ count: 0 }, "possible"],
])("a recording with %j: %s", (resources, access) => {
  expect(readSecretAccess({ spec: { resources } }).secretAccess).toBe(access);
});

test.each(["{{/*", '{{ \\"', "{{ `", "{{ lookup    ", "{{"])("a megabyte of %j is scanned once", (piece) => {
  expect(read({ ...chart, "templates/a.yaml": `lookup ${piece.repeat(1e6 / piece.length)}` })).toBe("none");
});
