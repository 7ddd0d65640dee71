import { expect, test } from "vitest";
import type { BundleRecord } from "../../fleet/bundle-record.ts";
import type { EvaluatedDeployment, ClusterWait } from "../clusters/evaluate-deployment.ts";
import { newMemory } from "../tracking/memory.ts";
import type { ReasonCode } from "./reason-codes.ts";
import type { Scope } from "../scope.ts";
import { type Verdict, updatingVerdict } from "../clusters/compute-verdict.ts";
import { findRolloutBlockers, addWaits } from "./waits.ts";

function on(cluster: string, code: ReasonCode, verdict: Partial<Verdict> = {}, bundle = "web"): EvaluatedDeployment {
  const deployment = { uid: cluster, bundleName: bundle, clusterNamespace: "n", clusterName: cluster };
  const reason = { code, bundle, cluster, message: "", sinceMs: 0 };
  return {
    cluster,
    deployment,
    reason,
    verdict: { ...updatingVerdict, ...verdict },
    changedBy: "a",
    waitsFor: null,
  } as EvaluatedDeployment;
}

const failed = (cluster: string, bundle = "web") => on(cluster, "ErrApplied", { status: "failed" }, bundle);
const paused = on("c1", "Paused", { status: "paused", isDeadlineExempt: true });
const wait = (on: ClusterWait["on"], message: string) => ({ on, message });
const behind = "held back behind partition canary";

/** The cluster c0 is in the target prod. Fleet has stopped at the partition canary, before the cluster c9. */
test.each<[string, ReasonCode, prod: EvaluatedDeployment[], dev: EvaluatedDeployment[], ClusterWait | null]>([
  ["it is not held back", "WaitApplied", [failed("c1")], [], null],
  ["nothing is known", "OutOfSync", [], [], wait("fleet", "")],
  ["only the partition is known", "ContentNotCurrent", [], [], wait("fleet", behind)],
  ["a cluster of any target is paused", "ContentNotCurrent", [], [paused], wait("excused", behind)],
  ["the bundle failed in its target", "ContentNotCurrent", [failed("c1")], [], wait("failure", "held back because c1 failed")],
  ["it failed in another target", "BundlePartitions", [], [failed("c1")], wait("failure", "held back because dev failed")],
  ["another bundle failed", "OutOfSync", [failed("c1", "api")], [], wait("fleet", "")],
  ["it failed behind the stop", "ContentNotCurrent", [failed("c9")], [], wait("failure", behind)],
  ["it failed, and the target is at work", "OutOfSync", [on("c2", "NotReady")], [failed("c1")], wait("failure", "")],
])("what a cluster waits for if %s", (_name, code, prod, dev, expected) => {
  const memory = { ...newMemory(), key: { gitRepoUid: "u", commit: "a", generation: 1, forceSyncGeneration: 0 } };
  const heldBack = { partition: "canary", clusters: ["n/c9"], current: [], missing: [], isComplete: true };
  memory.bundlesByName.set("web", { heldBack } as unknown as BundleRecord);
  const shareOf = (target: string, evaluated: EvaluatedDeployment[]) => ({ scope: { memory, target } as Scope, evaluated });
  const own = shareOf("prod", [on("c0", code), ...prod]);
  expect(addWaits(own, findRolloutBlockers([own, shareOf("dev", dev)]))[0]?.waitsFor).toEqual(expected);
});
