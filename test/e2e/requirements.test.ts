import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ApiClient } from "./contract/api-client.ts";
import { apply, installCrds, readManifests } from "./servers/control-plane/apply.ts";
import { startControlPlane } from "./servers/control-plane/start.ts";
import { startProduct } from "./product.ts";

const root = join(import.meta.dirname, "../..");
const crds = join(root, "deploy/crds");

test("a replica with a missing permission or CRD is not ready and reports why, until they are added", async () => {
  const controlPlane = await startControlPlane();
  onTestFinished(() => controlPlane.stop());
  const client = new ApiClient(controlPlane);
  onTestFinished(() => client.close());
  const folder = await mkdtemp(join(tmpdir(), "signalman-requirements-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const kubeconfigPath = join(folder, "kubeconfig");
  await writeFile(kubeconfigPath, controlPlane.kubeconfigFor(controlPlane.serviceAccountToken), { mode: 0o600 });
  const product = startProduct({ kubeconfigPath, gitHubUrl: "", gitHubToken: "", podUid: "" });
  onTestFinished(async () => void (await product.stop()));
  const answer = async () => {
    if (product.opsUrl === "") return "";
    const response = await fetch(`${product.opsUrl}/readyz`, { signal: AbortSignal.timeout(10_000) });
    return `${response.status} ${await response.text()}`;
  };
  const says = (pattern: RegExp) => expect.poll(answer, { timeout: 60_000 }).toMatch(pattern);

  await says(/^503 [^]*Signalman does not have permission to get namespace kube-system, .* and \d+ more\. Apply the roles/);
  for (const manifest of await readManifests(join(root, "deploy/signalman.yaml")))
    await apply(client, manifest, { dryRun: false });
  await says(/^503 [^]*This cluster has no clusters\.fleet\.cattle\.io, .*\. Install Fleet/);
  await installCrds(client, [join(root, "test/e2e/servers/control-plane/fleet-crds.yaml")]);
  await says(/^503 [^]*This cluster has no notifications\.signalman\.dev, .*\. Install them from Signalman's chart/);
  await installCrds(
    client,
    (await readdir(crds)).map((file) => join(crds, file)),
  );
  await says(/^200 ok/);
  const errors = product.log.filter((line) => line.includes('"level":"error"'));
  expect(errors.length).toBeLessThanOrEqual(6);
  for (const line of errors) expect(line).toContain('"code":"NotReady"');
});
