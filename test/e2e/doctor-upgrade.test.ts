import { execFile, spawnSync } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { doctorCommand } from "../../src/commands/doctor.ts";
import type { DoctorFinding } from "../../src/commands/doctor/finding.ts";
import { beforeSafeDefaults, helm } from "../repository/deploy/chart/render.ts";
import { runCommand } from "../repository/docs/run-command.ts";
import { type ControlPlane, startControlPlane } from "./servers/control-plane/start.ts";

// Installs 0.6.0 with its defaults, and runs the commands that this version's `doctor` prints. No Pod runs here.

const isKnown = spawnSync("git", ["cat-file", "-e", `${beforeSafeDefaults}^{commit}`]).status === 0;
let controlPlane: ControlPlane;
let folder: string;

async function shell(line: string): Promise<string> {
  const PATH = `${dirname(helm)}:${process.env["PATH"] ?? ""}`;
  const env = { ...process.env, PATH, KUBECONFIG: controlPlane.kubeconfigPath, KUBECACHEDIR: join(folder, "cache") };
  const { stdout } = await promisify(execFile)("bash", ["-euo", "pipefail", "-c", line], { env, maxBuffer: 10_000_000 });
  return stdout.trim();
}

async function addTenant(): Promise<void> {
  const webhook = { url: "http://bot.team-a.svc/", auth: { bearer: { secretRef: { name: "hook", key: "token" } } } };
  const manifest = {
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { namespace: "team-a", name: "hook" },
    spec: { destinations: [{ name: "hook", webhook }] },
  };
  await shell(`kubectl wait --for=condition=Established crd --all
    kubectl create secret generic signalman-github-app --namespace signalman --from-literal GITHUB_TOKEN=t
    kubectl create secret generic hook --namespace team-a --from-literal token=t
    kubectl create service clusterip bot --namespace team-a --tcp 80
    echo '${JSON.stringify(manifest)}' | kubectl create --filename -`);
}

async function listErrors(): Promise<readonly DoctorFinding[]> {
  const { stdout } = await runCommand(doctorCommand, ["-o", "json"], "", { KUBECONFIG: controlPlane.kubeconfigPath });
  const { findings } = JSON.parse(stdout) as { findings: DoctorFinding[] };
  return findings.filter((it) => it.severity !== "warning" && it.code !== "NotRunning");
}

async function checkAccess(): Promise<string> {
  const ask = (namespace: string) =>
    `kubectl auth can-i get secrets --namespace=${namespace} --as=system:serviceaccount:signalman:signalman || true`;
  return (await shell(["team-a", "kube-system"].map(ask).join("\n"))).replace("\n", " ");
}

const allCodes = ["SecretMissing", "EgressRefused", "SecretMissing", "DefaultNotification"];

describe.skipIf(!isKnown)("before an upgrade from 0.6.0", () => {
  beforeEach(async () => {
    controlPlane = await startControlPlane();
    folder = await mkdtemp(join(tmpdir(), "signalman-doctor-upgrade-"));
    await shell(`git archive ${beforeSafeDefaults} deploy | tar --extract --directory=${folder}
      kubectl apply --server-side --filename test/e2e/servers/control-plane/fleet-crds.yaml
      for name in signalman fleet-default team-a; do kubectl create namespace $name; done`);
  });
  afterEach(async () => {
    await controlPlane?.stop();
    await rm(folder, { recursive: true, force: true });
  });

  const installOld = (flags = "") => shell(`helm install signalman ${folder}/deploy/chart --namespace signalman ${flags}`);

  test("with Helm, the commands pass the chart's guard, and the first upgrade leaves nothing to fix", async () => {
    await installOld();
    await addTenant();
    const errors = await listErrors();
    expect(errors.map((it) => it.code)).toEqual(allCodes);
    const [label, upgrade] = errors.flatMap((it) => it.commands);
    await shell(`${label}\n${upgrade?.replace(" --wait", "")}`);
    expect(await listErrors()).toEqual([]);
    await expect.poll(checkAccess).toBe("yes no");
  });

  test("with Helm, values that were set explicitly need no step", async () => {
    await installOld(`--set-json 'secrets.namespaces=["*"]' --set clusterNotification.enabled=false --set 'egress.allow={svc}'`);
    await addTenant();
    await shell("kubectl label secret hook --namespace team-a signalman.dev/secret=true");
    expect(await listErrors()).toEqual([]);
  });

  test("with Kustomize, the commands keep the tenant's Secret readable", async () => {
    await shell(`kubectl apply --kustomize ${folder}/deploy`);
    await addTenant();
    const errors = await listErrors();
    expect(errors.map((it) => it.code)).toEqual(allCodes);
    await shell(`${errors.flatMap((it) => it.commands).join("\n")}\nkubectl apply --kustomize deploy`);
    expect(await listErrors()).toMatchObject([{ message: expect.stringContaining("--allow-egress=bot.team-a.svc") }]);
    await expect.poll(checkAccess).toBe("yes no");
  });
});
