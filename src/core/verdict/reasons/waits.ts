import { getClusterKey } from "../../fleet/record-key.ts";
import type { ClusterEvaluation, EvaluatedDeployment, ClusterWait } from "../clusters/evaluate-deployment.ts";
import { reasonCodes } from "./reason-codes.ts";
import type { Reason } from "../rollout.ts";
import type { Scope } from "../scope.ts";

// A bundle's rolloutStrategy updates clusters in partitions, and stops at a partition with too many unready clusters. The
// clusters that wait are **held back**. This file finds what they wait for, which gives a text such as "held back because staging
// failed", and decides whether the wait has a deadline (`ClusterWait.on`).

export interface ScopeDeployments {
  readonly scope: Scope;
  readonly evaluated: readonly EvaluatedDeployment[];
}

/** What can block Fleet's rollout. Fleet does not distinguish Signalman's targets, so this covers all scopes. */
export interface RolloutBlockers {
  /** By bundle name: one cluster on which the bundle failed. */
  readonly failures: ReadonlyMap<string, Blocker>;
  /** True if some cluster may take any time. */
  readonly isDeadlineExempt: boolean;
}

interface Blocker {
  readonly target: string;
  readonly cluster: string;
  /** True if the cluster is behind the partition at which Fleet stopped, so that its failure did not cause the stop. */
  readonly isBehindStop: boolean;
}

export function findRolloutBlockers(scopes: readonly ScopeDeployments[]): RolloutBlockers {
  const failures = new Map<string, Blocker>();
  let isDeadlineExempt = false;
  for (const { scope, evaluated } of scopes) {
    for (const { deployment, cluster, verdict, reason } of evaluated) {
      // The agent of a held-back cluster may not have responded to earlier work yet, and so can keep other clusters waiting.
      isDeadlineExempt ||= verdict.isDeadlineExempt || (isHeldBack(reason) && scope.memory.awaitingAgent.has(deployment.uid));
      if (verdict.status !== "failed") continue;
      const { bundleName } = deployment;
      const { clusters = [], current = [] } = scope.memory.bundlesByName.get(bundleName)?.heldBack ?? {};
      const isBehindStop = [clusters, current].some((it) => it.includes(getClusterKey(deployment)));
      // A failure that may have caused the stop is preferred to a failure behind the stop.
      if (!isBehindStop || !failures.has(bundleName)) failures.set(bundleName, { target: scope.target, cluster, isBehindStop });
    }
  }
  return { failures, isDeadlineExempt };
}

/** Sets `waitsFor` for each held-back cluster. */
export function addWaits(
  { scope, evaluated }: ScopeDeployments,
  { failures, isDeadlineExempt }: RolloutBlockers,
): readonly EvaluatedDeployment[] {
  const { memory, target } = scope;
  // While some of the scope's clusters work on a bundle, the held-back clusters wait for that work, so the text names no failure.
  const working = new Set<string>();
  for (const { verdict, changedBy, reason, deployment } of evaluated)
    if (verdict.status === "updating" && changedBy === memory.key?.commit && !isHeldBack(reason))
      working.add(deployment.bundleName);
  const describeWait = ({ code, bundle, message }: Reason): string => {
    const failed = working.has(bundle) ? undefined : failures.get(bundle);
    // Fleet has staged the change on a cluster that is out of sync, so no partition blocks it.
    if (code === "OutOfSync") return failed === undefined ? message : formatFailureWait(failed, target);
    if (failed !== undefined && !failed.isBehindStop) return formatFailureWait(failed, target);
    const partition = memory.bundlesByName.get(bundle)?.heldBack?.partition;
    return partition === undefined ? message : formatPartitionWait(partition);
  };
  const waitWithoutFailure = isDeadlineExempt ? "excused" : "fleet";
  return evaluated.map((it) => {
    if (!isHeldBack(it.reason)) return it;
    return {
      ...it,
      waitsFor: { on: failures.has(it.reason.bundle) ? "failure" : waitWithoutFailure, message: describeWait(it.reason) },
    };
  });
}

/** The wait of clusters without a BundleDeployment of `bundles`. `partition`: where Fleet stopped before it reached them. */
export function getMissingClusterWait(
  { bundles, partition, target }: { bundles: readonly string[]; partition: string | undefined; target: string },
  { failures, isDeadlineExempt }: RolloutBlockers,
): ClusterWait {
  const [failed] = bundles.flatMap((it) => failures.get(it) ?? []);
  if (failed !== undefined) return { on: "failure", message: formatFailureWait(failed, target) };
  const mayTakeAnyTime = failures.size > 0 || (isDeadlineExempt && partition !== undefined);
  return { on: mayTakeAnyTime ? "excused" : "fleet", message: partition === undefined ? "" : formatPartitionWait(partition) };
}

/** For a held-back or missing cluster, the message describes what the cluster waits for. */
export function collectReasons(evaluated: readonly ClusterEvaluation[]): readonly Reason[] {
  return evaluated.flatMap(({ reason, waitsFor }) =>
    reason === null ? [] : { ...reason, message: (waitsFor ?? reason).message },
  );
}

function isHeldBack(reason: Reason | null): reason is Reason {
  return reason !== null && reasonCodes[reason.code].work === "otherClusters";
}

function formatPartitionWait(partition: string): string {
  return partition === "" ? "in no partition of the rolloutStrategy" : `held back behind partition ${partition}`;
}

function formatFailureWait(failed: Blocker, ownTarget: string): string {
  const isOtherTarget = failed.target !== ownTarget && failed.target !== "";
  return `held back because ${isOtherTarget ? failed.target : failed.cluster} failed`;
}
