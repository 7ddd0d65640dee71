import { getClusterKey } from "../../fleet/record-key.ts";
import type { BundleRecord } from "../../fleet/record.ts";
import type { WakeTimer } from "../wake-timer.ts";
import { computeBundleFacts } from "./bundle-facts.ts";
import { findBundleFailure } from "./bundle-failure.ts";
import { findBundleProblem } from "./bundle-problem.ts";
import { countClusters } from "../clusters/count-clusters.ts";
import type { ScopeFindings } from "../reasons/find-reasons.ts";
import { getRelapseEndMs, getRunningSinceMs, getStableSinceMs } from "../tracking/health.ts";
import { type EvaluatedDeployment, hasOutdatedIds, hasCommitLabel, getAllOkSinceMs } from "../clusters/evaluate-deployment.ts";
import { getParentOwnFiles, createChildVersionFilter } from "./parent-bundle.ts";
import { computePhase } from "../phase.ts";
import { reasonCodes } from "../reasons/reason-codes.ts";
import type { BundleOnCluster, Rollout, TargetBundle, TargetBundles } from "../rollout.ts";
import { type Scope, getBundleAssignment } from "../scope.ts";
import type { ClusterTally } from "../clusters/summarize-clusters.ts";
import { receivesChange } from "../clusters/change-origin.ts";
import { type Stage, unknownStage } from "../stage.ts";
import { isInSelection } from "./cluster-selection.ts";
import type { UntargetedBundle } from "../tracking/absences.ts";

/** The verdict on a whole target, from which the verdicts on its bundles follow. */
interface TargetContext {
  readonly scope: Scope;
  readonly timer: WakeTimer;
  readonly tally: ClusterTally;
  readonly findings: ScopeFindings;
  readonly rollout: Rollout;
  /** Evaluates the target as if the GitRepo had only this bundle. */
  readonly evaluateAlone: (bundle: BundleRecord) => Rollout | undefined;
}

/** Summarizes a target's BundleDeployments by bundle. `evaluated` has all of them, including those that `maxOffline` excludes. */
export function buildTargetBundles(evaluated: readonly EvaluatedDeployment[], context: TargetContext): TargetBundles {
  const { scope, timer, findings, rollout } = context;
  const { phase } = rollout;
  const { view, memory, timing } = scope;
  const present = [...view.bundles.values()].filter((it) => !it.deleting);
  const names = new Set(present.map((it) => it.name));
  const isLeaving = ({ deployment }: EvaluatedDeployment) => deployment.deleting || !names.has(deployment.bundleName);
  const byBundle = Map.groupBy(evaluated, (it) => (isLeaving(it) ? null : it.deployment.bundleName));
  const hasCommit = ({ uid }: BundleRecord) => memory.bundles.get(uid)?.labelledMs !== Infinity;
  const isPartial = memory.writtenMs !== Infinity && rollout.failure?.kind === "job";
  const isWritten = isPartial || (memory.appliedMs !== Infinity && present.every(hasCommit));
  const isConfirmed =
    isWritten && findings.rolloutReasons.every(({ code }) => code === "JobFailed" || reasonCodes[code].part !== "A");
  // The settle time alone is no reason to evaluate a GitRepo of one plain bundle again.
  const mayDiffer = present.length > 1 || present.some(mayDifferByCluster) || phase === "failed";
  const isSettled = phase === "ready" || (isConfirmed && mayDiffer && timer.hasPassed(findings.confirmedMs + timing.settleMs));
  const createdCounts = phase === "ready" ? null : countByBundle(context.tally);
  const mayEvaluateAlone = createdCounts !== null && (present.length > 1 || isPartial);
  const stripChildVersions = createChildVersionFilter(present);
  const getStage = (it: EvaluatedDeployment) => scope.stageResolver?.getStage(it.deployment, scope.target) ?? unknownStage;
  const untargeted = listUntargetedBundles(scope);
  const bundles = present.map((record): TargetBundle => {
    const own = byBundle.get(record.name) ?? [];
    const isCurrent = isWritten && hasCommit(record);
    const isKnown =
      createdCounts === null || (isCurrent && hasAllDeployments(record, createdCounts) && isPropagated(record, own, scope));
    const isEvaluatedAlone = mayEvaluateAlone && isCurrent;
    const verdict = isEvaluatedAlone ? evaluateBundle(record, { own, isKnown, isSettled }, context) : { phase };
    const alone = isEvaluatedAlone || present.length > 1 ? verdict.alone : rollout;
    const { facts, values } = computeBundleFacts(stripChildVersions(record), own, {
      isKnown,
      getStage,
      stages: scope.stageResolver?.listClusterStages(record.name, scope.target),
      app: view.gitRepo.bundleApps?.byName.get(record.name),
      ownFiles: getParentOwnFiles(record, names),
    });
    let clusters: readonly BundleOnCluster[] | undefined;
    // This runs for each bundle in each verdict. An object that begins with a spread takes V8 several times as long to build.
    return {
      facts,
      values,
      phase: verdict.phase,
      alone: verdict.alone,
      failed: createdCounts === null ? undefined : findBundleFailure({ own, alone: isCurrent ? alone : undefined }, context),
      isStillHealthy: !isCurrent && phase === "failed" && isStablyHealthy(own, context),
      isHealthyAfterJobFailure: !isCurrent && isHealthyAfterJobFailure(record, own, context),
      changedBy: findOpenChangeCommit(own),
      record,
      isKnown,
      isOnTarget: own.length > 0,
      isSkipped: isPartial && !isCurrent,
      isChanged: own.some((it) => receivesChange(it, scope)),
      isApplied: isAppliedEverywhere(own),
      problem: createdCounts === null ? undefined : findBundleProblem(memory.bundles.get(record.uid), own, timer),
      isUntargeted: untargeted.has(record.name),
      clusterCount: own.length,
      clusters: () => (clusters ??= own.map((it) => toBundleOnCluster(it, getStage(it), timing))),
    };
  });
  return {
    byName: new Map(bundles.map((it) => [it.facts.name, it])),
    isComplete: isPartial
      ? bundles.every((it) => it.isKnown || it.isSkipped)
      : evaluated.every(hasCommitLabel) && areAllWritten(scope),
    isWritten,
    awaitsController: !evaluated.some(hasCommitLabel) && evaluated.some((it) => !hasBundleError(it, scope)),
    appliedBefore: memory.previous?.commit ?? "",
    isSettled,
    leaving: new Set(byBundle.get(null)?.map((it) => it.deployment.bundleName)),
    countClusters: createClusterCounter(byBundle, getStage),
  };
}

