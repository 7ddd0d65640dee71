import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { reflecting } from "../../test/support/kubernetes/reflecting.ts";
import { startMs, until, useSimulatedCluster, writeBundle } from "../../test/support/kubernetes/simulated-cluster.ts";
import type { Reflector } from "./reflector.ts";
import { trackWatchedInterval } from "./watched-interval.ts";

const cluster = useSimulatedCluster();

async function passSeconds(count: number): Promise<void> {
  const { clock } = cluster();
  for (let second = 0; second < count; second += 1) {
    clock.moveTo(clock.now() + 1_000);
    await setImmediate();
  }
}

/** `span`: the last reported interval, in seconds since the start. The interval should reach second 20. */
async function following(work: (reflector: Reflector<string>, span: number[]) => Promise<void>): Promise<void> {
  await reflecting(cluster(), async ({ reflector, told }) => {
    await reflector.synced;
    writeBundle(cluster().objects, "a");
    await until(() => told.length === 1);
    const span: number[] = [];
    const onInterval = (it: { fromMs: number; untilMs: number }) =>
      void span.splice(0, 2, (it.fromMs - startMs) / 1_000, (it.untilMs - startMs) / 1_000);
    void trackWatchedInterval(
      [reflector],
      { clock: cluster().clock, wantedMs: () => startMs + 20_000, onInterval },
      new AbortController().signal,
    );
    await work(reflector, span);
  });
}

test("an idle watch is reopened at the wanted time, and counts only once the server has responded", async () => {
  await following(async ({ stats }, span) => {
    await passSeconds(20);
    expect(span).toEqual([0, 0]);
    await until(() => stats.lastDataMs > startMs);
    await passSeconds(5);
    expect(span).toEqual([0, 20]);
    expect(stats).toMatchObject({ lists: 1, watches: 2, failures: 0 });
  });
});

test.each(["cut", "gone"] as const)("the interval restarts after a watch that was %s", async (kind) => {
  await following(async ({ stats }, span) => {
    const { api, objects } = cluster();
    api.faults.add({ fault: { kind }, times: 1 });
    await passSeconds(20);
    await until(() => stats.failures === 1);
    await passSeconds(1);
    await until(() => stats.watches === 3);
    expect(span).toEqual([0, 0]);
    await passSeconds(1);
    writeBundle(objects, "b");
    await until(() => stats.changes === 2);
    await passSeconds(2);
    expect(span[0]).toBeGreaterThan(20);
  });
});
