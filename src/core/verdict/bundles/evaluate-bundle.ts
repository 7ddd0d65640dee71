import { getClusterKey } from "../../fleet/record-key.ts";
import type { BundleRecord } from "../../fleet/bundle-record.ts";
import type { WakeTimer } from "../wake-timer.ts";
import { computeBundleFacts } from "./compute-facts.ts";
import { findBundleFailure } from "./bundle-failure.ts";
import { findBundleProblem } from "./bundle-problem.ts";
import type { ScopeFindings } from "../reasons/find-reasons.ts";
import { getRelapseEndMs, getRunningSinceMs, getStableSinceMs } from "../tracking/health.ts";
import { type EvaluatedDeployment, hasOutdatedIds, hasCommitLabel, getAllOkSinceMs } from "../clusters/evaluate-deployment.ts";
import { getParentOwnFiles } from "./parent-bundle.ts";
import { computePhase } from "../phase.ts";
import type { Rollout, TargetBundle, TargetBundles } from "../rollout.ts";
import type { BundleOnCluster } from "../bundle-on-cluster.ts";
import type { Scope } from "../scope.ts";
import type { ClusterTally } from "../clusters/summarize-clusters.ts";
import { receivesChange } from "../clusters/change-origin.ts";
import type { Stage } from "../stage.ts";

// This file runs after the verdict on a whole target, and gives each bundle a phase of its own. For example, a commit changes
// `web` and `api`, and `api` fails: the target has failed, but `web` can be ready. A Bundle is **current** if Fleet's Job has
// written it for the rollout's commit.

/** The verdict on a whole target, from which the verdicts on its bundles follow. */
export interface TargetVerdict {
  readonly scope: Scope;
  readonly timer: WakeTimer;
  readonly tally: ClusterTally;
  readonly findings: ScopeFindings;
  readonly rollout: Rollout;
  /** Evaluates the target as if the GitRepo had only this bundle. */
  readonly evaluateAlone: (bundle: BundleRecord) => Rollout | undefined;
}

/** What is computed once for all bundles of a target. */
export interface BundlesOnTarget extends Pick<TargetBundles, "isWritten" | "isSettled"> {
  /** The Bundles that are not being deleted, and their names. */
  readonly present: readonly BundleRecord[];
  readonly names: ReadonlySet<string>;
  /** True if the Job wrote some Bundles of the commit, and then failed. */
  readonly isPartial: boolean;
  /** The names of the bundles for which `TargetBundle.isUntargeted` is true. */
  readonly untargeted: ReadonlySet<string>;
  readonly stripChildVersions: (bundle: BundleRecord) => BundleRecord;
  readonly getStage: (evaluated: EvaluatedDeployment) => Stage;
}

/** Evaluates one bundle on one target. `own` are its BundleDeployments there. */
export function buildTargetBundle(
  { record, own }: { readonly record: BundleRecord; readonly own: readonly EvaluatedDeployment[] },
  { present, names, isPartial, isWritten, isSettled, untargeted, stripChildVersions, getStage }: BundlesOnTarget,
  context: TargetVerdict,
): TargetBundle {
  const { scope, timer, tally, rollout } = context;
  const { phase } = rollout;
  const isTargetReady = phase === "ready";
  const isCurrent = isWritten && isBundleLabelled(record, scope);
  const isKnown = isTargetReady || (isCurrent && hasAllDeployments(record, tally) && isPropagated(record, own, scope));
  // With no other bundle, and no Job that failed halfway, the target's rollout is already the verdict on this bundle alone.
  const isWholeTarget = present.length <= 1 && !isPartial;
  const hasOwnPhase = !isTargetReady && isCurrent && !isWholeTarget;
  const verdict = hasOwnPhase ? evaluateBundle(record, { own, isKnown, isSettled }, context) : { phase };
  const alone = isCurrent && isWholeTarget ? rollout : verdict.alone;
  const { facts, values } = computeBundleFacts(stripChildVersions(record), own, {
    isKnown,
    getStage,
    stages: scope.stageResolver?.listClusterStages(record.name, scope.target),
    app: scope.view.gitRepo.bundleApps?.byName.get(record.name),
    ownFiles: getParentOwnFiles(record, names),
  });
  let clusters: readonly BundleOnCluster[] | undefined;
  // This runs for each bundle in each verdict. An object that begins with a spread takes V8 several times as long to build.
  return {
    facts,
    values,
    phase: verdict.phase,
    alone: verdict.alone,
    failed: isTargetReady ? undefined : findBundleFailure({ own, alone }, context),
    isStillHealthy: !isCurrent && phase === "failed" && isStablyHealthy(own, context),
    isHealthyAfterJobFailure: !isCurrent && isHealthyAfterJobFailure(record, own, context),
    changedBy: findOpenChangeCommit(own),
    record,
    isKnown,
    isOnTarget: own.length > 0,
    isSkipped: isPartial && !isCurrent,
    isChanged: own.some((it) => receivesChange(it, scope)),
    isApplied: isAppliedEverywhere(own),
    problem: isTargetReady ? undefined : findBundleProblem(scope.memory.bundles.get(record.uid), own, timer),
    isUntargeted: untargeted.has(record.name),
    clusterCount: own.length,
    clusters: () => (clusters ??= own.map((it) => toBundleOnCluster(it, getStage(it), scope.timing))),
  };
}

