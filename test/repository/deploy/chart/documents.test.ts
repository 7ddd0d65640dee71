import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { checkCommand } from "../../../../src/commands/check.ts";
import { version } from "../../../../src/telemetry/version.ts";
import { markedYaml } from "../../docs/markdown.ts";
import { runCommand } from "../../docs/run-command.ts";
import { fleetYaml } from "../fleet-yaml.ts";
import { podsOf, render } from "./render.ts";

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
    "ConfigMap cattle-dashboards/signalman-dashboard",
    "Ingress signalman",
    "PodMonitor signalman",
    "PrometheusRule signalman",
    "Role team-a/signalman-secrets",
    "Role team-b/signalman-secrets",
    "RoleBinding team-a/signalman-secrets",
    "RoleBinding team-b/signalman-secrets",
  ]);
});

test("the destinations in install.md keep their scope and announceFailures", () => {
  const objects = render({ valuesFile: valuesFile("destinations.yaml", markedYaml("destinations")) });
  expect(JSON.stringify(objects.get("ClusterNotification deployments"))).toMatch(/"scope":"gitRepo".*"announceFailures":false/);
});

test("the values for OpenShift leave the user ID unset, and give a path that becomes a Route", () => {
  const objects = render({
    valuesFile: valuesFile("openshift.yaml", markedYaml("openshift")),
    set: ["publicUrl=https://a.example.com"],
  });
  expect(podsOf(objects)["securityContext"]).toEqual({ runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } });
  expect(objects.get("Ingress signalman")).toMatchObject({ spec: { rules: [{ http: { paths: [{ pathType: "Prefix" }] } }] } });
});

test("fleet.yaml: Helm renders the chart with the example's settings, and its Notifications pass `check`", async () => {
  const { defaultNamespace, helm: options } = fleetYaml;
  expect(`${options.repo}:${options.version}`).toBe(`oci://ghcr.io/YOUR-ORG/signalman/charts/signalman:${version}`);
  // After a wait has timed out, Fleet treats a revert as already installed and does not apply it.
  expect(options.timeoutSeconds).toBeUndefined();
  const path = valuesFile("fleet-values.yaml", stringify(options.values));
  const objects = render({ valuesFile: path, release: options.releaseName, namespace: defaultNamespace });
  const manifests = [...objects.values()].map((it) => stringify(it)).join("---\n");
  const checked = await runCommand(checkCommand, ["-"], manifests);
  expect(checked).toMatchObject({ stdout: "", exitCode: 0 });
  expect(checked.stderr).toContain("Notifications checked: 3;");
});
