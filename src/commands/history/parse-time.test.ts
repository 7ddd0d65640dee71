import { expect, test } from "vitest";
import { formatZonedTime } from "../terminal/view.ts";
import { parsePastTime } from "./parse-time.ts";

/** Berlin, where summer time ended on October 25 at 01:00 UTC. It is 13:00 there. */
const clock = {
  now: Date.parse("2026-11-23T12:00Z"),
  offsetAt: (ms: number) => (ms < Date.parse("2026-10-25T01:00Z") ? 120 : 60),
};

test.each([
  ["now", "2026-11-23T12:00Z"],
  ["2h ago", "2026-11-23T10:00Z"],
  ["2h", "2026-11-23T10:00Z"],
  ["now-1h30m", "2026-11-23T10:30Z"],
  [" 1 Hour,  30 minutes ago ", "2026-11-23T10:30Z"],
  ["1.5h ago", "2026-11-23T10:30Z"],
  ["an hour ago", "2026-11-23T11:00Z"],
  ["2 weeks ago", "2026-11-09T12:00Z"],
  ["9:05", "2026-11-23T08:05Z"],
  ["14:30", "2026-11-22T13:30Z"],
  ["2:30 pm", "2026-11-22T13:30Z"],
  ["12:30am", "2026-11-22T23:30Z"],
  ["11:30 UTC", "2026-11-23T11:30Z"],
  ["yesterday at 14:30", "2026-11-22T13:30Z"],
  ["today", "2026-11-22T23:00Z"],
  ["2026-11-02", "2026-11-01T23:00Z"],
  ["2026-11-02 UTC", "2026-11-02T00:00Z"],
  ["2026-11-02 14:30", "2026-11-02T13:30Z"],
  ["2026-10-25 01:30", "2026-10-24T23:30Z"],
  ["2026-10-25 03:30", "2026-10-25T02:30Z"],
  ["2026-11-02T14:30:05.250Z", "2026-11-02T14:30:05.250Z"],
  ["2026-11-02T14:30:00-05:00", "2026-11-02T19:30Z"],
  ["2026-11-02 14:30:00 +0530", "2026-11-02T09:00Z"],
  ["2026-11-02 14:30 UTC+2", "2026-11-02T12:30Z"],
  ["Mon Nov 2 14:30:00 2026 +0100", "2026-11-02T13:30Z"],
  ["Mon Nov  2 14:30:00 UTC 2026", "2026-11-02T14:30Z"],
  ["Mon, 02 Nov 2026 14:30:00 GMT", "2026-11-02T14:30Z"],
  ["@1793629800", "2026-11-02T14:30Z"],
  ["1793629800000", "2026-11-02T14:30Z"],
])("%j is %s", (typed, meant) => {
  expect(parsePastTime(typed, clock)).toEqual({ ms: Date.parse(meant) });
});

test.each([
  " ",
  "12",
  "ago",
  "2 months ago",
  "5ms",
  "2026-02-30",
  "25:00",
  "13:00 pm",
  "02/11/2026",
  "14:30 CET",
  "99999999999w",
  "14:30 +99",
])("%j is rejected, and not guessed", (typed) => {
  expect(parsePastTime(typed, clock)).toEqual({
    problem: expect.stringMatching(/^is not a valid time\. Use a format/) as string,
  });
});

test.each([0, 60, -210, 345])("a time that was printed %i minutes from UTC means the same anywhere", (offset) => {
  const ms = Date.parse("2026-11-02T23:59:58Z");
  expect(parsePastTime(formatZonedTime(ms, { offsetAt: () => offset }), clock)).toEqual({ ms });
});
