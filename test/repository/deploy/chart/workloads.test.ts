import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { workloadKinds } from "../../../../src/core/workloads/workload.ts";
import { readSettings } from "../../../../src/settings/settings.ts";
import { podsOf, refusal, render, variablesOf } from "./render.ts";

const workspaces = ["fleet-default", "team-a"];
const rancherUrl = "https://rancher.example.com";
const withWorkloads = (values: object) => ({ flags: [`--set-json=workloads=${JSON.stringify(values)}`] });

test("by default no workload is read", () => {
  expect(JSON.stringify(podsOf(render()))).not.toMatch(/workload|rancher/i);
});

test.each([
  [
    { rancherUrl, rancherTokenSecretName: "access" },
    { rancherUrl, rancherTokenFile: "/etc/signalman/workloads/token" },
  ],
  [{ kubeconfigSecretName: "access" }, { workloadKubeconfig: "/etc/signalman/workloads/kubeconfig" }],
])("%j is mounted, and explain finds it in the Pod", (values, settings) => {
  const pods = podsOf(render({ set: ["github.enabled=false"], ...withWorkloads({ workspaces, ...values }) }));
  expect(pods["volumes"]).toEqual([{ name: "workloads", secret: { secretName: "access", optional: true } }]);
  expect(readSettings("explain", { args: [], env: variablesOf(pods) })).toMatchObject({
    settings: { ...settings, workloadWorkspaces: workspaces },
  });
});

test.each([
  [{ kubeconfigSecretName: "a" }, "no workspace"],
  [{ workspaces, rancherTokenSecretName: "a" }, "Set workloads.rancherUrl"],
  [{ workspaces, rancherUrl, rancherTokenSecretName: "a", kubeconfigSecretName: "a" }, "Set only one"],
])("%j is rejected", (workloads, remedy) => {
  expect(refusal(withWorkloads(workloads))).toContain(remedy);
});

test("both forms of the role read workloads and Pods, and nothing else", () => {
  const [plain, ofRancher] = ["workload-reader", "workload-reader-rancher"].map(
    (name) =>
      parse(readFileSync(new URL(`../../../../deploy/${name}.yaml`, import.meta.url), "utf8")).rules as Record<
        "verbs" | "resources",
        string[]
      >[],
  );
  const rights = plain!.flatMap(({ verbs, resources }) => verbs.flatMap((verb) => resources.map((it) => `${verb} ${it}`)));
  expect(new Set(rights)).toEqual(
    new Set([...Object.values(workloadKinds).map((it) => `get ${it.plural}`), "list replicasets", "list pods"]),
  );
  expect(ofRancher).toEqual(plain);
});
