import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { shaOf, type Stage } from "../../bench/rollout-objects.ts";
import { createRollouts } from "../../bench/write-objects.ts";
import { type KubernetesApi, startKubernetesApi } from "../../simulator/faces/kubernetes-api.ts";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { KubernetesObjects } from "../../simulator/world/kubernetes-objects.ts";
import { ApiClient } from "../../test/e2e/contract/api-client.ts";
import { runCommand } from "../../test/repository/docs/run-command.ts";
import { startSampleBoard, writeHistories } from "../../test/support/samples/board.ts";
import { sampleCommit, sampleHistory } from "../../test/support/samples/rollout-history.ts";
import { readSettings, type Settings } from "../settings/settings.ts";
import { boardCommand } from "./board.ts";
import type { ViewResponse, ClustersResponse } from "./board/views.ts";

let objects: KubernetesObjects;
let kubernetes: KubernetesApi;
let board: Awaited<ReturnType<typeof startSampleBoard>> | undefined;
beforeEach(async () => {
  objects = new KubernetesObjects({ nowMs: 0 });
  kubernetes = await startKubernetesApi(objects);
});
afterEach(async () => {
  await board?.close();
  board = undefined;
  await kubernetes.close();
});

const start = async (fields: Partial<Settings> = {}) => (board = await startSampleBoard(kubernetes.kubeconfig, fields));
const asked = async <Result>(path: string) => (await (await fetch(`${board?.url}${path}`)).json()) as Result;
const eventually = () => expect.poll(() => asked<ViewResponse>("view.json"));
const having = (text: RegExp) => expect.stringMatching(text) as string;

function forbid(plural: string, verb = ""): () => void {
  const fault = { kind: "status", code: 403, reason: "Forbidden", message: `${plural} is forbidden` } as const;
  return kubernetes.faults.add({ fault, when: (it) => it.kind?.plural === plural && (verb === "" || it.verb === verb) });
}

test("the shell's HOST does not open the board to the network", () => {
  expect(readSettings("board", { args: [], env: { HOST: "0.0.0.0" } })).toMatchObject({ settings: { boardHost: "127.0.0.1" } });
});

test("without a kubeconfig it exits with the remedy", async () => {
  const ran = await runCommand(boardCommand, ["--kubeconfig=/nowhere/config"]);
  expect(ran).toEqual({ exitCode: 1, stdout: "", stderr: having(/^signalman board: .*kubeconfig.*\[ClusterCredentials\]\n$/) });
});

