import { join } from "node:path";
import { expect, test } from "vitest";
import { readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayedRequest, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import type { RolloutHistory } from "../../../src/core/history/rollout-history.ts";
import { recordingsFolder } from "./replayed.ts";

const recordings = ["05-apply-fails-then-fix", "07-revision-older-then-back", "09-two-quick-commits", "60-webhooks-out-of-order"];

test.each(recordings)("%s: the history reports a commit as running exactly when a webhook does", async (name) => {
  const recording = await readRecording(join(recordingsFolder, `0.16.1-${name}.jsonl.gz`));
  const destinations = [
    {
      name: "hook",
      order: "every",
      events: ["GitRepoReady", "GitRepoRolledBack"],
      webhook: { url: "https://hooks.example.com" },
    },
    { name: "history", history: {} },
  ];
  const metadata = { name: "all", namespace: recording.meta.namespace };
  const notifications = [{ apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec: { destinations } }];
  const requests: ReplayedRequest[] = [];
  await replayRecording({ recording, commits: recording.meta.git, notifications }, (it) => requests.push(it));
  const { hook = [], history = [] } = Object.groupBy(requests, (it) => it.destination);
  const told = hook.map(({ ms, commit, request }) => {
    return `${ms} ${(request.body as { data: { rolledBackTo: string } }).data.rolledBackTo || commit}`;
  });
  const kept = history.flatMap(({ ms, request }) => {
    const { current, running } = (request.body as { spec: RolloutHistory }).spec;
    return current.state === "deployed" ? [`${ms} ${running?.commit}`] : [];
  });
  expect(told).not.toEqual([]);
  expect(kept).toEqual(told);
});
