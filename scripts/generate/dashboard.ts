import {
  BigValueColorMode,
  BigValueGraphMode,
  type Dashboard,
  GraphDrawStyle,
  type Panel,
  StackingMode,
  ThresholdsMode,
  VariableRefresh,
  VisibilityMode,
} from "@grafana/schema";
import type { metricDefinitions } from "../../src/telemetry/metric-definitions.ts";

type Metric = keyof typeof metricDefinitions;

const datasource = { type: "prometheus", uid: "${datasource}" };
const columns = 24;

/** A metric of the chosen namespaces, with further matchers: `of("signalman_streams", 'state="failing"')`. */
function of(metric: Metric | `${Metric}_bucket` | `process_${string}`, ...matchers: readonly string[]): string {
  return `${metric}{${['namespace=~"$namespace"', ...matchers].join(", ")}}`;
}

interface Wanted {
  readonly title: string;
  readonly description: string;
  readonly expression: string;
  /** The name of a line, which may contain labels; "" if there is only one line. */
  readonly legend?: string;
  readonly unit?: string;
}

const targetOf = ({ expression, legend = "" }: Wanted) => ({ refId: "A", datasource, expr: expression, legendFormat: legend });

/** A panel with one large number. It is red at or above `bad`, or below `bad` if lower values are worse. */
function number(wanted: Wanted, { bad, isLessWorse = false }: { bad: number; isLessWorse?: boolean }): Panel {
  const [low, high] = isLessWorse ? ["red", "green"] : ["green", "red"];
  // In JSON, the first value becomes null, which is what Grafana itself writes.
  const steps = [
    { value: -Infinity, color: low },
    { value: bad, color: high },
  ];
  return {
    type: "stat",
    title: wanted.title,
    description: wanted.description,
    datasource,
    targets: [{ ...targetOf(wanted), instant: true }],
    fieldConfig: {
      defaults: { unit: wanted.unit ?? "short", noValue: "–", thresholds: { mode: ThresholdsMode.Absolute, steps } },
      overrides: [],
    },
    options: {
      colorMode: BigValueColorMode.Value,
      graphMode: BigValueGraphMode.None,
      reduceOptions: { calcs: ["lastNotNull"], fields: "", values: false },
    },
  };
}

/** A time series panel: lines, or bars for counts. */
function course(wanted: Wanted, style: GraphDrawStyle = GraphDrawStyle.Line): Panel {
  return {
    type: "timeseries",
    title: wanted.title,
    description: wanted.description,
    datasource,
    targets: [targetOf(wanted)],
    fieldConfig: {
      defaults: {
        unit: wanted.unit ?? "short",
        min: 0,
        custom:
          style === GraphDrawStyle.Bars
            ? { drawStyle: style, fillOpacity: 60, stacking: { mode: StackingMode.Normal } }
            : { drawStyle: style, fillOpacity: 10, showPoints: VisibilityMode.Never },
      },
      overrides: [],
    },
    options: { legend: { displayMode: "list", placement: "bottom", showLegend: true }, tooltip: { mode: "multi", sort: "desc" } },
  };
}

/** The number of occurrences since the previous data point. */
const counted = (by: string, series: string) => `sum by (${by}) (increase(${series}[$__rate_interval]))`;

const now: readonly Panel[] = [
  number(
    {
      title: "Lease held",
      description: "1 if a replica holds the Lease for the shard. If 0, nothing is being reported for that shard.",
      expression: `max by (shard) (${of("signalman_lease_held")})`,
      legend: "{{shard}}",
    },
    { bad: 1, isLessWorse: true },
  ),
  number(
    {
      title: "Failing streams",
      description: "Run `kubectl get deliveries -A` to see which streams are failing and why.",
      expression: `sum(${of("signalman_streams", 'state="failing"')})`,
    },
    { bad: 1 },
  ),
  number(
    {
      title: "Messages lost (24h)",
      description: "Messages that could not be delivered for 72 hours or were dropped from a full queue.",
      expression: `sum(increase(${of("signalman_messages_total", 'outcome="abandoned"')}[1d])) + sum(increase(${of("signalman_messages_withheld_total", 'reason="fellOff"')}[1d]))`,
    },
    { bad: 1 },
  ),
  number(
    {
      title: "GitHub rate limit remaining",
      description: "Requests remaining in the hourly GitHub rate limit. Shows the lowest value across GitHub App installations.",
      expression: `min(${of("signalman_github_rate_remaining")})`,
    },
    { bad: 1_000, isLessWorse: true },
  ),
  number(
    {
      title: "Time since last watch update",
      description:
        "Longest time since any watch received data from the API server. After 5 minutes, the data is considered stale.",
      expression: `max(time() - (${of("signalman_watch_last_heard_timestamp_seconds")} > 0))`,
      unit: "s",
    },
    { bad: 300 },
  ),
  number(
    {
      title: "Internal errors (24h)",
      description: "GitRepo evaluations that failed because of a bug in Signalman. Check the logs, and please report the bug.",
      expression: `sum(increase(${of("signalman_defects_total")}[1d]))`,
    },
    { bad: 1 },
  ),
];

