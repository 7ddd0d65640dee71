import { execFile } from "node:child_process";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterEach, beforeEach, expect, test } from "vitest";
import { beforeSafeDefaults, helm } from "../repository/deploy/chart/render.ts";
import { root } from "../repository/docs/markdown.ts";
import { findCommand, saveOwnOverlay } from "../repository/deploy/own-overlay.ts";
import { startControlPlane } from "./servers/control-plane/start.ts";
import type { ControlPlane } from "./servers/control-plane/start.ts";

/** Runs the commands of "With kubectl" in docs/reference/install.md. test/node checks that the Pods work. */

const install = findCommand("kubectl apply -f deploy/crds");
let controlPlane: ControlPlane;
let folder: string;

beforeEach(async () => {
  controlPlane = await startControlPlane();
  folder = saveOwnOverlay();
  await shell("kubectl create namespace fleet-default");
});
afterEach(async () => controlPlane?.stop());

async function shell(line: string): Promise<string> {
  const PATH = `${dirname(helm)}:${process.env["PATH"] ?? ""}`;
  const env = { ...process.env, PATH, KUBECONFIG: controlPlane.kubeconfigPath, KUBECACHEDIR: join(folder, "cache") };
  const { stdout } = await promisify(execFile)("bash", ["-euo", "pipefail", "-c", line], { cwd: folder, env });
  return stdout.trim();
}

/** Whether Signalman may read Secrets in fleet-default and in kube-system, and whether any user may read its Lease. */
async function checkAccess(): Promise<readonly string[]> {
  const answers = await shell(`account=system:serviceaccount:signalman:signalman
    kubectl auth can-i get secrets --namespace=fleet-default --as=$account || true
    kubectl auth can-i get secrets --namespace=kube-system --as=$account || true
    kubectl auth can-i get leases/signalman --namespace=signalman --as=anyone || true`);
  return answers.split("\n");
}

const notificationUid = () => shell("kubectl get clusternotification deployments --output=jsonpath={.metadata.uid}");

test("the commands install it in a cluster without the CRDs, can be repeated, and one command removes it", async () => {
  await shell(install);
  const uid = await notificationUid();
  await expect.poll(checkAccess).toEqual(["yes", "no", "no"]);
  await shell(install);
  expect(await notificationUid()).toBe(uid);
  // No controller runs here that would finish the deletion of the namespace.
  await shell(`${findCommand("kubectl delete -k")} --wait=false`);
  const listLeft = () => shell("kubectl get crds,deployments,roles,rolebindings,clusterroles,clusterrolebindings -A -o name");
  await expect.poll(listLeft).not.toContain("signalman");
});

async function applyEarlierRelease(): Promise<void> {
  await shell(`git -C '${root}' archive --prefix=earlier/ ${beforeSafeDefaults} deploy | tar --extract
    kubectl apply -k earlier/deploy && kubectl wait --for=condition=Established -f deploy/crds`);
  await expect.poll(checkAccess).toEqual(["yes", "yes", "yes"]);
}

test.each([install, "kubectl apply -k deploy", "kubectl apply -k deploy --server-side --force-conflicts"])(
  "deploy/ of 0.6.0 loses its broad permissions with: %s",
  async (command) => {
    await applyEarlierRelease();
    await shell(command);
    await expect.poll(checkAccess).toEqual(["yes", "no", "no"]);
  },
);

test("Helm checks deploy/ of 0.6.0 before it adopts it, and revokes its broad permissions", async () => {
  await applyEarlierRelease();
  const adopt = `helm upgrade --install signalman deploy/chart --namespace signalman ${findCommand("--take-ownership --server-side")}`;
  await expect(shell(adopt)).rejects.toThrow("would create the ClusterNotification");
  await shell(`${adopt} --set clusterNotification.enabled=true`);
  await expect.poll(checkAccess).toEqual(["yes", "no", "no"]);
});

test("Helm adopts the install, and keeps its ClusterNotification", async () => {
  await shell(install);
  const uid = await notificationUid();
  const upgrade = "helm upgrade --install signalman deploy/chart --namespace signalman";
  await shell(`${upgrade} ${findCommand("--take-ownership --server-side")}`);
  await shell(`${upgrade} --set logLevel=debug`);
  expect(await notificationUid()).toBe(uid);
});
