import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startHttpFace } from "../../../simulator/faces/http-face.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import type { WorkloadRead } from "../../core/workloads/workload-reads.ts";
import type { KubernetesObject } from "../kubernetes-object.ts";
import { connectWorkloads } from "./connect-workloads.ts";

test("a cluster that hangs is given up, left alone, logged once, and then asked with the new token", async () => {
  const tokens: unknown[] = [];
  const rancher = await startHttpFace(
    async ({ headers }, response) => void (tokens.push(headers.authorization) > 1 && response.end("{}")),
  );
  const folder = await mkdtemp(join(tmpdir(), "signalman-token-"));
  const [rancherTokenFile, clock, logged] = [join(folder, "token"), new VirtualClock(0), [] as unknown[]];
  const resources = [{ apiVersion: "apps/v1", kind: "Deployment", namespace: "shop", name: "web" }];
  const object = { spec: { deploymentID: "id" }, status: { appliedDeploymentID: "id", resources } };
  const workloads = connectWorkloads(
    { workloadWorkspaces: ["fleet-default"], rancherUrl: rancher.url, rancherTokenFile, workloadKubeconfig: "" },
    { management: { get: async () => object as unknown as KubernetesObject }, clock, onProblem: (it) => logged.push(it) },
  )!;
  onTestFinished(async () => void (await Promise.all([workloads.close(), rancher.close(), rm(folder, { recursive: true })])));
  const asked = { purpose: "images", rancherId: "c-1", deployment: { deploymentId: "id" } } as WorkloadRead;
  const read = () => workloads.reader.read(asked, new AbortController().signal);

  await writeFile(rancherTokenFile, "first");
  const hanging = read();
  await expect.poll(() => tokens).toHaveLength(1);
  clock.moveTo(5_000);
  expect((await hanging).problem).toContain("no answer within 5000 ms");
  expect(await read()).toEqual(await hanging);
  await writeFile(rancherTokenFile, "second");
  clock.moveTo(15_000);
  expect(await read()).toEqual({ images: [] });
  expect([tokens, logged.length]).toEqual([["Bearer first", "Bearer second"], 1]);
});
