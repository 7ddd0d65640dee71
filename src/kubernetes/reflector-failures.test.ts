import { describe, expect, test } from "vitest";
import { bundlesPath, reflecting } from "../../test/support/kubernetes/reflecting.ts";
import { until, useSimulatedCluster, writeBundle } from "../../test/support/kubernetes/simulated-cluster.ts";

const cluster = useSimulatedCluster();
const requestsOf = (verb: string) => cluster().api.requests.filter((request) => request.verb === verb);
const watchIsOpen = () => until(() => cluster().api.faults.openWatches === 1);
const pass = (ms: number) => cluster().clock.moveTo(cluster().clock.now() + ms);

describe("when the API server rejects requests, the reflector", () => {
  const answer = (code: number) => ({ kind: "status", code, reason: "InternalError", message: "broken" }) as const;

  test("keeps retrying, with doubling pauses of at most 30 s", async () => {
    const { api, clock } = cluster();
    const takeAway = api.faults.add({ fault: answer(500) });
    await reflecting(cluster(), async ({ reflector, problems, told }) => {
      const pauses: number[] = [];
      for (let failures = 1; failures <= 9; failures += 1) {
        await until(() => reflector.stats.failures === failures && clock.nextMs() < Infinity);
        pauses.push(clock.nextMs() - clock.now());
        clock.moveTo(clock.nextMs());
      }
      expect(pauses).toEqual([250, 500, 1_000, 2_000, 4_000, 8_000, 15_000, 15_000, 15_000]);
      expect(problems).toEqual([{ code: "KubernetesInternalError", path: bundlesPath, message: "broken" }]);
      takeAway();
      writeBundle(cluster().objects, "a");
      await until(() => clock.nextMs() < Infinity);
      clock.moveTo(clock.nextMs());
      await reflector.synced;
      expect(told).toEqual(["put a"]);
    });
  });

  test("waits for the Retry-After of a 429", async () => {
    const { api, clock } = cluster();
    api.faults.add({ fault: { kind: "tooManyRequests", retryAfterSeconds: 7 }, times: 1 });
    await reflecting(cluster(), async ({ reflector }) => {
      await until(() => reflector.stats.failures === 1);
      expect(clock.nextMs() - clock.now()).toBe(7_000);
      pass(7_000);
      expect(await reflector.synced).toBe(true);
    });
  });

  test("reports the problem and its remedy once, and the recovery once", async () => {
    const { api, clock, objects } = cluster();
    const takeAway = api.faults.add({ fault: { kind: "status", code: 403, reason: "Forbidden", message: "no list for you" } });
    await reflecting(cluster(), async (it) => {
      for (let failures = 1; failures <= 3; failures += 1) {
        await until(() => it.reflector.stats.failures === failures && clock.nextMs() < Infinity);
        clock.moveTo(clock.nextMs());
      }
      expect(it.problems).toHaveLength(1);
      expect(it.problems[0]?.message).toContain("Grant get, list and watch");
      takeAway();
      await watchIsOpen();
      expect(it.recovered).toBe(0);
      pass(10_000);
      writeBundle(objects, "a");
      await until(() => it.recovered === 1);
    });
  });

  test("resets its backoff after a watch was healthy for a minute", async () => {
    const { api, clock } = cluster();
    api.faults.add({ fault: answer(500), times: 4 });
    await reflecting(cluster(), async ({ reflector }) => {
      for (let failures = 1; failures <= 4; failures += 1) {
        await until(() => reflector.stats.failures === failures && clock.nextMs() < Infinity);
        clock.moveTo(clock.nextMs());
      }
      await watchIsOpen();
      pass(60_000);
      api.faults.add({ fault: answer(500), times: 2 });
      api.faults.cutWatches();
      await until(() => reflector.stats.failures === 5);
      expect(clock.nextMs() - clock.now()).toBe(250);
    });
  });

  test("lists again after three failed watches, because the server may have an older state", async () => {
    const { api, clock } = cluster();
    api.faults.add({ fault: answer(504), when: ({ verb }) => verb === "watch", times: 3 });
    await reflecting(cluster(), async ({ reflector }) => {
      for (let failures = 1; failures <= 3; failures += 1) {
        await until(() => reflector.stats.failures === failures && clock.nextMs() < Infinity);
        expect(requestsOf("list")).toHaveLength(1);
        clock.moveTo(clock.nextMs());
      }
      await watchIsOpen();
      expect(requestsOf("list")).toHaveLength(2);
    });
  });
});

