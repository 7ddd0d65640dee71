import type { BundleRecord } from "../../fleet/bundle-record.ts";
import { countClusters } from "../clusters/count-clusters.ts";
import { type EvaluatedDeployment, hasCommitLabel } from "../clusters/evaluate-deployment.ts";
import { createChildVersionFilter } from "./parent-bundle.ts";
import { reasonCodes } from "../reasons/reason-codes.ts";
import type { Rollout, TargetBundle, TargetBundles } from "../rollout.ts";
import { type Scope, getBundleAssignment } from "../scope.ts";
import { type Stage, unknownStage } from "../stage.ts";
import { isInSelection } from "./cluster-selection.ts";
import type { UntargetedBundle } from "../tracking/absences.ts";
import { type BundlesOnTarget, type TargetVerdict, buildTargetBundle, isBundleLabelled } from "./evaluate-bundle.ts";

/** Summarizes a target's BundleDeployments by bundle. `evaluated` has all of them, including those that `maxOffline` excludes. */
export function buildTargetBundles(evaluated: readonly EvaluatedDeployment[], context: TargetVerdict): TargetBundles {
  const { scope } = context;
  const shared = summarizeBundles(context);
  const { present, names, isPartial, isWritten, isSettled, getStage } = shared;
  const isLeaving = ({ deployment }: EvaluatedDeployment) => deployment.deleting || !names.has(deployment.bundleName);
  // The key null collects the BundleDeployments that Fleet is removing.
  const byBundle = Map.groupBy(evaluated, (it) => (isLeaving(it) ? null : it.deployment.bundleName));
  const bundles = present.map((record) => buildTargetBundle({ record, own: byBundle.get(record.name) ?? [] }, shared, context));
  return {
    byName: new Map(bundles.map((it) => [it.facts.name, it])),
    isComplete: isPartial
      ? bundles.every((it) => it.isKnown || it.isSkipped)
      : evaluated.every(hasCommitLabel) && areAllWritten(scope),
    isWritten,
    awaitsController: !evaluated.some(hasCommitLabel) && evaluated.some((it) => !hasBundleError(it, scope)),
    appliedBefore: scope.memory.previous?.commit ?? "",
    isSettled,
    leaving: new Set(byBundle.get(null)?.map((it) => it.deployment.bundleName)),
    countClusters: createClusterCounter(byBundle, getStage),
  };
}

function summarizeBundles({ scope, timer, findings, rollout: { phase, failure } }: TargetVerdict): BundlesOnTarget {
  const { view, memory, timing } = scope;
  const present = [...view.bundles.values()].filter((it) => !it.deleting);
  const isPartial = memory.writtenMs !== Infinity && failure?.kind === "job";
  const isWritten = isPartial || (memory.appliedMs !== Infinity && present.every((it) => isBundleLabelled(it, scope)));
  // Part "A" of the reason codes covers the Job and the commit's confirmation. A failed Job does not count against the Bundles
  // that it wrote.
  const isConfirmed =
    isWritten && findings.rolloutReasons.every(({ code }) => code === "JobFailed" || reasonCodes[code].part !== "A");
  // `hasPassed` schedules another evaluation. That is skipped while a GitRepo deploys one bundle, equal on all clusters.
  const needsOwnSettleTime = present.length > 1 || present.some(mayDifferByCluster) || phase === "failed";
  return {
    present,
    names: new Set(present.map((it) => it.name)),
    isPartial,
    isWritten,
    isSettled:
      phase === "ready" || (isConfirmed && needsOwnSettleTime && timer.hasPassed(findings.confirmedMs + timing.settleMs)),
    untargeted: listUntargetedBundles(scope),
    stripChildVersions: createChildVersionFilter(present),
    getStage: (it) => scope.stageResolver?.getStage(it.deployment, scope.target) ?? unknownStage,
  };
}

function createClusterCounter(
  byBundle: ReadonlyMap<string | null, readonly EvaluatedDeployment[]>,
  getStage: (evaluated: EvaluatedDeployment) => Stage,
): TargetBundles["countClusters"] {
  return (some, selections) => {
    const counted = some.flatMap((name) => {
      const own = byBundle.get(name) ?? [];
      const selection = selections?.[name];
      return selection === undefined
        ? own
        : own.filter((it) => isInSelection(selection, { name: it.cluster, stage: getStage(it) }));
    });
    return countClusters(counted, new Set());
  };
}

/** The bundles that a cluster has lost without any commit, unless Fleet's commit has since removed them from another cluster. */
function listUntargetedBundles({ view, memory: { absences, removed, commitMs } }: Scope): ReadonlySet<string> {
  const isLatestRemoval = ({ sinceMs, bundleName }: UntargetedBundle) => sinceMs >= commitMs || !removed.bundles.has(bundleName);
  const untargeted = absences.untargeted.filter(isLatestRemoval).map((it) => it.bundleName);
  // If every cluster that lost a bundle in this rollout was deleted, the commit is not the cause. `absences` cannot show that,
  // because it soon drops a deleted cluster, and the rollout may last longer.
  const clusters = [...removed.clusters.values()];
  const areAllDeleted = clusters.length > 0 && clusters.every((it) => view.getCluster(it) === null);
  return new Set(areAllDeleted ? [...untargeted, ...removed.bundles] : untargeted);
}

/** A Bundle with an error does not propagate its label to its clusters. */
function hasBundleError({ deployment }: EvaluatedDeployment, scope: Scope): boolean {
  return getBundleAssignment(scope, deployment.bundleName)?.health.code === "BundleError";
}

/** True if the bundle's clusters may read different files, or get different Helm values. */
export function mayDifferByCluster({ digests, gitValues }: BundleRecord): boolean {
  return digests !== undefined || gitValues === "byTarget";
}

/** True if the commit's Job wrote some Bundles before it failed. Each of these Bundles is evaluated alone. */
export function isPartlyApplied({ applied, targetBundles }: Rollout): boolean {
  return !applied && targetBundles?.isWritten === true;
}

/** False if the bundle is known to go to no cluster of the target. */
export function mayBeOnTarget({ isOnTarget, isKnown }: TargetBundle): boolean {
  return isOnTarget || !isKnown;
}

/** True once Fleet has written every Bundle of the commit, and created all their BundleDeployments. */
function areAllWritten({ view, memory }: Scope): boolean {
  const commit = memory.key?.commit;
  const bundles = [...view.bundles.values()];
  return (
    memory.appliedMs !== Infinity &&
    bundles.every((it) => (it.commit ?? commit) === commit && it.observedGeneration === it.generation) &&
    bundles.reduce((sum, it) => sum + it.desiredReady, 0) === view.bundleDeployments.size
  );
}
