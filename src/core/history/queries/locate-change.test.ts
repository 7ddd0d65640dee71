import { describe, expect, test } from "vitest";
import {
  sampleCommit as commit,
  sampleHistory,
  samplePastRollout as rollout,
  samplePullRequest as pullRequest,
} from "../../../../test/support/samples/rollout-history.ts";
import { toReaderHistory } from "../stored-history.ts";
import type { PastRollout, RolloutHistory, RemovedPullRequest } from "../rollout-history.ts";
import { type HistoryApp, buildGitRepoApps } from "./apps.ts";
import { type ChangeQuery, findHistoryChanges } from "./find-changes.ts";
import { listStageGaps } from "./stage-gaps.ts";
import { locateChangeInStages } from "./locate-change.ts";

/** A stage with these rollouts, oldest first. */
function stage(rollouts: readonly PastRollout[], changes: Partial<RolloutHistory> = {}): RolloutHistory {
  return sampleHistory({ rollouts: rollouts.toReversed(), ...changes });
}

function appOf(...stages: readonly RolloutHistory[]): HistoryApp {
  return buildGitRepoApps(stages.map((it, index) => ({ ...it, target: `s${index}`, targetIndex: index })))[0] as HistoryApp;
}

function states(asked: ChangeQuery, ...stages: readonly RolloutHistory[]): string {
  const found = findHistoryChanges(stages, asked).flatMap((it) => locateChangeInStages(appOf(...stages), it));
  return found.map((it) => it.unknownReason ?? it.state).join(" ");
}

const two = { number: 2, repository: "" };
const away = (number: number, by: RemovedPullRequest["by"]) => ({ takenAway: [{ ...pullRequest(number), by }] });
const back = (number: number, { to, from }: { to: number; from: number }, changes: Partial<PastRollout> = {}) =>
  rollout(number, { commit: commit(to), rolledBackFrom: commit(from), pullRequests: [], ...changes });
const [first, second, third] = [rollout(1), rollout(2), rollout(3)];
const undone = rollout(2, { outcome: "rolledBack" });
const failed = rollout(2, { outcome: "failed" });
const again = { pullRequests: [pullRequest(2)] };
const lacks = { mayLackPullRequests: true } as const;

describe("a pull request on one stage", () => {
  test.each<[string, readonly PastRollout[], string]>([
    ["is deployed", [second], "runs"],
    ["is followed by others", [second, third], "runs"],
    ["is followed by a failure", [second, rollout(3, { outcome: "failed" })], "runs"],
    ["deploys", [rollout(2, { outcome: "deploying" })], "deploying"],
    ["fails", [failed], "failed"],
    ["fails, and a fix brings it", [failed, rollout(3, again)], "runs"],
    ["fails, and the next rollout is without it", [failed, third], "failed"],
    ["fails, and is reverted", [failed, rollout(3, away(2, "revert"))], "reverted"],
    ["fails, and is overwritten", [failed, rollout(3, away(2, "overwrite")), rollout(4)], "overwritten"],
    ["fails, and may have been removed", [failed, rollout(3, away(2, "doubt")), rollout(4)], "unconfirmed"],
    ["is in doubt, and then confirmed", [failed, rollout(3, away(2, "doubt")), rollout(4, again)], "runs"],
    ["fails, and the next rollout's list is incomplete", [failed, rollout(3, lacks)], "incompleteRollout"],
    ["is replaced", [rollout(2, { outcome: "replaced" }), rollout(3, { outcome: "deploying" })], "replaced"],
    ["degrades", [rollout(2, { outcome: "degraded" })], "degraded"],
    ["recovers", [rollout(2, { outcome: "recovered" })], "runs"],
    ["is reverted", [second, rollout(3, away(2, "revert")), rollout(4)], "reverted"],
    ["is force-pushed away", [second, rollout(3, away(2, "rewrite"))], "rewritten"],
    ["has its revert reverted", [second, rollout(3, away(2, "revert")), rollout(4, again)], "runs"],
    ["has a revert that fails", [second, rollout(3, { ...away(2, "revert"), outcome: "failed" })], "leaving"],
    ["is rolled back", [undone, back(3, { to: 1, from: 2 }, away(2, "rollback"))], "rolledBack"],
    ["is rolled back without the git host", [undone, back(3, { to: 1, from: 2 }, lacks)], "rolledBack"],
    ["is rolled back with a later one", [second, third, back(4, { to: 1, from: 3 }, lacks)], "rolledBack"],
    [
      "is rolled back to a commit that had changed nothing",
      [undone, { ...third, outcome: "rolledBack" }, back(4, { to: 0, from: 3 }, lacks)],
      "rolledBack",
    ],
    ["is being rolled back", [undone, back(3, { to: 1, from: 2 }, { outcome: "deploying" })], "leaving"],
    ["is rolled back, and comes again", [undone, back(3, { to: 1, from: 2 }), rollout(4, again)], "runs"],
    ["is rolled back, and may have come again", [undone, back(3, { to: 1, from: 2 }), rollout(4, lacks)], "incompleteRollout"],
    ["stays in the rollback of a later one", [second, third, back(4, { to: 2, from: 3 }, away(3, "rollback"))], "runs"],
    ["is followed by an incomplete list", [second, rollout(3, lacks)], "incompleteRollout"],
  ])("%s", (_, rollouts, state) => {
    expect(states(two, stage([first, ...rollouts]))).toBe(state);
  });

  test("has run since it first came, also after a rollback to it", () => {
    const history = stage([first, second, third, back(4, { to: 2, from: 3 }, away(3, "rollback"))]);
    const [found] = findHistoryChanges([history], two).flatMap((it) => locateChangeInStages(appOf(history), it));
    expect(found?.sinceMs).toBe(second.deployedMs);
  });

  test("does not run on a GitRepo that was deleted, or created again", () => {
    const { current } = stage([second]);
    expect(states(two, stage([second], { running: undefined, current: { ...current, state: "removed" } }))).toBe("removed");
    expect(states(two, stage([{ ...second, removedMs: third.startedMs - 1 }, third]))).toBe("createdAgain");
  });

  test("is not known once the history is no longer written", () => {
    const history = toReaderHistory({ history: stage([second]), last: { writer: "", sequence: 1, createdMs: 0 }, unkeptMs: 1 });
    expect(states(two, history)).toBe("notKept");
  });
});

