import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parse } from "yaml";
import { beforeUsualValues, chartFolder, extractChart, renderValues } from "./render.ts";

const earlier = mkdtempSync(join(tmpdir(), "signalman-earlier-"));
const reusing = mkdtempSync(join(tmpdir(), "signalman-reusing-"));
afterAll(() => [earlier, reusing].forEach((it) => rmSync(it, { recursive: true })));

// The version, the CRDs and the rules change with the program, so both charts get the current ones.
extractChart(beforeUsualValues, earlier);
for (const it of ["Chart.yaml", "files"]) cpSync(join(chartFolder, it), join(earlier, it), { recursive: true });
// `--reuse-values` replaces the chart's defaults with those of the installed chart.
cpSync(chartFolder, reusing, { recursive: true });
cpSync(join(earlier, "values.yaml"), join(reusing, "values.yaml"));

const on = { enabled: true };

test.each<[string, object]>([
  ["no values", {}],
  ["a copy of all defaults", parse(readFileSync(join(earlier, "values.yaml"), "utf8")) as object],
  ["the recommended install", { recommended: "byApp", image: { repository: "registry.example.com/signalman" } }],
  ["OpenShift", { recommended: true, podSecurityContext: { runAsUser: null, runAsGroup: null }, spreadOverNodes: "" }],
  [
    "the earlier names",
    { replicas: 3, disruptionBudget: { enabled: false }, image: { tag: "v1@sha256:ab", pullSecrets: ["a", "b"] } },
  ],
  ["Gitea in Rancher", { gitea: { apiUrl: "https://a.example.com" }, global: { cattle: { systemDefaultRegistry: "a.b" } } }],
  [
    "every object",
    {
      ...Object.fromEntries(["board", "networkPolicy", "appAlerts", "dashboard", "rancherBackup"].map((it) => [it, on])),
      recommended: "byApp",
      shards: ["eu"],
      publicUrl: "https://hooks.example.com",
      ingress: { annotations: { a: "b" } },
      alerts: { labels: { "app.kubernetes.io/part-of": "a", empty: "" } },
      env: { AGENT_CHECKIN_INTERVAL: "1h", LOG_LEVEL: "warn", SIGNALMAN_BOARD_URL: "https://board.example.com/" },
      nodeSelector: { a: "b" },
      tolerations: [{ operator: "Exists" }],
      priorityClassName: "high",
      certificateAuthorities: { configMapName: "company" },
      notifications: [{ metadata: { name: "a", namespace: "b", labels: { c: "d" }, annotations: { e: "" } }, spec: {} }],
    },
  ],
])("an upgrade with %s changes no object, also with --reuse-values", (_, values) => {
  const before = renderValues(values, earlier);
  expect(renderValues(values)).toEqual(before);
  expect(renderValues(values, reusing)).toEqual(before);
});

test("null still removes a previous default", () => {
  const values = { replicas: null, podSecurityContext: null, disruptionBudget: { enabled: null }, image: { pullSecrets: null } };
  expect(renderValues(values)).toEqual(renderValues(values, earlier));
});
