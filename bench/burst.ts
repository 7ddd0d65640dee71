import { setTimeout as delay } from "node:timers/promises";
import type { ProductProcess } from "../simulator/product-process.ts";
import { percentile } from "./figure.ts";
import { FloorProcess } from "./floor-process.ts";
import { type ProcessFigures, readFigures } from "./product-figures.ts";
import { notification, type Rollout, shaOf, workspace } from "./rollout-objects.ts";
import { notify, withWorld, type World } from "./world.ts";
import { accepted, createRollouts, pathOf } from "./write-objects.ts";

export interface Burst {
  readonly server: "real" | "simulated";
  readonly count: number;
  /** How many receivers there are; each gets a message about every GitRepo. */
  readonly receivers: number;
  /** Sets up the receivers' behaviour before any message is sent. */
  readonly prepare: (world: World) => void;
  /** The number of messages to wait for. Messages to a hanging receiver may never arrive. */
  readonly expected: number;
}

export interface BurstResult {
  /** Measured from the change to the last message. */
  readonly messagesPerSecond: number;
  /** The median time from the change to a message. */
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly writesPerMessage: number;
  readonly cpuMsPerMessage: number;
  readonly longestHoldMs: number;
  /** After the burst. */
  readonly rssMb: number;
  /** The rate of a program that only posts the same number of requests to the same receiver. */
  readonly floorPerSecond: number;
  readonly floorCpuMsPerMessage: number;
}

const withinMs = 60_000;
/** Longer than the time by which the product delays a non-urgent write. */
const quietMs = 1_500;

/**
 * Measures a burst in which one write makes every GitRepo ready. All GitRepos wait because of modified live resources, and then
 * the Notification is set to `modified: ignore`. An API server could not process a thousand separate changes at once.
 */
export function measureBurst({ server, count, receivers, prepare, expected }: Burst, program?: string): Promise<BurstResult> {
  return withWorld(server, async (world) => {
    const { api, receiver } = world;
    await createRollouts(api.client, Array.from({ length: count }, rolloutOf), "modified");
    prepare(world);
    await notify(world, receiver.urls.slice(0, receivers));
    const product = await world.startProduct(program);
    const before = await untilStarted(product, count * receivers);
    const path = pathOf(notification([]));
    const begunMs = performance.now();
    accepted(await api.client.patch(path, { spec: { modified: "ignore" } }));
    const came = await receiver.untilArrived(expected, withinMs);
    if (came < expected) throw new Error(`${came} of ${expected} messages came within ${withinMs} ms`);
    // Messages to a receiver that hangs are not counted.
    const times = receiver.arrivals.slice(0, expected).map(({ atMs }) => atMs - begunMs);
    // Wait until the acknowledgements are stored, so that those writes are counted too.
    await delay(quietMs);
    const after = await readFigures(product);
    return {
      messagesPerSecond: (expected / Math.max(...times)) * 1_000,
      p50Ms: percentile(times, 0.5),
      p99Ms: percentile(times, 0.99),
      writesPerMessage: (after.writes - before.writes) / expected,
      cpuMsPerMessage: ((after.cpuSeconds - before.cpuSeconds) * 1_000) / expected,
      longestHoldMs: after.longestHoldMs,
      rssMb: after.rssMb,
      ...(await floorOf(world, expected)),
    };
  });
}

/**
 * Waits until every GitRepo is evaluated and stored, however slow the machine is. A GitRepo that is first evaluated after the
 * change counts as already deployed, and gets no message.
 */
async function untilStarted(product: ProductProcess, streams: number): Promise<ProcessFigures> {
  let last = await readFigures(product);
  for (let waitedMs = 0; waitedMs < withinMs; waitedMs += quietMs) {
    await delay(quietMs);
    const next = await readFigures(product);
    if (last.streams >= streams && next.writes === last.writes) return next;
    last = next;
  }
  throw new Error(`the product had ${last.streams} of ${streams} streams, or still wrote, after ${withinMs} ms`);
}

function rolloutOf(_: unknown, index: number): Rollout {
  const name = `repo-${index}`;
  return { gitRepo: name, commit: shaOf(name), repo: `https://git.example.com/${workspace}/${name}.git`, clusters: ["c0"] };
}

async function floorOf(
  { receiver }: World,
  count: number,
): Promise<Pick<BurstResult, "floorPerSecond" | "floorCpuMsPerMessage">> {
  const floor = new FloorProcess("post", `${receiver.url}/floor`, String(count));
  try {
    await floor.ready();
    const { ms = Number.NaN, cpuMs = Number.NaN } = await floor.says();
    return { floorPerSecond: (count / ms) * 1_000, floorCpuMsPerMessage: cpuMs / count };
  } finally {
    await floor.stop();
  }
}
