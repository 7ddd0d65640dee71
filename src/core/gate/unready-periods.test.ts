import { expect, test } from "vitest";
import { sampleRollout } from "../../../test/support/samples/rollout.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { Rule } from "../notification/rule.ts";
import type { RolloutEvaluation } from "../verdict/evaluate.ts";
import { getSteadyMs } from "./gate-durations.ts";
import { type Gate, updateGate } from "./gate.ts";
import { type GateObservation, buildGateObservation } from "./observation.ts";

const ruleOf = (healthyForMs: number, notReadyDeadlineMs = 600_000) =>
  ({ config: { healthyForMs, unreadyGraceMs: 30_000 }, timing: { notReadyDeadlineMs }, modified: "failure" }) as Rule;

const healthy: GateObservation = {
  content: "a",
  reports: "healthy again",
  areResourcesReady: true,
  healthySinceMs: 0,
  unreadySinceMs: Infinity,
  problems: [],
  missingSinceMs: Infinity,
  checkedInMs: 100_000,
  checkinMaxMs: 0,
  checkinDeadlineMs: Infinity,
  missedCheckinNames: [],
  watched: { fromMs: 0, untilMs: 100_000 },
};
const dip = { reports: "dip", areResourcesReady: false, healthySinceMs: Infinity, unreadySinceMs: 110_000 };

/** Whether a commit that had passed at 100 s is still green after these observations. */
function staysGreen(...looks: readonly (readonly [now: number, seen: Partial<GateObservation>])[]): boolean {
  const time = { content: "a", reports: "1", countedMs: 100_000, countedUntilMs: 100_000, provenMs: 100_000, isStopped: false };
  let gate: Gate = { time, deployedCommit: "b", announcedMs: 0, passed: { b: "running" }, messages: 0 };
  const rollout = sampleRollout("b", "deploying");
  for (const [now, seen] of looks)
    gate = updateGate(gate, { rule: ruleOf(60_000), rollout, observation: { ...healthy, ...seen } }, now);
  return gate.passed["b"] === "running";
}

test.each<[string, boolean, ...(readonly [number, Partial<GateObservation>])[]]>([
  [
    "is watched from its beginning to its end",
    true,
    [110_000, dip],
    [120_000, {}],
    [121_000, { watched: { fromMs: 0, untilMs: 121_000 } }],
  ],
  [
    "turns out to have begun during a break of the watches",
    false,
    [110_000, dip],
    [111_000, { ...dip, watched: { fromMs: 109_000, untilMs: 111_000 } }],
  ],
  [
    "turns out to have ended during a break",
    false,
    [110_000, dip],
    [120_000, {}],
    [121_000, { watched: { fromMs: 119_000, untilMs: 121_000 } }],
  ],
  ["is heard of late, when its grace is over", false, [140_000, dip]],
  ["ends when its grace is over", false, [110_000, dip], [140_000, {}]],
  ["is found after the gate was suspended", false, [500_000, { ...dip, unreadySinceMs: 499_000 }]],
  ["becomes an error", false, [110_000, dip], [111_000, { ...dip, unreadySinceMs: Infinity }]],
])("an unready period that %s keeps the success: %s", (_name, expected, ...looks) => {
  expect(staysGreen(...looks)).toBe(expected);
});

test.each<[string, boolean, object, string?]>([
  ["resources that are not ready", true, {}],
  ["a resource that has failed", false, { resourceError: true }],
  ["a modified resource beside it", false, { nonModified: false }],
  ["an agent that cannot deploy", false, { deployed: { status: "False" } }],
  ["an agent that cannot read the resources", false, { monitored: { status: "False" } }],
  ["an error of Helm", false, {}, "NotInstalled"],
])("%s: it is an unready period: %s", (_name, expected, fields, code = "NotReady") => {
  const fine = { status: "True" };
  const deployment = { reportedMs: 5, resourceError: false, nonModified: true, deployed: fine, monitored: fine, ...fields };
  const evaluated = [{ deployment, assignment: { health: { code } }, verdict: { status: "updating", okMs: Infinity } }];
  const rollout = { clusters: { total: 1, offline: 0, offlineNames: [] }, waitingFor: [] };
  const view = { getCluster: () => null } as unknown as GitRepoView;
  const observation = buildGateObservation(
    { evaluated, rollout } as unknown as RolloutEvaluation,
    { view, modified: "failure" },
    healthy.watched,
  );
  expect(observation.unreadySinceMs).toBe(expected ? 5 : Infinity);
});

test.each([
  [120, 10, 10],
  [120, 1, 10],
  [15, 10, 10],
  [15, 1, 7.5],
  [2, 10, 2],
])("a gate of %d minutes with a deadline of %d is steady after %d", (healthyFor, deadline, minutes) => {
  expect(getSteadyMs(ruleOf(healthyFor * 60_000, deadline * 60_000))).toBe(minutes * 60_000);
});