test("an empty cluster gives the remedy, and its first history shows up", async () => {
  const { warnings } = await start();
  await eventually().toMatchObject({ problem: "", view: { kind: "nothing", text: having(/add a destination with "history/) } });
  expect(warnings).toEqual([having(/has no rollout history/)]);
  writeHistories(objects, [sampleHistory()]);
  await eventually().toMatchObject({ view: { apps: [{ name: "shop" }] } });
});

test("with a namespace it reads and shows no other, and it never writes", async () => {
  writeHistories(objects, [sampleHistory(), sampleHistory({ namespace: "team-pay", gitRepo: "pay" })]);
  await start({ allNamespaces: false, shownNamespace: "team-pay" });
  await eventually().toMatchObject({ scope: "namespace team-pay", view: { apps: [{ name: "pay" }] } });
  expect(await asked("clusters.json?app=fleet-default/shop")).toEqual({ problem: having(/no history/) });
  expect(new Set(kubernetes.requests.map((it) => `${it.method} ${it.namespace}`))).toEqual(new Set(["GET team-pay"]));
});

test("it shows when run was last seen, and Fleet's current counts", async () => {
  writeHistories(objects, [sampleHistory({ lease: "fleet-default/signalman" })]);
  const options = { nowMs: 0, namespace: "fleet-default" };
  objects.create(kinds.lease, { metadata: { name: "signalman" }, spec: { renewTime: "2020-01-01T00:00:00.000000Z" } }, options);
  const gitRepo = objects.create(kinds.gitRepo, { metadata: { name: "shop" } }, options);
  objects.replace(kinds.gitRepo, { ...gitRepo, status: { desiredReadyClusters: 3 } }, { ...options, subresource: "status" });
  await start();
  await eventually().toMatchObject({
    writers: { silent: [{ lastSeenMs: Date.UTC(2020, 0, 1) }] },
    view: { apps: [{ stages: [{ state: "unready", present: { ready: 0, total: 3 }, unseenSinceMs: Date.UTC(2020, 0, 1) }] }] },
  });
});

test("a commit that Fleet has just picked up gives no warning, but one of unknown age does", async () => {
  const options = { nowMs: 0, namespace: "fleet-default" };
  const commit = sampleCommit(3);
  const announced = { webhookCommit: commit, lastWebhookTime: new Date().toISOString() };
  for (const [name, more] of Object.entries({ settling: announced, stuck: {} })) {
    writeHistories(objects, [sampleHistory({ gitRepo: name, repo: `https://example.com/acme/${name}` })]);
    const status = { commit, readyClusters: 3, desiredReadyClusters: 3, ...more };
    const gitRepo = objects.create(kinds.gitRepo, { metadata: { name } }, options);
    objects.replace(kinds.gitRepo, { ...gitRepo, status }, { ...options, subresource: "status" });
  }
  await start();
  await eventually().toMatchObject({ view: { caveats: [{ text: having(/behind Fleet/), apps: "stuck" }] } });
});

test("a missing permission gives the remedy, and the board recovers once it is granted", async () => {
  writeHistories(objects, [sampleHistory()]);
  const grant = forbid("rollouthistories");
  const { warnings } = await start();
  await eventually().toMatchObject({ view: null, problem: having(/specify one with -n, or ask .* signalman-viewer/) });
  expect(warnings).toEqual([having(/\[ClusterForbidden\]$/)]);
  grant();
  await eventually().toMatchObject({ problem: "", view: { kind: "board" } });
});

test("without permission to watch, the board does not claim to be current", async () => {
  forbid("rollouthistories", "watch");
  await start();
  await eventually().toMatchObject({ problem: having(/permission to list rollouthistories, but not to watch/) });
});

test("after a lost connection it keeps the last state, shows the remedy, and recovers by itself", async () => {
  writeHistories(objects, [sampleHistory()]);
  await start();
  await eventually().toMatchObject({ problem: "", view: { kind: "board" } });
  kubernetes.refuse();
  const problem = having(/^The cluster cannot be reached: .*Check that "kubectl get rollouthistories" works/);
  await eventually().toMatchObject({ problem, lastHeardMs: expect.any(Number) as number, view: { apps: [{ name: "shop" }] } });
  writeHistories(objects, [sampleHistory({ gitRepo: "web" })]);
  kubernetes.accept();
  await eventually().toMatchObject({ problem: "", view: { apps: [{ name: "shop" }, { name: "web" }] } });
});

describe("the clusters of the current rollout", () => {
  const names = Array.from({ length: 25 }, (_, index) => `c${index}`);
  const commit = shaOf("a");
  const clustersOf = (target: string) => asked<ClustersResponse>(`clusters.json?app=fleet-default/shop&target=${target}`);

  async function rollOut(stage: Stage): Promise<void> {
    writeHistories(objects, [sampleHistory(), sampleHistory({ target: "canary" })]);
    const client = new ApiClient({ url: kubernetes.url, token: kubernetes.token, certificateAuthority: "" });
    await createRollouts(client, [{ gitRepo: "shop", commit, repo: "https://github.com/acme/shop.git", clusters: names }], stage);
    await client.close();
    const spec = {
      modified: "ignore",
      destinations: [{ name: "history", history: {} }],
      targets: [{ name: "canary", match: { clusterName: "c0" } }],
    };
    objects.create(kinds.notification, { metadata: { name: "n", namespace: "fleet-default" }, spec }, { nowMs: 0 });
    await start();
    await eventually().toMatchObject({ view: { kind: "board" } });
  }

  test("are all named with what they wait for, beyond the 20 of a message", async () => {
    await rollOut("applied");
    const waitsFor = [having(/^shop\S*: resources are not ready/)];
    expect(await clustersOf("")).toMatchObject({
      commit,
      verdict: "deploying; 0 of 24 clusters ready, 24 updating",
      clusters: names.slice(1).map((name) => ({ name, status: "updating", waitsFor })),
    });
  });

  test("are evaluated with the targets and settings of the history's Notification, once for many pages", async () => {
    await rollOut("modified");
    const [answer] = await Promise.all([clustersOf("canary"), clustersOf("canary")]);
    const clusters = [{ name: "c0", status: "ready", waitsFor: [] }];
    expect(answer).toEqual({ commit, verdict: "deployed; 1 of 1 cluster ready", notes: [], remedies: [], clusters });
    const lists = kubernetes.requests.filter((it) => it.verb === "list" && it.plural === "bundledeployments");
    expect(lists.map((it) => decodeURIComponent(it.path))).toEqual([having(/repo-name=shop/)]);
  });

  test("need permission to read Fleet's objects", async () => {
    await rollOut("ready");
    forbid("bundledeployments");
    expect(await clustersOf("")).toEqual({ problem: having(/bundledeployments is forbidden.*Ask the cluster admin/) });
  });
});
