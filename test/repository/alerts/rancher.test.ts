import { expect, test } from "vitest";
import { buildBoardLink } from "../../../src/core/message/links/board-link.ts";
import { refusal, render } from "../deploy/chart/render.ts";
import { guideBlock, guideCommands, loadedGroups, ruleSelectors } from "../../e2e/servers/monitoring/rancher.ts";
import { testRules } from "./promtool.ts";

// test/e2e/rancher-monitoring.test.ts sends these alerts through a real Alertmanager.

const [install = [], trial = [], trialEnd = []] = guideCommands;
const namesOf = (groups: readonly { name: string }[]) => groups.map((it) => it.name).sort();

test.each(Object.entries(ruleSelectors))("the Prometheus of %s loads the rules of the guide's command", (_, selector) => {
  expect(namesOf(loadedGroups(install, selector))).toEqual(["signalman", "signalman-apps", "signalman-clusters"]);
});

test("a Prometheus with another release's name loads them once that name is set, as Rancher's form does", () => {
  expect(loadedGroups(install, { release: "watch" })).toEqual([]);
  expect(loadedGroups([...install, "alerts.labels.release=watch"], { release: "watch" })).toHaveLength(3);
});

test("the guide's AlertmanagerConfig is in the namespace of the rules", () => {
  const { namespace } = render({ set: install }).get("PrometheusRule signalman")!.metadata;
  expect(guideBlock("alertmanager-config")).toMatchObject({ kind: "AlertmanagerConfig", metadata: { namespace } });
});

const firing = (labels: string) => ({
  expr: 'group by (alertname, namespace, app) (ALERTS{alertstate="firing"})',
  eval_time: "10m",
  exp_samples: labels === "" ? [] : [{ labels, value: 1 }],
});

test.each(["signalman", "tools"])(
  "a Signalman in %s that was never scraped has an alert in that namespace",
  async (namespace) => {
    const expected = firing(`{alertname="SignalmanNobodyWorks",namespace="${namespace}"}`);
    expect(await testRules({ groups: loadedGroups(install, {}, namespace) }, { promql_expr_test: [expected] })).toBe("");
  },
);

const working = ["lease_held", "streams", "apps_known"].map((it) => ({
  series: `signalman_${it}{namespace="signalman"}`,
  values: "1x20",
}));

test.each([
  ["begins", trial, '{alertname="FleetAppFailing",namespace="signalman",app="trial"}'],
  ["ends", [...trial, ...trialEnd], ""],
])("the guide's test alert %s", async (_, set, labels) => {
  const groups = loadedGroups([...install, ...set], {});
  expect(await testRules({ groups }, { input_series: working, promql_expr_test: [firing(labels)] })).toBe("");
});

test("a test alert is rejected if the app alerts are disabled", () => {
  expect(refusal({ set: trial })).toContain("Set appAlerts.enabled=true");
});

test.each([
  ["board.url", "https://example.com/board", { gitrepo: "shop", bundle: "shop-pay", harm: "down" }],
  ["board.url", "https://example.com/", { gitrepo: "shop", harm: "blocked" }],
  ["env.SIGNALMAN_BOARD_URL", "https://example.com", { gitrepo: "helmop/db", bundle: "db", harm: "edited" }],
])("with %s=%s, the alert of %j has the link that a chat gets", async (value, boardUrl, own) => {
  const labels = { ...own, app: "pay", gitrepo_namespace: "team" };
  const link = buildBoardLink({ boardUrl }, { gitRepo: `team/${own.gitrepo}`, bundle: (own as { bundle?: string }).bundle });
  const [alertname, severity, summary] = {
    down: ["FleetAppFailing", "critical", "pay is failing."],
    blocked: ["FleetAppFailing", "critical", "Fleet cannot apply commits for pay."],
    edited: ["FleetAppEdited", "warning", "pay was changed outside git."],
  }[own.harm]!;
  const alert = {
    exp_labels: { ...labels, severity },
    exp_annotations: { summary, description: `The clusters and the cause: ${link}` },
  };
  const series = `signalman_app_failing{${Object.entries(labels)
    .map(([name, it]) => `${name}="${it}"`)
    .join()}}`;
  const played = {
    input_series: [{ series, values: "1x5" }],
    alert_rule_test: [{ eval_time: "1m", alertname, exp_alerts: [alert] }],
  };
  expect(await testRules({ groups: loadedGroups([...install, `${value}=${boardUrl}`], {}) }, played)).toBe("");
});
