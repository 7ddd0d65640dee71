import type { Counter, Gauge, Histogram, Registry } from "prom-client";
import { hostEvents } from "../core/destination/event-types.ts";
import { eventTypes } from "../core/event-schema/event-types.ts";
import { hostKindNames } from "../core/destination/kinds.ts";
import { type MetricDefinition, metricDefinitions } from "./metric-definitions.ts";
import { version } from "./version.ts";
import { historyEvents } from "../core/destination/kinds/history-config.ts";

type Definitions = typeof metricDefinitions;
type MetricName<Type extends MetricDefinition["type"]> = {
  [Name in keyof Definitions]: Definitions[Name]["type"] extends Type ? Name : never;
}[keyof Definitions];
/** A value for each label that the metric has, and for no other. */
type MetricLabels<Name extends keyof Definitions> = Readonly<Record<Definitions[Name]["labels"][number], string>>;

/** The metrics of the process, in Prometheus' text format. Names and labels are checked by the compiler. */
export interface Metrics {
  count<Name extends MetricName<"counter">>(name: Name, labels: MetricLabels<Name>, by?: number): void;
  set<Name extends MetricName<"gauge">>(name: Name, labels: MetricLabels<Name>, value: number): void;
  observe<Name extends MetricName<"histogram">>(name: Name, labels: MetricLabels<Name>, value: number): void;
  /**
   * Calls `read` before each scrape, and a last time when `until` is aborted. Gauges that it sets through `set` are reset before
   * the next scrape.
   */
  beforeScrape(read: (set: Metrics["set"]) => void, until: AbortSignal): void;
  /** The response of `/metrics`. */
  scrape(): Promise<{ readonly contentType: string; readonly body: string }>;
}

/** Loads prom-client, which takes some 50 ms and 10 MB: only `run` needs it. */
export async function createMetrics(): Promise<Metrics> {
  const client = await import("prom-client");
  const registry: Registry = new client.Registry();
  client.collectDefaultMetrics({ register: registry });
  const metricsByName = new Map<string, Counter | Gauge | Histogram>();
  for (const [name, definition] of Object.entries<MetricDefinition>(metricDefinitions)) {
    const common = { name, help: definition.help, labelNames: [...definition.labels], registers: [registry] };
    if (definition.type === "counter") metricsByName.set(name, new client.Counter(common));
    else if (definition.type === "gauge") metricsByName.set(name, new client.Gauge(common));
    else metricsByName.set(name, new client.Histogram({ ...common, buckets: [...(definition.buckets ?? [])] }));
  }
  const readers = new Set<() => void>();
  const scrapedGauges = new Set<Gauge>();
  const set: Metrics["set"] = (name, labels, value) => (metricsByName.get(name) as Gauge).set(labels, value);
  const setScraped: Metrics["set"] = (name, labels, value) => {
    scrapedGauges.add(metricsByName.get(name) as Gauge);
    set(name, labels, value);
  };
  const count: Metrics["count"] = (name, labels, by = 1) => (metricsByName.get(name) as Counter).inc(labels, by);
  initAlertedSeries(count);
  set("signalman_build_info", { version }, 1);
  return {
    count,
    set,
    observe: (name, labels, value) => (metricsByName.get(name) as Histogram).observe(labels, value),
    beforeScrape(read, until) {
      const reader = () => read(setScraped);
      readers.add(reader);
      const end = () => {
        reader();
        readers.delete(reader);
      };
      until.addEventListener("abort", end, { once: true });
    },
    async scrape() {
      for (const gauge of scrapedGauges) gauge.reset();
      for (const read of readers) read();
      return { contentType: registry.contentType, body: await registry.metrics() };
    },
  };
}

/** Initialises the series used in alerts to 0, because Prometheus' `increase()` misses a series that starts at 1. */
function initAlertedSeries(count: Metrics["count"]): void {
  const destinations = [
    ["webhook", eventTypes],
    ["history", historyEvents],
    ...hostKindNames.map((it) => [it, hostEvents] as const),
  ] as const;
  for (const [destination, events] of destinations) {
    for (const event of events) {
      for (const outcome of ["parked", "abandoned"]) count("signalman_messages_total", { destination, event, outcome }, 0);
    }
  }
  count("signalman_messages_withheld_total", { reason: "fellOff" }, 0);
  for (const reason of ["credentials", "forbidden"]) count("signalman_workload_read_failures_total", { reason }, 0);
}
