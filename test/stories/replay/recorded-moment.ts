import { resolve } from "node:path";
import { readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { toName, toObject } from "../../../src/core/fleet/raw-value.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { recordingsFolder } from "./replayed.ts";

const gitea = { apiUrl: "https://gitea.example.com/api/v1", auth: { tokenSecretRef: { name: "gitea", key: "token" } } };
const destinations = [
  { name: "status", gitea: { ...gitea, commitStatus: { scope: "gitRepo" } } },
  { name: "history", history: {} },
];

/** The histories, with only their newest rollout, at a second of a recording of test/recordings/beside-gitea, and the status of each GitRepo by its name. */
export async function recordedMoment(name: string, second: number) {
  const recording = await readRecording(resolve(recordingsFolder, `beside-gitea/${name}.jsonl.gz`));
  const commits = await readCommits(resolve(recordingsFolder, `beside-gitea/${name}.commits.jsonl`));
  const { namespace } = recording.meta;
  const metadata = { name: "all", namespace };
  const notifications = [{ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec: { destinations } }];
  const histories = new Map<string, RolloutHistory>();
  await replayRecording({ recording, commits, notifications, gitHubConfirms: true }, ({ ms, destination, request }) => {
    if (destination !== "history" || ms > second * 1_000) return;
    const { spec } = request.body as { spec: RolloutHistory };
    histories.set(spec.gitRepo, { ...spec, namespace });
  });
  const objects = recording.changes.filter((it) => it.ms <= second * 1_000).map((it) => toObject(it.object));
  const gitRepos = objects.filter((it) => it["kind"] === "GitRepo");
  return {
    histories: [...histories.values()],
    gitRepos: new Map(gitRepos.map((it) => [toName(toObject(it["metadata"])["name"]), toObject(it["status"])])),
  };
}
