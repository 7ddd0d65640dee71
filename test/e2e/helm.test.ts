import { execFile } from "node:child_process";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { startControlPlane } from "./servers/control-plane/start.ts";
import type { ControlPlane } from "./servers/control-plane/start.ts";
import { helm } from "../repository/deploy/chart/render.ts";

/** This file checks the objects. test/node checks that the Pods keep working. */

const root = join(import.meta.dirname, "../..");
const execute = promisify(execFile);
let controlPlane: ControlPlane;

beforeAll(async () => {
  controlPlane = await startControlPlane();
  await shell("kubectl create namespace signalman && kubectl create namespace fleet-default");
});
afterAll(async () => controlPlane?.stop());

async function shell(line: string): Promise<string> {
  const PATH = `${dirname(helm)}:${process.env["PATH"] ?? ""}`;
  const env = { ...process.env, PATH, KUBECONFIG: controlPlane.kubeconfigPath };
  const { stdout } = await execute("bash", ["-euo", "pipefail", "-c", line], { cwd: root, env, maxBuffer: 10_000_000 });
  return stdout.trim();
}

const install = "helm upgrade --install signalman deploy/chart --namespace signalman";
const uidOfKind = () => shell("kubectl get crd deliveries.signalman.dev --output=jsonpath={.metadata.uid}");
const logLevel = () =>
  shell(`kubectl get deployment signalman --namespace=signalman --output=json |
    node -p 'JSON.parse(require("fs").readFileSync(0)).spec.template.spec.containers[0].env.find(({ name }) => name === "LOG_LEVEL").value'`);

test("Helm adopts and updates an installation made with kubectl, as docs/reference/install.md describes", async () => {
  await shell(`kubectl apply -f deploy/crds && kubectl wait --for=condition=Established -f deploy/crds
    kubectl apply -k deploy/`);
  const uid = await uidOfKind();
  await expect(shell(install)).rejects.toThrow("cannot be imported into the current release");
  await shell(`${install} --take-ownership --server-side=false --set logLevel=warn`);
  expect(await logLevel()).toBe("warn");
  await shell(`${install} --reset-then-reuse-values --set logLevel=debug`);
  expect(await logLevel()).toBe("debug");
  expect(await uidOfKind()).toBe(uid);
});

test("the CRDs and the release's Notification survive an uninstall, and the next release adopts them", async () => {
  const uid = await uidOfKind();
  await shell(`${install} --set clusterNotification.enabled=true`);
  const said = await shell("helm uninstall signalman --namespace signalman");
  const kept = [...said.matchAll(/^\[(\w+)\] (\S+)$/gm)].map(([, kind, name]) => `${kind} ${name}`);
  expect(kept.toSorted()).toEqual([
    "ClusterNotification deployments",
    "CustomResourceDefinition clusternotifications.signalman.dev",
    "CustomResourceDefinition deliveries.signalman.dev",
    "CustomResourceDefinition notifications.signalman.dev",
    "CustomResourceDefinition rollouthistories.signalman.dev",
  ]);
  await shell(install);
  expect(await uidOfKind()).toBe(uid);
  expect(await shell("kubectl get clusternotifications --output=name")).toBe("clusternotification.signalman.dev/deployments");
});

test("for Gitea, the chart grants access to only the token", async () => {
  await shell("kubectl delete clusternotification/deployments");
  await shell(`${install} --set gitea.apiUrl=https://gitea.example.com`);
  const servers = "kubectl get clusternotification deployments --output='jsonpath={.spec.destinations[*].*.apiUrl}'";
  expect(await shell(servers)).toBe("https://gitea.example.com https://gitea.example.com");
  const mayRead = (name: string) =>
    shell(`kubectl auth can-i get secret/${name} --namespace=signalman --as=system:serviceaccount:signalman:signalman || true`);
  expect([await mayRead("signalman-gitea"), await mayRead("other")]).toEqual(["yes", "no"]);
});

test("an upgrade reports that the board is closed, and the flags in the notes open it", async () => {
  const policy = "kubectl get networkpolicy signalman-board --namespace=signalman --output=jsonpath={.spec.ingress}";
  const notes = await shell(`${install} --reuse-values --set board.enabled=true`);
  expect(notes).toMatch(/Access to the board is blocked.*\nRequests from the Rancher menu.* time out/);
  // A new user turns the board on by an upgrade too.
  expect(notes).not.toMatch(/version/i);
  expect(await shell(policy)).toBe("");
  await shell(/kubectl get nodes .*/.exec(notes)?.[0] ?? "false");
  await shell(`${install} ${/--reset-then-reuse-values .*/.exec(notes)?.[0] ?? "--none"}`);
  expect(await shell(`${install} --reuse-values`)).toContain("is open to the sources in board.from");
  expect(JSON.parse(await shell(policy))).toMatchObject([{ from: [{ ipBlock: { cidr: "10.42.0.0/32" } }] }]);
  expect(await shell(`${install} --reuse-values --set-json 'board.from=[]'`)).toContain("Access to the board is blocked");
  expect(await shell(policy)).toBe("");
});

test("without the namespace fleet-default, the error names the value to set", async () => {
  const other = await startControlPlane();
  onTestFinished(() => other.stop());
  const installThere = `${install} --kubeconfig=${other.kubeconfigPath} --dry-run=server`;
  await expect(shell(installThere)).rejects.toThrow(/no such namespace.*secrets.namespaces=\{fleet-local\}/);
});

test("a list that null has emptied stays empty in an upgrade with --reuse-values", async () => {
  await shell(`${install} --set secrets.namespaces=null,leaseReaderGroups=null`);
  await shell(`${install} --reuse-values`);
  const bindings = await shell("kubectl get rolebindings,clusterrolebindings --all-namespaces --output=name");
  expect(bindings).not.toMatch(/signalman-(secrets|lease-reader)/);
});
