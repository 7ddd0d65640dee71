import { resolve } from "node:path";
import { expect, test } from "vitest";
import { readRecording } from "../../../src/commands/replay/recording.ts";
import { replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { recordingsFolder } from "./replayed.ts";

const events = ["GitRepoReady", "GitRepoFailed", "BundleDeployed", "BundleFailed"];

async function reported(selection: object): Promise<readonly string[]> {
  const recording = await readRecording(resolve(recordingsFolder, "helmops/0.16.1-05-apply-fails-then-fix.jsonl.gz"));
  const spec = {
    ...selection,
    timing: { errorGrace: "10s" },
    destinations: [
      { name: "hook", events, webhook: { url: "https://hooks.example.com/x" } },
      { name: "status", github: { commitStatus: { scope: "gitRepo" } } },
    ],
  };
  const metadata = { name: "charts", namespace: recording.meta.namespace };
  const notification = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec };
  const lines: string[] = [];
  await replayRecording({ recording, commits: [], notifications: [notification] }, ({ event, destination, request }) => {
    const { data } = request.body as { data: { summary: string } };
    lines.push(`${destination} ${event} · ${data.summary}`);
  });
  return lines;
}

test("a chart's failure and fix are reported like a commit's, but only by webhook", async () => {
  expect(await reported({ helmOps: {} })).toMatchInlineSnapshot(`
    [
      "hook GitRepoFailed · fleet-default/helmop/s05: 1.2.3 failed: 2/2 clusters failed: display-d1, display-d2: s05-a: no matches for kind "Nothing" in version "nosuch.example.test/v1"",
      "hook BundleFailed · fleet-default/helmop/s05: bundle s05-a on display-d1 failed: no matches for kind "Nothing" in version "nosuch.example.test/v1"",
      "hook BundleFailed · fleet-default/helmop/s05: bundle s05-a on display-d2 failed: no matches for kind "Nothing" in version "nosuch.example.test/v1"",
      "hook BundleDeployed · fleet-default/helmop/s05: recovered: bundle s05-a on display-d1 runs 1.2.3",
      "hook GitRepoReady · fleet-default/helmop/s05: recovered: 1.2.3 deployed to 2/2 clusters",
      "hook BundleDeployed · fleet-default/helmop/s05: recovered: bundle s05-a on display-d2 runs 1.2.3",
    ]
  `);
});

test("a Notification without helmOps does not report HelmOps", async () => {
  expect(await reported({})).toEqual([]);
});