function createClusterCounter(
  byBundle: ReadonlyMap<string | null, readonly EvaluatedDeployment[]>,
  getStage: (evaluated: EvaluatedDeployment) => Stage,
): TargetBundles["countClusters"] {
  return (some, selections) => {
    const counted = some.flatMap((name) => {
      const [own = [], selection] = [byBundle.get(name), selections?.[name]];
      return selection === undefined
        ? own
        : own.filter((it) => isInSelection(selection, { name: it.cluster, stage: getStage(it) }));
    });
    return countClusters(counted, new Set());
  };
}

/** The bundles that a cluster has lost without any commit, unless Fleet's commit has since removed them from another cluster. */
function listUntargetedBundles({ view, memory: { absences, removed, commitMs } }: Scope): ReadonlySet<string> {
  const isLast = ({ sinceMs, bundleName }: UntargetedBundle) => sinceMs >= commitMs || !removed.bundles.has(bundleName);
  // A deleted cluster is soon dropped from `absences`, and the rollout may last longer.
  const clusters = [...removed.clusters.values()];
  const onDeletedClusters = clusters.length > 0 && clusters.every((it) => view.getCluster(it) === null) ? removed.bundles : [];
  return new Set([...absences.untargeted.filter(isLast).map((it) => it.bundleName), ...onDeletedClusters]);
}

/** A Bundle with an error does not propagate its label to its clusters. */
function hasBundleError({ deployment }: EvaluatedDeployment, scope: Scope): boolean {
  return getBundleAssignment(scope, deployment.bundleName)?.health.code === "BundleError";
}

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

/**
 * The phase of one bundle. If every cluster runs the bundle, only the settle time is checked. Otherwise it is evaluated alone.
 */
