import { expect, test } from "vitest";
import { sampleRollout } from "../../../test/support/samples/rollout.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { Rule } from "../notification/rule.ts";
import type { RolloutEvaluation } from "../verdict/evaluate.ts";
import { buildCurrentGateStatus } from "./gate-status.ts";
import { type Gate, updateGate, gateSchema } from "./gate.ts";
import { buildGateObservation } from "./observation.ts";

const rule = {
  config: { healthyForMs: 60_000, unreadyGraceMs: 30_000 },
  timing: { notReadyDeadlineMs: 600_000 },
  modified: "failure",
} as Rule;
const fine = { status: "True" };
const healthy = { isReady: true, reportedMs: 0, nonModified: true, deployed: fine, monitored: fine };
type Look = readonly [second: number, deployment?: Partial<typeof healthy & { paused: boolean; offSchedule: boolean }>];

const closed = { offSchedule: true };
const illAt = (second: number): Look => [second, { isReady: false, reportedMs: second * 1_000 }];

/** The status after these observations of one cluster, which checks in all the time. The gate is stored and read after each. */
function statusAfter(...looks: readonly Look[]): string {
  let gate: Gate | undefined;
  let status = "";
  for (const [second, fields] of looks) {
    const now = second * 1_000;
    const deployment = { ...healthy, ...fields };
    const verdict = deployment.isReady ? { status: "ready", okMs: 0 } : { status: "updating", okMs: Infinity };
    const evaluated = [{ deployment, cluster: "c1", assignment: { health: { code: "NotReady" } }, verdict }];
    const sample = sampleRollout("b", deployment.isReady ? "ready" : "deploying");
    const rollout = { ...sample, clusters: { ...sample.clusters, total: 1 } };
    const view = { getCluster: () => ({ lastSeenMs: now, checkinIntervalMs: 1_000 }) } as unknown as GitRepoView;
    const observation = buildGateObservation(
      { evaluated, rollout } as unknown as RolloutEvaluation,
      { view, modified: "failure" },
      { fromMs: 0, untilMs: now },
    );
    gate = gateSchema.parse(JSON.parse(JSON.stringify(updateGate(gate, { rule, rollout, observation }, now))));
    status = buildCurrentGateStatus(gate, { rule, rollout, observation }).description;
  }
  return status;
}

test.each<[string, RegExp, ...Look[]]>([
  ["a window closes", /^Timer stopped: .* outside their schedule: c1$/, [0], [5, closed], [100, closed]],
  ["a bundle is paused", /^Timer stopped: .* paused bundles: c1$/, [0], [5, { paused: true }], [100, { paused: true }]],
  ["it is made outside a window", /^Passes |^Waiting for /, [0, closed], [100, closed], [200], [269]],
  ["two short windows are not enough yet", /^Passes |^Waiting for /, [0], [40, closed], [200], [229]],
  ["two short windows are enough", /^Healthy for/, [0], [40, closed], [200], [230]],
  ["it has passed, and a window closes", /^Healthy for/, [0], [60], [70, closed], [9_000, closed]],
  ["it has passed, and a window opens again", /^Healthy for/, [0], [60], [70, closed], [9_000], [9_001]],
  ["the agent has not had the time to report", /^Passes |^Waiting for /, [0], [59, closed], [200], [205]],
  ["the agent finds a fault of unknown age", /^Timer restarted/, [0], [60], [70, closed], [200], illAt(202)],
  ["that fault is heard of together with the window", /^Timer restarted/, [0], [60], [70, closed], illAt(200)],
  ["a dip begins well inside the next window", /^Healthy for/, [0], [60], [70, closed], [200], [215], illAt(220)],
])("a gate's status if %s", (_name, expected, ...looks) => {
  expect(statusAfter(...looks)).toMatch(expected);
});

test("a redeploy of the agent does not count as a check-in", () => {
  const evaluated = [{ deployment: healthy, cluster: "c1", assignment: { health: {} }, verdict: { status: "ready", okMs: 0 } }];
  const judgement = { evaluated, rollout: sampleRollout("b", "ready") } as unknown as RolloutEvaluation;
  const cluster = { lastSeenMs: 900_000, isLastSeenEstimated: true, checkinIntervalMs: 1_000 };
  const view = { getCluster: () => cluster } as unknown as GitRepoView;
  const observation = buildGateObservation(judgement, { view, modified: "failure" }, { fromMs: 0, untilMs: 900_000 });
  expect(observation).toMatchObject({ checkedInMs: 0, missedCheckinNames: ["c1"] });
});