const failingApps = course(
  {
    title: "Failing apps",
    description: "One bar for each app and stage, after its grace period. Requires the chart value `appAlerts.enabled`.",
    expression: `max by (app, stage, harm) (${of("signalman_app_failing")})`,
    legend: "{{app}} {{stage}}: {{harm}}",
  },
  GraphDrawStyle.Bars,
);

const rollouts: readonly Panel[] = [
  course(
    {
      title: "Rollouts",
      description: "Rollout outcomes for GitRepos and targets that have a `history` destination.",
      expression: counted("outcome", of("signalman_rollouts_total")),
      legend: "{{outcome}}",
    },
    GraphDrawStyle.Bars,
  ),
  course({
    title: "Rollout duration (median)",
    description:
      "Time from the start of a rollout to its first outcome, including the settle time. Median over the last 6 hours.",
    expression: `histogram_quantile(0.5, sum by (outcome, le) (increase(${of("signalman_rollout_seconds_bucket")}[6h])))`,
    legend: "{{outcome}}",
    unit: "s",
  }),
];

const messages: readonly Panel[] = [
  course(
    {
      title: "Delivered",
      description: "Messages that the receiver accepted, by destination type.",
      expression: counted("destination", of("signalman_messages_total", 'outcome="delivered"')),
      legend: "{{destination}}",
    },
    GraphDrawStyle.Bars,
  ),
  course(
    {
      title: "Unsuccessful delivery attempts",
      description:
        "`retried` and `unknown` messages are resent automatically, `parked` ones need a fix, and `abandoned` ones are lost.",
      expression: counted("outcome", of("signalman_messages_total", 'outcome!="delivered"')),
      legend: "{{outcome}}",
    },
    GraphDrawStyle.Bars,
  ),
  course({
    title: "Delivery latency (p95)",
    description: "Time from the creation of a message to its acknowledgment. 95th percentile over the last hour.",
    expression: `histogram_quantile(0.95, sum by (destination, le) (increase(${of("signalman_delivery_seconds_bucket")}[1h])))`,
    legend: "{{destination}}",
    unit: "s",
  }),
  course({
    title: "Streams",
    description: "A pending stream has messages to send. A failing stream cannot send them.",
    expression: `sum by (state) (${of("signalman_streams")})`,
    legend: "{{state}}",
  }),
];

const surroundings: readonly Panel[] = [
  course(
    {
      title: "Requests to GitHub",
      description: "By status class. 403 and 429 can indicate rate limiting, in which case Signalman backs off.",
      expression: counted("status", of("signalman_github_requests_total")),
      legend: "{{status}}",
    },
    GraphDrawStyle.Bars,
  ),
  course({
    title: "GitHub rate limit remaining",
    description: "By GitHub App installation. Below 1,500, history lookups are paused so that writes can continue.",
    expression: `min by (installation) (${of("signalman_github_rate_remaining")})`,
    legend: "{{installation}}",
  }),
  course(
    {
      title: "Failed list and watch requests",
      description: "By resource. A few failures are normal when the API server restarts.",
      expression: counted("resource", of("signalman_watch_failures_total")),
      legend: "{{resource}}",
    },
    GraphDrawStyle.Bars,
  ),
  course({
    title: "Memory",
    description: "By Pod. Memory usage grows with the number of Fleet objects, not with time.",
    expression: `max by (pod) (${of("process_resident_memory_bytes", 'pod=~"signalman-.*"')})`,
    legend: "{{pod}}",
    unit: "bytes",
  }),
];

/** Panels side by side, `width` columns each, below `top`. */
function row(panels: readonly Panel[], { top, width, height }: { top: number; width: number; height: number }): readonly Panel[] {
  return panels.map((panel, index) => {
    const x = (index * width) % columns;
    return { ...panel, gridPos: { x, y: top + Math.floor((index * width) / columns) * height, w: width, h: height } };
  });
}

/**
 * Generates deploy/chart/files/dashboard.json. Grafana's own types check its structure, and the compiler checks its metric names.
 */
export function dashboard(): string {
  const panels = [
    ...row(now, { top: 0, width: 4, height: 4 }),
    ...row([failingApps], { top: 4, width: 24, height: 8 }),
    ...row(rollouts, { top: 12, width: 12, height: 8 }),
    ...row(messages, { top: 20, width: 12, height: 8 }),
    ...row(surroundings, { top: 36, width: 12, height: 8 }),
  ];
  const made: Dashboard = {
    uid: "signalman",
    title: "Signalman",
    description: "Shows whether Fleet deployments are being reported and what is delaying the reports.",
    tags: ["fleet"],
    schemaVersion: 39,
    refresh: "1m",
    time: { from: "now-24h", to: "now" },
    templating: {
      list: [
        { name: "datasource", label: "Prometheus", type: "datasource", query: "prometheus" },
        {
          name: "namespace",
          label: "Namespace",
          type: "query",
          datasource,
          query: { query: "label_values(signalman_lease_held, namespace)", refId: "namespace" },
          refresh: VariableRefresh.onDashboardLoad,
          includeAll: true,
          current: { text: "All", value: "$__all" },
        },
      ],
    },
    panels: panels.map((panel, index) => ({ id: index + 1, ...panel })),
  };
  return `${JSON.stringify(made, null, 2)}\n`;
}
