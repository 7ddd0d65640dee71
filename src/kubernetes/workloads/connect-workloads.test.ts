import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startHttpFace } from "../../../simulator/faces/http-face.ts";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import type { WorkloadRead } from "../../core/workloads/workload-reads.ts";
import { KubernetesError } from "../kubernetes-error.ts";
import type { KubernetesObject } from "../kubernetes-object.ts";
import { connectWorkloads } from "./connect-workloads.ts";

test("a cluster that hangs times out, is skipped for a while, is logged once, and is then read with the new token", async () => {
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
  expect((await hanging).problem).toContain("no response within 5000 ms");
  expect(await read()).toEqual(await hanging);
  await writeFile(rancherTokenFile, "second");
  clock.moveTo(15_000);
  expect(await read()).toEqual({ images: [] });
  expect([tokens, logged.length]).toEqual([["Bearer first", "Bearer second"], 1]);
});

/** Reads the cluster oslo with a kubeconfig. Each read gets the next of `statuses` as its response. */
async function withKubeconfig({ statuses = [] as number[], user = { token: "t" } as object, context = "oslo", text = "" }) {
  const server = await startHttpFace(async (_, response) => void response.writeHead(statuses.shift() ?? 200).end("{}"));
  const folder = await mkdtemp(join(tmpdir(), "signalman-kubeconfig-"));
  const [workloadKubeconfig, clock] = [join(folder, "kubeconfig"), new VirtualClock(0)];
  const kubeconfig = {
    clusters: [{ name: "c", cluster: { server: server.url } }],
    users: [{ name: "u", user }],
    contexts: [{ name: context, context: { cluster: "c", user: "u" } }],
  };
  await writeFile(workloadKubeconfig, text || JSON.stringify(kubeconfig));
  const resources = [{ apiVersion: "apps/v1", kind: "Deployment", namespace: "shop", name: "web" }];
  const object = { spec: { deploymentID: "id" }, status: { appliedDeploymentID: "id", resources } };
  const management = { get: async () => object as unknown as KubernetesObject };
  const [logged, counted]: [unknown[], string[]] = [[], []];
  const workloads = connectWorkloads(
    { workloadWorkspaces: ["fleet-default"], rancherUrl: "", rancherTokenFile: "", workloadKubeconfig },
    { management, clock, onProblem: (it) => logged.push(it), onFailure: (it) => counted.push(it) },
  )!;
  onTestFinished(async () => void (await Promise.all([workloads.close(), server.close(), rm(folder, { recursive: true })])));
  const cluster = { namespace: "fleet-default", name: "oslo", displayName: "oslo" };
  const asked = { purpose: "images", cluster, deployment: { deploymentId: "id" } } as WorkloadRead;
  const read = async () => {
    clock.moveTo(clock.now() + 60_000);
    return (await workloads.reader.read(asked, new AbortController().signal)).problem;
  };
  return { read, logged, counted, management };
}

test("each failed read is counted, and a token that expires during an outage is still logged", async () => {
  const { read, logged, counted } = await withKubeconfig({ statuses: [503, 401, 401, 403] });
  for (let count = 0; count < 4; count += 1) await read();
  expect(await read()).toBeUndefined();
  expect([counted, logged.length]).toEqual([["other", "credentials", "credentials", "forbidden"], 3]);
});

test.each([
  [{ user: { exec: { command: "no-such-login" } } }, "credentials", /no-such-login.* credential plugins.* Add a token/],
  [{ user: { tokenFile: "no-such-file" } }, "credentials", /your local files.* Add a token/],
  [{ text: "users: [" }, "credentials", /is not a valid kubeconfig/],
  [{ context: "bergen" }, "other", /has no context for this cluster/],
])("a kubeconfig with %j counts as %s, and gets its own advice", async (parts, failure, advice) => {
  const { read, counted } = await withKubeconfig(parts);
  const problem = await read();
  expect(problem).toMatch(advice);
  expect(problem).not.toContain("KUBECONFIG");
  expect(counted).toEqual([failure]);
});

test("a denial by the management cluster does not count as lost access to a downstream cluster", async () => {
  const { read, counted, management } = await withKubeconfig({});
  management.get = () => Promise.reject(new KubernetesError({ status: 403, reason: "Forbidden", message: "forbidden" }));
  expect([await read(), counted]).toEqual(["its BundleDeployment cannot be read: forbidden.", ["other"]]);
});
