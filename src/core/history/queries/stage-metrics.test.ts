import { expect, test } from "vitest";
import {
  firstRolloutMs,
  sampleCommit,
  sampleHistory,
  samplePastRollout as rollout,
  samplePullRequest,
} from "../../../../test/support/samples/rollout-history.ts";
import { computeStageMetrics } from "./stage-metrics.ts";

const at = (hours: number, minutes = 0) => firstRolloutMs + (hours * 60 + minutes) * 60_000;
const failed = (number: number) =>
  rollout(number, { outcome: "failed", failure: { sinceMs: at(number, 1), untilMs: at(4, 1), cause: "", error: "" } });
const rollouts = [
  rollout(0, { wasFound: true }),
  rollout(1, { outcome: "replaced" }),
  failed(2),
  failed(3),
  rollout(4),
  rollout(5, { outcome: "rolledBack" }),
  rollout(6, { rolledBackFrom: sampleCommit(5) }),
  rollout(7, { outcome: "recovered" }),
  rollout(8, { outcome: "deploying" }),
].reverse();

test("the metrics count rollouts with a result, and failures in a row as one outage", () => {
  expect(computeStageMetrics(sampleHistory({ rollouts }), at(48))).toEqual({
    fromMs: at(0),
    deployments: 4,
    deploymentsPerDay: 2,
    durationMs: 60_000,
    leadTimeMs: null,
    finished: 6,
    failures: 4,
    failureRate: 4 / 6,
    // The three outages took 10, 60 and 120 minutes.
    recoveryMs: 3_600_000,
  });
});

test("one rollback is one failure, however many rollouts it undoes", () => {
  const undone = [1, 2, 3].map((it) => rollout(it, { outcome: "rolledBack" }));
  const history = sampleHistory({ rollouts: [...undone, rollout(4, { rolledBackFrom: sampleCommit(3) })].reverse() });
  expect(computeStageMetrics(history, at(5))).toMatchObject({ finished: 4, failures: 1, recoveryMs: 3_600_000 });
});

test("a history of less than a day has no rate", () => {
  expect(computeStageMetrics(sampleHistory({ rollouts }), at(9)).deploymentsPerDay).toBeNull();
});

test("rollouts count for 30 days, and no metric is made up without them", () => {
  const nothing = { deploymentsPerDay: 0, durationMs: null, failureRate: null, recoveryMs: null };
  expect(computeStageMetrics(sampleHistory({ rollouts }), at(31 * 24))).toMatchObject({ fromMs: at(24), ...nothing });
});

const reverts = (number: number, reverted: number, back: readonly number[] = []) =>
  rollout(number, {
    pullRequests: [...back, number].map((it) => samplePullRequest(it)),
    takenAway: [{ ...samplePullRequest(reverted), by: "revert" }],
  });

test("a reverted change has failed until its revert runs, and a reverted revert has not", () => {
  const history = sampleHistory({ rollouts: [reverts(4, 3, [1]), reverts(3, 1), rollout(2), rollout(1)] });
  expect(computeStageMetrics(history, at(5))).toMatchObject({
    finished: 4,
    failures: 1,
    failureRate: 0.25,
    recoveryMs: 7_200_000,
  });
});

test("a reverted push counts too, but not before its revert runs", () => {
  const push = { commit: "p", title: "", author: "", url: "" };
  const failuresIf = (outcome: "deployed" | "deploying") => {
    const revert = rollout(2, { outcome, pushesTakenAway: [{ ...push, by: "revert" }] });
    return computeStageMetrics(sampleHistory({ rollouts: [revert, rollout(1, { pushes: [push] })] }), at(5)).failures;
  };
  expect([failuresIf("deploying"), failuresIf("deployed")]).toEqual([0, 1]);
});

test("the time from merge to running ends with a pull request's first success", () => {
  const pullRequests = [samplePullRequest(1, { mergedMs: at(0, 51) })];
  const again = [3, 2].map((it) => rollout(it, { pullRequests }));
  const history = sampleHistory({ rollouts: [...again, rollout(1, { pullRequests, outcome: "failed" })] });
  expect(computeStageMetrics(history, at(5)).leadTimeMs).toBe(70 * 60_000);
});
