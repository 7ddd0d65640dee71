import { expect, test } from "vitest";
import { CheckinIntervals } from "./checkin-intervals.ts";
import { projectCluster } from "./project-cluster.ts";

const startMs = Date.UTC(2026, 10, 23);
const minutes = (count: number) => count * 60_000;

/** Returns the cluster's interval in minutes, after a check-in at that minute. */
function checkIn(intervals: CheckinIntervals, name: string, minute: number): number {
  const status = { agent: { lastSeen: new Date(startMs + minutes(minute)).toISOString() } };
  const record = projectCluster({ metadata: { uid: name, namespace: "fleet-default", name }, status });
  return (record === null ? 0 : intervals.put(record).checkinIntervalMs) / minutes(1);
}

test("a longer interval applies to every cluster at once", () => {
  const intervals = new CheckinIntervals({ expectedMs: minutes(15), previousMs: 0 });
  expect(checkIn(intervals, "a", 0)).toBe(15);
  expect(intervals.update(minutes(60), startMs)).toMatchObject([{ name: "a", checkinIntervalMs: minutes(60) }]);
  expect(intervals.update(minutes(60), startMs)).toEqual([]);
  expect(checkIn(intervals, "new", 1)).toBe(60);
});

test("a shorter interval applies to each cluster once its check-ins show it, and a restart of its agent does not", () => {
  const intervals = new CheckinIntervals({ expectedMs: minutes(60), previousMs: 0 });
  for (const name of ["updated", "outdated"]) checkIn(intervals, name, 0);
  expect(intervals.update(minutes(15), startMs)).toEqual([]);
  expect([15, 15, 30, 45].map((it) => checkIn(intervals, "updated", it))).toEqual([60, 60, 60, 15]);
  expect([5, 65, 70, 75, 135].map((it) => checkIn(intervals, "outdated", it))).toEqual([60, 60, 60, 60, 60]);
});

test("the previous process's interval lasts as long as a running agent may have it", () => {
  const intervals = new CheckinIntervals({ expectedMs: minutes(15), previousMs: minutes(60) });
  const getLongestAt = (minute: number) => {
    intervals.update(minutes(15), startMs + minutes(minute));
    return intervals.longestMs / minutes(1);
  };
  expect([getLongestAt(0), checkIn(intervals, "down", 0)]).toEqual([60, 60]);
  for (const it of [125, 140, 155, 170]) checkIn(intervals, "updated", it);
  expect([getLongestAt(179), getLongestAt(180)]).toEqual([60, 15]);
});
