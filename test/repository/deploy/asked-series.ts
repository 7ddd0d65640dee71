import { type MetricDefinition, metricDefinitions } from "../../../src/telemetry/metric-definitions.ts";
import { createMetrics } from "../../../src/telemetry/metrics.ts";

const definitions = new Map<string, MetricDefinition>(Object.entries<MetricDefinition>(metricDefinitions));
/** Prometheus adds these labels when it scrapes. */
const labelsOfPrometheus = ["cluster", "namespace", "pod"];
const { body } = await (await createMetrics()).scrape();
/** Includes process metrics, such as `process_resident_memory_bytes`. */
const exported = new Set([...body.matchAll(/^# TYPE (\w+)/gm)].map(([, name = ""]) => name));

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
    ...metrics.filter((it) => !exported.has(it)),
    ...[...lists, ...matchers].filter((it) => !labels.has(it)).map((it) => `label ${it}`),
  ];
}
