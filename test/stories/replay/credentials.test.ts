import { resolve } from "node:path";
import { expect, test } from "vitest";
import { type RecordedChange, readRecording } from "../../../src/commands/replay/recording.ts";
import { replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { recordingsFolder } from "./replayed.ts";

const secret = "ghp_0123456789abcdefghij";
const plainUrl = "https://github.com/acme/shop.git";
const url = `https://bot:${secret}@github.com/acme/shop.git`;

/** As if somebody had written a password into `spec.repo`, and git had named the address in its error. */
function withSecret(change: RecordedChange): RecordedChange {
  const text = JSON.stringify(change.object)
    .replaceAll(/"repo":"[^"]*"/g, `"repo":"${url}"`)
    .replaceAll("did not find expected", `${url} has no`);
  return { ...change, object: JSON.parse(text) };
}

test("the password in a GitRepo's address, and in git's errors about it, reaches no receiver", async () => {
  const recording = await readRecording(resolve(recordingsFolder, "0.16.1-04-job-fails-then-fix.jsonl.gz"));
  const events = ["GitRepoDeploying", "GitRepoFailed", "GitRepoReady"];
  const body = "{{gitRepo.repo}} {{rollout.failure.message}}";
  const spec = {
    timing: { errorGrace: "10s" },
    destinations: [
      { name: "hook", events, webhook: { url: "https://hooks.example.com/x" } },
      {
        name: "text",
        events,
        webhook: { url: "https://hooks.example.com/y", format: "template", contentType: "text/plain", body },
      },
      { name: "dispatch", events, github: { repositoryDispatch: { eventType: "deployed" } } },
      { name: "status", events, github: { commitStatus: {} } },
    ],
  };
  const metadata = { name: "all", namespace: recording.meta.namespace, uid: "n-1" };
  const notification = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec };
  const told: string[] = [];
  await replayRecording(
    {
      recording: { ...recording, changes: recording.changes.map(withSecret) },
      commits: recording.meta.git,
      notifications: [notification],
    },
    (request) => told.push(JSON.stringify(request)),
  );
  expect(told.filter((it) => it.includes(secret))).toEqual([]);
  for (const destination of ["hook", "text", "dispatch"]) {
    const its = told.filter((it) => it.includes(`"destination":"${destination}"`));
    expect(its.some((it) => it.includes(`${plainUrl} has no`))).toBe(true);
  }
});
