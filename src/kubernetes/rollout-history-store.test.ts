import { gunzipSync, gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { startMs, useSimulatedCluster, write } from "../../test/support/kubernetes/simulated-cluster.ts";
import { sampleHistory, sampleHistoryObject } from "../../test/support/samples/rollout-history.ts";
import { endedHistoryRetentionMs } from "../core/history/trim-history.ts";
import type { StoredHistory } from "../core/history/stored-history.ts";
import type { RolloutHistory } from "../core/history/rollout-history.ts";
import { listRolloutHistories } from "./rollout-histories.ts";
import { KubernetesHistoryStore } from "./rollout-history-store.ts";

const cluster = useSimulatedCluster();
const { signal } = new AbortController();
const namespace = "default";
const place = { namespace, gitRepo: "shop", target: "" };
const last = { writer: "", sequence: 0, createdMs: 0 };

const newStore = (shard = "") => new KubernetesHistoryStore({ client: cluster().client, shard });
const listed = () => listRolloutHistories(cluster().client, {}, signal);
const states = async () => (await listed()).map((it) => `${it.gitRepo} ${it.current.state} ${it.running ? "runs" : "-"}`);

function put(changes: Partial<RolloutHistory>, shard = ""): Promise<void> {
  const history = sampleHistory({ namespace, ...changes });
  return newStore(shard).update(history, () => ({ history, last }), signal);
}

test("what is written is read back whole", async () => {
  await put({ paths: ["web"] });
  expect(await listed()).toEqual([sampleHistory({ namespace, paths: ["web"] })]);
});

test("two writers that create and change one history at once lose nothing", async () => {
  const adding = (letter: string) => (kept: StoredHistory | null) => ({
    history: sampleHistory({ namespace, branch: (kept?.history.branch ?? "") + letter }),
    last,
  });
  for (const letters of ["ab", "cd"])
    await Promise.all(letters.split("").map((it) => newStore().update(place, adding(it), signal)));
  expect((await listed())[0]?.branch).toMatch(/^(ab|ba)(cd|dc)$/);
});

test("a history names the Lease of its writer, also after a move without other changes", async () => {
  const storeOf = (lease: string, shard = "") => new KubernetesHistoryStore({ client: cluster().client, shard, lease });
  const leases = async () => (await listed()).map((it) => it.lease);
  await put({});
  await storeOf("platform/signalman").sweep({ hasWriter: () => true, now: startMs }, signal);
  expect(await leases()).toEqual(["platform/signalman"]);
  await storeOf("platform/signalman-shard-eu", "eu").update(place, () => null, signal);
  expect(await leases()).toEqual(["platform/signalman-shard-eu"]);
});

test("a write keeps the labels of others", async () => {
  const object = sampleHistoryObject(sampleHistory({ namespace }));
  write(cluster().objects, kinds.rolloutHistory, { ...object, metadata: { ...object.metadata, labels: { backup: "yes" } } });
  await put({ branch: "next" });
  expect(cluster().objects.find(kinds.rolloutHistory, { namespace, name: "shop" })?.metadata.labels).toMatchObject({
    backup: "yes",
  });
});

test("a manually edited object does not hide other histories, and is rewritten", async () => {
  const { spec } = sampleHistoryObject();
  write(cluster().objects, kinds.rolloutHistory, { metadata: { namespace, name: "shop" }, spec: { gitRepo: 7 } });
  write(cluster().objects, kinds.rolloutHistory, { metadata: { namespace, name: "pay" }, spec: { ...spec, rollouts: "oops" } });
  expect((await listed()).map((it) => it.rollouts)).toEqual([[]]);
  await put({});
  expect(await listed()).toHaveLength(2);
});

test("an earlier version's errors are not shown, and the next sweep removes them from the object", async () => {
  const error = 'ConfigMap "web" is invalid: metadata.labels: Invalid value: "zq7": must be no more than 63 characters';
  const cause = `1/1 clusters failed: c1: shop-web: ${error}`;
  const history = sampleHistory({ namespace });
  const failure = { sinceMs: 1, cause, error: `shop-web on c1:\n${error}` };
  const rollouts = history.rollouts.map((it) => ({ ...it, failure }));
  const { metadata, spec, ...object } = sampleHistoryObject({ ...history, current: { ...history.current, cause }, rollouts });
  const [stems, rows] = JSON.parse(gunzipSync(Buffer.from(spec.rollouts, "base64")).toString()) as unknown[];
  const former = { ...spec, rollouts: gzipSync(JSON.stringify([stems, rows])).toString("base64") };
  write(cluster().objects, kinds.rolloutHistory, { ...object, metadata: { ...metadata, annotations: {} }, spec: former });
  const stored = () => JSON.stringify(cluster().objects.find(kinds.rolloutHistory, { namespace, name: "shop" }));
  const shown = await listed();
  expect(JSON.stringify(shown)).not.toContain("zq7");
  expect(shown[0]?.current.cause).toBe(cause.replace("zq7", "[withheld]"));
  expect(shown[0]?.rollouts[0]?.failure?.error).toContain(
    "kubectl get bundledeployments -A --field-selector metadata.name=shop-web",
  );
  expect(stored()).toContain("zq7");
  await newStore().sweep({ hasWriter: () => true, isGranted: () => false, now: startMs }, signal);
  expect(stored()).not.toContain("zq7");
  expect(await listed()).toEqual(shown);
});

test("a history that is no longer updated does not report what runs, until it is updated again", async () => {
  await put({});
  await put({ gitRepo: "theirs" }, "eu");
  await newStore().sweep({ hasWriter: () => false, now: startMs }, signal);
  expect(await states()).toEqual(["shop unknown -", "theirs deployed runs"]);
  await newStore().sweep({ hasWriter: () => true, now: startMs + endedHistoryRetentionMs }, signal);
  expect(await states()).toEqual(["shop deployed runs", "theirs deployed runs"]);
});

test("a sweep records a grant that was added or removed, and changes nothing else", async () => {
  await put({});
  for (const [isGranted, shown] of [
    [true, { isGranted: true }],
    [undefined, { isGranted: true }],
    [false, {}],
  ] as const) {
    await newStore().sweep({ hasWriter: () => true, isGranted: () => isGranted, now: startMs }, signal);
    expect(await listed()).toEqual([sampleHistory({ namespace, ...shown })]);
  }
});

test("a history is deleted 30 days after its GitRepo or its destination, and no other is", async () => {
  await put({ gitRepo: "deleted", deletedMs: startMs });
  await put({ gitRepo: "kept" });
  await put({ gitRepo: "unkept" });
  const namesAt = async (now: number) => {
    await newStore().sweep({ hasWriter: ({ name }) => name === "kept", now }, signal);
    return (await listed()).map((it) => it.gitRepo);
  };
  await namesAt(startMs);
  expect(await namesAt(startMs + 30 * 86_400_000 - 1)).toEqual(["deleted", "kept", "unkept"]);
  expect(await namesAt(startMs + 30 * 86_400_000)).toEqual(["kept"]);
});

test("the all-clusters history is kept while the histories of its stages are active", async () => {
  await put({ gitRepo: "divided" });
  for (const now of [startMs, startMs + 2 * endedHistoryRetentionMs])
    await newStore().sweep({ hasWriter: () => false, isContinued: () => true, now }, signal);
  expect((await listed()).map((it) => [it.gitRepo, it.current.state])).toEqual([["divided", "unknown"]]);
});
