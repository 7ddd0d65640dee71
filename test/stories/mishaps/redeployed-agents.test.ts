import { describe, expect, test } from "vitest";
import { readmeInstall } from "../../support/samples/readme-install.ts";
import { startTroubledFleet, type TroubledFleet } from "../apps/troubled-fleet.ts";

// The agents check in every 15 minutes, last at 12:15. So c2 is offline from 13:00, unless a new agent starts.

const stopped = "❌ Cluster c2 (prod) is offline";

async function start(): Promise<TroubledFleet> {
  const it = await startTroubledFleet();
  it.headlines();
  return it;
}

function runUntil(it: TroubledFleet, time: string) {
  return it.pass(Date.parse(`2026-11-23T${time}:00Z`) - it.now());
}

async function redeployAt(it: TroubledFleet, time: string): Promise<void> {
  await runUntil(it, time);
  it.fleet.mishaps.redeployAgent("c2");
  await it.pass(1_000);
}

/** The value of c2's series in the gauge; null if it has none. */
function readGauge({ stage }: TroubledFleet): number | null {
  const series = stage.state.clusterWatch.gauge.series.find((it) => it.cluster.name === "c2");
  return series === undefined ? null : Number(series.outageMs !== undefined);
}

describe("a redeployed agent that never starts", () => {
  test("has its missed check-ins counted from its last check-in, even if it is redeployed again", async () => {
    await using it = await start();
    await redeployAt(it, "12:28");
    await redeployAt(it, "12:50");
    await runUntil(it, "12:59");
    expect([it.headlines(), it.calls(), readGauge(it)]).toEqual([[], [], 0]);
    await runUntil(it, "13:05");
    expect([it.headlines(), it.calls(), readGauge(it)]).toEqual([[stopped], ["open"], 1]);
    expect(it.alerts[0]!.summary).toContain("Last check-in at 12:15 UTC");
    it.setOnline(["c2"], true);
    await it.minutes(3);
    expect([it.calls(), readGauge(it)]).toEqual([["ended"], 0]);
  });

  test("has its missed check-ins counted from the redeploy after a restart, even if a commit waits for it", async () => {
    await using it = await start();
    await redeployAt(it, "12:28");
    await it.minutes(10);
    await it.raise("pay");
    await it.stage.restart();
    await runUntil(it, "13:12");
    expect(it.calls()).toEqual([]);
    await runUntil(it, "13:18");
    expect([it.calls(), readGauge(it)]).toEqual([["open"], 1]);
    expect((await it.toldTo(1)).join(" ")).not.toMatch(/never checked in|success|failure/);
  });

  test("is excluded under maxOffline only once it is offline", async () => {
    await using it = await start();
    await it.stage.notify("deployments", { ...readmeInstall().spec, maxOffline: 1 });
    await redeployAt(it, "12:28");
    await it.raise("pay");
    await it.stage.restart();
    await runUntil(it, "12:58");
    expect((await it.toldTo(1))[1]).toMatch(/^pending/);
    await runUntil(it, "13:20");
    expect((await it.toldTo(1))[1]).toMatch(/^success.*offline/);
  });
});

describe("a redeploy of an offline cluster, followed by a restart,", () => {
  test("leaves its alert open until the agent checks in", async () => {
    await using it = await start();
    it.setOnline(["c2"], false);
    await redeployAt(it, "14:00");
    await it.minutes(5);
    expect([it.headlines(), it.calls(), readGauge(it)]).toEqual([[stopped], ["open"], 1]);
    await it.stage.restart(300_000);
    // A missing series keeps Prometheus's alert open, and a 0 would resolve it.
    expect([readGauge(it), it.stage.state.clusterWatch.gauge.isComplete]).toEqual([null, false]);
    await it.minutes(60);
    expect([it.headlines(), it.calls(), readGauge(it)]).toEqual([[], ["open"], 1]);
    it.setOnline(["c2"], true);
    await it.minutes(3);
    expect(it.calls()).toEqual(["ended"]);
  });

  test("keeps a success that excluded the cluster", async () => {
    await using it = await start();
    await it.stage.notify("deployments", { ...readmeInstall().spec, maxOffline: 1 });
    it.setOnline(["c2"], false);
    await runUntil(it, "13:30");
    await it.raise("pay");
    const before = await it.toldTo(1);
    expect(before[1]).toMatch(/^success/);
    it.headlines();
    await redeployAt(it, "14:00");
    await it.stage.restart(1_200_000);
    expect([await it.toldTo(1), it.headlines(), it.calls()]).toEqual([before, [], []]);
  });
});

describe("nothing is reported", () => {
  test.each([false, true])("for a quick redeploy (with a restart: %s)", async (restarts) => {
    await using it = await start();
    await redeployAt(it, "12:28");
    if (restarts) await it.stage.restart();
    await it.minutes(2);
    it.setOnline(["c2"], true);
    await it.minutes(90);
    expect([it.headlines(), it.calls(), readGauge(it)]).toEqual([[], [], 0]);
  });

  test("for a cluster whose first agent never starts, although bundles wait for it", async () => {
    await using it = await start();
    it.fleet.addCluster({ name: "c5", labels: { stage: "prod" }, hasAgent: false });
    await it.minutes(60);
    await it.stage.restart(3_600_000);
    expect([it.headlines(), it.calls()]).toEqual([[], []]);
    // The agent reports on its bundles before its first check-in.
    it.setOnline(["c5"], true);
    await it.minutes(10);
    expect([it.headlines().filter((text) => text.includes("Cluster")), it.calls()]).toEqual([[], []]);
  });
});