function evaluateBundle(
  record: BundleRecord,
  { own, isKnown, isSettled }: { own: readonly EvaluatedDeployment[]; isKnown: boolean; isSettled: boolean },
  { scope: { memory, timing }, timer, evaluateAlone }: TargetContext,
): Pick<TargetBundle, "phase" | "alone"> {
  const okMs = Math.max(getAllOkSinceMs(own), memory.bundles.get(record.uid)?.health.okMs ?? Infinity);
  const runs = isKnown && okMs !== Infinity;
  // Each commit gives every BundleDeployment a new label. A bundle that waits only for labels needs no costly verdict of its own.
  const isOnlyLabelling = !isSettled && own.length > 0 && own.every((it) => it.verdict.status === "ready");
  const alone =
    runs || (isOnlyLabelling && memory.bundles.get(record.uid)?.health.code === null) ? undefined : evaluateAlone(record);
  if (alone !== undefined) return { phase: alone.phase, alone };
  const hasSettled = () => timer.hasPassed(okMs + timing.settleMs);
  return { phase: computePhase({ hasFailed: false, isDeployed: runs && isSettled, hasSettled }) };
}

/**
 * True if the bundle has been healthy on every cluster for the settle time. Ignores labels, which a failed Job has not updated.
 */
function isStablyHealthy(own: readonly EvaluatedDeployment[], { timer, scope }: TargetContext): boolean {
  const okMs = own.reduce((ms, it) => Math.max(ms, it.verdict.okMs), -Infinity);
  return own.length > 0 && timer.hasPassed(okMs + scope.timing.settleMs);
}

/** True if Fleet's Job has failed, and the Bundle that an earlier Job wrote is healthy on every cluster. */
function isHealthyAfterJobFailure(record: BundleRecord, own: readonly EvaluatedDeployment[], context: TargetContext): boolean {
  if (context.rollout.failure?.kind !== "job") return false;
  const hasLabel = own.every((it) => it.deployment.commit === record.commit);
  return (
    hasLabel &&
    isAppliedEverywhere(own) &&
    hasAllDeployments(record, countByBundle(context.tally)) &&
    isStablyHealthy(own, context)
  );
}

function findOpenChangeCommit(own: readonly EvaluatedDeployment[]): string {
  return own.find((it) => it.changedBy !== "")?.changedBy ?? "";
}

function isAppliedEverywhere(own: readonly EvaluatedDeployment[]): boolean {
  return own.length > 0 && own.every((it) => it.deployment.appliedDeploymentId === it.deployment.stagedDeploymentId);
}

/** True if Fleet has created as many BundleDeployments as the Bundle counts. `createdCounts` is by bundle name. */
function hasAllDeployments({ name, desiredReady }: BundleRecord, createdCounts: ReadonlyMap<string, number>): boolean {
  return (createdCounts.get(name) ?? 0) === desiredReady;
}

/** True if Fleet has processed the Bundle, and has given its label and its deployment ids to every cluster of the target. */
function isPropagated({ uid }: BundleRecord, own: readonly EvaluatedDeployment[], { memory }: Scope): boolean {
  return memory.bundles.get(uid)?.health.code === null && own.every((it) => hasCommitLabel(it) && !hasOutdatedIds(it.assignment));
}

/** Every scope of a `TargetPartition` needs the same counts. */
const countsCache = new WeakMap<ClusterTally["allScopes"], ReadonlyMap<string, number>>();

function countByBundle({ allScopes }: ClusterTally): ReadonlyMap<string, number> {
  const cached = countsCache.get(allScopes);
  if (cached !== undefined) return cached;
  const counts = new Map<string, number>();
  for (const evaluated of allScopes)
    for (const { deployment: it } of evaluated) counts.set(it.bundleName, (counts.get(it.bundleName) ?? 0) + 1);
  countsCache.set(allScopes, counts);
  return counts;
}

function toBundleOnCluster(
  { cluster: name, deployment, verdict, assignment }: EvaluatedDeployment,
  stage: Stage,
  timing: Scope["timing"],
): BundleOnCluster {
  const { variant = "", stagedDeploymentId, resourceCount = 0 } = deployment;
  const { status, okMs, showsError } = verdict;
  const { health } = assignment;
  const { code } = health;
  const shown = code === "NotReady" || code === "Modified" ? code : showsError ? "error" : undefined;
  const isUnhealthy = status === "failed" || (status === "updating" && verdict.isTolerated !== true);
  const runsMs = status === "offline" ? Infinity : Math.min(okMs, getStableSinceMs(health, timing, getRunningSinceMs(health)));
  return {
    name,
    key: getClusterKey(deployment),
    stage,
    status,
    variant,
    stagedDeploymentId,
    resourceCount,
    okMs,
    runsMs,
    symptom: isUnhealthy ? shown : undefined,
    outage: health.outage,
    loopEndMs: getRelapseEndMs(health),
    reduced: health.isReduced && status === "updating" ? { sinceMs: health.codeMs, message: health.message } : undefined,
  };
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
