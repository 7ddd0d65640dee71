import { expect, test } from "vitest";
import { wantsBundleEvents, adoptOpenBundleStreams, reportBundles, streamRetryMs } from "./bundle-events.ts";
import { type CoreState, newCoreState } from "../../state/core-state.ts";
import { allowAnyRepository } from "../../notification/resolving/repository-policy.ts";
import { step } from "../../../../test/support/samples/step-delivery.ts";
import { sampleGitRepo, sampleRule } from "../../../../test/support/samples/rollout.ts";
import type { GitRepoView } from "../../fleet/git-repo-view.ts";
import type { BundleDeploymentRecord } from "../../fleet/bundle-record.ts";
import { limits } from "../../limits.ts";
import type { Message } from "../../message/message.ts";
import { unnamedTargetMatch } from "../../verdict/scope.ts";
import { newMemory } from "../../verdict/tracking/memory.ts";
import { readyRule } from "../../verdict/ready-rule/ready-rule.ts";
import { newAssignment } from "../../verdict/tracking/assignment.ts";
import { newHealth, type ObjectHealth } from "../../verdict/tracking/health.ts";
import { changeStream } from "../../delivery/stream/change.ts";

const now = Date.UTC(2026, 10, 23);
const rule = sampleRule("webhook", { events: new Set(["BundleFailed", "BundleDeployed"]) });

/** One bundle on many clusters; on all of them it failed long ago. */
function failedEverywhere(clusters: number) {
  const deployments = Array.from({ length: clusters }, (_, index) => {
    const place = {
      bundleNamespace: "fleet-default",
      bundleName: "web",
      clusterNamespace: "fleet-default",
      clusterName: `c${index}`,
    };
    return { kind: "BundleDeployment", uid: `uid-${index}`, ...place } as BundleDeploymentRecord;
  });
  const memory = { ...newMemory(), key: { gitRepoUid: "u", commit: "a".repeat(40), generation: 1, forceSyncGeneration: 0 } };
  const broken: Partial<ObjectHealth> = { code: "ErrApplied", errorMs: 0, brokenMs: 0, codeMs: 0, message: "no" };
  for (const { uid } of deployments) memory.deployments.set(uid, assigned(broken));
  const bundleDeployments = new Map(deployments.map((it) => [it.uid, it]));
  const view = {
    gitRepo: sampleGitRepo(),
    bundles: new Map(),
    bundleDeployments,
    getCluster: () => ({ lastSeenMs: now, checkinIntervalMs: 900_000 }),
    clusters: () => [],
  } as unknown as GitRepoView;
  const targets = [{ target: "", timing: rule.timing, modified: rule.modified }];
  return { view, memory, targets, matchTarget: () => unnamedTargetMatch };
}

/** Stores and sends all that is due; returns what was sent. */
function deliverAll(state: CoreState, at: number): readonly Message[] {
  const sent: Message[] = [];
  const feed = (input: Parameters<typeof step>[1]): void => {
    for (const effect of step(state.delivery, input, at)) {
      if (effect.kind === "save") feed({ kind: "saved", namespace: effect.document.namespace, name: effect.document.name });
      if (effect.kind === "remove") feed({ kind: "saved", namespace: effect.namespace, name: effect.name });
      if (effect.kind !== "send") continue;
      sent.push(effect.send.message);
      feed({ kind: "sent", stream: effect.send.stream, outcome: { kind: "delivered" } });
    }
  };
  feed(null);
  return sent;
}

