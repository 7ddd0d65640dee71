import { expect, test } from "vitest";
import { type FailedChange, sampleFailedChange } from "../../../../test/support/samples/failed-change.ts";
import { samplePastRollout } from "../../../../test/support/samples/rollout-history.ts";
import type { RolloutHistory } from "../rollout-history.ts";
import { buildGitRepoApps } from "./apps.ts";
import { getClusterContents } from "./on-cluster.ts";
import { emptyLiveStatus } from "./live-status.ts";
import { findWhatRuns } from "./what-runs.ts";

const pendingIn = (history: RolloutHistory) => findWhatRuns("web", buildGitRepoApps([history])[0]!.stages[0]!).pending;
const versions = { deployed: { version: "2.4.1" }, version: { version: "2.5.0" } };
const doubt = "2.4.1 may no longer be running on every cluster";

test.each<[string, FailedChange, string | undefined]>([
  ["the API server rejects the workload", {}, undefined],
  ["Helm cannot build the release", { error: 'no matches for kind "Nothing" in version "v1"' }, undefined],
  ["a template fails", { error: "execution error at (web/templates/x.yaml:1:3): no host" }, undefined],
  ["the new Pods are not ready", { error: "Deployment shop/web: Progress deadline exceeded" }, doubt],
  ["another resource is rejected, maybe after the workload was updated", { error: 'Service "web": spec.ports: Required' }, doubt],
  ["only one cluster rejects it", { ready: 2 }, "2.5.0 is ready on 2 of 3 clusters"],
])("what runs if %s", (_, change, caveat) => {
  expect(pendingIn(sampleFailedChange(change))).toEqual({ ...versions, caveat });
});

test("a commit that Fleet cannot apply has replaced nothing", () => {
  const history = sampleFailedChange({ error: "no resource found" });
  const blocked = { sinceMs: history.current.sinceMs, cause: history.current.cause, apps: [], waiting: [], waitingCount: 0 };
  expect([pendingIn(history)?.caveat, pendingIn({ ...history, blocked })?.caveat]).toEqual([doubt, undefined]);
});

test("a rejection proves nothing after another failed change, or for a GitRepo of several bundles", () => {
  const history = sampleFailedChange();
  const rollouts = history.rollouts.toSpliced(1, 0, samplePastRollout(9, { outcome: "failed" }));
  expect([pendingIn({ ...history, rollouts })?.caveat, pendingIn({ ...history, bundleCount: 2 })?.caveat]).toEqual([
    doubt,
    doubt,
  ]);
});

test("a change that keeps the version has no version", () => {
  expect(pendingIn(sampleFailedChange({ version: "2.4.1" }))).toEqual({ deployed: versions.deployed });
});

test("a first rollout has nothing before it, and a commit that has run is not pending", () => {
  const history = sampleFailedChange();
  expect(pendingIn({ ...history, running: undefined })).toEqual({ version: versions.version });
  const current = { ...history.current, state: "degraded", versions: history.running?.versions } as const;
  expect(pendingIn({ ...history, current })).toBeUndefined();
});

test("a version that has not run is pending, also if the app was degraded before", () => {
  const history = sampleFailedChange();
  expect(pendingIn({ ...history, current: { ...history.current, state: "degraded" } })).toEqual(versions);
});

test("each cluster has its own result", () => {
  const clusters = [{ name: "c1", isBehind: true }, { name: "c2" }, { name: "c3" }] as const;
  const apps = buildGitRepoApps([{ ...sampleFailedChange({ ready: 2 }), clusters }]);
  const on = (name: string) => findWhatRuns("web", getClusterContents(apps, name, emptyLiveStatus).apps[0]!.stages[0]!);
  expect([on("c1").pending, on("c2").pending, on("c2").runs?.title]).toEqual([versions, undefined, "Rename the labels"]);
});
