import { createServer } from "node:http";
import { describe, expect, test } from "vitest";
import type { ViewResponse } from "../../src/commands/board/views.ts";
import { closeServer, listen, getServerUrl } from "../../src/http/listening.ts";
import { startMailbox } from "./servers/monitoring/mailbox.ts";
import { startMonitoring } from "./servers/monitoring/monitoring.ts";
import * as rancher from "./servers/monitoring/rancher.ts";
import { startSampleBoard } from "../support/samples/board.ts";
import { SimulatedStage } from "./simulated-stage.ts";
import { until } from "./until.ts";
import { readFileSync } from "node:fs";

const [install = [], trial = []] = rancher.guideCommands;
const selector = rancher.ruleSelectors["Rancher 2.15"];

/** Rancher's monitoring with the chart's rules, which need not wait for minutes here. */
async function startRancher(route: object, set: readonly string[]) {
  const own = rancher
    .loadedGroups(set, selector)
    .map((it) => ({ ...it, rules: it.rules.map((rule) => ({ ...rule, for: "0s" })) }));
  const mailbox = await startMailbox();
  const alertmanager = rancher.alertmanagerFile(route, mailbox.address);
  const monitoring = await startMonitoring({ groups: [...own, rancher.ranchersGroup], alertmanager });
  const named = (lines: readonly string[], label: string) =>
    lines.flatMap((it) => (it.startsWith(`${label} = `) ? it.slice(label.length + 3) : []));
  return {
    ...monitoring,
    mails: mailbox.mails,
    /** Each page once, as "on-call@example.com FleetAppFailing pay". */
    pages: () => [
      ...new Set(mailbox.mails.map(({ to, lines }) => [to, ...named(lines, "alertname"), ...named(lines, "app")].join(" "))),
    ],
    async [Symbol.asyncDispose]() {
      await monitoring[Symbol.asyncDispose]();
      mailbox[Symbol.dispose]();
    },
  };
}

/** The metrics of a working Signalman, with the series that a test adds. */
async function startMetrics() {
  const lines = ["signalman_lease_held 1", 'signalman_streams{state="total"} 1', "signalman_apps_known 1"];
  const server = createServer((_, response) => response.end(`${lines.join("\n")}\n`));
  await listen(server, { host: "127.0.0.1", port: 0 });
  return {
    url: getServerUrl(server),
    fail: (app: string, labels: string) => lines.push(`signalman_app_failing{app="${app}",${labels}} 1`),
    [Symbol.asyncDispose]: () => closeServer(server),
  };
}

const nobodyWorks = "platform@example.com SignalmanNobodyWorks";

describe.each([
  ["an AlertmanagerConfig", rancher.routeWithConfig()],
  ["Alertmanager's own file", rancher.routeWithFile()],
])("with the guide's route in %s", (_, route) => {
  test("only a failure in production reaches whoever is on call, and Watchdog reaches nobody", async () => {
    await using monitoring = await startRancher(route, install);
    await using metrics = await startMetrics();
    const arrives = (page: string) => until(page, () => monitoring.pages().includes(page));
    await arrives(nobodyWorks);
    monitoring.scrape([metrics.url]);
    // Any alert of a higher severity would lift Rancher's inhibition.
    await until("the scrape works", async () => (await monitoring.count('ALERTS{severity="critical"}')) === 0);
    metrics.fail("wiki", 'production="true",stage="prod",app_namespace="docs",harm="edited"');
    await arrives("platform@example.com FleetAppEdited wiki");
    metrics.fail("billing", 'production="true",stage="production",app_namespace="payments",harm="down"');
    await arrives("on-call@example.com FleetAppFailing billing");
    metrics.fail("cart", 'production="false",stage="dev",app_namespace="payments",harm="down"');
    await arrives("platform@example.com FleetAppFailing cart");
    expect((await monitoring.openAlerts()).map((it) => it.labels["alertname"])).toContain("Watchdog");
    expect(monitoring.pages()).toHaveLength(4);
  });
});

test("the guide's test alert pages, although no app fails", async () => {
  await using monitoring = await startRancher(rancher.routeWithConfig(), [...install, ...trial]);
  await using metrics = await startMetrics();
  await until("nothing is scraped", () => monitoring.pages().length > 0);
  expect(monitoring.pages()).toEqual([nobodyWorks]);
  monitoring.scrape([metrics.url]);
  await until("the trial arrives", () => monitoring.pages().includes("on-call@example.com FleetAppFailing trial"));
  expect(monitoring.mails.flatMap((it) => it.lines)).toContain("summary = This is a test alert. No app is failing.");
});

test("the link in the mail leads to the app and its cause", async () => {
  await using stack = new AsyncDisposableStack();
  const stage = stack.adopt(await SimulatedStage.start({ flags: ["--app-metrics"] }), async (it) => void (await it.stop()));
  await stage.product.ready();
  const board = stack.adopt(await startSampleBoard(readFileSync(stage.environment["KUBECONFIG"]!, "utf8")), (it) => it.close());
  const monitoring = stack.use(await startRancher(rancher.routeWithConfig(), [...install, `board.url=${board.url}`]));
  monitoring.scrape([stage.product.opsUrl]);
  stage.notify("pay", { destinations: [{ name: "history", history: {} }] });
  await stage.commit("pay", {
    kind: "applyFails",
    message: 'Deployment.apps "web" is invalid: spec.selector: field is immutable',
  });
  stage.addGitRepo("pay");
  await until("the mail arrives", () => monitoring.pages().includes("on-call@example.com FleetAppFailing pay"));
  const description = monitoring.mails.flatMap((it) => it.lines).find((it) => it.includes(board.url));
  expect(description).toBe(`description = The clusters and the cause: ${board.url}?app=fleet-default%2Fpay&bundle=pay-app`);
  const asked = description!.split(" ").at(-1)!.replace("?", "view.json?");
  const { view } = (await (await fetch(asked)).json()) as ViewResponse;
  const group = { apps: [{ name: "pay", state: "failed" }], cause: expect.stringMatching(/field is immutable$/) as string };
  expect(view).toMatchObject({ kind: "app", lead: { groups: [group] } });
});
