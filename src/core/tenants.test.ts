import { describe, expect, test } from "vitest";
import { cluster, shaOf } from "../../bench/rollout-objects.ts";
import { CorePlayer } from "../../test/support/samples/core-player.ts";
import { modifiedRollout, put } from "../../test/support/samples/rollout-inputs.ts";
import { formatStatusContext } from "./destination/status-context.ts";
import { filterByShard } from "./fleet/filter-by-shard.ts";
import type { GitRepoRecord } from "./fleet/record.ts";
import type { CoreInput } from "./step.ts";

/** Creates a Notification with one status, or a ClusterNotification if `namespace` is "". A smaller `year` makes it older. */
function notify(namespace: string, commitStatus: object, { year = 2026, ...fields }: Record<string, unknown> = {}): CoreInput {
  const object = {
    apiVersion: "signalman.dev/v1alpha1",
    kind: namespace === "" ? "ClusterNotification" : "Notification",
    metadata: { name: "n", ...(namespace !== "" && { namespace }), creationTimestamp: `${Number(year)}-01-01T00:00:00Z` },
    spec: { destinations: [{ name: "status", github: { commitStatus }, ...fields }] },
  };
  return { kind: "notification", change: { kind: "put", object } };
}

/** A GitRepo of acme/shop whose rollout has begun, as the default shard sees it. Its uid is its namespace. */
function gitRepo(namespace: string, fields: Partial<GitRepoRecord> = {}): CoreInput {
  const [input] = modifiedRollout({
    gitRepo: "shop",
    commit: shaOf("a"),
    repo: "https://github.com/acme/shop",
    clusters: ["c0"],
  });
  if (input?.kind !== "fleet" || input.change.kind !== "put") throw new Error("no GitRepo");
  const record = { ...input.change.record, namespace, uid: namespace, ...fields } as GitRepoRecord;
  return { kind: "fleet", change: filterByShard({ kind: "put", record }, "") };
}

/** The namespaces that have active streams. */
function writers({ state }: CorePlayer): string[] {
  return [...state.delivery.streams.values()].filter((it) => it.orphanedFor === "").map((it) => it.identity.gitRepoNamespace);
}

function problems({ state }: CorePlayer): string[] {
  return [...state.notifications.conflicts.values()].flat().map((it) => `${it.notification.namespace} ${it.problem.code}`);
}

const plain = { context: "promote" };
const gate = { context: "Promote", healthyFor: "2h" };

describe("a gate with a name of its own", () => {
  test.each([
    ["the platform's gate takes it from an older status", "fleet-default", plain],
    ["the platform's gate takes it from an older gate", "fleet-default", gate],
    ["a tenant's gate takes it from an older status", "team-b", plain],
  ])("%s", (_, owner, rival) => {
    const core = new CorePlayer(notify("a-team", rival, { year: 2020 }), gitRepo("a-team"));
    expect(writers(core)).toEqual(["a-team"]);
    core.rest(notify(owner, gate), gitRepo(owner));
    expect([writers(core), problems(core)]).toEqual([[owner], ["a-team ContextConflict"]]);
  });

  test.each([
    ["a tenant's gate", "team-b", gate],
    ["the platform's status", "fleet-default", plain],
  ])("%s keeps it when an older Notification becomes a gate, also after a restart", (_, owner, commitStatus) => {
    const first = [notify(owner, commitStatus), gitRepo(owner)];
    const second = [notify("a-team", gate, { year: 2020 }), gitRepo("a-team")];
    const core = new CorePlayer(...first);
    core.rest(...second);
    expect(writers(core)).toEqual([owner]);
    core.restart(...second, ...first);
    expect([writers(core), problems(core)]).toEqual([[owner], ["a-team ContextConflict"]]);
  });

  test.each([
    ["is suspended", [notify("team-b", gate, { suspend: true }), gitRepo("team-b")], plain],
    ["has a muted GitRepo", [notify("team-b", gate), gitRepo("team-b", { suspended: true })], plain],
    ["is in another shard", [notify("team-b", gate), gitRepo("team-b", { shard: "b" })], plain],
    ["is in another shard, and the rival is a gate", [notify("team-b", gate), gitRepo("team-b", { shard: "b" })], gate],
  ])("is kept while the gate %s", (_, inputs, rival) => {
    const core = new CorePlayer(...inputs, notify("a-team", rival, { year: 2020 }), gitRepo("a-team"));
    expect([writers(core), problems(core)]).toEqual([[], ["a-team ContextConflict"]]);
  });

  test("is given up when the gate appears in another shard, and is free again when that GitRepo is deleted", () => {
    const core = new CorePlayer(notify("a-team", plain), gitRepo("a-team"), notify("fleet-default", gate));
    core.rest(gitRepo("fleet-default", { shard: "b" }));
    expect(writers(core)).toEqual([]);
    core.rest({ kind: "fleet", change: { kind: "remove", recordKind: "GitRepo", uid: "fleet-default" } });
    expect(writers(core)).toEqual(["a-team"]);
  });

  test("is also reserved in its truncated form", () => {
    const name = "x".repeat(250);
    const cut = formatStatusContext({ name: "", markName: `promote/${name}` });
    const core = new CorePlayer(
      notify("team-b", { ...gate, context: "promote/{{gitRepo.name}}" }),
      gitRepo("team-b", { name }),
      notify("a-team", { context: cut }, { year: 2020 }),
      gitRepo("a-team"),
    );
    expect(writers(core)).toEqual(["team-b"]);
  });
});

test("a namespace owns its contexts once it has a Cluster", () => {
  const core = new CorePlayer(notify("a-team", { context: "gate/team-b/shop" }), gitRepo("a-team"));
  expect(writers(core)).toEqual(["a-team"]);
  core.rest(...put(cluster("c0"), "c0", { namespace: "team-b" }));
  expect([writers(core), problems(core)]).toEqual([[], ["a-team ContextNotAllowed"]]);
});

test.each([
  ["a final gate", gate, true, ["team-b"], ["team-b FinalDestination"]],
  ["a final status", plain, true, ["team-b"], ["team-b FinalDestination"]],
  ["a gate that is not final", gate, false, [], []],
])("the annotation that mutes a GitRepo, and %s", (_, commitStatus, final, writing, expected) => {
  const core = new CorePlayer(notify("", commitStatus, { final }), gitRepo("team-b"));
  core.rest(gitRepo("team-b", { suspended: true, commit: shaOf("b"), revision: shaOf("b") }));
  expect([writers(core), problems(core)]).toEqual([writing, expected]);
  const reported = [...core.state.delivery.streams.values()].map((it) => it.acknowledged?.commit);
  expect(reported.includes(shaOf("b"))).toBe(final);
});
