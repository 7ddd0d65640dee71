import { expect, onTestFinished, test } from "vitest";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import type { KubernetesObject } from "../../kubernetes/kubernetes-object.ts";
import { KubernetesError } from "../../kubernetes/kubernetes-error.ts";
import { HealthProbes } from "../../telemetry/health.ts";
import type { Log } from "../../telemetry/log.ts";
import { awaitCluster, requirementsCheckMs, requirementsRetryMs } from "./await-cluster.ts";

const statusReasons: Readonly<Record<number, string>> = { 0: "Disconnected", 403: "Forbidden", 404: "NotFound" };

/** Runs `awaitCluster` under a virtual clock. The cluster denies the path suffixes and `verb resource` pairs in `refused`. */
function setting({ minor = "34", from = {} }: { minor?: string; from?: Readonly<Record<string, number>> } = {}) {
  const refused = new Map(Object.entries(from));
  const answer = (path: string): KubernetesObject => {
    const status = refused.get("all") ?? [...refused].find(([end]) => path.endsWith(end))?.[1];
    if (status !== undefined)
      throw new KubernetesError({ status, reason: statusReasons[status] ?? "", message: `${path} refused` });
    if (path === "/version") return { major: "1", minor, gitVersion: `v1.${minor}.0` } as unknown as KubernetesObject;
    return { metadata: { name: "kube-system", uid: "uid-of-cluster", resourceVersion: "1" } };
  };
  const client = {
    get: async (path: string) => answer(path),
    list: async (path: string) => {
      answer(path);
      return { resourceVersion: "1", continueToken: "" };
    },
    create: async (_: string, review: unknown) => {
      const { verb, resource } = (review as { spec: { resourceAttributes: { verb: string; resource: string } } }).spec
        .resourceAttributes;
      return { metadata: {} as KubernetesObject["metadata"], status: { allowed: !refused.has(`${verb} ${resource}`) } };
    },
  };
  const lines: string[] = [];
  const write = (first: unknown, text?: string) => void lines.push(text ?? String(first));
  const log = { error: write, warn: write, info: write } as unknown as Log;
  const clock = new VirtualClock(0);
  const health = new HealthProbes(["cluster"]);
  const stopping = new AbortController();
  onTestFinished(() => stopping.abort());
  const uid = awaitCluster({ client, namespace: "signalman", clock, health, log, signal: stopping.signal });
  const pass = async (ms: number) => {
    await new Promise((resolve) => setImmediate(resolve));
    clock.moveTo(clock.now() + ms);
    await new Promise((resolve) => setImmediate(resolve));
  };
  return { refused, lines, health, stopping, uid, pass };
}

test("a replica is ready, and competes for the Lease, once the cluster meets all requirements", async () => {
  const from = { "/gitrepos": 404, "/notifications": 404, "/bundles": 403, "create deliveries": 403 };
  const { refused, lines, health, uid, pass } = setting({ from });
  await pass(0);
  const reason =
    "This cluster has no gitrepos.fleet.cattle.io. Install Fleet, or run Signalman in the cluster that Fleet's controllers run in. " +
    "This cluster has no notifications.signalman.dev. Install them from Signalman's chart or manifests. " +
    "Signalman does not have permission to list bundles.fleet.cattle.io, create deliveries.signalman.dev. " +
    "Apply the roles from Signalman's chart or manifests again.";
  expect(health.getReadiness()).toEqual({ status: 503, body: `waiting for: cluster\n${reason}\n` });
  await pass(requirementsRetryMs);
  expect(lines).toEqual([reason]);
  refused.clear();
  await pass(requirementsRetryMs);
  expect(await uid).toBe("uid-of-cluster");
  expect(health.getReadiness().status).toBe(200);
  expect(lines).toEqual([reason, "the cluster now meets all requirements"]);
});

test("a replica that loses a permission becomes unready; an API server outage changes nothing", async () => {
  const { refused, health, uid, pass } = setting();
  await pass(0);
  await uid;
  refused.set("all", 0);
  await pass(requirementsCheckMs);
  expect(health.getReadiness().status).toBe(200);
  refused.clear();
  refused.set("/clusters", 403);
  await pass(requirementsCheckMs);
  expect(health.getReadiness()).toMatchObject({
    status: 503,
    body: expect.stringContaining("does not have permission to list clusters.fleet.cattle.io"),
  });
  refused.clear();
  await pass(requirementsRetryMs);
  expect(health.getReadiness().status).toBe(200);
});

test("an API server outage at startup is retried, and logged once", async () => {
  const { lines, stopping, uid, pass } = setting({ from: { all: 0 } });
  await pass(0);
  await pass(requirementsRetryMs);
  expect(lines).toEqual([expect.stringMatching(/^A request to the API server failed: /)]);
  stopping.abort();
  expect(await uid).toBeNull();
});

test.each([
  ["29+", ["Kubernetes v1.29+.0 is older than 1.30, the oldest version that Signalman supports. Upgrade the cluster."]],
  ["30", []],
])("a Kubernetes 1.%s", async (minor, expected) => {
  const { lines, uid, pass } = setting({ minor });
  await pass(0);
  await uid;
  expect(lines).toEqual(expected);
});
