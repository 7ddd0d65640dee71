import { expect, test } from "vitest";
import { cluster, notification as writtenNotification, shaOf } from "../../../bench/rollout-objects.ts";
import { CorePlayer } from "../../../test/support/samples/core-player.ts";
import { modifiedRollout, put } from "../../../test/support/samples/rollout-inputs.ts";
import { ShopStory } from "../../../test/support/samples/shop-story.ts";
import { sampleRule } from "../../../test/support/samples/rollout.ts";
import { newCoreState } from "../state/core-state.ts";
import { openStream } from "../delivery/stream/state.ts";
import { markHeadParked } from "../delivery/stream/queue-head.ts";
import { createSampleMessage } from "../message/sample-message.ts";
import { allowAnyRepository } from "../notification/resolving/repository-policy.ts";
import { reportNotifications, buildAbandonedWarnings } from "./notifications.ts";
import type { CoreInput } from "../step.ts";
import { stepUnsynced } from "../../../test/support/samples/step-unsynced.ts";

const rule = sampleRule("webhook", { order: "every" });
const { notification, destination } = rule;

/** The warnings, with or without the rule's Notification. */
function warnings({ isThere }: { isThere: boolean }) {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const { kind, ...metadata } = notification;
  const object = { apiVersion: "signalman.dev/v1alpha1", kind, metadata: { ...metadata, uid: "n" }, spec: {} };
  if (isThere) stepUnsynced(state, [{ kind: "notification", change: { kind: "put", object } }], 1_000);
  const place = { gitRepoNamespace: "fleet-default", gitRepoName: "shop", target: "", subject: "" };
  const { key: stream } = openStream(state.delivery, { notification, destination, ...place });
  const message = createSampleMessage("GitRepoFailed");
  return buildAbandonedWarnings(state, [
    { kind: "note", note: { kind: "superseded", stream, count: 1 } },
    { kind: "note", note: { kind: "abandoned", stream, message, rule, reason: "503" } },
    { kind: "note", note: { kind: "fellOff", stream, count: 3 } },
  ]).flatMap((it) => (it.kind === "warn" ? [`${it.warning.uid} ${it.warning.code} ${it.warning.message}`] : []));
}

test("an abandoned message causes a warning on its Notification, unless that is gone", () => {
  expect(warnings({ isThere: true })).toEqual([
    `n Abandoned Destination "${destination}" did not accept a message for 72 h, so the message was dropped: 503`,
    `n Abandoned The queue of destination "${destination}" is full, so the oldest messages were dropped`,
  ]);
  expect(warnings({ isThere: false })).toEqual([]);
});

test.each([
  ["BundleDeployed", "GitRepo fleet-default/shop"],
  ["BundleFailed", "GitRepo fleet-default/shop"],
  ["GitRepoAdded", "GitRepo fleet-default/shop"],
  ["ClusterOffline", "cluster/c1 in fleet-default"],
] as const)("if `when` fails for %s, its Notification reports that", (event, about) => {
  const when = "pullRequests[0].number > 0";
  const story = new ShopStory({
    spec: { destinations: [{ name: "hook", events: [event], when, webhook: { url: "https://hooks.example.com" } }] },
    shown: { creationMs: Date.UTC(2026, 10, 23, 12) },
  });
  story.push("second");
  story.pass(60_000);
  story.deployment("c0", {}, "applied");
  story.silent.add("c1");
  story.pass(7_200_000);
  expect(story.told).toEqual([]);
  const message = expect.stringContaining(`The when expression of destination "hook" failed for ${about}: `);
  expect(story.failing).toEqual({ code: "ConditionFailed", message });
});

test("the report warns of an unknown target until another Notification adds it", () => {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const reportAfter = (kind: string, spec: object, now: number) => {
    const metadata = { name: "pager", uid: kind, ...(kind === "Notification" && { namespace: "fleet-default" }) };
    const object = { apiVersion: "signalman.dev/v1alpha1", kind, metadata, spec };
    stepUnsynced(state, [{ kind: "notification", change: { kind: "put", object } }], now);
    state.isReportDue = true;
    const reports = reportNotifications(state, now + 30_000).flatMap((it) => (it.kind === "report" ? it.report : []));
    return reports.find((it) => it.notification.kind === "Notification");
  };
  const destinations = [{ name: "hook", when: 'target.name == "prod"', webhook: { url: "https://hooks.example.com" } }];
  expect(reportAfter("Notification", { destinations }, 1_000)).toMatchObject({
    problems: [],
    isRejected: false,
    warnings: [{ code: "UnknownTarget" }],
  });
  const targets = [{ name: "prod", match: { clusterGroup: "prod" } }];
  const report = reportAfter("ClusterNotification", { destinations: [{ name: "history", history: {} }], targets }, 100_000);
  expect([report?.problems, report?.warnings]).toEqual([[], undefined]);
});

