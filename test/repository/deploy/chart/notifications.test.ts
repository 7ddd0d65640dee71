import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import type { Manifest } from "../../../e2e/servers/control-plane/apply.ts";
import { root } from "../../docs/markdown.ts";
import { refusal, render } from "./render.ts";

const withCrds = ["Notification", "ClusterNotification"].map((it) => `--api-versions=signalman.dev/v1alpha1/${it}`);
const options = (entries: unknown, ...flags: string[]) => ({
  only: ["notifications.yaml"],
  flags: [`--set-json=notifications=${JSON.stringify(entries)}`, ...flags],
});
const spec = { destinations: [{ name: "hook", webhook: { url: "https://example.com" } }] };
const metadata = { name: "hook", namespace: "team-a" };
const entry = { metadata, spec };

test("entries of both kinds are installed in addition to the install's ClusterNotification, which is unchanged", () => {
  const entries = [
    entry,
    { metadata: { name: "hook", namespace: "team-b" }, spec },
    { metadata: { name: "deployments", namespace: "team-b" }, spec },
    { kind: "ClusterNotification", metadata: { name: "hook" }, spec },
  ];
  const objects = render(options(entries));
  const install = "ClusterNotification deployments";
  expect([...objects.keys()]).toEqual([
    install,
    "ClusterNotification hook",
    "Notification team-a/hook",
    "Notification team-b/deployments",
    "Notification team-b/hook",
  ]);
  // The value is also null when the values of an earlier chart are reused.
  expect(objects.get(install)).toEqual(render(options(null)).get(install));
});

test.each([
  ["without", []],
  ["with", withCrds],
])("%s the CRDs, a spec is passed through untouched", (_, flags) => {
  const written = {
    aLaterField: 12_345_678,
    destinations: [
      { name: "status", suspend: false, github: { commitStatus: {} } },
      { name: "on", webhook: { body: '{"text": "{{summary}} {{ .Release.Name }} <&> ✅"}\n---\n' } },
    ],
  };
  const objects = render(options([{ metadata, spec: written }], "--set=gitea.apiUrl=https://git.example.com", ...flags));
  expect(objects.get("Notification team-a/hook")?.["spec"]).toEqual(written);
});

test("every recipe can be pasted as an entry", () => {
  const files = globSync(join(root, "docs/recipes/*.yaml"));
  const recipes = files.map((it) => parse(readFileSync(it, "utf8")) as Manifest).filter((it) => it.kind === "Notification");
  expect(recipes.length).toBeGreaterThan(10);
  // Some recipes share a name.
  const entries = recipes.map((it, index) => ({ ...it, metadata: { ...it.metadata, name: `recipe-${index}` } }));
  const objects = [...render(options(entries)).values()];
  expect(entries.map((written) => objects.find((it) => it.metadata.name === written.metadata.name))).toMatchObject(entries);
});

test("a manifest from `kubectl get` keeps only what its author wrote", () => {
  const annotations = { owner: "ada", "helm.sh/hook": "post-install", "kubectl.kubernetes.io/last-applied-configuration": "{}" };
  const pasted = { spec, status: {}, metadata: { ...metadata, resourceVersion: "7", labels: { team: "a" }, annotations } };
  const labels = { team: "a", "app.kubernetes.io/name": "signalman", "app.kubernetes.io/managed-by": "Helm" };
  expect(render(options([pasted], ...withCrds)).get("Notification team-a/hook")).toEqual({
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { ...metadata, labels, annotations: { owner: "ada" } },
    spec,
  });
});

test("`helm template` prints no hook that would replace an entry", () => {
  expect(render({ ...options([entry]), only: [] }).get("Notification team-a/hook")?.["spec"]).toEqual(spec);
});

test.each([
  [[entry, entry], "notifications[0] and notifications[1] both define the Notification team-a/hook"],
  [
    [{ kind: "ClusterNotification", metadata: { name: "deployments" }, spec }],
    "clusterNotification and notifications[0] both define",
  ],
  [[{ ...metadata, spec }], "notifications[0] has name, namespace, but the allowed fields are"],
  [spec.destinations, "notifications[0] has name, webhook, but the allowed fields are"],
  [[{ spec }], "notifications[0] has no metadata.name."],
  [[{ metadata }], "notifications[0] has no spec."],
  [[{ metadata: { name: "hook" }, spec }], "notifications[0] has no metadata.namespace."],
  [[{ ...entry, kind: "ClusterNotification" }], "has the namespace team-a, but a ClusterNotification is cluster-scoped"],
  [[{ ...entry, kind: "Secret" }], /notifications.0.kind.*ClusterNotification/],
  [[{ metadata, spec: { destinations: { name: "hook" } } }], /notifications.0.spec.destinations.*array/],
  [{ hook: entry }, /notifications.*array/],
])("%j is rejected", (entries, message) => {
  expect(refusal(options(entries))).toMatch(message);
});
