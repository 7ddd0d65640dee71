import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { appRulesPath } from "../deploy/alert-rules.ts";
import { type Series, testRules } from "./promtool.ts";

const rules = parse(readFileSync(appRulesPath, "utf8")) as object;

/** Values as promtool writes them, one a minute. "_" is a missing value; "stale" ends a series. */
function replica(pod: string, { known, failing, harm = "down", shard = "" }: Record<string, string>): readonly Series[] {
  const scraped = `namespace="signalman",pod="${pod}",shard="${shard}"`;
  return [
    { series: `signalman_apps_known{${scraped}}`, values: known! },
    {
      series: `signalman_app_failing{${scraped},app="pay",stage="prod",production="true",gitrepo="shop",gitrepo_namespace="team",harm="${harm}"}`,
      values: failing!,
    },
  ];
}

const neverFails = "_x60";

test.each([
  ["an app fails from minute 10 to 20", replica("a", { known: "1x60", failing: "_x10 1x9 stale" }), 10],
  [
    "a standby takes over after ten minutes, and sees the app recover",
    [
      ...replica("a", { known: "1x19 stale", failing: "_x10 1x9 stale" }),
      ...replica("b", { known: "_x30 1x30", failing: "_x30 1x9 stale" }),
    ],
    30,
  ],
  [
    "the app has recovered when the standby takes over",
    [
      ...replica("a", { known: "1x19 stale", failing: "_x10 1x9 stale" }),
      ...replica("b", { known: "_x30 1x30", failing: neverFails }),
    ],
    20,
  ],
  [
    "a failover does not bring back an alert that has ended",
    [
      ...replica("a", { known: "1x29 stale", failing: "_x10 1x9 stale" }),
      ...replica("b", { known: "_x40 1x20", failing: neverFails }),
    ],
    10,
  ],
  [
    "another shard knows nothing of the app",
    [
      ...replica("a", { known: "1x19 stale", failing: "_x10 1x9 stale" }),
      ...replica("b", { known: "1x60", failing: neverFails, shard: "eu" }),
    ],
    50,
  ],
])("%s: one alert fires, for as many minutes as the app is not known to be healthy", async (_, series, minutes) => {
  const expr = 'count_over_time(ALERTS{alertstate="firing"}[59m])';
  const labels =
    '{alertname="FleetAppFailing",alertstate="firing",app="pay",gitrepo="shop",gitrepo_namespace="team",harm="down",namespace="signalman",production="true",severity="critical",stage="prod"}';
  const expected = { expr, eval_time: "59m", exp_samples: [{ labels, value: minutes }] };
  expect(await testRules(rules, { input_series: series, promql_expr_test: [expected] })).toBe("");
});

test.each([
  ["down", "FleetAppFailing", "critical", "pay is failing in prod."],
  ["blocked", "FleetAppFailing", "critical", "Fleet cannot apply commits for pay in prod."],
  ["edited", "FleetAppEdited", "warning", "pay was changed outside git in prod."],
])("the harm label %s fires the alert %s with the severity %s", async (harm, name, severity, summary) => {
  const labels = {
    namespace: "signalman",
    app: "pay",
    stage: "prod",
    production: "true",
    gitrepo: "shop",
    gitrepo_namespace: "team",
    harm,
    severity,
  };
  const description = "To see the affected clusters and the cause, run `signalman status team/shop` or open the board.";
  const fired = ["FleetAppFailing", "FleetAppEdited"].map((alertname) => ({
    eval_time: "1m",
    alertname,
    exp_alerts: alertname === name ? [{ exp_labels: labels, exp_annotations: { summary, description } }] : [],
  }));
  const series = replica("a", { known: "1x5", failing: "1x5", harm });
  expect(await testRules(rules, { input_series: series, alert_rule_test: fired })).toBe("");
});
