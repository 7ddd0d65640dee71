import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { problemKinds } from "../../../src/core/app/problem-kinds.ts";
import { failureSeverities } from "../../../src/core/event-schema/app-data.ts";
import { appRulesPath } from "../deploy/alert-rules.ts";
import { type Series, testRules } from "./promtool.ts";

const rules = parse(readFileSync(appRulesPath, "utf8")) as object;

const known = (values: string, pod = "a"): Series => ({ series: `signalman_clusters_known{pod="${pod}"}`, values });
const south = (outage: string, values: string, pod = "a"): Series => ({
  series: `signalman_cluster_silent{pod="${pod}",workspace="w",fleet_cluster="south",outage="${outage}"}`,
  values,
});
const dies = [known("1x19 stale"), south("", "0x9 stale"), south("first", "_x10 1x9 stale")];

test.each([
  ["is silent from minute 10 to 20", [known("1x60"), south("", "0x9 stale _x9 0x40"), south("first", "_x10 1x9 stale")], 10],
  ["was silent before the first scrape", [known("1x60"), south("first", "1x60")], 0],
  ["is deleted", [...dies, known("_x20 1x40", "b")], 10],
  ["stays silent through a failover", [...dies, known("_x35 1x25", "b"), south("other", "_x35 1x25", "b")], 50],
  ["is back while another is not known yet", [...dies, south("", "_x25 0x35", "b")], 15],
])("a cluster that %s has at most one alert, until it is known to be online again", async (_, series, minutes) => {
  const expr = 'sum by (outage) (count_over_time(ALERTS{alertstate="firing"}[59m]))';
  const expected = { expr, eval_time: "59m", exp_samples: minutes === 0 ? [] : [{ labels: '{outage="first"}', value: minutes }] };
  expect(await testRules(rules, { input_series: series, promql_expr_test: [expected] })).toBe("");
});

test("the critical alerts are exactly the problems that page", async () => {
  const failing = failureSeverities.map((harm) => ({ series: `signalman_app_failing{harm="${harm}"}`, values: "1x20" }));
  const paging = [
    ...failureSeverities.filter((it) => problemKinds[it].pages).map((it) => `{harm="${it}"}`),
    ...(problemKinds.silent.pages ? ["{}"] : []),
  ];
  const expr = 'group by (harm) (ALERTS{severity="critical"})';
  const expected = { expr, eval_time: "15m", exp_samples: paging.map((labels) => ({ labels, value: 1 })) };
  expect(await testRules(rules, { input_series: [...failing, ...dies], promql_expr_test: [expected] })).toBe("");
});
