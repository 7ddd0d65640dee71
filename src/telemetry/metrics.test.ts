import { describe, expect, test } from "vitest";
import { kinds } from "../../simulator/world/kubernetes-kind.ts";
import { until, useSimulatedCluster, write } from "../../test/support/kubernetes/simulated-cluster.ts";
import { watchFleet } from "../kubernetes/watch-fleet.ts";
import { metricDefinitions } from "./metric-definitions.ts";
import { createMetrics } from "./metrics.ts";
import { registerWatchMetrics } from "../kubernetes/watch-metrics.ts";

const cluster = useSimulatedCluster();

describe("metrics", () => {
  test("are all there from the start, with their help and their type", async () => {
    const { contentType, body } = await (await createMetrics()).scrape();
    expect(contentType).toContain("text/plain");
    for (const [name, { type, help }] of Object.entries(metricDefinitions)) {
      expect(body).toContain(`# HELP ${name} ${help}`);
      expect(body).toContain(`# TYPE ${name} ${type}`);
    }
  });

  test("follow Prometheus' naming conventions: counters end in _total, times are in seconds", () => {
    for (const [name, { type }] of Object.entries(metricDefinitions)) {
      expect(name.endsWith("_total")).toBe(type === "counter");
      if (type === "histogram") expect(name).toMatch(/_seconds$/);
    }
  });

  test("are counted under their labels", async () => {
    const metrics = await createMetrics();
    const labels = { destination: "webhook", event: "GitRepoReady", outcome: "delivered" };
    metrics.count("signalman_messages_total", labels);
    metrics.count("signalman_messages_total", labels, 2);
    metrics.observe("signalman_delivery_seconds", { destination: "webhook" }, 0.02);
    metrics.set("signalman_lease_held", { shard: "two" }, 1);
    // @ts-expect-error a label is missing
    const unlabelled = () => metrics.count("signalman_messages_total", { destination: "webhook" });
    expect(unlabelled).toBeTypeOf("function");
    const { body } = await metrics.scrape();
    expect(body).toContain('signalman_messages_total{destination="webhook",event="GitRepoReady",outcome="delivered"} 3');
    expect(body).toContain('signalman_delivery_seconds_bucket{le="0.05",destination="webhook"} 1');
    expect(body).toContain('signalman_lease_held{shard="two"} 1');
  });

  test("that alerts use start at 0, because increase() misses a series that starts at 1", async () => {
    const { body } = await (await createMetrics()).scrape();
    expect(body).toContain('signalman_messages_total{destination="webhook",event="ClusterOffline",outcome="abandoned"} 0');
    expect(body).toContain('signalman_messages_total{destination="commitStatus",event="GitRepoReady",outcome="parked"} 0');
    expect(body).toContain('signalman_messages_withheld_total{reason="fellOff"} 0');
    expect(body).not.toContain('destination="commitStatus",event="ClusterOffline"');
  });

  test("are collected until the signal aborts; then counters stay and gauges are removed", async () => {
    const metrics = await createMetrics();
    const term = new AbortController();
    let reads = 0;
    metrics.beforeScrape((set) => {
      reads += 1;
      metrics.count("signalman_watch_events_total", { resource: "jobs" });
      set("signalman_watch_objects", { resource: "jobs" }, 7);
    }, term.signal);
    expect((await metrics.scrape()).body).toContain('signalman_watch_objects{resource="jobs"} 7');
    term.abort();
    const { body } = await metrics.scrape();
    expect(reads).toBe(2);
    expect(body).toContain('signalman_watch_events_total{resource="jobs"} 2');
    expect(body).not.toContain("signalman_watch_objects{");
  });

  test("show the reflectors' statistics, and a second scrape does not count them twice", async () => {
    const { client, clock, objects, api } = cluster();
    const labels = { "fleet.cattle.io/repo-name": "shop" };
    write(objects, kinds.bundle, { metadata: { name: "a", namespace: "default", labels } });
    const ignore = () => {};
    const watch = watchFleet({
      client,
      clock,
      random: () => 0,
      shard: "",
      onFleetChange: ignore,
      onNotificationChange: ignore,
      onProblem: ignore,
      onRecovered: ignore,
    });
    try {
      await watch.synced;
      await until(() => api.faults.openWatches === watch.reflectors.length);
      const metrics = await createMetrics();
      registerWatchMetrics(metrics, watch, new AbortController().signal);
      await metrics.scrape();
      const { body } = await metrics.scrape();
      expect(body).toContain('signalman_watch_objects{resource="bundles"} 1');
      expect(body).toContain('signalman_watch_lists_total{resource="bundles"} 1');
      expect(body).toContain('signalman_watch_connections_total{resource="jobs"} 1');
    } finally {
      await watch.stop();
    }
  });
});
