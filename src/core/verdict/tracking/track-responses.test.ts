import { expect, test } from "vitest";
import type { ClusterRecord } from "../../fleet/record.ts";
import { newMemory } from "./memory.ts";
import { trackAgentResponse } from "./track-responses.ts";

type Look = readonly [seconds: number, checkedInSeconds: number, hasReported?: boolean];

/** The agent checks in every 900 s, last at 100 s. It is given work at 990 s. */
test.each<[string, expected: string[], ...Look[]]>([
  ["a silent agent never answers", ["open"], [9_000, 100]],
  ["a report is an answer", ["heard"], [991, 100, true]],
  ["a check-in is one once the agent has had its time", ["open", "heard"], [1_000, 1_000], [1_050, 1_000]],
  ["a return is noticed only once", ["back", "heard"], [5_000, 5_000], [5_060, 5_000]],
])("%s", (_name, expected, ...looks) => {
  const memory = newMemory();
  const look = ([seconds, checkedInSeconds, hasReported = false]: Look, isGiven: boolean) => {
    const cluster = { lastSeenMs: checkedInSeconds * 1_000, checkinIntervalMs: 900_000 } as ClusterRecord;
    const work = { uid: "u", cluster, isGiven, hasReported, workSinceMs: 990_000 };
    const { isPending, hasReconnected } = trackAgentResponse(memory, work, seconds * 1_000);
    return hasReconnected ? "back" : isPending ? "open" : "heard";
  };
  expect(look([990, 100], true)).toBe("open");
  expect(looks.map((it) => look(it, false))).toEqual(expected);
});

test("a redeploy of the agent is not a response", () => {
  const memory = newMemory();
  memory.awaitingAgent.set("u", 100_000);
  const cluster = { lastSeenMs: 995_000, isLastSeenEstimated: true, checkinIntervalMs: 900_000 } as ClusterRecord;
  const work = { uid: "u", cluster, isGiven: false, hasReported: false, workSinceMs: 990_000 };
  expect(trackAgentResponse(memory, work, 2_000_000).isPending).toBe(true);
});
