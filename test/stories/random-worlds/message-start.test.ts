import { expect, test } from "vitest";
import { messageStartMs } from "../../e2e/chaos/message-start.ts";

const status = (createdMs: number, isFollowing: boolean, context = "shop") => ({
  repository: "shop",
  context,
  createdMs,
  isFollowing,
});

/** The start time of the last status's message. Other streams write at `othersMs`, and the requests at `unansweredMs` hang. */
function startOf(posted: ReturnType<typeof status>[], othersMs: number[], unansweredMs: number[] = []): number {
  const writes = [...posted.map((it) => it.createdMs), ...othersMs].map((atMs) => ({ atMs, holdsMs: 2_000 }));
  return messageStartMs(posted.at(-1)!, { posted, writes, unanswered: unansweredMs.map((atMs) => ({ atMs, holdsMs: 12_000 })) });
}

test("a later status of a message is timed from the first, even behind the writes of other streams", () => {
  expect(startOf([status(20_000, false), status(25_000, true)], [21_500, 23_200])).toBe(20_000);
});

test("each request that hung before the first status counts too", () => {
  expect(startOf([status(30_000, false), status(31_000, true)], [], [9_000, 20_000])).toBe(9_000);
});

test.each([
  ["after a pause", [status(20_000, false), status(25_000, true)], [21_000]],
  ["that begins a message", [status(20_000, false), status(25_000, false)], [21_500, 23_200]],
  ["behind the message of another stream", [status(20_000, false, "pay"), status(25_000, true)], [21_500, 23_200]],
])("a status %s gets no more time", (_, posted, othersMs) => {
  expect(startOf(posted, othersMs)).toBe(25_000);
});
