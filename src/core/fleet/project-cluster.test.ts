import { expect, test } from "vitest";
import { projectCluster } from "./project-cluster.ts";

const [created, imported, seen] = ["2027-01-04T12:58:31Z", "2027-01-04T13:00:56Z", "2027-01-04T13:02:00Z"];
const conditions = [
  { type: "Imported", status: "True", lastUpdateTime: imported },
  { type: "Ready", status: "False", lastUpdateTime: "2027-01-04T14:00:00Z" },
];

test.each<[string, object, string | null, true?]>([
  ["has checked in", { agent: { lastSeen: seen }, summary: { ready: 2 } }, seen],
  ["never had an agent", { resourceCounts: { desiredReady: 0 }, summary: { desiredReady: 1, ready: 0, waitApplied: 1 } }, null],
  ["was redeployed", { summary: { desiredReady: 2, ready: 2 } }, imported, true],
  [
    "was redeployed, and waits for a commit",
    { resourceCounts: { desiredReady: 8 }, summary: { waitApplied: 2 } },
    imported,
    true,
  ],
  ["has run apps, and has no condition", { conditions: [], summary: { ready: 2 } }, created, true],
])("the last check-in of a cluster that %s", (_name, status, time, isEstimated) => {
  const metadata = { uid: "u", namespace: "fleet-default", name: "east", creationTimestamp: created };
  const cluster = projectCluster({ metadata, status: { agent: { lastSeen: null }, conditions, ...status } });
  expect([cluster?.lastSeenMs, cluster?.isLastSeenEstimated]).toEqual([time === null ? 0 : Date.parse(time), isEstimated]);
});
