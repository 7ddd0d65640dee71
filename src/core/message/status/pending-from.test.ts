import { expect, test } from "vitest";
import { getPendingFromMs, pendingAfterMs } from "./pending-from.ts";

const rollout = { changed: false, applied: true, confirming: false, waitingFor: [], startedMs: 5 };

test("a commit that changes something is pending at once, one that changes nothing never", () => {
  expect(getPendingFromMs({ ...rollout, changed: true, applied: false })).toBe(-Infinity);
  expect(getPendingFromMs(rollout)).toBe(Infinity);
});

test.each(["Paused", "ClusterCommit", "BundleNotObserved"] as const)(
  "a commit that waits (%s) is pending after a while",
  (code) => {
    const waitingFor = [{ code, bundle: "", cluster: "", message: "", sinceMs: 5 }];
    expect(getPendingFromMs({ ...rollout, applied: false })).toBe(5 + pendingAfterMs);
    expect(getPendingFromMs({ ...rollout, waitingFor })).toBe(5 + pendingAfterMs);
  },
);
