import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";

type Written = Record<string, object>;

export interface InstalledDestination {
  readonly name: string;
  readonly unchanged?: unknown;
  readonly github?: Written;
  readonly history?: object;
}

const chartFile = (name: string): unknown =>
  parse(readFileSync(join(import.meta.dirname, "../../../deploy/chart", name), "utf8"));

/**
 * The ClusterNotification of the README's `helm` command, which sets `recommended=byApp`. It is made from the chart's values,
 * because most tests have no Helm. test/repository/deploy/chart/recommended.test.ts compares it with what Helm renders.
 */
export function readmeInstall() {
  const { name, spec } = (
    chartFile("values.yaml") as {
      clusterNotification: { name: string; spec: { destinations: { name: string; github: Written }[] } };
    }
  ).clusterNotification;
  const auto = chartFile("files/auto-values.yaml") as Record<string, { recommended: unknown }>;
  const recommended = (value: string) => auto[`clusterNotification.${value}`]?.recommended;
  const added: Written = {
    commitStatus: { scope: recommended("scope") },
    pullRequestComment: { announceFailures: recommended("announceFailures") },
  };
  const destinations: InstalledDestination[] = spec.destinations.map((it) => ({
    ...it,
    unchanged: recommended("unchanged"),
    github: Object.fromEntries(Object.entries(it.github).map(([type, fields]) => [type, { ...added[type], ...fields }])),
  }));
  if (recommended("history") === true) destinations.push({ name: "history", history: {} });
  return { name, spec: { helmOps: {}, destinations } };
}