test("2,500 bundles that fail at once open no more streams than the limit; deleted ones free streams for others", () => {
  expect(wantsBundleEvents(rule)).toBe(true);
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const partition = failedEverywhere(2_500);
  const reported = new Set<string>();
  const pass = (at: number) => {
    const { wakeAtMs } = reportBundles(state, { rules: [rule], partition }, at);
    for (const { cluster } of deliverAll(state, at)) reported.add(cluster?.name ?? "");
    return wakeAtMs;
  };
  expect(pass(now)).toBe(now + streamRetryMs);
  expect(state.delivery.streams.size).toBe(limits.eventStreamsMax);
  expect(reported.size).toBe(limits.eventStreamsMax);
  pass(now + 1_000);
  expect(reported.size).toBe(limits.eventStreamsMax);
  for (let index = 0; index < limits.eventStreamsMax; index += 1) {
    (partition.view.bundleDeployments as Map<string, BundleDeploymentRecord>).delete(`uid-${index}`);
  }
  pass(now + 2_000);
  pass(now + 3_000);
  expect(reported.size).toBe(2 * limits.eventStreamsMax);
  expect(state.delivery.streams.size).toBe(limits.eventStreamsMax);
});

test.each(["latest", "every"] as const)("a deleted bundle's waiting message is sent only under `every`: %s", (order) => {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const partition = failedEverywhere(1);
  const ordered = { ...rule, order };
  reportBundles(state, { rules: [ordered], partition }, now);
  (partition.view.bundleDeployments as Map<string, BundleDeploymentRecord>).clear();
  reportBundles(state, { rules: [ordered], partition }, now + 1_000);
  const waiting = [...state.delivery.streams.values()].flatMap((it) => it.queue.map(({ event }) => event));
  expect(waiting).toEqual(order === "every" ? ["BundleFailed"] : []);
  for (const stream of state.delivery.streams.values()) changeStream(stream, { queue: [] });
  reportBundles(state, { rules: [ordered], partition }, now + 2_000);
  expect(state.delivery.streams.size).toBe(0);
});

test("a failed bundle that is removed and returns healthy is reported, even if its return was not seen", () => {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const partition = failedEverywhere(1);
  const reported: string[] = [];
  const report = (it: typeof partition, at: number) => {
    reportBundles(state, { rules: [rule], partition: it }, at);
    reported.push(...deliverAll(state, at).map(({ event }) => event));
  };
  report(partition, now);
  report({ ...partition, view: { ...partition.view, bundleDeployments: new Map() } }, now + 1_000);
  // A new process has only the streams to determine which events were reported.
  state.reportedBundles.clear();
  const well = assigned({ code: null, okMs: 0 });
  const settled = { writtenMs: 0, rule: { ...readyRule, applied: {}, confirmed: {} } };
  const healed = { ...partition.memory, ...settled, deployments: new Map([["uid-0", well]]) };
  report({ ...partition, memory: healed }, now + 2_000);
  report({ ...partition, memory: healed }, now + 3_000);
  expect(reported).toEqual(["BundleFailed", "BundleDeployed"]);
  expect(state.delivery.streams.size).toBe(0);
});

test("a bundle event that a previous Lease holder stored late is sent, even if the bundle is healthy by now", () => {
  const former = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const every = { ...rule, order: "every" } as const;
  const partition = failedEverywhere(1);
  reportBundles(former, { rules: [every], partition }, now);
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const healed = { ...partition, memory: { ...partition.memory, deployments: new Map() } };
  reportBundles(state, { rules: [every], partition: healed }, now);
  expect(state.delivery.streams.size).toBe(0);
  for (const [key, stream] of former.delivery.streams) state.delivery.streams.set(key, { ...stream, rule: null });
  adoptOpenBundleStreams(state);
  expect(state.toEvaluate).toEqual(new Set(["uid-shop"]));
  reportBundles(state, { rules: [every], partition: healed }, now);
  expect([...state.delivery.streams.values()].map((it) => [it.rule, it.queue.length])).toEqual([[every, 1]]);
});

function assigned(health: Partial<ObjectHealth>) {
  const place = { clusterNamespace: "fleet-default", clusterName: "c0", bundleName: "web" };
  return {
    ...newAssignment(),
    ...place,
    labelledMs: 0,
    health: { ...newHealth(), ...health },
  };
}
