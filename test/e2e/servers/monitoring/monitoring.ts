import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { appRulesPath } from "../../../repository/deploy/alert-rules.ts";

export interface ManagedAlert {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly startsAt: string;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode === null && child.kill("SIGTERM")) await once(child, "exit");
}

function allTo(port: number): object {
  return {
    route: { receiver: "pager", group_by: ["..."], group_wait: "1s", group_interval: "2s" },
    receivers: [{ name: "pager", webhook_configs: [{ url: `http://127.0.0.1:${port}` }] }],
  };
}

/** The groups of Prometheus' rule file, and Alertmanager's file. */
export interface Configuration {
  readonly groups: readonly object[];
  readonly alertmanager: object;
}

/**
 * A real Prometheus and a real Alertmanager. By default they have the chart's rules for apps, and notify a receiver of every alert.
 * All listen on loopback.
 */
export async function startMonitoring(own?: Configuration) {
  const programs = execFileSync(join(import.meta.dirname, "install.sh"), { encoding: "utf8" }).trim();
  const folder = mkdtempSync(join(tmpdir(), "signalman-monitoring-"));
  /** Each as "firing pay", in order. */
  const notified: string[] = [];
  const take = async (request: IncomingMessage) => {
    const { alerts } = (await json(request)) as { alerts: readonly (ManagedAlert & { status: string })[] };
    notified.push(...alerts.map((it) => `${it.status} ${it.labels["app"]}`));
  };
  const receiver = createServer((request, response) => void take(request).finally(() => response.end())).listen(0, "127.0.0.1");
  await once(receiver, "listening");
  const [ofPrometheus, ofAlertmanager] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  // JSON is YAML.
  const write = (name: string, content: object) => (
    writeFileSync(join(folder, name), JSON.stringify(content)),
    join(folder, name)
  );
  const prometheusFile = write("prometheus.json", {
    global: { scrape_interval: "1s", evaluation_interval: "1s" },
    rule_files: [own === undefined ? appRulesPath : write("rules.json", { groups: own.groups })],
    alerting: { alertmanagers: [{ static_configs: [{ targets: [ofAlertmanager] }] }] },
    scrape_configs: [{ job_name: "signalman", file_sd_configs: [{ files: [write("pods.json", [])], refresh_interval: "1s" }] }],
  });
  const alertmanagerFile = write("alertmanager.json", own?.alertmanager ?? allTo((receiver.address() as AddressInfo).port));
  const ofBoth = (file: string, address: string) => [`--config.file=${file}`, `--web.listen-address=${address}`];
  const prometheus = spawn(
    join(programs, "usr/bin/prometheus"),
    [...ofBoth(prometheusFile, ofPrometheus), `--storage.tsdb.path=${folder}/series`, "--rules.alert.resend-delay=5s"],
    { stdio: "ignore" },
  );
  // Debian's build reads its templates from /usr/share. Only this process sees the mount.
  const mounting = [
    "--mount",
    "sh",
    "-c",
    'mount --bind "$0/usr/share" /usr/share && exec "$0/usr/bin/prometheus-alertmanager" "$@"',
    programs,
  ];
  const flags = [...ofBoth(alertmanagerFile, ofAlertmanager), `--storage.path=${folder}/alerts`, "--cluster.listen-address="];
  const startAlertmanager = () => spawn("unshare", [...mounting, ...flags], { stdio: "ignore" });
  let alertmanager = startAlertmanager();
  return {
    notified,
    /** Scrapes these addresses, with the labels that a PodMonitor adds. */
    scrape: (urls: readonly string[]) =>
      void write(
        "pods.json",
        urls.map((url) => ({ targets: [new URL(url).host], labels: { namespace: "signalman", pod: new URL(url).port } })),
      ),
    /** The number of series that a query gives. */
    count: async (query: string): Promise<number> => {
      const response = await fetch(`http://${ofPrometheus}/api/v1/query?${new URLSearchParams({ query }).toString()}`);
      return ((await response.json()) as { data: { result: unknown[] } }).data.result.length;
    },
    openAlerts: async () => (await (await fetch(`http://${ofAlertmanager}/api/v2/alerts`)).json()) as readonly ManagedAlert[],
    async restartAlertmanager() {
      await end(alertmanager);
      alertmanager = startAlertmanager();
    },
    async [Symbol.asyncDispose]() {
      await Promise.all([end(prometheus), end(alertmanager)]);
      receiver.closeAllConnections();
      receiver.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
