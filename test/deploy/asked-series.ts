import { type MetricDefinition, metricDefinitions } from "../../src/telemetry/metric-definitions.ts";
import { createMetrics } from "../../src/telemetry/metrics.ts";

const definitions = new Map<string, MetricDefinition>(Object.entries<MetricDefinition>(metricDefinitions));
/** Prometheus itself knows where it scraped a series. */
const labelsOfPrometheus = ["cluster", "namespace", "pod"];
const { body } = await (await createMetrics()).scrape();
/** Those of the process too: `process_resident_memory_bytes`. */
const said = new Set([...body.matchAll(/^# TYPE (\w+)/gm)].map(([, name = ""]) => name));

/** Lists the metrics and labels that a PromQL query uses and the program does not export. */
export function unknownIn(expression: string): readonly string[] {
  const names = new Set([...expression.matchAll(/\b(?:signalman|process|nodejs)_\w+/g)].map(([name]) => name));
  const metrics = [...names].map((it) => it.replace(/_(?:bucket|sum|count)$/, ""));
  const labels = new Set([...labelsOfPrometheus, ...metrics.flatMap((it) => definitions.get(it)?.labels ?? [])]);
  if (metrics.some((it) => definitions.get(it)?.type === "histogram")) labels.add("le");
  const lists = [...expression.matchAll(/\b(?:by|on|without|ignoring) \(([^)]*)\)/g)].flatMap(
    ([, it = ""]) => it.match(/\w+/g) ?? [],
  );
  const matchers = [...expression.matchAll(/\{(.*?)\}/g)].flatMap(([, it = ""]) =>
    [...it.matchAll(/(\w+)\s*[!=]/g)].map(([, name = ""]) => name),
  );
  return [
    ...metrics.filter((it) => !said.has(it)),
    ...[...lists, ...matchers].filter((it) => !labels.has(it)).map((it) => `label ${it}`),
  ];
}
