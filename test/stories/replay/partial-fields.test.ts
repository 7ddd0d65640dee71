import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import type { EventData } from "../../../src/core/event-schema/event-data.ts";
import { eventTypes } from "../../../src/core/event-schema/event-types.ts";
import { partialFields } from "../../../src/core/event-schema/partial-fields.ts";
import { contextShape, getShapeAtPath } from "../../../src/core/template/shape.ts";
import { playScenario } from "../scenarios/player.ts";
import { parseScenario } from "../scenarios/scenario.ts";
import { recordingsFolder } from "./replayed.ts";

// The warnings about filters and templates must agree with what is really sent.

async function sentIn(name: string, filter: object = { events: eventTypes }, more: object = {}) {
  const path = resolve(recordingsFolder, name);
  const recording = await readRecording(`${path}.jsonl.gz`);
  const commits = name.startsWith("beside-gitea") ? await readCommits(`${path}.commits.jsonl`) : recording.meta.git;
  const webhook = { url: "https://hooks.example.com/x", format: "template", body: "{{json this}}" };
  const notification = {
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name: "all", namespace: recording.meta.namespace, creationTimestamp: "2020-01-01T00:00:00Z" },
    spec: { timing: { errorGrace: "10s" }, destinations: [{ name: "hook", order: "every", webhook, ...filter }], ...more },
  };
  const sent: EventData[] = [];
  await replayRecording({ recording, commits, notifications: [notification] }, (it) => sent.push(it.request.body as EventData));
  return sent;
}

async function sentInScenario(name: string) {
  const text = await readFile(resolve(import.meta.dirname, `../scenarios/${name}.txt`), "utf8");
  let bodies: readonly string[] = [];
  await playScenario(parseScenario(text), ({ ledger }) => {
    bodies = ledger.entries.flatMap((it) => (it.kind === "hook" ? it.body : []));
  });
  return bodies.flatMap((it) => (JSON.parse(it) as { data?: EventData }).data ?? []);
}

const valueAt = (event: unknown, name: string) =>
  name.split(".").reduce((owner, it) => (owner as Record<string, unknown>)[it], event);
const isSet = (value: unknown): boolean => (typeof value === "object" ? Object.values(value ?? {}).some(isSet) : Boolean(value));
const oneClusterFails = "0.16.1-14-two-bundles-one-fails-on-one-cluster";

test("no event has a field that the warnings list as missing from it", async () => {
  const recordings = [
    oneClusterFails,
    "0.16.1-05b-fix-while-an-agent-is-away",
    "0.16.1-07-revision-older-then-back",
    "0.16.1-12-drift",
    "0.16.1-21-gitrepo-deleted",
    "beside-gitea/hand",
  ];
  const sent: EventData[] = [];
  for (const name of recordings) sent.push(...(await sentIn(name)));
  for (const name of ["behind-webhook-lost", "rollback"]) sent.push(...(await sentInScenario(name)));
  // These are made by the same functions as ClusterOffline, BundleDeployed and AppWaiting.
  expect(eventTypes.filter((type) => !sent.some((it) => it.type === type))).toEqual([
    "ClusterOnline",
    "BundleRemoved",
    "ClusterRemoved",
    "AppWarning",
  ]);
  for (const { names, events, isNull = false } of partialFields) {
    for (const name of names) {
      const isEmpty = (value: unknown) => (isNull ? value === null : value !== null && !isSet(value));
      const wrong = sent.filter((it) => !events.includes(it.type) && !isEmpty(valueAt(it, name)));
      expect(
        wrong.map((it) => it.type),
        name,
      ).toEqual([]);
      expect(getShapeAtPath(contextShape, name), name).not.toBeNull();
    }
  }
});

test.each([
  ["display-d1", []],
  ["display-d2", ["AppFailed"]],
])("a target filters app events by the cluster %s, as the warning advises", async (name, types) => {
  const targets = [{ name, match: { clusterName: name } }];
  const sent = await sentIn(oneClusterFails, { events: ["AppFailed"], when: `target.name == "${name}"` }, { targets });
  expect(sent.map((it) => it.type)).toEqual(types);
});

test.each([
  ["cluster == null ||", ["BundleFailed", "GitRepoFailed"]],
  ["cluster != null &&", ["BundleFailed"]],
  ["has(cluster.name) &&", ["BundleFailed"]],
])("the guard %s lets %j through", async (guard, types) => {
  const filter = { events: ["BundleFailed", "GitRepoFailed"], when: `${guard} (cluster.name == "display-d2")` };
  expect((await sentIn(oneClusterFails, filter)).map((it) => it.type).toSorted()).toEqual(types);
});
