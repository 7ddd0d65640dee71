import { resolve } from "node:path";
import { expect, test } from "vitest";
import { readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import type { EventData } from "../../../src/core/event-schema/event-data.ts";
import { recordingsFolder } from "./replayed.ts";

test("platform: a change of one stage's overlay, and its revert, belong to that stage", async () => {
  const file = resolve(recordingsFolder, "beside-gitea/platform");
  const targets = ["dev", "test", "prod"].map((env) => ({ name: env, match: { clusterSelector: { matchLabels: { env } } } }));
  const gitea = { apiUrl: "https://gitea.example.com", auth: { tokenSecretRef: { name: "gitea", key: "token" } } };
  const destinations = [
    { name: "comment", unchanged: "skip", gitea: { ...gitea, pullRequestComment: {} } },
    { name: "audit", webhook: { url: "https://hooks.example.com/audit" } },
  ];
  const metadata = { name: "deployments", namespace: "fleet-default" };
  const notifications = [
    { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec: { targets, destinations } },
  ];
  const [recording, commits] = [await readRecording(`${file}.jsonl.gz`), await readCommits(`${file}.commits.jsonl`)];
  const requests: ReplayedRequest[] = [];
  await replayRecording({ recording, commits, notifications, gitHubConfirms: true }, (it) => requests.push(it));

  const reverts = requests.flatMap(
    (it) => /was reverted .* by #29/.exec((it.request.body as { body?: string }).body ?? "") ?? [],
  );
  expect([...new Set(reverts)]).toEqual(["was reverted in dev by #29"]);

  // This commit changes only the overlay of web for test.
  const changed = requests
    .filter((it) => it.destination === "audit" && it.event === "GitRepoReady" && it.commit.startsWith("4f7a1fe"))
    .map((it) => [it.target, (it.request.body as { data: EventData }).data.rollout.changes?.changed.map(({ name }) => name)]);
  expect(Object.fromEntries(changed)).toMatchObject({ test: ["platform-apps-web"], prod: [] });
});
