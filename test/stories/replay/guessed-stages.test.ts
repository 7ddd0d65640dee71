import { expect, test } from "vitest";
import { readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { plain, shipped } from "../apps/on-call.ts";
import { recordingsFolder } from "./replayed.ts";

// In this recording, an app of the GitRepo sap fails on the one cluster that has `env: prod`. Its fleet.yaml has a target `prod`.

const recording = await readRecording(`${recordingsFolder}/stages/lone.jsonl.gz`);
const displayName = "management.cattle.io/cluster-display-name";

/** Where the chat and the pager report the app's failure, if the GitRepo has another name and other labels replace `env`. */
async function failures(gitRepo: string, labels: object) {
  const edit = (text: string) =>
    text.replaceAll(/\bsap\b/g, gitRepo).replace('"env":"prod"', JSON.stringify(labels).slice(1, -1));
  const changes = recording.changes.map((it) => ({ ...it, object: JSON.parse(edit(JSON.stringify(it.object))) as unknown }));
  const specs = { slack: shipped("slack"), pagerduty: shipped("pagerduty", { when: "production" }) };
  const notifications = Object.entries(specs).map(([name, spec]) => ({
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name, namespace: "fleet-default" },
    spec: plain(spec),
  }));
  const requests: ReplayedRequest[] = [];
  const inputs = { recording: { ...recording, changes }, commits: [], notifications, gitHubConfirms: true };
  await replayRecording(inputs, (it) => requests.push(it));
  return requests
    .filter((it) => it.event === "AppFailed")
    .map((it) => `${it.destination} ${/failed (\w+ [\w-]+)/.exec(JSON.stringify(it.request.body))?.[1]}`)
    .sort();
}

test.each(["sap", "sap-integration", "ab-testing", "payments-int", "code-sandbox"])("%s pages in production", async (name) => {
  for (const key of ["env", "signalman.dev/stage"])
    expect(await failures(name, { [key]: "prod" })).toEqual(["pagerduty in prod", "slack in prod"]);
});

test("shop-prod pages on a cluster for dev", async () => {
  expect(await failures("shop-prod", { [displayName]: "dev" })).toEqual(["pagerduty in prod", "slack in prod"]);
});

test.each([
  [displayName, "shop-dev", "dev"],
  [displayName, "dev-01", "dev"],
  ["tier", "dev", "dev"],
  ...["non-production", "nprd", "pprod", "stag"].map((it): [string, string, string] => ["env", it, it]),
])("a cluster with %s: %s is %s, and does not page", async (key, value, stage) => {
  expect(await failures("sap", { [key]: value })).toEqual([`slack in ${stage}`]);
});

test.each(["lab", "demo", "perf"])("a cluster with env: %s has no known stage, and pages", async (env) => {
  expect(await failures("sap", { env })).toEqual(["pagerduty on c1", "slack on c1"]);
});

test("the target in fleet.yaml gives the stage if the cluster indicates none", async () => {
  expect(await failures("sap", { [displayName]: "oslo" })).toEqual(["pagerduty in prod", "slack in prod"]);
});
