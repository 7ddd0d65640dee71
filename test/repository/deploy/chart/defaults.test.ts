import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { notificationSpecSchema } from "../../../../src/core/notification/schema/schema.ts";
import { readmeInstall } from "../../../support/samples/readme-install.ts";
import { renderInCluster } from "./in-cluster.ts";
import { beforeSafeDefaults, extractChart, refusal, render, renderValues } from "./render.ts";

const earlier = mkdtempSync(join(tmpdir(), "signalman-earlier-"));
afterAll(() => rmSync(earlier, { recursive: true }));
extractChart(beforeSafeDefaults, earlier);

const notification = "ClusterNotification deployments";
const byDefault = render();

test.each([{}, { gitea: { apiUrl: "https://a.example.com" } }, { github: { enabled: false } }, { board: { enabled: true } }])(
  "with %j, the objects, the bindings and the ClusterNotification are those of `recommended=byApp` in 0.6.0",
  (values) => {
    const summarize = (objects: typeof byDefault) => ({
      subjects: Object.fromEntries([...objects].map(([key, it]) => [key, it["subjects"]])),
      spec: objects.get(notification)?.["spec"],
    });
    expect(summarize(renderValues(values))).toEqual(summarize(renderValues({ ...values, recommended: "byApp" }, earlier)));
  },
);

test("the chart installs what the tests without Helm use as the README's install", () => {
  expect(byDefault.get(notification)?.["spec"]).toEqual(readmeInstall().spec);
});

test.each([
  "--set=recommended=byApp",
  "--set=recommended=byAppIfNew",
  "--set=recommended=true",
  "--set-string=recommended=true",
  "--set=secrets.requireLabel=true",
  "--set-string=secrets.requireLabel=true",
  "--set=clusterNotification.scope=apps",
  "--set=clusterNotification.announceFailures=true",
  "--set-string=clusterNotification.enabled=true,clusterNotification.history=true",
  "--set=clusterNotification.enabled=",
])("%s has no effect", (flag) => expect(render({ flags: [flag] })).toEqual(byDefault));

test.each([
  ["--set=recommended=false", "The recommended settings are the defaults. Remove this value."],
  ["--set-string=recommended=false", "recommended is not supported"],
  ["--set=recommended=yes", "recommended is not supported"],
  ["--set=secrets.requireLabel=false", "always requires the label"],
  ["--set-string=secrets.requireLabel=false", "always requires the label"],
  ["--set=clusterNotification.scope=gitRepo", "set `scope: gitRepo` on the commitStatus"],
  ["--set=clusterNotification.scope=", "set `scope: gitRepo` on the commitStatus"],
  ["--set=clusterNotification.announceFailures=false", "set `announceFailures: false` on the pullRequestComment"],
  ["--set=clusterNotification=null", "set clusterNotification.enabled=false"],
  ["--set=secrets=null", "secrets.namespaces to an empty list"],
  ["--set=replicas=0", "Set replicaCount instead."],
  ["--set=image.pullSecrets={a}", "Set imagePullSecrets instead."],
  ["--set=disruptionBudget.enabled=false", "Set podDisruptionBudget instead."],
  ["--set=secrets.namespaces=team-a", "array"],
])("%s is rejected: %s", (flag, remedy) => expect(refusal({ flags: [flag] })).toContain(remedy));

test.each([
  "secrets.namespaces",
  "secrets.requireLabel",
  "leaseReaderGroups",
  ...["enabled", "unchanged", "announceFailures", "history", "scope"].map((it) => `clusterNotification.${it}`),
])("%s=auto is rejected", (path) => {
  expect(refusal({ set: [`${path}=auto`] })).toContain(`\`auto\` is not supported. Remove it from ${path}.`);
});

test.each(["--set", "--set-string"])("%s clusterNotification.enabled=false creates no ClusterNotification", (flag) => {
  expect(render({ flags: [flag, "clusterNotification.enabled=false"] }).has(notification)).toBe(false);
});

test("without a git host, the ClusterNotification is created only if it has a webhook", () => {
  const github = { enabled: false };
  const spec = { destinations: [{ name: "hook", webhook: { url: "https://example.com" } }] };
  expect(renderValues({ github }).has(notification)).toBe(false);
  expect(renderValues({ github, clusterNotification: { spec } }).has(notification)).toBe(true);
});

test("null empties the list of namespaces, and does not bring its default back", () => {
  expect([...render({ set: ["secrets.namespaces=null"] }).keys()].join()).not.toContain("signalman-secrets");
});

test("Signalman and the board can get Fleet's configuration, and no other ConfigMap", () => {
  const objects = render({ set: ["board.enabled=true"] });
  for (const name of ["signalman", "signalman-board"]) {
    const rules = objects.get(`ClusterRole ${name}`)?.["rules"] as readonly { resources: string[] }[];
    expect(rules.filter((it) => it.resources.includes("configmaps"))).toEqual([
      { apiGroups: [""], resources: ["configmaps"], resourceNames: ["fleet-controller"], verbs: ["get"] },
    ]);
  }
});

test("each field of a spec under an entry's metadata is rejected", () => {
  const fields = Object.keys(notificationSpecSchema.shape).toSorted();
  const metadata = { name: "pay", namespace: "a", ...Object.fromEntries(fields.map((it) => [it, "all"])) };
  expect(() => renderValues({ notifications: [{ metadata, spec: {} }] })).toThrow(`metadata has ${fields.join(", ")}, which`);
});

test("the notes point to doctor, and diagnose nothing", async () => {
  const notes = await renderInCluster({ replicaCount: 0 });
  expect(notes).toContain("run:\n  signalman doctor\n");
  expect(notes).not.toMatch(/GitHub|replicas/);
});
