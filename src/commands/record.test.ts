import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { afterEach, beforeEach, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { type KubernetesApi, startKubernetesApi } from "../../simulator/faces/kubernetes-api.ts";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../simulator/world/kubernetes-objects.ts";
import { until } from "../../test/support/kubernetes/simulated-cluster.ts";
import { recordCommand } from "./record.ts";
import { readRecording } from "./replay/recording.ts";

let folder: string;
let objects: KubernetesObjects;
let kubernetes: KubernetesApi;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "signalman-record-"));
  objects = new KubernetesObjects({ nowMs: 0 });
  kubernetes = await startKubernetesApi(objects, { now: () => 0 });
});
afterEach(async () => {
  await kubernetes.close();
  await rm(folder, { recursive: true, force: true });
});

interface Options {
  readonly kubeconfig?: string;
  readonly flags?: readonly string[];
  /** Without a signal, the command has to exit by itself. */
  readonly signal?: AbortSignal;
}

async function ended(file: string, options: Options = {}): Promise<{ exitCode: number; said: string }> {
  const { kubeconfig = kubernetes.kubeconfig, signal = new AbortController().signal } = options;
  await writeFile(join(folder, "kubeconfig"), kubeconfig);
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const args = [file, `--kubeconfig=${join(folder, "kubeconfig")}`, ...(options.flags ?? [])];
  const exitCode = await recordCommand({
    args,
    env: {},
    stdin: Readable.from([]),
    stdout,
    stderr,
    signal,
  });
  stderr.end();
  return { exitCode, said: (await text(stderr)).replaceAll(folder, "/home") };
}

test("initial objects have time 0, and later changes have their own time", async () => {
  objects.create(kinds.namespace, { metadata: { name: "fleet-default" } }, { nowMs: 0 });
  const add = (name: string) => objects.create(kinds.gitRepo, { metadata: { name } }, { nowMs: 0, namespace: "fleet-default" });
  add("before");
  const stop = new AbortController();
  const file = join(folder, "x.gz");
  const recording = ended(file, { signal: stop.signal });
  await until(() => kubernetes.faults.openWatches === 7);
  add("later");
  await pause(200);
  stop.abort();
  expect(await recording).toMatchObject({ exitCode: 0 });
  const { changes } = await readRecording(file);
  expect(changes.map(({ ms, type }) => [type, ms > 0])).toEqual([
    ["ADDED", false],
    ["ADDED", true],
  ]);
});

test("-n keeps the GitRepos of one namespace with their BundleDeployments, and all clusters", async () => {
  for (const namespace of ["team-a", "team-b"]) {
    objects.create(kinds.namespace, { metadata: { name: namespace } }, { nowMs: 0 });
    for (const kind of [kinds.gitRepo, kinds.cluster])
      objects.create(kind, { metadata: { name: namespace } }, { nowMs: 0, namespace });
    const labels = { "fleet.cattle.io/bundle-namespace": namespace };
    objects.create(kinds.bundleDeployment, { metadata: { name: namespace, labels } }, { nowMs: 0, namespace: "default" });
  }
  const stop = new AbortController();
  const recording = ended(join(folder, "x.gz"), { signal: stop.signal, flags: ["-n", "team-a"] });
  await until(() => kubernetes.faults.openWatches === 7);
  stop.abort();
  await recording;
  const { changes } = await readRecording(join(folder, "x.gz"));
  const names = changes.map(({ object }) => object as { kind: string; metadata: { name: string } });
  expect(names.map((it) => `${it.kind} ${it.metadata.name}`).sort()).toEqual([
    "BundleDeployment team-a",
    "Cluster team-a",
    "Cluster team-b",
    "GitRepo team-a",
  ]);
});

test("a forbidden kind is an error, because its watch would never sync", async () => {
  const anonymous = { ...(parse(kubernetes.kubeconfig) as { users: object[] }) };
  anonymous.users = anonymous.users.map((it) => ({ ...it, user: {} }));
  const { exitCode, said } = await ended(join(folder, "x.gz"), { kubeconfig: stringify(anonymous) });
  expect(exitCode).toBe(1);
  expect(said).toMatch(/^signalman record: .* is forbidden: .* \[ClusterForbidden\]\n$/);
});

test("a missing folder is reported in one line", async () => {
  expect(await ended(join(folder, "nowhere/x.gz"))).toMatchInlineSnapshot(`
    {
      "exitCode": 1,
      "said": "signalman record: /home/nowhere/x.gz cannot be written: ENOENT: no such file or directory, open '/home/nowhere/x.gz'. Choose a file in an existing, writable folder with free space.
    ",
    }
  `);
});

test.runIf(existsSync("/dev/full"))("a full disk ends the recording", async () => {
  const gitRepo = { metadata: { name: "shop" }, spec: { repo: randomBytes(200_000).toString("base64") } };
  objects.create(kinds.namespace, { metadata: { name: "fleet-default" } }, { nowMs: 0 });
  objects.create(kinds.gitRepo, gitRepo, { nowMs: 0, namespace: "fleet-default" });
  const { exitCode, said } = await ended("/dev/full");
  expect(exitCode).toBe(1);
  expect(said).toContain("/dev/full cannot be written: ENOSPC");
});
