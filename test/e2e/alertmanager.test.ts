import { setTimeout as delay } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ProductProcess } from "../../simulator/product-process.ts";
import { startMonitoring } from "./servers/monitoring/monitoring.ts";
import { startProduct } from "./product.ts";
import { SimulatedStage } from "./simulated-stage.ts";
import { until } from "./until.ts";

const flags = ["--app-metrics"];
let stage: SimulatedStage;
let standby: ProductProcess;

beforeAll(async () => {
  stage = await SimulatedStage.start({ flags });
  await stage.product.ready();
  const { KUBECONFIG: kubeconfigPath = "", GITHUB_API_URL: gitHubUrl = "", GITHUB_TOKEN: gitHubToken = "" } = stage.environment;
  standby = startProduct({ kubeconfigPath, gitHubUrl, gitHubToken, podUid: "", flags });
  await standby.ready();
});
afterAll(async () => {
  await standby?.stop();
  await stage?.stop();
});

test("a real Alertmanager gets an app's alert, keeps it through its own restart and a failover, and resolves it", async () => {
  await using monitoring = await startMonitoring();
  const { notified, openAlerts, count } = monitoring;
  monitoring.scrape([stage.product.opsUrl, standby.opsUrl]);
  stage.notify("pay", { targets: [{ name: "prod", match: { clusterName: "berlin" } }], destinations: [stage.webhook("pay")] });
  await stage.commit("pay");
  stage.addGitRepo("pay");
  await until("the app runs", () => stage.hooks("pay").length === 2);
  const place = { gitRepo: "pay", path: "app", cluster: "berlin" };
  stage.fleet.deleteWorkload(place);
  await until("somebody is called", () => notified.length > 0);
  const [alert] = await openAlerts();
  expect(alert).toMatchObject({
    labels: {
      alertname: "FleetAppFailing",
      severity: "critical",
      app: "pay",
      stage: "prod",
      production: "true",
      harm: "down",
      gitrepo_namespace: "fleet-default",
    },
    annotations: { summary: "pay is failing in prod." },
  });
  const isSameAlert = async () => (await openAlerts()).map((it) => it.startsAt).join() === alert!.startsAt;

  await monitoring.restartAlertmanager();
  await until("the alert is back", isSameAlert);

  await stage.product.kill();
  await until("nobody knows the apps", async () => (await count("signalman_apps_known")) === 0);
  await until("the standby knows the apps", async () => (await count("signalman_apps_known")) === 1);
  // If the alert had been resolved, a notification would arrive within the group interval.
  await delay(5_000);
  expect([await isSameAlert(), notified]).toEqual([true, ["firing pay"]]);

  stage.fleet.setWhole(place, true);
  await until("the alert is resolved", () => notified.length > 1);
  expect([await openAlerts(), notified, await count("signalman_app_failing")]).toEqual([[], ["firing pay", "resolved pay"], 0]);
});
