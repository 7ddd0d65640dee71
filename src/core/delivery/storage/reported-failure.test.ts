import { describe, expect, test } from "vitest";
import { cluster, gitRepo, notification, type Rollout, shaOf } from "../../../../bench/rollout-objects.ts";
import { CorePlayer } from "../../../../test/support/samples/core-player.ts";
import { modifiedRollout, put } from "../../../../test/support/samples/rollout-inputs.ts";
import type { GitRepoRecord } from "../../fleet/record.ts";
import { limits } from "../../limits.ts";
import type { CoreInput } from "../../step.ts";
import type { SendOutcome } from "../stream/outcome.ts";
import { getReportedFailure } from "./reported-failure.ts";

const minuteMs = 60_000;
/** A Notification's status is written at most every 10 s. */
const soonMs = 15_000;
const rollout: Rollout = { gitRepo: "ingress", commit: shaOf("a"), repo: "https://github.com/vendor/addons", clusters: ["c0"] };
const notInstalled: SendOutcome = { kind: "park", code: "NotInstalled", reason: "not installed" };
const down: SendOutcome = { kind: "retry", reason: "503", notBeforeMs: 0, endpointUntilMs: 0 };

const status = { name: "out", github: { commitStatus: {} } };
const comment = { name: "out", github: { pullRequestComment: {} } };
const hook = { name: "out", order: "every", webhook: { url: "https://hooks.example.com" } };

const apply = (object: object): CoreInput => ({ kind: "notification", change: { kind: "put", object } });
const deletion: CoreInput = { kind: "fleet", change: { kind: "remove", recordKind: "GitRepo", uid: "ingress" } };
const edit = (fields: Partial<GitRepoRecord>) => put({ ...gitRepo(rollout), kind: "GitRepo" }, "ingress", fields);
const c0 = put({ ...cluster("c0"), kind: "Cluster" }, "c0");

function applyDefault(destination: object, spec: object = {}): CoreInput {
  const object = notification([destination]);
  return apply({ ...object, spec: { ...object.spec, ...spec } });
}

function applyOverride(spec: object): CoreInput {
  const object = notification([]);
  const metadata = { ...object.metadata, name: "vendor" };
  return apply({ ...object, metadata, spec: { overrides: "bench", gitRepos: { names: ["ingress"] }, ...spec } });
}

function startFailing(destination: object, outcome: SendOutcome): CorePlayer {
  const player = new CorePlayer();
  player.outcome = ({ message }) => (message.gitRepo.repo === rollout.repo ? outcome : { kind: "delivered" });
  player.answer = (inquiry) => {
    const isAnswered = inquiry.repository.owner !== "vendor" && inquiry.kind === "pullRequests";
    if (!isAnswered) return { kind: "noRepository", reason: "not installed" };
    return { kind: inquiry.kind, landings: [], root: inquiry.head, commits: [] };
  };
  player.restart(applyDefault(destination), ...c0, ...modifiedRollout(rollout));
  player.pass(10 * minuteMs);
  expect(errorsOf(player)).toEqual(everywhere);
  return player;
}

const everywhere = ["condition", "gauge", "Delivery", "stuck"];

/** The places that show an error. `doctor` reads the condition and the stored `stuck`. */
function errorsOf({ state: { delivery }, reports, documents }: CorePlayer): readonly string[] {
  const stored = [...documents.values()].map((it) => it.spec);
  const shows = {
    condition: reports.findLast((it) => it.notification.name === "bench")?.failing !== null,
    gauge: [...delivery.streams.values()].some((it) => getReportedFailure(delivery, it) !== ""),
    Delivery: stored.some((it) => it.failing > 0),
    stuck: stored.flatMap((it) => it.streams).some((it) => "heldBack" in (JSON.parse(it) as object)),
  };
  return Object.entries(shows).flatMap(([place, isShown]) => (isShown ? place : []));
}

interface Change {
  readonly make: (destination: object) => readonly CoreInput[];
  readonly undo: (destination: object) => readonly CoreInput[];
}

const suspensions: Readonly<Record<string, Change>> = {
  "is suspended by an override": {
    make: () => [applyOverride({ suspend: true })],
    undo: () => [applyOverride({ suspend: false })],
  },
  "has a suspended destination": {
    make: () => [applyOverride({ destinations: [{ name: "out", suspend: true }] })],
    undo: () => [applyOverride({ destinations: [{ name: "out", suspend: false }] })],
  },
  "is suspended by its annotation": { make: () => edit({ suspended: true }), undo: () => edit({}) },
  "is no longer selected": {
    make: (it) => [applyDefault(it, { gitRepos: { names: ["other"] } })],
    undo: (it) => [applyDefault(it)],
  },
};

const departures: Readonly<Record<string, Change>> = {
  "is deleted": { make: () => [deletion], undo: () => modifiedRollout(rollout) },
  "moves to another repository": { make: () => edit({ repo: "https://github.com/acme/addons" }), undo: () => edit({}) },
  "moves to a repository that is not cloned yet": {
    make: () => edit({ repo: "https://github.com/acme/addons", commit: "", revision: "", generation: 2 }),
    undo: () => edit({}),
  },
};

describe.each([
  ["a status that is refused", status, notInstalled, { ...suspensions, ...departures }],
  ["a status on a host that is down", status, down, { ...suspensions, ...departures }],
  ["a comment without history", comment, notInstalled, { ...suspensions, ...departures }],
  ["a webhook that is down", hook, down, suspensions],
])("%s is not an error", (_, destination, outcome, changes) => {
  test.each(Object.entries(changes))("while its GitRepo %s", (_name, { make, undo }) => {
    const player = startFailing(destination, outcome);
    player.pass(soonMs, ...make(destination));
    expect(errorsOf(player)).toEqual([]);
    player.pass(90 * minuteMs);
    expect(errorsOf(player)).toEqual([]);
    player.restart(applyDefault(destination), ...c0, ...modifiedRollout(rollout), ...make(destination));
    expect(errorsOf(player)).toEqual([]);
    player.pass(10 * minuteMs);
    expect(errorsOf(player)).toEqual([]);
    player.pass(10 * minuteMs, ...undo(destination));
    expect(errorsOf(player)).toEqual(everywhere);
  });

  test.each(Object.entries(changes))("if its GitRepo %s while Signalman is down", (_name, { make }) => {
    const player = startFailing(destination, outcome);
    player.restart(applyDefault(destination), ...c0, ...modifiedRollout(rollout), ...make(destination));
    player.pass(soonMs);
    expect(errorsOf(player)).toEqual([]);
  });
});

test("a webhook of a deleted GitRepo is an error until it is delivered, also after a restart", () => {
  const player = startFailing(hook, down);
  player.pass(10 * minuteMs, deletion);
  expect(errorsOf(player)).toEqual(everywhere);
  player.restart(applyDefault(hook), ...c0);
  player.pass(soonMs);
  expect(errorsOf(player)).toEqual(everywhere);
  player.outcome = { kind: "delivered" };
  player.pass(20 * minuteMs);
  expect(errorsOf(player)).toEqual([]);
});

test.each([
  ["no message is lost in a repository that has always refused", notInstalled, []],
  ["a status that could not be closed during an outage is lost", down, ["Abandoned"]],
])("after a GitRepo's deletion, %s", (_, outcome, warnings) => {
  const player = startFailing(status, outcome);
  player.pass(limits.giveUpMs + 90 * minuteMs, deletion);
  expect(player.state.delivery.streams.size).toBe(0);
  expect(player.warnings.map((it) => it.code)).toEqual(warnings);
});
