import { expect, test } from "vitest";
import { firstRolloutMs, sampleHistory, samplePastRollout as rollout } from "../../../../test/support/samples/rollout-history.ts";
import { getStageAtTime } from "./stage-at-time.ts";

const at = (hours: number, minutes: number) => firstRolloutMs + (hours * 60 + minutes) * 60_000;
const outcomes = ["deployed", "failed", "recovered", "degraded", "rolledBack"] as const;
const rollouts = outcomes.map((outcome, index) => rollout(index + 1, { outcome, title: String(index + 1) })).reverse();
const history = sampleHistory({ rollouts, deletedMs: at(6, 0) });

test.each([
  [0, 59, "unknown", undefined, undefined],
  [1, 0, "deploying", undefined, "1"],
  [1, 1, "deployed", "1", undefined],
  [2, 0, "deploying", "1", "2"],
  [2, 30, "failed", "1", "2"],
  [3, 5, "failed", "1", "3"],
  [3, 11, "deployed", "3", undefined],
  [4, 1, "deployed", "4", undefined],
  [4, 2, "degraded", "4", undefined],
  [5, 30, "deployed", "5", undefined],
  [6, 0, "removed", undefined, undefined],
])("at %i:%i it was %s", (hours, minutes, ...expected) => {
  const { state, ran, underWay } = getStageAtTime(history, at(hours, minutes));
  expect([state, ran?.title, underWay?.title]).toEqual(expected);
});

test("nothing is known before the history, even if its oldest rollout began earlier", () => {
  expect(getStageAtTime({ ...history, knownSinceMs: at(1, 30) }, at(1, 29))).toEqual({ state: "unknown", cause: "" });
});

test("nothing is known after the history was last written", () => {
  const unkept = sampleHistory({ rollouts, current: { ...history.current, state: "unknown", sinceMs: at(5, 30) } });
  expect([getStageAtTime(unkept, at(5, 29)).state, getStageAtTime(unkept, at(5, 30)).state]).toEqual(["deployed", "unknown"]);
});

test("nothing ran between a GitRepo's deletion and its next success", () => {
  const again = sampleHistory({ rollouts: [rollout(2), rollout(1, { removedMs: at(1, 30) })] });
  const moments = [at(1, 30), at(2, 0)].map((it) => getStageAtTime(again, it));
  expect(moments.map((it) => [it.state, it.ran])).toEqual([
    ["removed", undefined],
    ["deploying", undefined],
  ]);
});
