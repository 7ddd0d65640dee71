import { resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { readRecording } from "../../../src/commands/replay/recording.ts";
import { replayRecording } from "../../../src/commands/replay/replay-recording.ts";
import { recordingsFolder } from "./replayed.ts";

/** The messages that a webhook gets for a recording, as `event cluster commit`. The webhook subscribes to `events`. */
async function reported(
  scenario: string,
  events: readonly string[],
  { created = "", targets = [], when = "" }: { created?: string; targets?: readonly object[]; when?: string } = {},
): Promise<readonly string[]> {
  const recording = await readRecording(resolve(recordingsFolder, `0.16.1-${scenario}.jsonl.gz`));
  const metadata = {
    name: "news",
    namespace: recording.meta.namespace,
    uid: "n-1",
    ...(created !== "" && { creationTimestamp: created }),
  };
  const webhook = { url: "https://hooks.example.com/x" };
  const destinations = [{ name: "hook", events, webhook, ...(when !== "" && { when }) }];
  const spec = { timing: { errorGrace: "10s" }, destinations, ...(targets.length > 0 && { targets }) };
  const notification = { apiVersion: "signalman.dev/v1alpha1", kind: "Notification", metadata, spec };
  const lines: string[] = [];
  await replayRecording({ recording, commits: recording.meta.git, notifications: [notification] }, ({ event, request }) => {
    const { data } = request.body as { data: { summary: string } };
    lines.push(`${event} · ${data.summary}`);
  });
  return lines;
}

const bundles = ["BundleDeployed", "BundleFailed", "BundleDrifted"];

describe("events about one bundle on one cluster", () => {
  test("a failure on d2 and its recovery are reported; unchanged bundles are not", async () => {
    expect(await reported("14-two-bundles-one-fails-on-one-cluster", bundles)).toMatchInlineSnapshot(`
      [
        "BundleFailed · fleet-default/s14: bundle s14-b on display-d2 failed: no matches for kind "Widget" in version "bench.example.test/v1"",
        "BundleDeployed · fleet-default/s14: bundle s14-a on display-d1 runs 646406e",
        "BundleDeployed · fleet-default/s14: bundle s14-b on display-d1 runs 646406e",
        "BundleDeployed · fleet-default/s14: bundle s14-a on display-d2 runs 646406e",
        "BundleDeployed · fleet-default/s14: bundle s14-b on display-d1 runs ae29b96",
        "BundleDeployed · fleet-default/s14: recovered: bundle s14-b on display-d2 runs ae29b96",
      ]
    `);
  });

  test("drift without drift correction is reported, and so is its repair", async () => {
    expect(await reported("12-drift", bundles)).toMatchInlineSnapshot(`
      [
        "BundleDeployed · fleet-default/s12: bundle s12-a on display-d1 runs 212dcf4",
        "BundleDeployed · fleet-default/s12: bundle s12-a on display-d2 runs 212dcf4",
        "BundleDrifted · fleet-default/s12: bundle s12-a on display-d1 was changed outside git: ConfigMap s12/cm-a differs in data.value",
        "BundleDeployed · fleet-default/s12: recovered: bundle s12-a on display-d1 runs 212dcf4",
      ]
    `);
  });

  test("if a commit without changes replaces an unsettled one, the bundles are reported once, with the newer commit", async () => {
    expect(await reported("03-readme-only", bundles)).toMatchInlineSnapshot(`
      [
        "BundleDeployed · fleet-default/s03: bundle s03-a on display-d1 runs 63e5666",
        "BundleDeployed · fleet-default/s03: bundle s03-a on display-d2 runs 63e5666",
      ]
    `);
  });
});

describe("events about the GitRepo itself", () => {
  const lifecycle = ["GitRepoAdded", "GitRepoRemoved"];

  test("`when` can use the branch and last commit of a deleted GitRepo", async () => {
    const deleted = async (when: string) => (await reported("21-gitrepo-deleted", ["GitRepoRemoved"], { when })).length;
    expect(await deleted('gitRepo.branch == "main" && commit != ""')).toBe(1);
    expect(await deleted('gitRepo.branch != "main"')).toBe(0);
  });

  test("its creation and deletion are reported", async () => {
    expect(await reported("21-gitrepo-deleted", lifecycle)).toEqual([
      "GitRepoAdded · fleet-default/s21: GitRepo added",
      "GitRepoRemoved · fleet-default/s21: GitRepo deleted",
    ]);
  });

  test("they are sent even if named targets cover all its clusters", async () => {
    const targets = [{ name: "all", match: { clusterSelector: { matchLabels: {} } } }];
    expect(await reported("21-gitrepo-deleted", lifecycle, { targets })).toEqual([
      "GitRepoAdded · fleet-default/s21: GitRepo added",
      "GitRepoRemoved · fleet-default/s21: GitRepo deleted",
    ]);
  });

  test("a GitRepo that is created in the same second as the Notification is reported as added", async () => {
    expect(await reported("21-gitrepo-deleted", ["GitRepoAdded"], { created: "2026-11-23T13:14:13Z" })).toEqual([
      "GitRepoAdded · fleet-default/s21: GitRepo added",
    ]);
  });

  test("a GitRepo that is older than the Notification is not reported as added", async () => {
    expect(await reported("21-gitrepo-deleted", lifecycle, { created: "2026-11-23T13:14:14Z" })).toEqual([
      "GitRepoRemoved · fleet-default/s21: GitRepo deleted",
    ]);
  });
});

test("an agent that stops checking in is reported offline once", async () => {
  expect(await reported("05b-fix-while-an-agent-is-away", ["ClusterOffline", "ClusterOnline"])).toEqual([
    "ClusterOffline · cluster fleet-default/display-d2: offline; last check-in on 2026-11-23 at 13:10 UTC",
  ]);
});
