import type { BundleRecord } from "../fleet/bundle-record.ts";
import { limits } from "../limits.ts";
import { WakeTimer } from "./wake-timer.ts";
import type { Failure } from "./failures/failure.ts";
import type { PreexistingFailure } from "./failures/failure-states.ts";
import { findFailure } from "./failures/find-failure.ts";
import type { EvaluatedDeployment } from "./clusters/evaluate-deployment.ts";
import { applyClusterVersions } from "./helm-op-version.ts";
import { computePhase } from "./phase.ts";
import { buildRemedies } from "./failures/remedies.ts";
import { deferPreexistingFailure } from "./failures/preexisting-failure.ts";
import { findStillRunningCommit } from "./tracking/previous-commit.ts";
import { type ScopeFindings, findReasons, newReason } from "./reasons/find-reasons.ts";
import type { Reason, Rollout } from "./rollout.ts";
import { type ClusterTally, summarizeClusters } from "./clusters/summarize-clusters.ts";
import { isDesiredCommit, getBranchHeadQueryMs } from "./desired-commit.ts";
import {
  type TargetPartition,
  type EvaluationSettings,
  type Scope,
  type GitRepoToEvaluate,
  type TargetSettings,
  createBundleNarrower,
  unnamedTargetMatch,
} from "./scope.ts";
import { adjustForUnappliedCommit } from "./clusters/change-origin.ts";
import { buildTargetBundles } from "./bundles/target-bundles.ts";
import type { EvaluationCache } from "./clusters/evaluation-cache.ts";

export interface RolloutEvaluation {
  readonly rollout: Rollout;
  /** The verdicts on the BundleDeployments that `rollout` summarizes. */
  readonly evaluated: readonly EvaluatedDeployment[];
  readonly listClusters: ClusterTally["listClusters"];
  /** When the verdict may change without a change of any object; Infinity if never. */
  readonly wakeAtMs: number;
  /** The verdict needs the branch's head, requested at or after this time (`recordBranchHead`); null if it does not. */
  readonly wantsBranchHeadAfterMs: number | null;
}

/** Evaluates the rollout on all clusters together. */
export function evaluateRollout(
  { view, memory, ...settings }: GitRepoToEvaluate & EvaluationSettings,
  now: number,
): RolloutEvaluation {
  const unnamedTarget: TargetSettings = { ...settings, target: "" };
  const [evaluation] = evaluateTargets(
    { view, memory, targets: [unnamedTarget], matchTarget: () => unnamedTargetMatch },
    now,
  ).values();
  if (evaluation === undefined) throw new Error("one target was given and none was evaluated");
  return evaluation;
}

/**
 * Evaluates the rollout in each target; the result is by target name. Pure: the same arguments give the same result. Costs O(the
 * GitRepo's BundleDeployments), however many targets share them.
 * `computePhase` (phase.ts) derives the phase from the evidence that is gathered here:
 * - **deploying** while a condition of `readyRule` is violated, and during the settle time, which starts when the last condition
 *   is met, and restarts after any violation.
 * - **ready** when the settle time is over, also after a failure.
 * - **failed** if a problem will not fix itself or has outlasted its grace (find-failure.ts).
 * Bundles and groups use `computePhase` too. Only a target without clusters is overruled later (reconcile/occupancy.ts).
 */
export function evaluateTargets(
  partition: TargetPartition,
  now: number,
  cache?: EvaluationCache,
): ReadonlyMap<string, RolloutEvaluation> {
  const narrowToBundle = createBundleNarrower(partition);
  const resultsByBundle = new Map<BundleRecord, ReturnType<typeof evaluateScopes>>();
  return new Map(
    evaluateScopes(partition, now, cache).map(({ evaluation, ...context }, index) => {
      const { scope, timer, tally } = context;
      // One evaluation of a bundle covers all targets, in the order of `partition.targets`, so the targets share it.
      const evaluateAlone = (bundle: BundleRecord) => {
        if (!resultsByBundle.has(bundle)) resultsByBundle.set(bundle, evaluateScopes(narrowToBundle(bundle), now));
        const { rollout, wakeAtMs = Infinity } = resultsByBundle.get(bundle)?.[index]?.evaluation ?? {};
        timer.wakeAt(wakeAtMs);
        return rollout;
      };

      const targetBundles = buildTargetBundles(tally.allScopes[index] ?? [], {
        ...context,
        rollout: evaluation.rollout,
        evaluateAlone,
      });
      const rollout = applyClusterVersions({ ...evaluation.rollout, targetBundles }, tally, partition);
      return [scope.target, { ...evaluation, rollout, wakeAtMs: timer.nextMs }];
    }),
  );
}

