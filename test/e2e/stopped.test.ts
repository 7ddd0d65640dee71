import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { shutdownTimeoutMs } from "../../src/engine/engine.ts";
import { type Followed, follow } from "./follow.ts";
import { MirroredObjects } from "./mirrored-objects.ts";
import { PlayedFleet } from "./played-fleet.ts";
import { Stage } from "./stage.ts";
import { until } from "./until.ts";

const namespace = "fleet-default";
/** A standby checks the Lease every 2 s. If it had to wait until the Lease expires, it would begin after 15 s. */
const atOnceMs = 6_000;

let stage: Stage;
let mirrored: MirroredObjects;
let fleet: PlayedFleet;
let lease: Followed;
/** The holders of the Lease, in order; "" means no holder. */
const holders: string[] = [];
const products: ProductProcess[] = [];

beforeAll(async () => {
  stage = await Stage.start();
  mirrored = new MirroredObjects(stage.client, namespace);
  fleet = new PlayedFleet(mirrored.objects, stage.github);
  fleet.now.addCluster({ name: "berlin" });
  await mirrored.written();
  const path = "/apis/coordination.k8s.io/v1/namespaces/signalman/leases";
  lease = follow({ client: stage.client, path }, ({ spec }) => {
    const holder = /pod-\w+$/.exec(String(spec?.holderIdentity ?? ""))?.[0] ?? "";
    if (holder !== holders.at(-1)) holders.push(holder);
  });
});
afterEach(async () => {
  await Promise.all(products.map((it) => it.stop()));
});
afterAll(async () => {
  fleet?.stop();
  await mirrored?.written();
  await lease?.stop();
  await stage?.stop();
});

async function start(pod: string): Promise<ProductProcess> {
  const product = stage.startProduct(pod);
  products.push(product);
  await product.ready();
  return product;
}

/** Two replicas. The first holds the Lease, has reported one commit, and is about to report a second. */
async function secondIsOnTheWire(name: string, { latencyMs }: { latencyMs: number }) {
  const pods = [`pod-${name}a`, `pod-${name}b`] as const;
  const holder = await start(pods[0]);
  await until("the first one holds the lease", () => holders.at(-1) === pods[0]);
  await start(pods[1]);
  const told = () => stage.receiver.requests.filter(({ path }) => path === `/${name}`);
  const webhook = { url: `${stage.receiverUrl}/${name}`, timeout: "30s" };
  const spec = { gitRepos: { names: [name] }, timing: { settle: "100ms" }, destinations: [{ name: "hook", webhook }] };
  const body = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata: { name }, spec };
  const path = `/apis/signalman.dev/v1alpha1/namespaces/${namespace}/notifications`;
  expect(await stage.client.request("POST", path, { body })).toMatchObject({ code: 201 });
  await fleet.commit(name);
  fleet.addGitRepo(name);
  await until("the first commit is reported", () => told()[0]?.status === 204);
  stage.receiver.behaveNext({ kind: "slow", latencyMs });
  await fleet.commit(name);
  await until("the second one is on the wire", () => told().length === 2);
  return { holder, pods, told };
}

/** The streams that still have messages to send, according to the Delivery. */
async function pending(name: string): Promise<number> {
  const { body } = await stage.client.get(`/apis/signalman.dev/v1alpha1/namespaces/${namespace}/deliveries`);
  const { items } = body as { items: readonly { spec: { notification: { name: string }; pending: number } }[] };
  return items.filter(({ spec }) => spec.notification.name === name).reduce((sum, { spec }) => sum + spec.pending, 0);
}

const idsOf = (requests: readonly { headers: Readonly<Record<string, string>> }[]) =>
  requests.map(({ headers }) => headers["webhook-id"]);

test("SIGTERM: requests in flight are finished and stored, the Lease is released, and the standby takes over at once", async () => {
  const { holder, pods, told } = await secondIsOnTheWire("finished", { latencyMs: 2_000 });
  expect(await holder.stop()).toBe(0);
  expect([told()[1]?.status, await pending("finished")]).toEqual([204, 0]);
  await until("the standby holds the lease", () => holders.at(-1) === pods[1], atOnceMs);
  expect(holders.slice(-3)).toEqual([pods[0], "", pods[1]]);
  await fleet.commit("finished");
  await until("the third commit is reported", () => new Set(idsOf(told())).size === 3);
  // The stored state shows that the second message arrived, so the standby does not repeat it.
  expect(told()).toHaveLength(3);
});

test("SIGTERM: a hanging request is aborted in time, and the next holder sends it again with the same id", async () => {
  const { holder, pods, told } = await secondIsOnTheWire("abandoned", { latencyMs: 60_000 });
  const sinceMs = performance.now();
  expect(await holder.stop()).toBe(0);
  expect(performance.now() - sinceMs).toBeLessThan(shutdownTimeoutMs + 1_000);
  await until("the standby holds the lease", () => holders.at(-1) === pods[1], atOnceMs);
  await until("it is reported again", () => told()[2]?.status === 204);
  expect(idsOf(told())[2]).toBe(idsOf(told())[1]);
});
