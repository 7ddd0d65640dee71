import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parseAllDocuments, stringify } from "yaml";
import { check } from "../../../../src/commands/check.ts";
import type { Manifest } from "../../../e2e/servers/control-plane/apply.ts";
import { markedYaml, root } from "../../docs/markdown.ts";
import { runCommand } from "../../docs/run-command.ts";
import { fleetYaml } from "../fleet-yaml.ts";
import { helm, podsOf, render, variablesOf } from "./render.ts";

const folder = mkdtempSync(join(tmpdir(), "signalman-chart-"));
afterAll(() => rmSync(folder, { recursive: true }));

function valuesFile(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

test("the chart accepts every value that install.md shows", () => {
  const objects = render({ valuesFile: valuesFile("values.yaml", markedYaml("values")) });
  const byDefault = render();
  const added = [...objects.keys()].filter((it) => !byDefault.has(it));
  expect(added.toSorted()).toEqual([
    "ClusterNotification deployments",
    "ConfigMap cattle-dashboards/signalman-dashboard",
    "Ingress signalman",
    "PodMonitor signalman",
    "PrometheusRule signalman",
    "Role fleet-default/signalman-secrets",
    "Role team-a/signalman-secrets",
    "Role team-b/signalman-secrets",
    "RoleBinding fleet-default/signalman-secrets",
    "RoleBinding team-a/signalman-secrets",
    "RoleBinding team-b/signalman-secrets",
  ]);
});

test("the values for OpenShift leave the user open, and give a path that becomes a Route", () => {
  const objects = render({
    valuesFile: valuesFile("openshift.yaml", markedYaml("openshift")),
    set: ["publicUrl=https://a.example.com"],
  });
  expect(podsOf(objects)["securityContext"]).toEqual({ runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } });
  expect(objects.get("Ingress signalman")).toMatchObject({ spec: { rules: [{ http: { paths: [{ pathType: "Prefix" }] } }] } });
});

test("fleet.yaml: Helm renders the chart with the example's settings, and its Notifications pass `check`", async () => {
  const { defaultNamespace, helm: options } = fleetYaml;
  // Fleet's address of a folder in a repository: the part behind the second `//`.
  expect(options.chart).toMatch(/\/\/deploy\/chart\?ref=/);
  // After a wait that has timed out, Fleet takes a revert for what is installed already.
  expect(options.timeoutSeconds).toBeUndefined();
  const path = valuesFile("fleet-values.yaml", stringify(options.values));
  const objects = render({ valuesFile: path, release: options.releaseName, namespace: defaultNamespace });
  expect(podsOf(objects).containers[0].image).toMatch(/^registry\.example\.com\/signalman:/);
  const manifests = [...objects.values()].map((it) => stringify(it)).join("---\n");
  const checked = await runCommand(check, ["-"], manifests);
  expect(checked).toMatchObject({ stdout: "", exitCode: 0 });
  expect(checked.stderr).toContain("Notifications checked: 3;");
});

test("kustomization.yaml: the example's changes take effect", () => {
  cpSync(join(root, "deploy"), join(folder, "deploy"), { recursive: true });
  mkdirSync(join(folder, "mine"));
  writeFileSync(join(folder, "mine/kustomization.yaml"), markedYaml("overlay").replace(/newTag: .*/, "newTag: mine"));
  // kubectl is installed where helm is.
  const PATH = `${process.env["PATH"] ?? ""}${delimiter}${dirname(helm)}`;
  const made = execFileSync("kubectl", ["kustomize", join(folder, "mine")], { encoding: "utf8", env: { ...process.env, PATH } });
  const objects = parseAllDocuments(made).map((it) => it.toJS() as Manifest);
  const pods = podsOf(new Map(objects.map((it) => [`${it.kind} ${it.metadata.name}`, it])));
  expect(pods.containers[0].image).toBe("registry.example.com/signalman:mine");
  expect(variablesOf(pods)).toMatchObject({ REPOSITORY_POLICY: "team-a=acme/shop" });
});
