import { expect, test, vi } from "vitest";
import { SecretValueFilter } from "../../../src/core/fleet/errors/secret-value-filter.ts";
import { apps, failsMs, startOnCall } from "./on-call.ts";

// A chart can copy a Secret's value with `lookup`, and Kubernetes quotes a value that it rejects.

const value = "hunter2 Made Up!";
const rejection = `ConfigMap "pay" is invalid: metadata.labels: Invalid value: "${value}": a valid label must be an empty string`;
const withLookup = 'revision: {{ (lookup "v1" "Secret" .Release.Namespace "db").data.password | b64dec }}\n';
const withTypo = `revision: ${value}\n`;

/** The chart pay is deployed beside a plain app. */
async function startWithChart() {
  const chart = { "apps/pay/fleet.yaml": "helm:\n  releaseName: pay\n", "apps/pay/Chart.yaml": "name: pay\nversion: 0.1.0\n" };
  const it = await startOnCall({ files: { ...apps("cart"), ...chart }, status: { scope: "apps" } });
  const writes: unknown[] = [];
  it.gitHub.onRequest(({ method, path, body }) => {
    if (method !== "GET" && !path.endsWith("/graphql")) writes.push(body);
  });
  return {
    ...it,
    writes,
    /** Merges a template that every cluster rejects. */
    async breakChart(template: string) {
      const { sha } = await it.merge("Pay: a label", { "apps/pay/templates/config.yaml": template }, 0);
      const outcome = { kind: "applyFails", message: rejection } as const;
      const tree = it.trees.get(sha)!;
      it.trees.set(sha, new Map(tree).set("apps/pay", { ...tree.get("apps/pay")!, outcome }));
      await it.pass();
    },
    /** The outputs that contain the text. */
    async findText(text: string) {
      const to = (path: string) => it.posts.filter((post) => post.path === path);
      const history = it.stage.histories.all;
      const outputs = { gitHub: writes, slack: to("/slack"), pager: to("/pagerduty"), history, stored: await it.stage.stored() };
      return Object.entries(outputs).flatMap(([name, output]) => (JSON.stringify(output).includes(text) ? name : []));
    },
  };
}

const everywhere = ["gitHub", "slack", "pager", "history", "stored"];

test("an ordinary chart keeps its full error, and a restart repeats nothing", async () => {
  await using it = await startWithChart();
  await it.breakChart(withTypo);
  expect(await it.findText(value)).toEqual(everywhere);
  const counts = [it.writes.length, it.posts.length];
  await it.stage.restart(failsMs);
  expect([it.writes.length, it.posts.length]).toEqual(counts);
  expect(await it.findText("withheld")).toEqual([]);
});

test("a chart with lookup gets the field and the cause everywhere, and the value nowhere", async () => {
  await using it = await startWithChart();
  await it.breakChart(withLookup);
  await it.stage.restart(failsMs);
  expect(await it.findText("hunter2")).toEqual([]);
  expect(await it.findText("metadata.labels")).toEqual(everywhere);
});

test.each(["before", "after"])(
  "a commit removes lookup %s a restart, while the agents still show the old error",
  async (when) => {
    await using it = await startWithChart();
    await it.breakChart(withLookup);
    for (const cluster of it.clusters) it.stage.fleet.setClusterOnline(cluster, false);
    if (when === "after") it.stage.kill();
    await it.merge("Pay: no lookup", { "apps/pay/templates/config.yaml": "revision: one\n" });
    await it.stage.restart(failsMs);
    await it.stage.restart(2 * failsMs);
    expect(await it.findText("hunter2")).toEqual([]);
  },
);

/** Until the returned spy is restored, every chart counts as ordinary, as in 0.6.0. */
function actAsOldVersion() {
  const { filterChange } = Object.getOwnPropertyDescriptors(SecretValueFilter.prototype);
  return vi.spyOn(SecretValueFilter.prototype, "filterChange").mockImplementation(function (this: unknown, change) {
    if (change.kind !== "put" || change.record.kind !== "Bundle") return filterChange.value!.call(this, change);
    return filterChange.value!.call(this, { ...change, record: { ...change.record, secretAccess: "none" } });
  });
}

test.each([
  ["0.6.0", withLookup, []],
  ["this version", withTypo, ["slack", "pager"]],
])("a page that %s has queued is sent after a restart, and quotes no Secret", async (version, template, quoting) => {
  const ignoreLookup = actAsOldVersion();
  await using it = await startWithChart();
  const { receiver } = it.stage;
  it.stage.receiver = () => ({ status: 503, headers: {}, body: "" });
  await it.breakChart(template);
  it.stage.kill();
  ignoreLookup.mockRestore();
  it.stage.receiver = receiver;
  const toOldFormat = (stream: string) => stream.replace(',"chartsRead":true', "");
  if (version === "0.6.0")
    it.stage.loaded = (all) =>
      all.map(({ spec, ...rest }) => ({ ...rest, spec: { ...spec, streams: spec.streams.map(toOldFormat) } }));
  await it.stage.restart(failsMs);
  expect(it.openAlerts()).toContain("prod/pay");
  expect((await it.findText("hunter2")).filter((name) => name === "slack" || name === "pager")).toEqual(quoting);
  expect(await it.findText("known to be private")).toEqual([]);
});

test("an upgrade from a version that quoted the value pages nobody again, and removes the value from the comment", async () => {
  const ignoreLookup = actAsOldVersion();
  await using it = await startWithChart();
  await it.breakChart(withLookup);
  expect(await it.findText(value)).toEqual(everywhere);
  ignoreLookup.mockRestore();
  it.posts.length = 0;
  it.writes.length = 0;
  await it.stage.restart(failsMs);
  expect(it.posts).toEqual([]);
  expect(JSON.stringify(it.writes)).not.toContain("hunter2");
  expect(it.comment(1)).not.toContain("hunter2");
});
