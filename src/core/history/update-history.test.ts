import { describe, expect, test } from "vitest";
import {
  sampleCommit,
  samplePastRollout,
  samplePullRequest,
  sampleHistory,
} from "../../../test/support/samples/rollout-history.ts";
import { sampleRule } from "../../../test/support/samples/rollout.ts";
import type { HistoryData } from "../message/history/history-data.ts";
import type { Message } from "../message/message.ts";
import { createSampleMessage } from "../message/sample-message.ts";
import type { EventType } from "../notification/rule.ts";
import { trimHistory, rolloutsBytesMax, rolloutsMax } from "./trim-history.ts";
import { updateHistory } from "./update-history.ts";
import { type StoredHistory, toHistoryName } from "./stored-history.ts";

// What a real stream sends, and the resulting history, is in test/stories/scenarios/rollouts-*.txt.

const rule = sampleRule("history");

/** A message at `second` about commit `number`, which brings the pull request of that number. */
function said(event: EventType, [number, second]: [number, number], more: Partial<Message & HistoryData> = {}): Message {
  const sample = createSampleMessage(event);
  const commit = sampleCommit(number);
  const createdMs = second * 1_000;
  const { change = "some", mayLackPullRequests } = more;
  return {
    ...sample,
    commit,
    createdMs,
    sequence: second,
    relation: "ahead",
    lastDeployedCommit: sampleCommit(number - 1),
    rollout: { ...sample.rollout, key: { ...sample.rollout.key, commit }, startedMs: createdMs - 500 },
    pullRequests: [{ ...samplePullRequest(number), headSha: "" }],
    forHistory: { change, title: `Change ${number}`, author: "", error: "it broke", mayLackPullRequests },
    ...more,
  };
}

const after = (kept: StoredHistory | null, message: Message, writer = "one") => updateHistory(kept, { message, rule, writer });
const afterAll = (...messages: Message[]) => messages.reduce<StoredHistory | null>((kept, it) => after(kept, it) ?? kept, null)!;
const outcomesOf = ({ history }: StoredHistory) => history.rollouts.map((it) => it.outcome);

test("a history follows its rule's grant", () => {
  const granted = updateHistory(null, {
    message: said("GitRepoReady", [1, 1]),
    rule: { ...rule, isGranted: true },
    writer: "one",
  });
  const revoked = after(granted, said("GitRepoReady", [2, 2]));
  expect([granted, revoked].map((it) => it?.history.isGranted)).toEqual([true, undefined]);
});

test("a history has its target's settle time only if that is longer than the default", () => {
  const written = [15_000, 300_000].map((settleMs) => {
    const targets = {
      ...rule.targets,
      targets: rule.targets.targets.map((it) => ({ ...it, timing: { ...it.timing, settleMs } })),
    };
    return updateHistory(null, { message: said("GitRepoReady", [1, 1]), rule: { ...rule, targets }, writer: "one" });
  });
  expect(written.map((it) => it?.history.settleMs)).toEqual([undefined, 300_000]);
});

test("an earlier version's history gets its last changes with the first message, even a restated one", () => {
  const rollouts = [samplePastRollout(2, { outcome: "failed", pushes: undefined }), samplePastRollout(1, { pushes: undefined })];
  const kept = { history: sampleHistory({ rollouts }), last: { writer: "one", sequence: 0, createdMs: 0 } };
  const { current, running } = after(kept, said("GitRepoFailed", [2, 1], { isRestated: true }))?.history ?? {};
  expect([current, running].map((it) => it?.lastChange)).toMatchObject([
    { number: 2, title: "Change 2", author: "octocat" },
    { number: 1, title: "Change 1" },
  ]);
});

