import { expect, test } from "vitest";
import type { ClusterRecord } from "../../fleet/record.ts";
import { WakeTimer } from "../wake-timer.ts";
import { type ObjectHealth, newHealth } from "../tracking/health.ts";
import { newMemory } from "../tracking/memory.ts";
import type { Scope } from "../scope.ts";
import { type Verdict, computeVerdict } from "./compute-verdict.ts";

const timing = { settleMs: 0, errorGraceMs: 60_000, notReadyDeadlineMs: 600_000 };
const scope = { timing, modified: "failure", memory: newMemory() } as Scope;
const silent = { lastSeenMs: 500 };

/** Each problem began at 1 s, and is evaluated at 1,000 s. */
test.each<[Partial<ObjectHealth>, Partial<ClusterRecord>, Partial<Verdict>]>([
  [{ code: null, okMs: 5 }, silent, { status: "ready", okMs: 5 }],
  [{ code: "Paused" }, {}, { status: "paused", isDeadlineExempt: true }],
  [{ code: "DependencyWait" }, {}, { status: "updating", isDeadlineExempt: true }],
  [{ code: "OutOfSync", errorMs: 1_000 }, {}, { status: "updating", isDeadlineExempt: false }],
  [{ code: "NotInstalled" }, silent, { failedMs: 11_000, showsError: true }],
  [{ code: "ErrApplied", errorMs: 400 }, silent, { failedMs: 60_400, showsError: true }],
  [{ code: "ErrApplied", errorMs: 400, permanentMs: 400 }, {}, { failedMs: 10_400 }],
  [{ code: "WaitApplied", errorMs: 400 }, {}, { failedMs: 60_400, isOverdue: false }],
  [{ code: "Modified" }, {}, { failedMs: 61_000, showsError: true }],
  [{ code: "NotReady", isResourceError: true }, silent, { failedMs: 61_000, showsError: true }],
  [{ code: "NotReady" }, {}, { failedMs: 601_000, showsError: false, isOverdue: false }],
  [{ code: "NotReady" }, silent, { status: "updating", isDeadlineExempt: true }],
  [{ code: "NotReady" }, { isLastSeenEstimated: true }, { status: "updating", isDeadlineExempt: true }],
  [{ code: "NotReady", hasRelapsed: true, unhealthyMs: 400_000 }, silent, { failedMs: 201_000 }],
  [{ code: "WaitApplied" }, {}, { failedMs: 601_000, isOverdue: true }],
  [{ code: "WaitApplied" }, { reconnectedMs: 900_000 }, { status: "updating", isDeadlineExempt: false }],
  [{ code: "NotReady" }, { deleting: true }, { status: "offline", isDeadlineExempt: true }],
  [{ code: "AwaitingAgent" }, { lastSeenMs: 0, creationMs: 500 }, { status: "updating", isDeadlineExempt: true }],
  [{ code: "AwaitingAgent" }, { lastSeenMs: 0, creationMs: -2_000_000 }, { status: "offline", showsError: false }],
  [{ code: "AwaitingAgent" }, { ...silent, checkinIntervalMs: 60_000 }, { status: "offline", showsError: false }],
  [{ code: "NotReady", isEstablished: true, outage: { isOn: true, sinceMs: 1_000 } }, silent, { failedMs: 601_000 }],
  [{ code: "NotReady", isReduced: true, isResourceError: true }, {}, { status: "updating", isTolerated: true }],
  [{ code: "ErrApplied", errorMs: 400 }, { lastSeenMs: 0 }, { status: "offline", showsError: true }],
])("%j on a cluster with %j: %j", (fields, ofCluster, expected) => {
  const health = { ...newHealth(), brokenMs: 1_000, codeMs: 1_000, ...fields };
  const cluster = { lastSeenMs: 900_000, reconnectedMs: 0, checkinIntervalMs: 900_000, ...ofCluster } as ClusterRecord;
  expect(computeVerdict({ bundleName: "", health, cluster, scope }, new WakeTimer(1_000_000))).toMatchObject(expected);
});