describe("a failed periodic list during a healthy watch", () => {
  const isList = ({ verb }: { verb: string }) => verb === "list";
  const checkIsDue = () => pass(12 * 60_000);
  /** Ticks the clock while waiting: a watch that is reopened after a clock jump only sees a due list at the next tick. */
  const soon = (isSo: () => boolean) =>
    until(() => {
      pass(1);
      return isSo();
    });

  test.each([
    { kind: "tooManyRequests", retryAfterSeconds: 7 } as const,
    { kind: "status", code: 500, reason: "InternalError", message: "broken" } as const,
  ])("loses no watch events, and is retried after doubling pauses: $kind", async (fault) => {
    const { api, objects } = cluster();
    await reflecting(cluster(), async ({ reflector, told, problems }) => {
      await watchIsOpen();
      api.faults.add({ fault, when: isList, times: 4 });
      checkIsDue();
      for (const [index, pauseMs] of [48_000, 96_000, 192_000, 384_000].entries()) {
        await soon(() => reflector.stats.failures === index + 1 && api.faults.openWatches === 1);
        writeBundle(objects, `bundle-${index}`);
        await until(() => told.length === index + 1);
        pass(pauseMs - 10_000);
        await watchIsOpen();
        expect(requestsOf("list")).toHaveLength(index + 2);
        pass(10_000);
      }
      await soon(() => reflector.stats.checks === 1);
      expect(reflector.stats).toMatchObject({ lists: 2, missed: 0 });
      expect(problems).toEqual([]);
    });
  });

  test("is followed by a full list if the watch's resourceVersion has expired", async () => {
    const { api } = cluster();
    await reflecting(cluster(), async ({ reflector }) => {
      await watchIsOpen();
      api.faults.add({ fault: { kind: "gone" }, when: isList, times: 1 });
      checkIsDue();
      await soon(() => reflector.stats.expirations === 1);
      pass(250);
      await until(() => reflector.stats.lists === 2);
      expect(reflector.stats).toMatchObject({ checks: 0 });
    });
  });
});

describe("when the API server disrupts a watch, the reflector", () => {
  const told = (count: number) => Array.from({ length: count }, (_, index) => `put bundle-${index}`);

  test("loses no event and keeps the order if a slow watch is cut with events in flight", async () => {
    const { api, objects } = cluster();
    api.faults.add({ fault: { kind: "slowEvents", ms: 30 }, when: ({ verb }) => verb === "watch" });
    await reflecting(cluster(), async (it) => {
      await watchIsOpen();
      for (let count = 0; count < 5; count += 1) writeBundle(objects, `bundle-${count}`);
      await until(() => it.told.length > 0);
      for (let count = 5; count < 10; count += 1) writeBundle(objects, `bundle-${count}`);
      pass(10_000);
      api.faults.cutWatches();
      await until(() => it.told.length === 10);
      expect(it.told).toEqual(told(10));
    });
  });

  test("finds the missed changes with a list if there were no bookmarks and the history was compacted", async () => {
    const { api, objects } = cluster();
    api.faults.add({ fault: { kind: "noBookmarks" }, when: ({ verb }) => verb === "watch" });
    await reflecting(cluster(), async (it) => {
      await watchIsOpen();
      pass(10_000);
      api.faults.silenceWatches();
      writeBundle(objects, "bundle-0");
      objects.compact();
      api.faults.cutWatches();
      await until(() => it.reflector.stats.expirations === 1);
      pass(250);
      await until(() => it.told.length === 1);
      expect(it.told).toEqual(told(1));
      expect(it.reflector.stats).toMatchObject({ lists: 2 });
    });
  });

  test("reconnects after a server restart and misses no change", async () => {
    const { api, clock, objects } = cluster();
    await reflecting(cluster(), async (it) => {
      await watchIsOpen();
      pass(10_000);
      api.refuse();
      writeBundle(objects, "bundle-0");
      await until(() => it.reflector.stats.failures > 0 && clock.nextMs() < Infinity);
      api.accept();
      pass(1_000);
      await until(() => it.told.length === 1);
      expect(it.told).toEqual(told(1));
    });
  });
});