function evaluateScopes(
  { view, memory, stageResolver, mayBeOffline, targets, matchTarget }: TargetPartition,
  now: number,
  cache?: EvaluationCache,
) {
  const scopes = targets.map((target) => ({
    scope: { view, memory, stageResolver, mayBeOffline, ...target },
    timer: new WakeTimer(now),
  }));
  return summarizeClusters(scopes, { view, memory, matchTarget }, cache).map(({ scope, timer, tally }) => {
    const findings = findReasons(scope, tally, now);
    return { scope, timer, tally, findings, evaluation: evaluateScope(scope, { tally, findings }, timer) };
  });
}

function evaluateScope(
  scope: Scope,
  { tally, findings }: { tally: ClusterTally; findings: ScopeFindings },
  timer: WakeTimer,
): RolloutEvaluation {
  const { view, memory, timing, target } = scope;
  const found = findFailure(scope, { tally, findings }, timer);
  const { failure, isConfirming } = shouldAwaitOwnChanges(found)
    ? deferPreexistingFailure({ scope, tally, findings }, found, timer)
    : { failure: found, isConfirming: false };
  const change = adjustForUnappliedCommit(tally.change, found, scope);
  const phase = computePhase({
    hasFailed: failure !== null,
    isDeployed: findings.reasons.length === 0,
    hasSettled: () => timer.hasPassed(findings.settlingSinceMs + timing.settleMs),
  });
  // No object changes when a rejected commit becomes the rollout's commit, or when a Job that was not seen counts as missed.
  if (memory.rejected !== null) timer.wakeAt(memory.rejected.sinceMs + limits.rejectedMs);
  if (memory.job.outcome === "notSeen") timer.wakeAt(memory.startedMs + limits.watchLagMs);
  const confirming = phase === "deploying" && findings.reasons.length === 0;
  const remedies = phase === "ready" ? [] : buildRemedies(tally.evaluated);
  const previous = phase === "failed" ? findStillRunningCommit(scope, timer) : undefined;
  const wantsBranchHeadAfterMs = getBranchHeadQueryMs(memory, view.gitRepo, timer);
  return {
    rollout: {
      gitRepo: view.gitRepo,
      target,
      key: memory.key ?? { gitRepoUid: view.gitRepo.uid, commit: "", generation: 0, forceSyncGeneration: 0 },
      phase,
      applied: memory.appliedMs !== Infinity,
      confirming,
      waitingFor: confirming || isConfirming ? [newSettlingReason(findings)] : findings.reasons,
      failure,
      ...(remedies.length > 0 && { remedies }),
      clusters: tally.counts,
      bundles: view.bundles.size,
      changed: change !== "none",
      ...(change === "inherited" && { isChangeInherited: true }),
      ...(memory.unconfirmedCommit !== "" && { mayHaveComeEarlier: true }),
      ...(memory.failedJob !== null && { followsFailedJob: true }),
      startedMs: memory.startedMs,
      wanted: isDesiredCommit(memory, view.gitRepo),
      ...(previous !== undefined && { previous }),
    },
    evaluated: tally.evaluated,
    listClusters: tally.listClusters,
    wakeAtMs: timer.nextMs,
    wantsBranchHeadAfterMs,
  };
}

/** True if the failure is older than the commit, and is reported only once the commit's own changes have run. */
function shouldAwaitOwnChanges(failure: Failure | null): failure is Failure & PreexistingFailure {
  if (failure?.standingSinceMs === undefined || failure.kind === "job") return false;
  // A change that did not fix the failure has already had its grace. A failure that began later has no change to wait for.
  return failure.hasOpenChange !== true && failure.beganLater !== true;
}

function newSettlingReason({ settlingSinceMs, confirmedMs }: ScopeFindings): Reason {
  return newReason("Settling", settlingSinceMs === Infinity ? confirmedMs : settlingSinceMs);
}
