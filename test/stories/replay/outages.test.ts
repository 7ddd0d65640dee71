import { resolve } from "node:path";
import { expect, test } from "vitest";
import { readCommits, readRecording } from "../../../src/commands/replay/recording.ts";
import { type ReplayOptions, replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { findPodCause } from "../../../src/core/workloads/pod-cause.ts";
import type { WorkloadRead } from "../../../src/core/workloads/workload-reads.ts";
import { recipeSpec } from "../../support/samples/recipe.ts";
import { everyCluster } from "../../support/workloads/downstream.ts";
import { podWith } from "../../support/workloads/pods.ts";
import { recordingsFolder, runOnMs } from "./replayed.ts";

const gitea = { apiUrl: "https://gitea.example.com/api/v1", auth: { tokenSecretRef: { name: "gitea", key: "token" } } };
const deployments = {
  targets: [{ name: "prod", match: { clusterName: "prod1" } }],
  destinations: [{ name: "comment", unchanged: "skip", gitea: { ...gitea, pullRequestComment: { announceFailures: false } } }],
};

/** What the chat, the pager and the comments got from a second of a recording on, as "178 slack ⚠️ …". */
async function toldIn(name: string, fromSecond: number, workloads?: ReplayOptions["workloads"]): Promise<readonly string[]> {
  const recording = await readRecording(resolve(recordingsFolder, `beside-gitea/${name}.jsonl.gz`));
  const commits = await readCommits(resolve(recordingsFolder, `beside-gitea/${name}.commits.jsonl`));
  const recipes = ["slack", "pagerduty"].map((it) => [it, { ...recipeSpec(it), targetsFrom: "deployments" }] as const);
  const notifications = [["deployments", deployments] as const, ...recipes].map(([own, spec]) => ({
    apiVersion: "signalman.dev/v1alpha1",
    kind: "Notification",
    metadata: { name: own, namespace: recording.meta.namespace },
    spec,
  }));
  const told: string[] = [];
  await replayRecording(
    { recording, commits, notifications, workloads, runOnMs, gitHubConfirms: true },
    ({ ms, destination, request }) => {
      const { text, event_action: action, body = "" } = request.body as Record<string, string | undefined>;
      const line = text?.split(" · ")[0] ?? action ?? /^### (.*)/m.exec(body)?.[1]?.replaceAll(/[\\\u200b\u2060]/g, "");
      if (ms >= fromSecond * 1_000) told.push(`${Math.round(ms / 1_000)} ${destination} ${line}`);
    },
  );
  return told;
}

test("worse: the edit does not page, but the deleted Deployment does", async () => {
  expect(await toldIn("worse", 200)).toMatchInlineSnapshot(`
    [
      "2046 slack ✅ pay 1.0.0 and wiki 1.0.0 are deployed to prod",
      "2234 slack ⚠️ pay 1.0.0 was changed outside git in prod",
      "2251 pagerduty trigger",
      "2251 slack ❌ pay 1.0.0 is degraded in prod",
    ]
  `);
});

test("flap: the crash loop is reported at the second crash, at second 172, and pages after its grace period", async () => {
  // Each time that cart became unready after its success, kubectl showed a terminated container with an earlier restart.
  const pod = podWith({ app: { restartCount: 1, state: { terminated: { exitCode: 1, reason: "Error" } } } });
  const cause = findPodCause({ kind: "Deployment", namespace: "flap-prod", name: "cart" }, [pod], {
    cluster: "prod1",
    hasSecretValues: false,
  });
  const read = async ({ purpose, deployment }: WorkloadRead) =>
    purpose === "cause" && deployment.bundleName.endsWith("cart") ? { cause } : {};
  expect(await toldIn("flap", 90, { access: everyCluster, reader: { read } })).toMatchInlineSnapshot(`
    [
      "99 comment ✅ cart 1.1.0 is deployed to prod",
      "99 slack ✅ cart 1.0.0 → 1.1.0 is deployed to prod",
      "178 slack ⚠️ cart 1.1.0 is crashing in prod",
      "178 comment ⚠️ cart 1.1.0 is crashing in prod",
      "206 comment ⚠️ cart 1.1.0 is crashing in prod",
      "515 comment ✅ wiki 1.1.0 is deployed to prod",
      "515 slack ✅ wiki 1.0.0 → 1.1.0 is deployed to prod",
      "1017 pagerduty trigger",
      "1017 slack ❌ cart 1.1.0 is degraded in prod",
      "1017 comment ❌ cart 1.1.0 failed in prod",
      "1348 comment ✅ cart 1.0.0 is deployed to prod",
      "1348 comment ↩️ This change to cart was reverted in prod by #3",
      "1348 pagerduty resolve",
      "1348 slack ✅ cart 1.1.0 → 1.0.0 is deployed to prod; the failure is resolved: #​1 was reverted",
    ]
  `);
});
