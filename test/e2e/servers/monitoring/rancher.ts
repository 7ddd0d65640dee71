import { parse } from "yaml";
import type { Manifest } from "../control-plane/apply.ts";
import { render } from "../../../repository/deploy/chart/render.ts";
import { readDocuments } from "../../../repository/docs/markdown.ts";

// What Rancher's monitoring does with Signalman's objects. The facts come from rancher/ob-team-charts (rancher-monitoring
// 80.9.1-rancher.19, and the README of rancher-monitoring-dashboards 0.1.3), and from prometheus-operator
// (pkg/alertmanager/amcfg.go).

/** The labels by which Prometheus selects rules. Both versions select every PodMonitor, and watch all namespaces. */
export const ruleSelectors = { "Rancher 2.15": { release: "kube-prometheus-stack" }, "the older chart": {} };

const guide = readDocuments().find((it) => it.file === "docs/guide/chat-and-paging.md")!;

/** The `--set` values of each Helm command in the guide, in order: enable the alerts, start the test alert, and stop it. */
export const guideCommands = guide.blocks
  .flatMap((it) => it.text.split(/^helm /m).slice(1))
  .map((command) => [...command.matchAll(/--set (\S+)/g)].map((it) => it[1]!));

export function guideBlock(name: "alertmanager-config" | "alertmanager-file"): unknown {
  return parse(guide.blocks.find((it) => it.info === `yaml ${name}`)!.text);
}

interface Group {
  readonly name: string;
  readonly rules: readonly object[];
}

/** The chart's groups of rules that a Prometheus with this selector loads. */
export function loadedGroups(set: readonly string[], selector: object, namespace = "signalman"): readonly Group[] {
  const isSelected = ({ kind, metadata }: Manifest) =>
    kind === "PrometheusRule" &&
    Object.entries(selector).every(([name, value]) => (metadata as { labels?: Record<string, string> }).labels?.[name] === value);
  const objects = [...render({ set, namespace }).values()];
  return objects.filter(isSelected).flatMap((it) => (it["spec"] as { groups: Group[] }).groups);
}

/**
 * One alert always fires. The other fires in a namespace that has an alert of the severity info, and none of a higher severity.
 */
export const ranchersGroup: Group = {
  name: "rancher",
  rules: [
    { alert: "Watchdog", expr: "vector(1)", labels: { severity: "none" } },
    {
      alert: "InfoInhibitor",
      expr: 'ALERTS{severity="info"} unless on (namespace) ALERTS{alertname!="InfoInhibitor",severity=~"warning|critical",alertstate="firing"}',
      labels: { severity: "none" },
    },
  ],
};

const inhibits = (source: string, target: string, equal: readonly string[]) => ({
  source_matchers: [source],
  target_matchers: [target],
  equal,
});

const inhibitRules = [
  inhibits("severity=critical", 'severity=~"warning|info"', ["namespace", "alertname"]),
  inhibits("severity=warning", "severity=info", ["namespace", "alertname"]),
  inhibits("alertname=InfoInhibitor", "severity=info", ["namespace"]),
  { target_matchers: ["alertname=InfoInhibitor"] },
];

const ranchersRoute = {
  receiver: "null",
  group_by: ["namespace"],
  routes: [{ receiver: "null", matchers: ["alertname=Watchdog"] }],
};

interface ConfigRoute {
  readonly receiver: string;
  readonly groupBy?: readonly string[];
  readonly matchers?: readonly { name: string; matchType: string; value: string }[];
  readonly routes?: readonly ConfigRoute[];
}

function converted({
  receiver,
  groupBy,
  matchers = [],
  routes = [],
}: ConfigRoute): { matchers: readonly string[] } & Record<string, unknown> {
  const texts = matchers.map((it) => `${it.name}${it.matchType}${JSON.stringify(it.value)}`);
  return { receiver, group_by: groupBy, matchers: texts, routes: routes.map(converted) };
}

/** The operator puts the route of an AlertmanagerConfig before Rancher's own, and gives it only the alerts of its namespace. */
export function routeWithConfig(): object {
  const { metadata, spec } = guideBlock("alertmanager-config") as {
    metadata: { namespace: string };
    spec: { route: ConfigRoute };
  };
  const own = converted(spec.route);
  const enforced = { ...own, matchers: [...own.matchers, `namespace=${metadata.namespace}`], continue: true };
  return { ...ranchersRoute, routes: [enforced, ...ranchersRoute.routes] };
}

/** Helm merges the user's values into Rancher's, and replaces lists. */
export function routeWithFile(): object {
  return { ...ranchersRoute, ...(guideBlock("alertmanager-file") as { route: object }).route };
}

/** Alertmanager's file with that route and short waits. The guide's receivers get mail. */
export function alertmanagerFile(route: object, smarthost: string): object {
  const byMail = (name: string) => ({ name, email_configs: [{ to: `${name}@example.com`, send_resolved: true }] });
  return {
    global: { smtp_smarthost: smarthost, smtp_from: "fleet@example.com", smtp_require_tls: false },
    // An inhibiting alert fires one evaluation after the alert that it inhibits.
    route: { ...route, group_wait: "4s", group_interval: "2s" },
    inhibit_rules: inhibitRules,
    receivers: [{ name: "null" }, byMail("platform"), byMail("on-call")],
  };
}
