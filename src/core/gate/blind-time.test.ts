import { expect, test } from "vitest";
import { sampleRollout } from "../../../test/support/samples/rollout.ts";
import type { GitRepoView } from "../fleet/inventory.ts";
import type { Rule } from "../notification/rule.ts";
import type { Judgement } from "../verdict/judge.ts";
import { currentStatus } from "./gate-status.ts";
import { type Gate, gateAfter, gateSchema } from "./gate.ts";
import { observationOf } from "./observation.ts";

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

/** The status after these looks at one cluster, which checks in all the time. The gate is stored and read after each. */
function statusAfter(...looks: readonly Look[]): string {
  let gate: Gate | undefined;
  let status = "";
  for (const [second, fields] of looks) {
    const now = second * 1_000;
    const deployment = { ...healthy, ...fields };
    const verdict = deployment.isReady ? { status: "ready", okMs: 0 } : { status: "updating", okMs: Infinity };
    const judged = [{ deployment, cluster: "c1", assignment: { health: { code: "NotReady" } }, verdict }];
    const sample = sampleRollout("b", deployment.isReady ? "ready" : "deploying");
    const rollout = { ...sample, clusters: { ...sample.clusters, total: 1 } };
    const view = { clusterOf: () => ({ lastSeenMs: now, checkinIntervalMs: 1_000 }) } as unknown as GitRepoView;
    const observation = observationOf(
      { judged, rollout } as unknown as Judgement,
      { view, modified: "failure" },
      { fromMs: 0, untilMs: now },
    );
    gate = gateSchema.parse(JSON.parse(JSON.stringify(gateAfter(gate, { rule, rollout, observation }, now))));
    status = currentStatus(gate, { rule, rollout, observation }).description;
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

test("a redeploy of the agent is no check-in", () => {
  const judged = [{ deployment: healthy, cluster: "c1", assignment: { health: {} }, verdict: { status: "ready", okMs: 0 } }];
  const judgement = { judged, rollout: sampleRollout("b", "ready") } as unknown as Judgement;
  const cluster = { lastSeenMs: 900_000, isLastSeenEstimated: true, checkinIntervalMs: 1_000 };
  const view = { clusterOf: () => cluster } as unknown as GitRepoView;
  const observation = observationOf(judgement, { view, modified: "failure" }, { fromMs: 0, untilMs: 900_000 });
  expect(observation).toMatchObject({ checkedInMs: 0, silentNames: ["c1"] });
});
