import type { FleetWatch } from "./watch-fleet.ts";
import type { Metrics } from "../telemetry/metrics.ts";

/** Copies the reflectors' counters to the metrics before each scrape, until `until` is aborted. */
export function registerWatchMetrics(metrics: Metrics, watch: FleetWatch, until: AbortSignal): void {
  const counted = new Map<string, number>();
  /** The increase since the last scrape. Reflectors keep totals, but Prometheus counters take increments. */
  const takeIncrease = (name: string, value: number): number => {
    const before = counted.get(name) ?? 0;
    counted.set(name, value);
    return value - before;
  };
  metrics.beforeScrape((set) => {
    for (const { plural: resource, stats, size } of watch.reflectors) {
      const labels = { resource };
      const increase = (field: string, value: number) => takeIncrease(`${resource} ${field}`, value);
      const rejected = stats.unreadable + stats.oversized + stats.projectionFailures + stats.callbackErrors;
      set("signalman_watch_objects", labels, size());
      set("signalman_watch_last_heard_timestamp_seconds", labels, stats.lastDataMs / 1_000);
      metrics.count("signalman_watch_events_total", labels, increase("events", stats.events));
      metrics.count("signalman_watch_lists_total", labels, increase("lists", stats.lists));
      metrics.count("signalman_watch_connections_total", labels, increase("watches", stats.watches));
      metrics.count("signalman_watch_failures_total", labels, increase("failures", stats.failures));
      metrics.count("signalman_watch_silences_total", labels, increase("silences", stats.idleTimeouts));
      metrics.count("signalman_watch_missed_total", labels, increase("missed", stats.missed));
      metrics.count("signalman_watch_refused_total", labels, increase("refused", rejected));
    }
  }, until);
}
