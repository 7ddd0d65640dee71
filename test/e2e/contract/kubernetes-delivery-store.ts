import { randomUUID } from "node:crypto";
import { describe, expect, test } from "vitest";
import type { DeliveryDocument } from "../../../src/core/delivery/stream/delivery-document.ts";
import { systemClock } from "../../../src/clock/system-clock.ts";
import { KubernetesClient } from "../../../src/kubernetes/client.ts";
import { KubernetesDeliveryStore } from "../../../src/kubernetes/delivery-store.ts";
import { Installation } from "../../../src/kubernetes/installation.ts";
import { credentialsOf } from "../../support/kubernetes/credentials-of.ts";
import type { ContractTargetSource } from "./contract-target.ts";
import { useContractWorld } from "./contract-world.ts";

const { signal } = new AbortController();

export function deliveryDocument(namespace: string, { name = "status-1", shard = "", streams = ["{}"] } = {}): DeliveryDocument {
  return {
    namespace,
    name,
    spec: {
      notification: { kind: "Notification", namespace, name: "deployments" },
      destination: "status",
      shard,
      part: 0,
      pending: 1,
      failing: 0,
      abandoned: 3,
      streamCount: streams.length,
      lastSentTime: "2026-11-23T12:00:00Z",
      lastError: "",
      streams,
    },
  };
}

/** Tests the guarantees of the Delivery store against a reachable API server. */
export function kubernetesDeliveryStoreContract(source: ContractTargetSource): void {
  const world = useContractWorld(source);
  const path = (home: string, name = "status-1") => `/apis/signalman.dev/v1alpha1/namespaces/${home}/deliveries/${name}`;

  async function storing(shard: string, work: (store: KubernetesDeliveryStore) => Promise<void>): Promise<void> {
    const credentials = await credentialsOf(world().target.kubeconfig, systemClock);
    const client = new KubernetesClient({ credentials, clock: systemClock });
    try {
      await work(new KubernetesDeliveryStore({ client, shard, installation: new Installation("cluster"), nonce: randomUUID }));
    } finally {
      await client.close();
    }
  }

  describe("delivery store", () => {
    test("a saved Delivery is loaded only by its own shard", async () => {
      const home = await world().namespace();
      const shard = `shard-${home}`;
      await storing(shard, async (store) => {
        const first = deliveryDocument(home, { shard });
        const second = deliveryDocument(home, { shard, name: "status-2", streams: ['{"commit":"1"}', '{"commit":"2"}'] });
        expect(await store.save(first, signal)).toEqual({ kind: "saved" });
        expect(await store.save(second, signal)).toEqual({ kind: "saved" });
        await storing(shard, async (other) => {
          expect(await other.load(signal)).toEqual([first, second]);
        });
        await storing("", async (other) => {
          expect((await other.load(signal)).filter(({ namespace }) => namespace === home)).toEqual([]);
        });
      });
    });

    test("reading the Deliveries of other shards leaves out the shard's own", async () => {
      const home = await world().namespace();
      const shard = `shard-${home}`;
      const others = async (store: KubernetesDeliveryStore) =>
        (await store.loadOthers(signal)).filter(({ namespace }) => namespace === home);
      await storing(shard, async (store) => {
        const document = deliveryDocument(home, { shard });
        await store.save(document, signal);
        expect(await others(store)).toEqual([]);
        for (const other of ["", "another"]) await storing(other, async (it) => expect(await others(it)).toEqual([document]));
      });
    });

    test("the empty shard loads what it saved", async () => {
      const home = await world().namespace();
      await storing("", async (store) => {
        await store.save(deliveryDocument(home), signal);
        expect((await store.load(signal)).filter(({ namespace }) => namespace === home)).toEqual([deliveryDocument(home)]);
      });
    });

    test("a document is replaced as often as it is saved", async () => {
      const home = await world().namespace();
      await storing("", async (store) => {
        for (const streams of [["{}"], ['{"n":1}'], []]) {
          const document = deliveryDocument(home, { streams });
          expect(await store.save(document, signal)).toEqual({ kind: "saved" });
          expect((await world().client.get(path(home))).body.spec).toEqual(document.spec);
        }
      });
    });

    test("another writer's change gives a conflict with the stored Delivery; the next write succeeds", async () => {
      const home = await world().namespace();
      const theirs = deliveryDocument(home, { streams: ["theirs"] });
      const ours = deliveryDocument(home, { streams: ["ours"] });
      await storing("", async (store) => {
        await storing("", async (other) => {
          await other.save(theirs, signal);
        });
        expect(await store.save(ours, signal)).toEqual({ kind: "conflict", stored: theirs });
        expect(await store.save(ours, signal)).toEqual({ kind: "saved" });
        await storing("", async (other) => {
          await other.load(signal);
          await other.save(theirs, signal);
        });
        expect(await store.save(ours, signal)).toEqual({ kind: "conflict", stored: theirs });
        expect((await world().client.get(path(home))).body.spec.streams).toEqual(["theirs"]);
      });
    });

    test("a deleted Delivery gives a conflict with null, and can be saved again", async () => {
      const home = await world().namespace();
      await storing("", async (store) => {
        await store.save(deliveryDocument(home), signal);
        await world().client.request("DELETE", path(home));
        expect(await store.save(deliveryDocument(home), signal)).toEqual({ kind: "conflict", stored: null });
        expect(await store.save(deliveryDocument(home), signal)).toEqual({ kind: "saved" });
      });
    });

    test("a save in a deleted or terminating namespace stores nothing and does not block", async () => {
      const metadata = { name: "leaving", finalizers: ["example.com/held"] };
      await world().client.request("POST", "/api/v1/namespaces", { body: { metadata } });
      await storing("", async (store) => {
        await store.save(deliveryDocument("leaving"), signal);
        await world().client.request("DELETE", "/api/v1/namespaces/leaving");
        await world().client.request("DELETE", path("leaving"));
        expect(await store.save(deliveryDocument("leaving"), signal)).toEqual({ kind: "conflict", stored: null });
        for (const namespace of ["leaving", "nowhere"]) {
          expect(await store.save(deliveryDocument(namespace), signal)).toEqual({ kind: "saved" });
          expect(await store.remove({ namespace, name: "status-1" }, signal)).toEqual({ kind: "saved" });
        }
      });
    });

    test("remove deletes a known version, accepts a missing Delivery, and refuses a changed one", async () => {
      const home = await world().namespace();
      const identity = { namespace: home, name: "status-1" };
      const theirs = deliveryDocument(home, { streams: ["theirs"] });
      await storing("", async (store) => {
        await store.save(deliveryDocument(home), signal);
        expect(await store.remove(identity, signal)).toEqual({ kind: "saved" });
        expect((await world().client.get(path(home))).code).toBe(404);
        expect(await store.remove(identity, signal)).toEqual({ kind: "saved" });
        await store.save(deliveryDocument(home), signal);
        await storing("", async (other) => {
          await other.load(signal);
          await other.save(theirs, signal);
        });
        expect(await store.remove(identity, signal)).toEqual({ kind: "conflict", stored: theirs });
        expect((await world().client.get(path(home))).code).toBe(200);
      });
    });

    test("nothing is written after the signal is aborted", async () => {
      const home = await world().namespace();
      await storing("", async (store) => {
        expect(await store.save(deliveryDocument(home), AbortSignal.abort())).toMatchObject({ kind: "failed" });
        expect((await world().client.get(path(home))).code).toBe(404);
      });
    });
  });
}
