import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { type ControlPlane, startControlPlane } from "../../../e2e/servers/control-plane/start.ts";
import { patienceMs } from "../../../patience.ts";
import { paste } from "../../../support/samples/paste.ts";
import { untouchedFormValues } from "./rancher-form.ts";
import { beforeSafeDefaults, chartFolder, extractChart, helm } from "./render.ts";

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
const readNotification = () =>
  kubectl("get clusternotification deployments --ignore-not-found --output=jsonpath={.metadata.uid}");

beforeAll(async () => {
  extractChart(beforeSafeDefaults, earlier);
  controlPlane = await startControlPlane();
  for (const name of ["signalman", "fleet-default"]) await kubectl(`create namespace ${name}`);
});
afterEach(async () => {
  await run(helm, ["uninstall", "signalman", "--ignore-not-found"]);
  // The first test has no CRDs.
  await kubectl("delete clusternotifications --all").catch(() => {});
});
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
    shards: ["eu"],
    board: { enabled: true },
    commonLabels: { team: 7 },
    extraEnv: [{ name: "LOG_LEVEL", value: "debug" }],
    notifications: [{ metadata: { name: "own", namespace: "fleet-default" }, spec }],
  };
  // Only `--wait` is sure to wait for the CRDs, and it never ends without Pods. So the hooks are sent separately.
  await deploy(chartFolder, values, "--no-hooks");
  await kubectl("wait crd --all --for=condition=Established");
  const hooks = await run(helm, ["get", "hooks", "signalman"]);
  const created = await kubectl("create --namespace=fleet-default --dry-run=server --output=name --filename=-", hooks);
  // The ClusterNotification, the Notification, and the hook that deletes the Notification.
  expect(created.split("\n").filter((it) => !it.startsWith("configmap/"))).toHaveLength(3);
});

/** Attempts an upgrade that must be stopped, and runs the steps in its error as a shell would. Returns the error. */
async function followSteps(values: object, ...flags: string[]): Promise<string> {
  const before = await readManifest();
  const error = await deploy(chartFolder, values, ...flags).then(
    () => "",
    ({ stderr }: { stderr: string }) => stderr,
  );
  expect([error, await readManifest()]).toEqual([expect.stringContaining("execution error"), before]);
  const commands = (error.match(/(?<=^ +)(kubectl|--).*/gm) ?? []).map((it) => it.replace(/^--/, "helm --"));
  for (const [program = "", ...args] of paste(commands.join("\n")).calls)
    await (program === "helm" ? deploy(chartFolder, values, ...args) : run(program, args));
  return error;
}

test("0.6.0 without values is stopped, also through Rancher's form, until the printed steps are followed", async () => {
  await deploy(earlier, {});
  await kubectl("create namespace team-a");
  await kubectl("create secret generic pager --namespace=team-a --from-literal=url=x");
  const webhook = { urlSecretRef: { namespace: "team-a", name: "pager", key: "url" } };
  const pager = { apiVersion: "signalman.dev/v1alpha1", kind: "ClusterNotification", metadata: { name: "pager" } };
  await kubectl("create --filename=-", JSON.stringify({ ...pager, spec: { destinations: [{ name: "pager", webhook }] } }));
  const error = await followSteps(untouchedFormValues({ recommended: "byAppIfNew" }));
  expect(error).toMatch(/needs a label[^]*no longer be readable[^]*would create the ClusterNotification/);
  expect([await readsAllSecrets(), await readNotification()]).toEqual([false, ""]);
  expect(await readManifest()).toContain("namespace: team-a");
  expect(await readManifest()).not.toContain("system:authenticated");
});

test("0.6.0 with `recommended=byApp` needs no step, even if the upgrade omits that value", async () => {
  await deploy(earlier, { recommended: "byApp" });
  const uid = await readNotification();
  await deploy(chartFolder, { logLevel: "debug" });
  expect([await readsAllSecrets(), await readNotification()]).toEqual([false, uid]);
});

test.each([
  ["--reuse-values", {}],
  [
    "--reset-then-reuse-values",
    { secrets: { namespaces: "auto", requireLabel: "auto" }, clusterNotification: { enabled: "auto" } },
  ],
  ["--reset-then-reuse-values", { replicas: 2, disruptionBudget: { enabled: true }, clusterNotification: { scope: "gitRepo" } }],
])("the printed flags remove what %s brings from %j", async (flag, stored) => {
  await deploy(earlier, { recommended: "byApp", name: "eu", ...stored });
  expect(await followSteps({}, flag)).toContain("is not supported");
  expect(await readManifest()).toMatch(/^(?=[^]*namespace: fleet-default)(?=[^]*value: "eu")(?=[^]*unchanged: skip)/);
  await deploy(chartFolder, {}, "--reuse-values");
});

describe.each(["--server-side=true", "--server-side=false"])("with %s, clusterNotification.enabled=false", (flag) => {
  const off = { clusterNotification: { enabled: false } };

  test("deletes the chart's ClusterNotification, in an upgrade and in a rollback, but an uninstall keeps it", async () => {
    await deploy(chartFolder, {}, flag);
    await deploy(chartFolder, off, flag, "--no-hooks");
    expect(await readNotification()).toBe("");
    await deploy(chartFolder, { clusterNotification: { enabled: true } }, flag);
    await run(helm, ["rollback", "signalman"]);
    expect(await readNotification()).toBe("");
    await deploy(chartFolder, { clusterNotification: { enabled: true } }, flag);
    await run(helm, ["uninstall", "signalman"]);
    expect(await readNotification()).not.toBe("");
    await deploy(chartFolder, off, flag);
    expect(await readNotification()).toBe("");
  });

  test.each([1, 2])("deletes one that 0.6.0 has kept, after %i revisions", async (revisions) => {
    for (const values of [{ recommended: "byApp" }, off].slice(0, revisions)) await deploy(earlier, values, flag);
    expect(await readNotification()).not.toBe("");
    await deploy(chartFolder, off, flag);
    expect(await readNotification()).toBe("");
  });

  test("keeps the user's own of the same name", async () => {
    await run("kubectl", ["create", "--filename", join(chartFolder, "../cluster-notification.yaml")]);
    await deploy(chartFolder, off, flag);
    await deploy(chartFolder, off, flag);
    expect(await readNotification()).not.toBe("");
  });
});
