import { expect, test } from "vitest";
import { addHealthyTime, startHealthyTime, findTimerRestartReason } from "./healthy-time.ts";
import type { GateObservation } from "./observation.ts";

const observation: GateObservation = {
  content: "a",
  reports: "1",
  areResourcesReady: true,
  healthySinceMs: 0,
  unreadySinceMs: Infinity,
  problems: [],
  checkinMaxMs: 0,
  missingSinceMs: Infinity,
  checkedInMs: 100_000,
  checkinDeadlineMs: Infinity,
  missedCheckinNames: [],
  watched: { fromMs: 0, untilMs: 100_000 },
};
const time = { ...startHealthyTime(observation, 0), countedMs: 40_000, countedUntilMs: 40_000, provenMs: 10_000 };
const afterBreak = { fromMs: 90_000, untilMs: 100_000 };

test.each<[string, Partial<GateObservation>, number, number]>([
  ["all was watched", {}, 100_000, 100_000],
  ["a watch is cut", { watched: { fromMs: 0, untilMs: 45_000 } }, 45_000, 45_000],
  ["a watch was cut", { watched: afterBreak }, 50_000, 50_000],
  ["the process is new", { healthySinceMs: 95_000 }, 45_000, 45_000],
  ["a cluster has not checked in yet", { checkedInMs: 70_000 }, 100_000, 70_000],
  ["a cluster has missed its check-in", { missedCheckinNames: ["c1"] }, 10_000, 10_000],
  ["the clock has jumped", { watched: { fromMs: 0, untilMs: 3_600_000 } }, 40_000, 10_000],
])("the time that counts if %s", (_name, seen, countedMs, provenMs) => {
  expect(addHealthyTime(time, { ...observation, ...seen }, 100_000)).toMatchObject({ countedMs, provenMs });
});

test("a new report of a healthy bundle counts as a missed failure, unless it was seen to be ignored drift", () => {
  const reported = { ...observation, reports: "2" };
  expect(findTimerRestartReason(time, reported, { modified: "failure" })).toBe("ill");
  expect(findTimerRestartReason(time, reported, { modified: "ignore" })).toBeNull();
  expect(findTimerRestartReason(time, { ...reported, watched: afterBreak }, { modified: "ignore" })).toBe("ill");
});
