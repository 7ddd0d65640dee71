import { expect, test } from "vitest";
import { type DoctorStage, type Installing, addUsualFleet, useDoctorStage } from "../../../test/support/samples/doctor-stage.ts";

const start = useDoctorStage();

async function startMonitored(installing: Installing = { args: ["--app-metrics"] }): Promise<DoctorStage> {
  const stage = addUsualFleet(await start());
  await stage.install(installing);
  const labels = { "app.kubernetes.io/name": "signalman", release: "kube-prometheus-stack" };
  for (const kind of ["PrometheusRule", "PodMonitor"])
    stage.put({ kind, metadata: { namespace: "signalman", name: "signalman", labels } });
  return stage;
}

function addPrometheus(stage: DoctorStage, name: string, changed: object, kind = "Prometheus"): void {
  const all = { ruleSelector: {}, ruleNamespaceSelector: {}, podMonitorSelector: {}, podMonitorNamespaceSelector: {} };
  stage.put({ kind, metadata: { namespace: "monitoring", name }, spec: { ...all, ...changed } });
}

const otherRelease = { matchLabels: { release: "kps", "example.com/team": "7" } };

test.each([
  [
    { ruleSelector: otherRelease },
    "loads Signalman's rules",
    String.raw`--set alerts.labels.release=kps --set-json 'alerts.labels.example'\\'.com/team="7"'`,
  ],
  [{ podMonitorSelector: otherRelease }, "scrapes Signalman", "--set podMonitor.labels.release=kps"],
  [{ ruleSelector: undefined }, "Change its ruleSelector", ""],
  [{ ruleSelector: { matchExpressions: [{ key: "team", operator: "Exists" }] } }, "Change its ruleSelector", ""],
  [{ ruleSelector: { matchLabels: { "a=1,image.repository": "theirs" } } }, "Change its ruleSelector", ""],
  [{ podMonitorNamespaceSelector: undefined }, "podMonitorNamespaceSelector to include the namespace signalman", ""],
  [{ ruleNamespaceSelector: { matchLabels: { monitored: "true" } } }, "ruleNamespaceSelector", ""],
])("a Prometheus with %j", async (spec, message, command) => {
  const stage = await startMonitored();
  addPrometheus(stage, "main", spec);
  const commands = command === "" ? [] : [expect.stringContaining(command)];
  const finding = { code: "NotMonitored", message: expect.stringContaining(message) as string, commands };
  expect(await stage.findings()).toMatchObject({ exitCode: 1, findings: [finding] });
});

test.each(["Prometheus", "ThanosRuler"])("one %s that selects the rules is enough", async (kind) => {
  const stage = await startMonitored();
  addPrometheus(stage, "main", { ruleSelector: otherRelease });
  addPrometheus(stage, "second", { ruleSelector: { matchLabels: { release: "kube-prometheus-stack" } } }, kind);
  expect(await stage.findings()).toEqual({ exitCode: 0, findings: [] });
});

test("without a Prometheus, another collector may read the objects", async () => {
  expect(await (await startMonitored()).findings()).toEqual({ exitCode: 0, findings: [] });
});

test("without app alerts it is a warning, and without Helm the objects are labeled", async () => {
  const stage = await startMonitored({ isByHelm: false });
  addPrometheus(stage, "main", { ruleSelector: { matchLabels: { release: "kps" } } });
  const commands = ["kubectl label prometheusrule/signalman release=kps --namespace signalman --overwrite"];
  expect(await stage.findings()).toMatchObject({ exitCode: 0, findings: [{ severity: "warning", commands }] });
});

test("a user who may not list Prometheuses is told so", async () => {
  const stage = await startMonitored();
  stage.forbid(["prometheuses"]);
  expect(await stage.findings()).toMatchObject({ exitCode: 3, findings: [{ code: "NotChecked" }] });
});
