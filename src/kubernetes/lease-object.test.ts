import { expect, test } from "vitest";
import { isLeaseFree, type ObservedLease, observeLease } from "./lease-object.ts";

const lease = {
  metadata: { name: "signalman", uid: "u", resourceVersion: "1" },
  spec: { holderIdentity: "them", leaseDurationSeconds: 15 },
};

/** Polls a deleted Lease every 2 s and returns when it is free. If `inVainMs` is set, every other poll fails after that time. */
function freeAfterMs(answerMs: number, inVainMs = 0): number {
  let observed: ObservedLease | null = observeLease(null, lease, { requestedMs: 0, nowMs: 0 });
  let nowMs = 0;
  while (!isLeaseFree(observed, nowMs) && nowMs < 600_000) {
    const requestedMs = nowMs + 2_000 + (inVainMs === 0 ? 0 : inVainMs + 2_000);
    nowMs = requestedMs + answerMs;
    observed = observeLease(observed, null, { requestedMs, nowMs });
  }
  return nowMs;
}

test("a deleted Lease is free after its duration, even if the API server is slow or some requests fail", () => {
  expect(freeAfterMs(0)).toBe(18_000);
  expect(freeAfterMs(4_000)).toBe(24_000);
  expect(freeAfterMs(0, 5_000)).toBe(27_000);
});