test("a denied destination is a problem, and the other destination is still sent", () => {
  const destinations = [
    { name: "status", github: { commitStatus: {} } },
    { name: "again", github: { commitStatus: {} } },
    { name: "hook", webhook: { url: "https://hooks.example.com/a" } },
  ];
  const object = writtenNotification(destinations, "failure");
  const repo = "https://github.com/acme/shop";
  const player = new CorePlayer(
    { kind: "notification", change: { kind: "put", object } },
    ...put({ ...cluster("c0"), kind: "Cluster" }, "c0"),
    ...modifiedRollout({ gitRepo: "shop", commit: shaOf("shop"), repo, clusters: ["c0"] }),
  );
  for (let times = 0; times < 3; times += 1) player.rest();
  expect(player.report).toMatchObject({ isRejected: false, problems: [{ code: "ContextConflict" }] });
  player.rest({ kind: "notification", change: { kind: "put", object: { ...object, spec: {} } } });
  player.rest();
  expect(player.report?.problems.map((it) => it.code)).toEqual(["MissingField", "ContextConflict"]);
  expect(player.report?.fallback).toMatchObject({ problems: [{ code: "ContextConflict" }] });
});

test("a message whose Delivery cannot be saved counts as failing after a few tries, until the save succeeds", () => {
  const noticed = (modified: "failure" | "ignore"): CoreInput => {
    const object = writtenNotification([{ name: "hook", webhook: { url: "https://hooks.example.com/a" } }], modified);
    return { kind: "notification", change: { kind: "put", object } };
  };
  const rollout = { gitRepo: "shop", commit: shaOf("shop"), repo: "https://git.example.com/acme/shop.git", clusters: ["c0"] };
  const player = new CorePlayer(
    noticed("failure"),
    ...put({ ...cluster("c0"), kind: "Cluster" }, "c0"),
    ...modifiedRollout(rollout),
  );
  player.sent.length = 0;
  player.refusal = "KubernetesForbidden: exceeded quota";
  // The commit is deployed from now on, so a message is due.
  player.rest(noticed("ignore"));
  expect(player.report).toMatchObject({ failing: null, streams: { pending: 1, failing: 0 } });
  for (let times = 0; times < 6; times += 1) player.rest();
  const lastError = expect.stringMatching(/^Delivery fleet-default\/\S+ cannot be written: KubernetesForbidden: exceeded quota$/);
  const message = `${player.report?.lastError} (GitRepo fleet-default/shop, destination "hook")`;
  expect(player.report).toMatchObject({ failing: { code: "NotStored", message }, streams: { failing: 1 }, lastError });
  expect(player.sent).toEqual([]);
  player.refusal = "";
  for (let times = 0; times < 9; times += 1) player.rest();
  expect(player.report).toMatchObject({ failing: null, streams: { pending: 0, failing: 0 }, lastError: "" });
  expect(player.sent).toHaveLength(1);
});

test.each([
  ["fleet-default", "queued"],
  ["team-a", "parked"],
])("when an override of a ClusterNotification changes, a parked stream in %s is %s", (gitRepoNamespace, phase) => {
  const state = newCoreState({ shard: "", repositoryPolicy: allowAnyRepository });
  const overridden = { kind: "ClusterNotification", namespace: "", name: notification.name } as const;
  const place = { gitRepoNamespace, gitRepoName: "shop", target: "", subject: "" };
  const stream = openStream(state.delivery, { notification: overridden, destination, ...place });
  markHeadParked(stream, { parkedFor: "", parkedCommit: "", notBeforeMs: 3_600_000 }, "");
  const { kind, ...metadata } = notification;
  const object = { apiVersion: "signalman.dev/v1alpha1", kind, metadata, spec: { destinations: [{ name: destination }] } };
  stepUnsynced(state, [{ kind: "notification", change: { kind: "put", object } }], 1_000);
  expect(stream.head.phase).toBe(phase);
});

test.each([
  ["only adds targets", { targets: [{ name: "prod", match: { clusterName: "c0" } }] }, 1],
  ["selects other GitRepos", { gitRepos: { names: ["pay"] }, timing: { settle: "1m" } }, 0],
])("an override that %s is accepted, and counts the streams that it applies to", (_, spec, total) => {
  const written = (kind: string, metadata: object, content: object): CoreInput => {
    const object = { apiVersion: "signalman.dev/v1alpha1", kind, metadata: { name: "platform", ...metadata }, spec: content };
    return { kind: "notification", change: { kind: "put", object } };
  };
  const destinations = [{ name: "hook", webhook: { url: "https://hooks.example.com/a" } }];
  const player = new CorePlayer(
    written("ClusterNotification", {}, { destinations }),
    written("Notification", { namespace: "fleet-default" }, spec),
    ...put({ ...cluster("c0"), kind: "Cluster" }, "c0"),
    ...modifiedRollout({ gitRepo: "shop", commit: shaOf("shop"), repo: "https://git.example.com/acme/shop", clusters: ["c0"] }),
  );
  player.pass(60_000);
  const reportOf = (kind: string) => player.reports.findLast((it) => it.notification.kind === kind);
  expect(reportOf("Notification")).toMatchObject({ isRejected: false, problems: [], streams: { total } });
  expect(reportOf("ClusterNotification")).toMatchObject({ streams: { total: 1 } });
});

test("a Notification without destinations has a problem if there is nothing to override", () => {
  const object = { ...writtenNotification([], "failure"), spec: { targets: [{ name: "prod", match: { clusterName: "c0" } }] } };
  const player = new CorePlayer({ kind: "notification", change: { kind: "put", object } });
  expect(player.report?.problems).toMatchObject([{ code: "MissingField", path: ["spec", "destinations"] }]);
});
