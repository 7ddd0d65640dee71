import { expect, test } from "vitest";
import { sampleRollout } from "../../../test/support/samples/rollout.ts";
import type { Rule } from "../notification/rule.ts";
import { type Gate, updateGate } from "./gate.ts";
import type { GateObservation } from "./observation.ts";

const rule = { config: { healthyForMs: 60_000 }, modified: "failure" } as Rule;
const time = { content: "a", reports: "1", countedMs: 60_000, countedUntilMs: 60_000, provenMs: 60_000, isStopped: false };

/** Whether b has passed at `now`, if its time is full and a cluster that Fleet does not name has been missing from 60 s on. */
function hasPassed(passed: Gate["passed"], now: number, missingSinceMs = 60_000): boolean {
  const observation: GateObservation = {
    ...time,
    areResourcesReady: true,
    healthySinceMs: 0,
    unreadySinceMs: Infinity,
    problems: [],
    checkinMaxMs: 0,
    missingSinceMs,
    checkedInMs: now,
    checkinDeadlineMs: Infinity,
    missedCheckinNames: [],
    watched: { fromMs: 0, untilMs: now },
  };
  const before = { time, deployedCommit: "b", announcedMs: 0, passed, messages: 0 };
  return updateGate(before, { rule, rollout: sampleRollout("b", "deploying"), observation }, now).passed["b"] === "running";
}

test("while a BundleDeployment is missing no commit passes, and a success stays only through a short gap", () => {
  expect({
    "none is missing": hasPassed({}, 61_000, Infinity),
    "not passed yet": hasPassed({}, 61_000),
    "passed, a short gap": hasPassed({ b: "running" }, 74_000),
    "passed, a long gap": hasPassed({ b: "running" }, 75_000),
  }).toEqual({ "none is missing": true, "not passed yet": false, "passed, a short gap": true, "passed, a long gap": false });
});
