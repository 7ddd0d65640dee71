import { describe, expect, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { startMs, until, useSimulatedCluster, write } from "../../test/support/kubernetes/simulated-cluster.ts";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { Lease } from "./lease.ts";

const cluster = useSimulatedCluster();
const identity = { namespace: "default", name: "signalman" };

interface Taking {
  readonly lease: Lease;
  readonly held: AbortSignal[];
  readonly problems: { readonly code: string; readonly message: string }[];
  readonly clock: VirtualClock;
  /** How far the wall clock is ahead of the monotonic clock. The gap grows while the machine is suspended. */
  readonly date: { aheadMs: number };
}

/** Competes for the Lease while `work` runs, with the default durations (15 s, 10 s, 2 s) and its own clock. */
async function taking(name: string, work: (it: Taking) => Promise<void>): Promise<void> {
  const clock = new VirtualClock(startMs);
  const date = { aheadMs: 0 };
  const client = await cluster().anotherClient(clock);
  const held: AbortSignal[] = [];
  const problems: Taking["problems"] = [];
  const lease = new Lease({
    ...identity,
    client,
    clock,
    dateMs: () => clock.now() + date.aheadMs,
    random: () => 0,
    identity: name,
    onAcquired: (signal) => held.push(signal),
    onProblem: (problem) => problems.push(problem),
  });
  try {
    await work({ lease, held, problems, clock, date });
  } finally {
    cluster().api.faults.clear();
    await lease.stop();
  }
}

const stored = () => cluster().objects.find(kinds.lease, identity) as { spec?: { holderIdentity?: string } } | undefined;
const writes = () => cluster().api.requests.filter(({ verb }) => verb === "update" || verb === "create").length;

/** Lets rounds of two seconds pass, each with its requests. */
async function rounds(clock: VirtualClock, count: number): Promise<void> {
  for (let round = 0; round < count; round += 1) {
    const before = cluster().api.requests.length;
    await until(() => clock.nextMs() <= clock.now() + 2_000);
    clock.moveTo(clock.now() + 2_000);
    await until(() => cluster().api.requests.length > before);
  }
}

const theirLease = (spec: object) => write(cluster().objects, kinds.lease, { metadata: identity, spec });

describe("the Lease holder", () => {
  test("holds the Lease for 10 s from the start of the last renewal, and renews it with one write every 2 s", async () => {
    await taking("us", async ({ lease, held, clock }) => {
      expect(lease.isKnown).toBe(false);
      await until(() => lease.isHeld);
      expect(lease.heldUntilMs).toBe(startMs + 10_000);
      const before = cluster().api.requests.length;
      await rounds(clock, 3);
      await until(() => lease.heldUntilMs === startMs + 16_000);
      expect(
        cluster()
          .api.requests.slice(before)
          .map(({ verb }) => verb),
      ).toEqual(["update", "update", "update"]);
      expect(held).toHaveLength(1);
      expect(held[0]?.aborted).toBe(false);
    });
  });

  test("loses the Lease when renewals hang past the deadline, and acquires it again when the server recovers", async () => {
    await taking("us", async ({ lease, held, problems, clock }) => {
      await until(() => lease.isHeld);
      const takeAway = cluster().api.faults.add({ fault: { kind: "silence" } });
      await rounds(clock, 1);
      // The first attempt hangs for 5 s, the second until the deadline.
      clock.moveTo(startMs + 7_000);
      await until(() => problems.length === 1);
      await rounds(clock, 1);
      clock.moveTo(startMs + 9_999);
      expect(held[0]?.aborted).toBe(false);
      clock.moveTo(startMs + 10_000);
      expect(held[0]?.aborted).toBe(true);
      expect(lease.isHeld).toBe(false);
      expect(problems).toEqual([{ code: "LeaseNotReached", message: "Lease default/signalman: no response within 5000 ms" }]);
      takeAway();
      await rounds(clock, 1);
      await until(() => lease.isHeld);
      expect(held).toHaveLength(2);
      expect(held[1]?.aborted).toBe(false);
    });
  });

  test("keeps the Lease through short failures, and loses it after 10 s of failures", async () => {
    await taking("us", async ({ lease, held, clock }) => {
      await until(() => lease.isHeld);
      const refused = { kind: "status", code: 500, reason: "InternalError", message: "broken" } as const;
      const takeAway = cluster().api.faults.add({ fault: refused });
      await rounds(clock, 3);
      expect(lease.isHeld).toBe(true);
      takeAway();
      await rounds(clock, 1);
      // The 10 s run from the renewal that worked.
      await until(() => lease.heldUntilMs === startMs + 18_000);
      cluster().api.faults.add({ fault: refused });
      clock.moveTo(startMs + 18_000);
      expect(held[0]?.aborted).toBe(true);
    });
  });

  test("does not hold the Lease after a long freeze, even before its expiry timer runs", async () => {
    await taking("us", async ({ lease, clock }) => {
      await until(() => lease.isHeld);
      const untilMs = lease.heldUntilMs;
      let wasHeld = true;
      clock.wakeAt(untilMs - 1, () => (wasHeld = lease.isHeld));
      // One jump past all timers, so the deadline has passed when the first timer runs.
      clock.moveTo(untilMs + 60_000);
      expect(wasHeld).toBe(false);
    });
  });

  test("refuses to send and ends its term after a freeze, before its expiry timer runs", async () => {
    await taking("us", async ({ lease, held, clock }) => {
      await until(() => lease.isHeld);
      const untilMs = lease.heldUntilMs;
      const aborted: (boolean | undefined)[] = [];
      clock.wakeAt(untilMs - 1, () => {
        aborted.push(held[0]?.aborted);
        expect(() => lease.assertHeld()).toThrow("does not hold the Lease");
        aborted.push(held[0]?.aborted);
      });
      lease.assertHeld();
      expect(held[0]?.aborted).toBe(false);
      clock.moveTo(untilMs + 60_000);
      expect(aborted).toEqual([false, true]);
    });
  });

  test("loses the Lease after a suspend that only the wall clock shows, and acquires it again if it was not taken", async () => {
    await taking("us", async ({ lease, held, clock, date }) => {
      await until(() => lease.isHeld);
      date.aheadMs = 9_999;
      expect(lease.isHeld).toBe(true);
      date.aheadMs = 10_000;
      expect(lease.isHeld).toBe(false);
      expect(() => lease.assertHeld()).toThrow("does not hold the Lease");
      expect(held[0]?.aborted).toBe(true);
      await rounds(clock, 1);
      await until(() => lease.isHeld);
      expect(held).toHaveLength(2);
    });
  });

  test("keeps the Lease when one renewal hangs, because there is time for another", async () => {
    await taking("us", async ({ lease, held, clock }) => {
      await until(() => lease.isHeld);
      cluster().api.faults.add({ fault: { kind: "silence" }, times: 1 });
      await rounds(clock, 1);
      clock.moveTo(startMs + 7_000);
      await rounds(clock, 1);
      await until(() => lease.heldUntilMs === startMs + 19_000);
      expect(held[0]?.aborted).toBe(false);
      expect(held).toHaveLength(1);
    });
  });

  test("keeps the Lease when a renewal took effect but its response was lost", async () => {
    await taking("us", async ({ lease, held, clock }) => {
      await until(() => lease.isHeld);
      cluster().api.faults.add({ fault: { kind: "loseAnswer" }, when: ({ verb }) => verb === "update", times: 1 });
      await rounds(clock, 2);
      await until(() => lease.heldUntilMs === startMs + 14_000);
      expect(held).toHaveLength(1);
      expect(held[0]?.aborted).toBe(false);
    });
  });

  test("aborts its work and releases the Lease when it stops", async () => {
    await taking("us", async ({ lease, held }) => {
      await until(() => lease.isHeld);
      await lease.stop();
      expect(held[0]?.aborted).toBe(true);
      expect(stored()?.spec?.holderIdentity).toBe("");
    });
  });
});

describe("a replica that waits for the Lease", () => {
  test("acquires the Lease after seeing it unchanged for its whole duration, by the replica's own clock", async () => {
    theirLease({ holderIdentity: "them", leaseDurationSeconds: 15, renewTime: "2020-01-01T00:00:00.000000Z" });
    await taking("us", async ({ lease, clock }) => {
      await until(() => lease.isKnown);
      await rounds(clock, 7);
      expect(lease.isHeld).toBe(false);
      expect(writes()).toBe(0);
      await rounds(clock, 1);
      await until(() => lease.isHeld);
      expect(stored()?.spec).toMatchObject({ holderIdentity: "us", leaseTransitions: 1 });
    });
  });

  test("does not acquire the Lease while the holder renews it", async () => {
    theirLease({ holderIdentity: "them", leaseDurationSeconds: 15 });
    await taking("us", async ({ lease, clock }) => {
      await until(() => lease.isKnown);
      for (let round = 0; round < 20; round += 1) {
        const patch = { spec: { renewTime: new Date(startMs + round * 2_000).toISOString().replace("Z", "000Z") } };
        cluster().objects.patch(kinds.lease, { ...identity, patch }, { nowMs: startMs });
        await rounds(clock, 1);
      }
      expect(lease.isHeld).toBe(false);
      expect(lease.holder).toBe("them");
    });
  });

  test("does not acquire a deleted Lease before the holder's time is over", async () => {
    theirLease({ holderIdentity: "them", leaseDurationSeconds: 15 });
    await taking("us", async ({ lease, clock }) => {
      await until(() => lease.isKnown);
      cluster().objects.remove(kinds.lease, identity, { nowMs: startMs });
      await rounds(clock, 8);
      expect(lease.isHeld).toBe(false);
      await rounds(clock, 1);
      await until(() => lease.isHeld);
    });
  });

  test("also waits for its own deleted Lease after a disconnection, because another replica may have held it", async () => {
    await taking("us", async ({ lease, held, clock }) => {
      await until(() => lease.isHeld);
      const takeAway = cluster().api.faults.add({ fault: { kind: "silence" } });
      await rounds(clock, 1);
      clock.moveTo(startMs + 10_000);
      expect(lease.isHeld).toBe(false);
      cluster().objects.remove(kinds.lease, identity, { nowMs: startMs });
      takeAway();
      await rounds(clock, 7);
      expect([held.length, stored()]).toEqual([1, undefined]);
      await rounds(clock, 2);
      await until(() => lease.isHeld);
    });
  });

  test("counts the wait from when it finds the Lease deleted, because the holder may have renewed it unseen", async () => {
    theirLease({ holderIdentity: "them", leaseDurationSeconds: 15 });
    await taking("us", async ({ lease, clock }) => {
      await until(() => lease.isKnown);
      await until(() => clock.nextMs() <= clock.now() + 2_000);
      cluster().objects.remove(kinds.lease, identity, { nowMs: startMs });
      const before = cluster().api.requests.length;
      clock.moveTo(clock.now() + 20_000);
      await until(() => cluster().api.requests.length > before);
      await rounds(clock, 1);
      expect(lease.isHeld).toBe(false);
    });
  });

  test("restarts the wait after a gap in polling, because another Lease may have been created and deleted", async () => {
    await taking("us", async ({ lease, clock }) => {
      theirLease({ holderIdentity: "them", leaseDurationSeconds: 15 });
      await until(() => lease.isKnown);
      cluster().objects.remove(kinds.lease, identity, { nowMs: startMs });
      await rounds(clock, 2);
      // A minute without any poll.
      clock.moveTo(clock.now() + 60_000);
      await rounds(clock, 3);
      expect(lease.isHeld).toBe(false);
      await rounds(clock, 6);
      await until(() => lease.isHeld);
    });
  });

  test("acquires a released Lease at once", async () => {
    theirLease({ holderIdentity: "", leaseDurationSeconds: 1 });
    await taking("us", async ({ lease }) => {
      await until(() => lease.isHeld);
    });
  });

  test("keeps waiting if another replica acquires the free Lease first", async () => {
    theirLease({ holderIdentity: "" });
    await taking("one", async (one) => {
      await taking("two", async (two) => {
        await until(() => one.lease.isHeld || two.lease.isHeld);
        await rounds(one.clock, 1);
        await rounds(two.clock, 1);
        expect([one.lease.isHeld, two.lease.isHeld].filter(Boolean)).toHaveLength(1);
      });
    });
  });
});
