import { expect, test } from "vitest";
import { readHeldBackClusters } from "./held-back.ts";

const spec = { targetCustomizationMode: "FirstMatch" };
const summary = (count: number, waiting: readonly string[]) => ({
  desiredReady: count,
  ready: count - waiting.length,
  waitApplied: waiting.length,
  nonReadyResources: waiting.map((name) => ({ name, bundleState: "WaitApplied" })),
});
const partition = (name: string, ...waiting: string[]) => ({ name, count: 2, summary: summary(2, waiting) });

test.each([
  [
    "stopped at the first",
    [["a"], ["b"], ["c"]],
    0,
    { partition: "p0", clusters: ["b", "c"], current: [], missing: [], isComplete: true },
  ],
  [
    "stopped at the second",
    [[], ["b"], ["c"]],
    0,
    { partition: "p1", clusters: ["c"], current: [], missing: [], isComplete: true },
  ],
  [
    "one may be unavailable",
    [["a"], ["b"], ["c"]],
    1,
    { partition: "p1", clusters: ["c"], current: [], missing: [], isComplete: true },
  ],
  ["stopped at the last", [[], [], ["c"]], 0, null],
  ["nothing is new behind the stop", [["a"], [], []], 0, null],
])("partitions: %s", (...[, waiting, maxUnavailablePartitions, heldBack]) => {
  const partitions = waiting.map((it, index) => partition(`p${index}`, ...it));
  const status = { partitions, maxUnavailablePartitions, unavailablePartitions: maxUnavailablePartitions + 1 };
  expect(readHeldBackClusters({ spec, status })).toEqual(heldBack);
});

test("before 0.16, clusters in later partitions may wait although they are counted as ready", () => {
  const status = { partitions: [partition("staging"), partition("prod")], unavailablePartitions: 1 };
  expect(readHeldBackClusters({ spec: {}, status })).toEqual({
    partition: "staging",
    clusters: [],
    current: [],
    missing: [],
    isComplete: false,
  });
});

test("a cluster in no partition waits although Fleet has not stopped", () => {
  const status = { partitions: [partition("staging", "a")], summary: summary(3, ["a", "z"]) };
  expect(readHeldBackClusters({ spec, status })).toEqual({
    partition: "",
    clusters: ["z"],
    current: [],
    missing: [],
    isComplete: true,
  });
});

test("in a later partition, a cluster that has applied the desired id is detected only from 0.16 on", () => {
  const prod = { count: 1, summary: { outOfSync: 1, nonReadyResources: [{ name: "z", bundleState: "OutOfSync" }] } };
  const status = { partitions: [partition("staging", "a"), prod], unavailablePartitions: 1 };
  expect(readHeldBackClusters({ spec, status })).toEqual({
    partition: "staging",
    clusters: [],
    current: ["z"],
    missing: [],
    isComplete: true,
  });
  expect(readHeldBackClusters({ spec: {}, status })?.current).toEqual([]);
});

test("in a later partition, a cluster that waits for a dependency has not received the change either", () => {
  const waiting = {
    desiredReady: 2,
    ready: 1,
    waitingForDependency: 1,
    nonReadyResources: [{ name: "b", bundleState: "WaitingForDependency" }],
  };
  const status = {
    partitions: [partition("staging", "a"), { name: "prod", count: 2, summary: waiting }],
    unavailablePartitions: 1,
  };
  expect(readHeldBackClusters({ spec, status })).toMatchObject({ clusters: ["b"], isComplete: true });
});