describe("a duplicate message", () => {
  const messages = [said("GitRepoDeploying", [1, 1]), said("GitRepoFailed", [1, 2]), said("GitRepoReady", [1, 3])];
  const kept = afterAll(...messages);

  test("changes nothing, also after later ones", () => {
    expect(outcomesOf(kept)).toEqual(["recovered"]);
    expect(messages.map((it) => after(kept, it))).toEqual([null, null, null]);
  });

  test("changes nothing if the next process has created it again", () => {
    expect(after(kept, said("GitRepoReady", [1, 9]))).toBeNull();
    expect(after(kept, said("GitRepoDeploying", [1, 9]))).toBeNull();
  });

  test("is distinguished from a newer one whose number was used before, or whose process has a slow clock", () => {
    for (const message of [said("GitRepoDegraded", [1, 9], { sequence: 2 }), said("GitRepoDegraded", [1, 2], { sequence: 4 })])
      expect(outcomesOf(after(kept, message)!)).toEqual(["degraded"]);
  });
});

test("a second writer that lags behind changes nothing, and one that reports the same adds no rollout", () => {
  const kept = afterAll(said("GitRepoReady", [1, 1]), said("GitRepoDeploying", [2, 5]));
  expect(after(kept, said("GitRepoReady", [1, 2], { sequence: 99 }), "other")).toBeNull();
  expect(outcomesOf(after(kept, said("GitRepoReady", [2, 6]), "other")!)).toEqual(["deployed", "deployed"]);
});

test("a replaced commit that proves to run everywhere counts as deployed, while the newer one fails", () => {
  const kept = afterAll(said("GitRepoReady", [1, 1]), said("GitRepoDeploying", [2, 2]), said("GitRepoFailed", [3, 3]));
  expect(outcomesOf(kept)).toEqual(["failed", "deployed", "deployed"]);
  expect(kept.history.running?.commit).toBe(sampleCommit(2));
});

test("a commit of unknown descent that changes nothing does not make the unfinished one before it deployed", () => {
  const more = { change: "none", relation: "unknownEver", lastDeployedCommit: sampleCommit(1), pullRequests: [] } as const;
  const kept = afterAll(said("GitRepoReady", [1, 1]), said("GitRepoDeploying", [2, 2]), said("GitRepoReady", [3, 3], more));
  expect(outcomesOf(kept)).toEqual(["deployed", "replaced", "deployed"]);
});

test("the deletion of a GitRepo that has no history creates none", () => {
  expect(after(null, said("GitRepoRemoved", [1, 1]))).toBeNull();
});

describe("the bounds", () => {
  test("keep the last 100 changes, and nothing is known of the time before them", () => {
    const { history } = afterAll(...Array.from({ length: 103 }, (_, index) => said("GitRepoReady", [index + 1, index + 1])));
    expect(history.rollouts).toHaveLength(100);
    expect(history.rollouts.at(-1)?.commit).toBe(sampleCommit(4));
    expect(history.knownSinceMs).toBe(4_000);
  });

  test("keep every rollout however large they are, and record which have lost pull requests", () => {
    const title = "😀".repeat(100);
    const pullRequests = Array.from({ length: 100 }, (_, index) => samplePullRequest(index, { title }));
    const takenAway = pullRequests.map((it) => ({ ...it, by: "revert" }) as const);
    const large = Array.from({ length: rolloutsMax }, (_, index) => samplePastRollout(200 - index, { pullRequests, takenAway }));
    const { rollouts } = trimHistory(sampleHistory({ rollouts: large }));
    expect(Buffer.byteLength(JSON.stringify(rollouts))).toBeLessThanOrEqual(rolloutsBytesMax);
    expect(rollouts.map((it) => it.commit)).toEqual(large.map((it) => it.commit));
    expect(rollouts[0]).toEqual(large[0]);
    expect(rollouts.filter((it) => it.takenAway.length < 100 && it.mayLackPullRequests !== true)).toEqual([]);
  });
});

test("each GitRepo and target has its own valid name", () => {
  const long = "a".repeat(250);
  const places = [
    ["shop", ""],
    ["shop", "eu"],
    ["shop.eu", ""],
    ["shop-eu", ""],
    [long, "eu"],
    [`${long}b`, "eu"],
  ] as const;
  const names = places.map(([gitRepo, target]) => toHistoryName({ gitRepo, target }));
  expect(names.slice(0, 2)).toEqual(["shop", "shop.eu"]);
  expect(new Set(names).size).toBe(places.length);
  for (const name of names)
    expect(name).toMatch(/^(?=.{1,253}$)[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/);
});
