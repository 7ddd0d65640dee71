import { expect, test } from "vitest";
import { sampleRollout } from "../../../test/support/samples/rollout.ts";
import type { Rule } from "../notification/rule.ts";
import { buildCurrentGateStatus } from "./gate-status.ts";
import type { Gate } from "./gate.ts";
import type { GateObservation } from "./observation.ts";

/** The status of a gate whose soak time began at noon, with Fleet's default interval between check-ins. */
function countingStatus(healthyForMs: number): string {
  const gate = { passed: {}, deployedCommit: "b", announcedMs: Date.parse("2026-11-23T12:00Z") + healthyForMs } as Gate;
  const observation = { missedCheckinNames: [], checkinMaxMs: 17 * 60_000 } as unknown as GateObservation;
  const rule = { config: { healthyForMs } } as Rule;
  return buildCurrentGateStatus(gate, { rule, rollout: sampleRollout("b", "ready"), observation }).description;
}

test("a gate of seconds shows what it waits for, and only a longer one shows a time of day", () => {
  expect(countingStatus(3_000)).toMatch(/^Waiting for all clusters to stay healthy for 3s and for their agents to check in$/);
  expect(countingStatus(60_000)).toMatch(/^Passes by 2026-11-23 12:23 UTC if /);
});
