import { expect, test } from "vitest";
import { newViolation } from "../ready-rule/clause.ts";
import { type HealthObservation, type ObjectHealth, updateHealth, newHealth } from "./health.ts";
import type { ReasonCode } from "../reasons/reason-codes.ts";

type Look = readonly [seconds: number, code: ReasonCode | null, more?: Partial<HealthObservation>];

test.each<[string, Partial<ObjectHealth>, ...Look[]]>([
  ["ok counts from its first sight", { okMs: 1_000, okOrModifiedMs: 1_000 }, [1, null], [2, null]],
  ["another problem keeps the deadline", { brokenMs: 1_000, codeMs: 9_000 }, [1, "WaitApplied"], [9, "NotReady"]],
  ["a recovery of seconds keeps it too", { brokenMs: 1_000 }, [1, "NotReady"], [9, null], [12, "NotReady"]],
  ["a real recovery ends it", { brokenMs: 30_000 }, [1, "NotReady"], [9, null], [30, "NotReady"]],
  ["a pause does not count", { brokenMs: 9_000 }, [1, "Paused"], [9, "WaitApplied"]],
  ["a stop at a partition does not count", { brokenMs: 9_000 }, [1, "BundlePartitions"], [9, "WaitApplied"]],
  ["an agent's absence does not count", { brokenMs: 9_000 }, [1, "WaitApplied"], [9, "WaitApplied", { hasReconnected: true }]],
  ["a retry keeps the error", { errorMs: 1_000, errorMessage: "at 1" }, [1, "ErrApplied"], [2, "WaitApplied"]],
  ["an applied release ends it", { errorMs: Infinity, errorMessage: "" }, [1, "ErrApplied"], [2, "NotReady"]],
  ["new work ends it", { errorMs: Infinity, brokenMs: 2_000 }, [1, "ErrApplied"], [2, "WaitApplied", { isNewWork: true }]],
  ["a retry keeps it permanent", { permanentMs: 1_000 }, [1, "ErrApplied", { isPermanent: true }], [2, "WaitApplied"]],
  ["another error need not be", { permanentMs: Infinity }, [1, "ErrApplied", { isPermanent: true }], [2, "ErrApplied"]],
  ["drift leaves it sound", { okMs: Infinity, okOrModifiedMs: 1_000 }, [1, null], [2, "Modified", { isOkOrModified: true }]],
  ["a crash loop adds up", { hasRelapsed: true, unhealthyMs: 60_000 }, [0, null], [20, "NotReady"], [80, null], [99, "NotReady"]],
  ["a slow start is no crash loop", { hasRelapsed: false }, [20, "NotReady"], [80, null], [99, "NotReady"]],
])("%s", (_name, expected, ...looks) => {
  const health = newHealth();
  const usual = { isNewWork: false, isPermanent: false, isResourceError: false, hasReconnected: false };
  for (const [seconds, code, more] of looks) {
    const violation = code === null ? null : newViolation(code, `at ${seconds}`);
    updateHealth(health, { ...usual, violation, isOkOrModified: code === null, ...more }, seconds * 1_000);
  }
  expect(health).toMatchObject(expected);
});

test("objects that change in the same update share their flag objects, so that a large fleet needs no more memory for them", () => {
  const seenAt = (now: number, more: { hasOutage?: true } = {}) => {
    const health = newHealth();
    const resources = { resourceError: false, ...more };
    updateHealth(
      health,
      { violation: null, isOkOrModified: true, isNewWork: false, isPermanent: false, hasReconnected: false, resources },
      now,
    );
    return health;
  };
  const [one, other, down, later] = [seenAt(1), seenAt(1), seenAt(1, { hasOutage: true }), seenAt(2)];
  expect(other.missingResource).toBe(one.missingResource);
  expect(other.outage).toBe(one.outage);
  expect([one.outage, down.outage, later.outage]).toEqual([
    { isOn: false, sinceMs: 1 },
    { isOn: true, sinceMs: 1 },
    { isOn: false, sinceMs: 2 },
  ]);
});