describe("a commit without a pull request", () => {
  const pushed = rollout(2, { pullRequests: [] });
  test.each<[string, readonly PastRollout[], string]>([
    ["is the newest", [pushed], "runs"],
    ["may have been undone by any later one", [pushed, third], "ran"],
    ["fails", [{ ...failed, pullRequests: [] }], "failed"],
    ["is rolled back", [pushed, third, back(4, { to: 1, from: 3 })], "rolledBack"],
    ["is rolled back, and may have come again", [pushed, back(3, { to: 1, from: 2 }), rollout(4)], "incompleteRollout"],
    ["is followed as its pull request if it has one", [second, rollout(3, away(2, "revert"))], "reverted"],
  ])("%s", (_, rollouts, state) => {
    expect(states({ commit: commit(2).slice(0, 7) }, stage([first, ...rollouts]))).toBe(state);
  });
});

describe("a stage whose rollouts do not list the pull request", () => {
  const staging = stage([first, second, third]);
  const runs = (number: number) => ({ running: { commit: commit(number), title: "", sinceMs: 0 } });
  const copy = rollout(9, { title: "Change 2 (#2)" });
  test.each<[string, RolloutHistory, string]>([
    ["has not got it", stage([first]), "notYet"],
    ["has got others", stage([first, rollout(9)]), "notYet"],
    ["deploys a commit that has it", stage([first, rollout(3, { outcome: "deploying", pullRequests: [] })]), "deploying"],
    ["runs a commit that has it, and was not changed by it", stage([first], runs(3)), "unchanged"],
    ["was found with a commit that has it", stage([rollout(3, { wasFound: true, pullRequests: [] })]), "runs"],
    ["has a history that begins later", stage([rollout(9)]), "beforeHistory"],
    ["has got a rollout with an incomplete list", stage([first, rollout(9, lacks)]), "incompleteRollout"],
    ["has got what looks like its cherry-pick", stage([first, copy]), "mayBeCopied"],
  ])("%s", (_, prod, state) => {
    expect(states(two, staging, prod)).toBe(`runs ${state}`);
  });
});

test("the same number in two repositories is two pull requests, also in one GitRepo's past", () => {
  const other = pullRequest(2, { url: "https://github.com/acme/pay/pull/2", mergeCommit: commit(7) });
  const history = stage([second, rollout(3, { ...away(2, "rewrite"), pullRequests: [other] })]);
  expect(states(two, history)).toBe("runs rewritten");
  expect(states({ number: 2, repository: "acme/shop" }, history)).toBe("rewritten");
  expect(states({ number: 2, repository: "me/shop" }, history)).toBe("");
});

describe("what one stage has and the next is missing", () => {
  const lacking = (...stages: readonly RolloutHistory[]) =>
    listStageGaps(appOf(...stages)).map((it) =>
      [...it.changes.map(({ title }) => title), ...(it.isComplete ? [] : ["?"])].join(", "),
    );

  test("is listed newest first, for each step", () => {
    const pushed = rollout(4, { pullRequests: [], title: "Pushed" });
    const stages = [stage([first, second, third, pushed]), stage([first, second]), stage([first, second])];
    expect(lacking(...stages)).toEqual(["Pushed, Change 3", ""]);
  });

  test("omits what failed or was reverted, and has what failed in the next", () => {
    const staging = stage([first, second, third, rollout(4, away(3, "revert")), rollout(5, { outcome: "failed" })]);
    expect(lacking(staging, stage([first, failed]))).toEqual(["Change 4, Change 2"]);
  });

  test("recognizes a pull request that came to another branch with another commit", () => {
    expect(lacking(stage([first, second, third]), stage([first, rollout(9, again)], { branch: "release" }))).toEqual([
      "Change 3",
    ]);
  });

  test("reports if the history is inconclusive", () => {
    expect(lacking(stage([first, second]), stage([rollout(9)], { branch: "release" }))).toEqual(["?"]);
  });
});
