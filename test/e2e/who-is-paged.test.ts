import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { setAppMetrics, setClusterMetrics } from "../../src/commands/run/app-metrics.ts";
import { getFailingApps } from "../../src/core/reconcile/failing-apps.ts";
import type { CoreState } from "../../src/core/state/core-state.ts";
import { closeServer, listen, getServerUrl } from "../../src/http/listening.ts";
import type { Metrics } from "../../src/telemetry/metrics.ts";
import { startTroubledFleet } from "../stories/apps/troubled-fleet.ts";
import { rows } from "../stories/apps/who-hears.ts";
import { startMonitoring } from "./servers/monitoring/monitoring.ts";
import * as rancher from "./servers/monitoring/rancher.ts";
import { until } from "./until.ts";

// Each row runs under the virtual clock. The real Prometheus then scrapes Signalman's metrics after each step, for all rows at
// once. The rows differ in the label `cluster`, like installations that share one Prometheus.

function scraped(state: CoreState, row: number): string {
  const lines: string[] = [];
  const set: Metrics["set"] = (name, labels, value) => {
    const pairs = Object.entries({ ...labels, cluster: `row${row}` }).map(([key, it]) => `${key}=${JSON.stringify(it)}`);
    lines.push(`${name}{${pairs.join()}} ${value}\n`);
  };
  setAppMetrics(set, getFailingApps(state), "");
  setClusterMetrics(set, state.clusterWatch.gauge);
  return lines.join("");
}

/** For each row: its metrics at the start, and after each step. */
const played: string[][] = [];
for (const [row, steps] of Object.values(rows).entries()) {
  await using it = await startTroubledFleet();
  const shown = [scraped(it.stage.state, row)];
  for (const [act] of steps) shown.push(await act(it).then(() => scraped(it.stage.state, row)));
  played.push(shown);
}

const dueCalls = (step: number) =>
  Object.fromEntries(
    Object.entries(rows).map(([name, steps]) => [name, steps.slice(0, step).reduce((sum, it) => sum + it[2], 0)]),
  );

interface Group {
  readonly groupKey: string;
  readonly status: string;
  readonly alerts: readonly { readonly labels: Record<string, string> }[];
}

/** PagerDuty has one incident for each of Alertmanager's groups, and pages only if that incident is not already open. */
async function startPager() {
  const [open, calls] = [new Set<string>(), Object.fromEntries(Object.keys(rows).map((it) => [it, 0]))];
  const take = ({ groupKey, status, alerts }: Group) => {
    const name = Object.keys(rows)[Number(alerts[0]!.labels["cluster"]!.slice(3))]!;
    if (status === "firing" && !open.has(groupKey)) calls[name]! += 1;
    open[status === "firing" ? "add" : "delete"](groupKey);
  };
  const server = createServer((request, response) => void json(request).then((it) => (take(it as Group), response.end())));
  await listen(server, { host: "127.0.0.1", port: 0 });
  return { url: getServerUrl(server), open, calls, [Symbol.asyncDispose]: () => closeServer(server) };
}

test.each([
  ["an AlertmanagerConfig", rancher.routeWithConfig()],
  ["Alertmanager's own file", rancher.routeWithFile()],
])(
  "with the guide's route in %s, each row pages as often as the pager's preset, and is resolved",
  async (_, route) => {
    let step = 0;
    const metrics = createServer((__, response) => response.end(played.map((it) => it[step] ?? it.at(-1)).join("")));
    await listen(metrics, { host: "127.0.0.1", port: 0 });
    onTestFinished(() => closeServer(metrics));
    await using pager = await startPager();
    const receivers = [{ name: "null" }, { name: "platform" }, { name: "on-call", webhook_configs: [{ url: pager.url }] }];
    const alertmanager = { ...rancher.alertmanagerFile(route, "127.0.0.1:1"), receivers };
    await using monitoring = await startMonitoring({ groups: rancher.loadedGroups(rancher.guideCommands[0]!, {}), alertmanager });
    monitoring.scrape([getServerUrl(metrics)]);
    await until("the clusters are scraped", async () => (await monitoring.count("signalman_cluster_silent").catch(() => 0)) > 0);
    for (step = 1; played.some((it) => step < it.length); step += 1) {
      // An unnecessary page would arrive within a scrape, an evaluation and the group wait.
      await delay(8_000);
      await expect.poll(() => pager.calls, { timeout: 20_000 }).toEqual(dueCalls(step));
    }
    await expect.poll(() => [...pager.open], { timeout: 20_000 }).toEqual([]);
  },
  240_000,
);
