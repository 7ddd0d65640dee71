import { describe, expect, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { deliveryDocument } from "../../test/e2e/contract/kubernetes-delivery-store.ts";
import { startMs, until, useSimulatedCluster, write } from "../../test/support/kubernetes/simulated-cluster.ts";
import { KubernetesDeliveryStore } from "./delivery-store.ts";
import { Installation } from "./installation.ts";

const cluster = useSimulatedCluster();
const { signal } = new AbortController();
const identity = { namespace: "default", name: "status-1" };
const say = (...streams: string[]) => deliveryDocument("default", { streams });

function newStore(installation = new Installation("cluster"), shard = ""): KubernetesDeliveryStore {
  let writes = 0;
  return new KubernetesDeliveryStore({ client: cluster().client, shard, installation, nonce: () => `nonce-${(writes += 1)}` });
}

const stored = () => (cluster().objects.find(kinds.delivery, identity)?.["spec"] as { streams: string[] } | undefined)?.streams;
const isWrite = ({ verb }: { verb: string }) => verb === "create" || verb === "update" || verb === "delete";

describe("a write whose response was lost", () => {
  test("is saved if reading back shows that it took effect, for create, replace and remove", async () => {
    const { faults } = cluster().api;
    const store = newStore();
    faults.add({ fault: { kind: "loseAnswer" }, when: isWrite });
    expect(await store.save(say("1"), signal)).toEqual({ kind: "saved" });
    expect(await store.save(say("2"), signal)).toEqual({ kind: "saved" });
    expect(stored()).toEqual(["2"]);
    expect(await store.remove(identity, signal)).toEqual({ kind: "saved" });
    expect(stored()).toBeUndefined();
  });

  test("has failed if it did not take effect, and can be retried with the stored version", async () => {
    const { faults } = cluster().api;
    const store = newStore();
    for (const streams of [["1"], ["2"]]) {
      faults.add({ fault: { kind: "cut" }, when: isWrite, times: 1 });
      expect(await store.save(say(...streams), signal)).toMatchObject({ kind: "failed" });
      expect(await store.save(say(...streams), signal)).toEqual({ kind: "saved" });
      expect(stored()).toEqual(streams);
    }
  });

  test("has failed if it cannot be read back, and causes no conflict for the next write if it took effect", async () => {
    const { faults } = cluster().api;
    const store = newStore();
    for (const { first, second } of [
      { first: "1", second: "2" },
      { first: "3", second: "4" },
    ]) {
      faults.add({ fault: { kind: "loseAnswer" }, when: isWrite, times: 1 });
      faults.add({ fault: { kind: "cut" }, when: ({ verb }) => verb === "get", times: 1 });
      expect(await store.save(say(first), signal)).toMatchObject({ kind: "failed" });
      expect(stored()).toEqual([first]);
      expect(await store.save(say(second), signal)).toEqual({ kind: "saved" });
      expect(stored()).toEqual([second]);
    }
    faults.add({ fault: { kind: "loseAnswer" }, when: isWrite, times: 1 });
    faults.add({ fault: { kind: "cut" }, when: ({ verb }) => verb === "get", times: 1 });
    expect(await store.save(say("5"), signal)).toMatchObject({ kind: "failed" });
    expect(await store.remove(identity, signal)).toEqual({ kind: "saved" });
    expect(stored()).toBeUndefined();
  });

  test("is a conflict if another writer has overwritten it since", async () => {
    const { faults, requests } = cluster().api;
    const { objects } = cluster();
    const store = newStore();
    await store.save(say("1"), signal);
    faults.add({ fault: { kind: "loseAnswer" }, when: ({ verb }) => verb === "update", times: 1 });
    faults.add({ fault: { kind: "latency", ms: 20 }, when: ({ verb }) => verb === "get", times: 1 });
    const answer = store.save(say("2"), signal);
    await until(() => requests.at(-1)?.verb === "get");
    const patch = { metadata: { annotations: { "signalman.dev/write": "theirs" } }, spec: say("theirs").spec };
    objects.patch(kinds.delivery, { ...identity, patch }, { nowMs: startMs });
    expect(await answer).toEqual({ kind: "conflict", stored: say("theirs") });
  });
});

describe("a save fails", () => {
  test("with the server's reason and without reading back after a 429, 403 or 422", async () => {
    const { faults, requests } = cluster().api;
    const store = newStore();
    for (const [code, reason] of [
      [429, "TooManyRequests"],
      [403, "Forbidden"],
      [422, "Invalid"],
    ] as const) {
      faults.add({ fault: { kind: "status", code, reason, message: `no ${code}` }, times: 1 });
      expect(await store.save(say("1"), signal)).toEqual({ kind: "failed", reason: `Kubernetes${reason}: no ${code}` });
    }
    expect(requests.map(({ verb }) => verb)).toEqual(["create", "create", "create"]);
  });

  test("after 10 s for the write and 10 s for reading back if the server does not respond", async () => {
    const { api, clock } = cluster();
    api.faults.add({ fault: { kind: "silence" } });
    const answer = newStore().save(say("1"), signal);
    for (const requests of [1, 2]) {
      await until(() => api.requests.length === requests);
      clock.moveTo(clock.now() + 10_000);
    }
    expect(await answer).toMatchObject({ kind: "failed", reason: expect.stringContaining("KubernetesTimeout") as string });
  });

  test("at once when the signal is aborted", async () => {
    const { api } = cluster();
    api.faults.add({ fault: { kind: "silence" } });
    const controller = new AbortController();
    const answer = newStore().save(say("1"), controller.signal);
    await until(() => api.requests.length === 1);
    controller.abort();
    expect(await answer).toMatchObject({ kind: "failed", reason: expect.stringContaining("KubernetesAborted") as string });
  });
});

test("a Delivery with invalid fields loads with defaults for those fields, and keeps its valid parts", async () => {
  const metadata = { ...identity, labels: { "signalman.dev/shard": "" } };
  write(cluster().objects, kinds.delivery, { metadata, spec: { part: "three", streams: [7, "kept"], notification: null } });
  const [document] = await newStore().load(signal);
  expect(document).toMatchObject({ ...identity, spec: { part: 0, streams: ["kept"], destination: "" } });
});

test("loading throws if the server cannot be read, so that nothing is decided on an unknown state", async () => {
  cluster().api.faults.add({ fault: { kind: "status", code: 500, reason: "InternalError", message: "broken" } });
  await expect(newStore().load(signal)).rejects.toThrow("broken");
});

describe("the installation's id", () => {
  const saveIn = (clusterUid: string, name: string) => newStore(new Installation(clusterUid)).save({ ...say("1"), name }, signal);

  /** Starts on the stored Deliveries as if they were in this cluster. Returns the id. */
  async function startIn(clusterUid: string, shard = ""): Promise<string> {
    const installation = new Installation(clusterUid);
    await newStore(installation, shard).load(signal);
    return installation.id;
  }

  function saveWithoutId(): void {
    const metadata = { name: identity.name, labels: { "signalman.dev/shard": "" } };
    cluster().objects.create(kinds.delivery, { metadata, spec: say("1").spec }, { nowMs: startMs, namespace: "default" });
  }

  test("survives two moves, although Signalman ran in the second cluster before the restore", async () => {
    await saveIn("second", "a");
    await saveIn("first", "b");
    expect([await startIn("second"), await startIn("third")]).toEqual(["first", "first"]);
  });

  test("is the same in a shard that is added after a move", async () => {
    await saveIn("first", "a");
    expect(await startIn("second", "eu")).toBe("first");
  });

  test("is kept if a running process writes over a restored Delivery", async () => {
    const store = newStore(new Installation("second"));
    await store.load(signal);
    await saveIn("first", identity.name);
    expect(await store.save(say("2"), signal)).toMatchObject({ kind: "conflict" });
    expect(await store.save(say("2"), signal)).toEqual({ kind: "saved" });
    expect(await startIn("second")).toBe("first");
  });

  test("is added to an earlier version's Deliveries at the start", async () => {
    saveWithoutId();
    expect([await startIn("first"), await startIn("second")]).toEqual(["first", "first"]);
    expect(stored()).toEqual(["1"]);
  });

  test.each(["cut", "loseAnswer"] as const)("blocks nothing if adding it fails (%s)", async (kind) => {
    saveWithoutId();
    cluster().api.faults.add({ fault: { kind }, when: isWrite, times: 1 });
    const store = newStore();
    expect(await store.load(signal)).toEqual([say("1")]);
    expect(await store.save(say("2"), signal)).toEqual({ kind: "saved" });
  });
});
