import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { type ControlPlane, startControlPlane } from "../../../e2e/servers/control-plane/start.ts";
import { patienceMs } from "../../../patience.ts";
import { untouchedFormValues } from "./rancher-form.ts";
import { beforeUsualValues, chartFolder, extractChart, helm } from "./render.ts";

/**
 * Tests that need `lookup`, Helm's stored values or admission. No Pod runs here. The first two need a cluster without the CRDs.
 */

const earlier = mkdtempSync(join(tmpdir(), "signalman-earlier-"));
let controlPlane: ControlPlane;

async function run(program: string, args: readonly string[], input = ""): Promise<string> {
  const PATH = `${dirname(helm)}${delimiter}${process.env["PATH"] ?? ""}`;
  const env = { ...process.env, PATH, KUBECONFIG: controlPlane.kubeconfigPath };
  const running = promisify(execFile)(program, ["--namespace=signalman", ...args], { env, maxBuffer: 10_000_000 });
  running.child.stdin?.end(input === "" ? undefined : input);
  return (await running).stdout.trim();
}

const kubectl = (line: string, input = "") => run("kubectl", line.split(" "), input);
const deploy = (chart: string, values: object, ...flags: string[]) =>
  run(helm, ["upgrade", "--install", "signalman", chart, "--values=-", ...flags], JSON.stringify(values));
const readManifest = () => run(helm, ["get", "manifest", "signalman"]);
const readsAllSecrets = async () => (await kubectl("get clusterrolebinding signalman-secrets --ignore-not-found")) !== "";
const readReplicas = () => kubectl("get deployment signalman --output=jsonpath={.spec.replicas}");

beforeAll(async () => {
  extractChart(beforeUsualValues, earlier);
  controlPlane = await startControlPlane();
  for (const name of ["signalman", "fleet-default"]) await kubectl(`create namespace ${name}`);
});
afterEach(async () => void (await run(helm, ["uninstall", "signalman", "--ignore-not-found"])));
afterAll(async () => {
  rmSync(earlier, { recursive: true });
  await controlPlane?.stop();
});

const teamLabelPolicy = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: team }
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: [apps, policy, signalman.dev, rbac.authorization.k8s.io, apiextensions.k8s.io]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources: ["*"]
      - apiGroups: ["", networking.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [services, serviceaccounts, networkpolicies]
  validations:
    - expression: object.metadata.?labels.team.hasValue()
    - expression: object.kind != "Deployment" || object.spec.template.metadata.?labels.team.hasValue()
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: team }
spec: { policyName: team, validationActions: [Deny] }
`;

test("without the CRDs, crds.install=false is rejected", async () => {
  await expect(deploy(chartFolder, { crds: { install: false } })).rejects.toThrow("does not have Signalman's CRDs");
});

test("a first install and its hooks pass a policy that requires a label on every object", async () => {
  await kubectl("apply --filename=-", teamLabelPolicy);
  const probe = () => kubectl("create serviceaccount probe --dry-run=server").catch(String);
  onTestFinished(async () => {
    await kubectl("delete --filename=-", teamLabelPolicy);
    await vi.waitFor(async () => expect(await probe()).not.toContain("denied"), patienceMs);
  });
  await expect.poll(probe).toContain("denied");
  const spec = { destinations: [{ name: "history", history: {} }] };
  const values = {
    recommended: "byApp",
    shards: ["eu"],
    board: { enabled: true },
    commonLabels: { team: 7 },
    extraEnv: [{ name: "LOG_LEVEL", value: "debug" }],
    notifications: [{ metadata: { name: "own", namespace: "fleet-default" }, spec }],
  };
  // The hooks need `--wait`, which never ends without Pods. So they are sent separately.
  await deploy(chartFolder, values, "--no-hooks");
  await kubectl("wait crd --all --for=condition=Established");
  const hooks = await run(helm, ["get", "hooks", "signalman"]);
  const created = await kubectl("create --namespace=fleet-default --dry-run=server --output=name --filename=-", hooks);
  // The ClusterNotification, the Notification, and the hook that deletes the Notification.
  expect(created.split("\n")).toHaveLength(3);
});

test("Rancher's untouched form gives a new install the recommended settings, and keeps them", async () => {
  const values = untouchedFormValues();
  await deploy(chartFolder, values);
  const installed = await readManifest();
  expect(installed).toContain("--require-secret-label");
  expect(await readsAllSecrets()).toBe(false);
  await deploy(chartFolder, untouchedFormValues(values));
  expect(await readManifest()).toBe(installed);
});

test("the form does not switch an install that has the old defaults", async () => {
  await deploy(earlier, {});
  // The upgrade changes the image's tag, and must change nothing else in the Deployment.
  const readSpec = async () =>
    (await kubectl("get deployment signalman --output=jsonpath={.spec}")).replace(/(?<=signalman:)[\d.]+/, "TAG");
  const spec = await readSpec();
  expect(spec).toContain("signalman:TAG");
  for (const installed of [{}, untouchedFormValues()]) {
    expect(await deploy(chartFolder, untouchedFormValues(installed))).toContain("--set recommended=byApp");
    expect([await readSpec(), await readsAllSecrets()]).toEqual([spec, true]);
  }
});

test("the form's default does not revert an install to the old defaults", async () => {
  await deploy(chartFolder, { recommended: "byApp" });
  await expect(deploy(chartFolder, untouchedFormValues())).rejects.toThrow("Set recommended to its previous value");
});

test.each(["--reuse-values", "--reset-then-reuse-values"])("with %s, the usual names replace the earlier ones", async (reuse) => {
  await deploy(earlier, { disruptionBudget: { enabled: false } });
  await deploy(chartFolder, { replicaCount: 3 }, reuse);
  expect(await readReplicas()).toBe("3");
  const budget = { podDisruptionBudget: { enabled: true } };
  await expect(deploy(chartFolder, budget, reuse)).rejects.toThrow("--set disruptionBudget.enabled=true");
  await deploy(chartFolder, budget, reuse, "--set=disruptionBudget.enabled=true");
  await deploy(chartFolder, { replicaCount: 2 }, reuse);
  expect([await readReplicas(), await readManifest()]).toEqual(["2", expect.stringContaining("kind: PodDisruptionBudget")]);
});

test("with --reuse-values, an earlier null stays", async () => {
  await deploy(earlier, { disruptionBudget: { enabled: null }, podSecurityContext: { runAsUser: null } });
  await deploy(chartFolder, {}, "--reuse-values");
  expect(await readManifest()).not.toMatch(/kind: PodDisruptionBudget|runAsUser/);
});
