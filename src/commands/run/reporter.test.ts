import { describe, expect, onTestFinished, test, vi } from "vitest";
import { kinds } from "../../../simulator/world/kubernetes-kind.ts";
import { until, useSimulatedCluster, write } from "../../../test/support/kubernetes/simulated-cluster.ts";
import type { NotificationReport } from "../../core/state/core-effect.ts";
import { KubernetesEvents } from "../../kubernetes/kubernetes-events.ts";
import { NotificationStatusWriter } from "../../kubernetes/notification-status.ts";
import { createLog } from "../../telemetry/log.ts";
import { createMetrics } from "../../telemetry/metrics.ts";
import { Reporter } from "./reporter.ts";

const cluster = useSimulatedCluster();

const notification = { kind: "Notification", namespace: "default", name: "deployments" } as const;

async function newReporter(signal: AbortSignal = new AbortController().signal) {
  const { client, clock } = cluster();
  let count = 0;
  const metrics = await createMetrics();
  const reporter = new Reporter({
    clock,
    statuses: new NotificationStatusWriter({ client, clock, shard: "" }),
    events: new KubernetesEvents({ client, clock, instance: "signalman-0", nonce: () => `n${(count += 1)}` }),
    log: createLog({ level: "fatal" }),
    metrics,
    signal,
  });
  return { reporter, metrics };
}

test("a warning creates one event on its Notification, even if it is reported several times at once", async () => {
  const { objects } = cluster();
  const { reporter, metrics } = await newReporter();
  for (let times = 0; times < 3; times += 1) reporter.warn({ notification, uid: "7d3f", code: "Abandoned", message: "given up" });
  const stored = () => objects.list(kinds.kubernetesEvent).items;
  await until(() => stored().length > 0);
  expect(stored()).toMatchObject([
    {
      regarding: { name: "deployments", uid: "7d3f" },
      type: "Warning",
      reason: "Abandoned",
      action: "Deliver",
      note: "given up",
    },
  ]);
  await expect
    .poll(async () => (await metrics.scrape()).body)
    .toContain('signalman_kubernetes_events_total{outcome="written"} 1');
});

test("the statuses of many Notifications are written a few at a time", async () => {
  const counts = { open: 0, most: 0, done: 0 };
  const spy = vi.spyOn(NotificationStatusWriter.prototype, "write").mockImplementation(async () => {
    counts.most = Math.max(counts.most, (counts.open += 1));
    await new Promise(setImmediate);
    [counts.open, counts.done] = [counts.open - 1, counts.done + 1];
    return "written";
  });
  onTestFinished(() => spy.mockRestore());
  const { reporter } = await newReporter();
  const streams = { total: 0, pending: 0, failing: 0 };
  const valid = {
    uid: "u",
    generation: 1,
    isRejected: false,
    problems: [],
    failing: null,
    streams,
    lastSentMs: 0,
    lastError: "",
  };
  for (let index = 0; index < 100; index += 1)
    reporter.report({ ...valid, notification: { ...notification, name: `n${index}` } });
  await reporter.idle();
  expect(counts).toEqual({ open: 0, most: 16, done: 100 });
});

describe("a status that cannot be written", () => {
  let invalid: NotificationReport = {
    notification,
    uid: "7d3f",
    generation: 1,
    isRejected: true,
    problems: [{ code: "MissingField", path: ["spec"], message: "destinations is missing" }],
    failing: null,
    streams: { total: 0, pending: 0, failing: 0 },
    lastSentMs: 0,
    lastError: "",
  };
  const told = () => {
    const status = cluster().objects.find(kinds.notification, notification)?.["status"];
    return (status as { conditions: { reason: string }[] } | undefined)?.conditions[0]?.reason;
  };
  const failWrites = (times: number) => {
    write(cluster().objects, kinds.notification, { metadata: { namespace: "default", name: "deployments" }, spec: {} });
    invalid = { ...invalid, uid: cluster().objects.find(kinds.notification, notification)?.metadata.uid ?? "" };
    const fault = { kind: "status", code: 503, reason: "ServiceUnavailable", message: "not now" } as const;
    cluster().api.faults.add({ fault, when: ({ verb }) => verb === "patch", times });
  };
  /** Requests have timers too, of 10 s. */
  const isPausing = (minMs: number) => {
    const ms = cluster().clock.nextMs() - cluster().clock.now();
    return ms >= minMs && ms <= 2 * minMs;
  };

  test("is retried with growing delays, even if nothing else is reported", async () => {
    failWrites(2);
    const { reporter } = await newReporter();
    reporter.report(invalid);
    for (const minMs of [500, 1_000]) {
      await until(() => isPausing(minMs));
      expect(told()).toBeUndefined();
      cluster().clock.moveTo(cluster().clock.nextMs());
    }
    await until(() => told() === "MissingField");
  });

  test("is replaced by a newer report, and leaves no timer", async () => {
    failWrites(1);
    const { reporter } = await newReporter();
    reporter.report(invalid);
    await until(() => isPausing(500));
    reporter.report({ ...invalid, problems: [] });
    await until(() => told() === "Valid" && cluster().clock.nextMs() === Infinity);
  });

  test("is abandoned when the Lease term ends, and leaves no timer", async () => {
    failWrites(1);
    const term = new AbortController();
    const { reporter } = await newReporter(term.signal);
    reporter.report(invalid);
    await until(() => isPausing(500));
    term.abort();
    await until(() => cluster().clock.nextMs() === Infinity);
    expect(told()).toBeUndefined();
  });
});