/** True if the Bundle has the label of the rollout's commit. */
export function isBundleLabelled({ uid }: BundleRecord, { memory }: Scope): boolean {
  return memory.bundles.get(uid)?.labelledMs !== Infinity;
}

/**
 * The phase of one bundle. If every cluster runs the bundle, only the settle time is checked. Otherwise it is evaluated alone.
 */
function evaluateBundle(
  record: BundleRecord,
  { own, isKnown, isSettled }: { own: readonly EvaluatedDeployment[]; isKnown: boolean; isSettled: boolean },
  { scope: { memory, timing }, timer, evaluateAlone }: TargetVerdict,
): Pick<TargetBundle, "phase" | "alone"> {
  const health = memory.bundles.get(record.uid)?.health;
  const okMs = Math.max(getAllOkSinceMs(own), health?.okMs ?? Infinity);
  const isRunning = isKnown && okMs !== Infinity;
  // Each commit relabels every BundleDeployment. A healthy bundle that waits only for that needs no costly verdict of its own.
  const awaitsOnlyLabels =
    !isSettled && health?.code === null && own.length > 0 && own.every((it) => it.verdict.status === "ready");
  const alone = isRunning || awaitsOnlyLabels ? undefined : evaluateAlone(record);
  if (alone !== undefined) return { phase: alone.phase, alone };
  const hasSettled = () => timer.hasPassed(okMs + timing.settleMs);
  return { phase: computePhase({ hasFailed: false, isDeployed: isRunning && isSettled, hasSettled }) };
}

/**
 * True if the bundle has been healthy on every cluster for the settle time. Ignores labels, which a failed Job has not updated.
 */
function isStablyHealthy(own: readonly EvaluatedDeployment[], { timer, scope }: TargetVerdict): boolean {
  const okMs = own.reduce((ms, it) => Math.max(ms, it.verdict.okMs), -Infinity);
  return own.length > 0 && timer.hasPassed(okMs + scope.timing.settleMs);
}

/** True if Fleet's Job has failed, and the Bundle that an earlier Job wrote is healthy on every cluster. */
function isHealthyAfterJobFailure(record: BundleRecord, own: readonly EvaluatedDeployment[], context: TargetVerdict): boolean {
  if (context.rollout.failure?.kind !== "job") return false;
  const hasLabel = own.every((it) => it.deployment.commit === record.commit);
  return hasLabel && isAppliedEverywhere(own) && hasAllDeployments(record, context.tally) && isStablyHealthy(own, context);
}

function findOpenChangeCommit(own: readonly EvaluatedDeployment[]): string {
  return own.find((it) => it.changedBy !== "")?.changedBy ?? "";
}

function isAppliedEverywhere(own: readonly EvaluatedDeployment[]): boolean {
  return own.length > 0 && own.every((it) => it.deployment.appliedDeploymentId === it.deployment.stagedDeploymentId);
}

/** True if Fleet has created as many BundleDeployments as the Bundle counts. */
function hasAllDeployments({ name, desiredReady }: BundleRecord, tally: ClusterTally): boolean {
  return (countByBundle(tally).get(name) ?? 0) === desiredReady;
}

/** True if Fleet has processed the Bundle, and has given its label and its deployment ids to every cluster of the target. */
function isPropagated({ uid }: BundleRecord, own: readonly EvaluatedDeployment[], { memory }: Scope): boolean {
  return memory.bundles.get(uid)?.health.code === null && own.every((it) => hasCommitLabel(it) && !hasOutdatedIds(it.assignment));
}

/** The number of each bundle's BundleDeployments in all targets together. It is cached because every target needs it. */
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
  const errorSymptom = showsError ? "error" : undefined;
  const symptom = code === "NotReady" || code === "Modified" ? code : errorSymptom;
  const isUnhealthy = status === "failed" || (status === "updating" && verdict.isTolerated !== true);
  const runningSinceMs =
    status === "offline" ? Infinity : Math.min(okMs, getStableSinceMs(health, timing, getRunningSinceMs(health)));
  return {
    name,
    key: getClusterKey(deployment),
    stage,
    status,
    variant,
    stagedDeploymentId,
    resourceCount,
    okMs,
    runningSinceMs,
    symptom: isUnhealthy ? symptom : undefined,
    outage: health.outage,
    crashLoopEndMs: getRelapseEndMs(health),
    reduced: health.isReduced && status === "updating" ? { sinceMs: health.codeMs, message: health.message } : undefined,
  };
}
