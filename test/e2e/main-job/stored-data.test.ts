import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ProductProcess } from "../../../simulator/product-process.ts";
import type { StreamState } from "../../../src/core/delivery/stream/stream.ts";
import { apply, type Manifest } from "../servers/control-plane/apply.ts";
import { Stage } from "../stage.ts";

// test/upgrade reads every field of this data. Here it is stored in a real API server with the current CRDs, and `run` starts on
// it.

const folder = join(import.meta.dirname, "../../upgrade/stored");
const releases = readdirSync(folder).filter((it) => it.endsWith(".jsonl"));
const [apiVersion, namespace] = ["signalman.dev/v1alpha1", "fleet-default"];
const linesOf = (...path: string[]) =>
  readFileSync(join(folder, ...path), "utf8")
    .trimEnd()
    .split("\n");

let stage: Stage;
let product: ProductProcess;
beforeAll(async () => {
  stage = await Stage.start();
  await create({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
  for (const release of releases) await store(release);
  product = stage.startProduct("pod-1", stage.withOwnRights);
  await product.ready();
});
afterAll(async () => {
  await product?.stop();
  await stage?.stop();
});

test.each(releases)("the webhooks queued in %s are sent, with their sequence numbers", async (release) => {
  const waiting = waitingStreams(release).flatMap(({ queue }) => queue.map((it) => `${it.sequence} ${it.event} ${it.commit}`));
  const sent = () =>
    stage.receiver
      .accepted()
      .filter(({ path }) => path === `/${release}`)
      .map(({ body }) => JSON.parse(body) as { sequence: number; type: string; data: { commit: string } })
      .map(({ sequence, type, data }) => `${sequence} ${type} ${data.commit}`);
  expect(waiting.length).toBeGreaterThan(3);
  await expect.poll(sent).toEqual(expect.arrayContaining(waiting));
  expect(product.log.filter((line) => /"level":"(error|fatal)"/.test(line))).toEqual([]);
});

test.each(readdirSync(join(folder, "histories")))("the CRD keeps every field of the histories in %s", async (release) => {
  for (const line of linesOf("histories", release)) {
    const { object } = JSON.parse(line) as { object: Manifest };
    const { code, body } = await apply(stage.client, object, { dryRun: true });
    expect({ code, spec: body.spec }, body.message).toEqual({ code: 201, spec: object["spec"] });
  }
});

/**
 * The release's streams that have a plain webhook about a commit in their queue. They come from many worlds with the same names,
 * so each gets its own destination. Their times are moved to the present, because an old message is dropped.
 */
function waitingStreams(release: string): readonly StreamState[] {
  return linesOf(release).flatMap((line, index) => {
    const { destinationType, identity, orphanedFor, thread, queue } = JSON.parse(line) as StreamState;
    const isPlain = destinationType === "webhook" && identity.subject === "" && identity.target === "" && !thread;
    if (!isPlain || orphanedFor !== "" || queue.length === 0) return [];
    const ageMs = Date.now() - 60_000 - Math.round(queue[0]!.createdMs);
    const stream = JSON.parse(line.replaceAll(/(?<=Ms":)\d{13}\b/g, (ms) => String(Number(ms) + ageMs))) as StreamState;
    const notification = { kind: "Notification", namespace, name: release } as const;
    return { ...stream, identity: { ...identity, notification, destination: `hook-${index}` } };
  });
}

async function store(release: string): Promise<void> {
  const destinations = [];
  for (const stream of waitingStreams(release)) {
    const { notification, destination } = stream.identity;
    const metadata = { name: `${release}-${destination}`, namespace, labels: { "signalman.dev/shard": "" } };
    const counts = { pending: 1, failing: 0, abandoned: 0, streamCount: 1, lastSentTime: "", lastError: "" };
    const spec = { notification, destination, shard: "", part: 0, ...counts, streams: [JSON.stringify(stream)] };
    await create({ apiVersion, kind: "Delivery", metadata, spec });
    const webhook = { url: `${stage.receiverUrl}/${release}` };
    destinations.push({ name: destination, order: "every", events: stream.queue.map((it) => it.event), webhook });
  }
  await create({ apiVersion, kind: "Notification", metadata: { name: release, namespace }, spec: { destinations } });
}

async function create(object: Manifest): Promise<void> {
  const { code, body } = await apply(stage.client, object, { dryRun: false });
  expect(code, JSON.stringify(body)).toBe(201);
}
