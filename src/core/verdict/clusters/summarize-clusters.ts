import { limits } from "../../limits.ts";
import type { WakeTimer } from "../wake-timer.ts";
import { type ClusterVerdict, countClusters, listClusterVerdicts } from "./count-clusters.ts";
import {
  type ClusterEvaluation,
  type EvaluatedDeployment,
  hasCommitLabel,
  evaluateAbsent,
  evaluateDeployment,
  getAllOkSinceMs,
} from "./evaluate-deployment.ts";
import { excludeOffline } from "./exclude-offline.ts";
import { MissingDeployments } from "./missing-deployments.ts";
import type { ReasonCode } from "../reasons/reason-codes.ts";
import type { ClusterCounts } from "../rollout.ts";
import type { TargetPartition, Scope } from "../scope.ts";
import { findRolloutBlockers, addWaits } from "../reasons/waits.ts";
import { type ChangeOrigin, getChangeOrigin } from "./change-origin.ts";
import type { EvaluationCache } from "./evaluation-cache.ts";

/** The summary of a scope's clusters. */
export interface ClusterTally {
  readonly counts: ClusterCounts;
  /** Every cluster of `counts`. The list is built lazily, because no message needs it. */
  readonly listClusters: () => readonly ClusterVerdict[];
  /** The BundleDeployments that an outcome waits for. */
  readonly evaluated: readonly EvaluatedDeployment[];
  /** Represents all BundleDeployments that the scope may still get; undefined if it has them all. */
  readonly missing: ClusterEvaluation | undefined;
  /** The BundleDeployments that count as failed, sorted by cluster and bundle; empty until one has outlasted its grace. */
  readonly failing: readonly EvaluatedDeployment[];
  /** The BundleDeployments that violate rule C (ready-rule.ts) or are missing; at most `limits.reasonsMax` for each code. */
  readonly waiting: readonly ClusterEvaluation[];
  /** Like `waiting`, but for problems that began before the commit. No BundleDeployment is in both lists. */
  readonly preexisting: readonly ClusterEvaluation[];
  /** Since when the scope has all of its BundleDeployments, and rule C holds for them; Infinity if not. */
  readonly okMs: number;
  readonly change: ChangeOrigin;
  /** The BundleDeployments of every scope. */
  readonly allScopes: readonly (readonly EvaluatedDeployment[])[];
}

interface TimedScope {
  readonly scope: Scope;
  readonly timer: WakeTimer;
}

/**
 * Counts each BundleDeployment of one GitRepo in the scope of its target. Targets without a scope are skipped. A cluster whose
 * target is unknown (`TargetPartition.matchTarget`) keeps all targets from being ready, but is not a failure.
 */
export function summarizeClusters(
  scopes: readonly TimedScope[],
  partition: Omit<TargetPartition, "targets">,
  cache?: EvaluationCache,
): readonly (TimedScope & { readonly tally: ClusterTally })[] {
  const { memory, matchTarget } = partition;
  const { byScope, unmatched } = evaluateByScope(scopes, partition, cache);
  const blockers = findRolloutBlockers(byScope);
  const missingDeployments = new MissingDeployments(partition, blockers);
  const explained = byScope.map((it) => ({ ...it, evaluated: addWaits(it, blockers) }));
  const allScopes = explained.map((it) => it.evaluated);
  const targetsWithRemovals = new Set([...memory.removed.clusters.values()].map((it) => matchTarget(it)?.target));
  return explained.map(({ scope, timer, evaluated: all, movedMs }) => {
    const failing = selectFailing(all.filter(hasCommitLabel), { scope, timer });
    const absent = missingDeployments.evaluate(scope.target);
    const counts = countClusters([...absent, ...all], new Set(failing));
    const evaluated = excludeOffline(all, counts, scope);
    const presentOkMs = Math.max(movedMs, getAllOkSinceMs(evaluated), getAllOkSinceMs(unmatched));
    // The target does not wait for missing BundleDeployments that can only belong to other targets.
    const isElsewhere = all.length > 0 && missingDeployments.areElsewhere(scope.target, { isRunning: presentOkMs !== Infinity });
    const missing = isElsewhere ? [] : absent.slice(0, 1);
    const tally: ClusterTally = {
      counts,
      listClusters: () => listClusterVerdicts([...absent, ...all], new Set(failing)),
      evaluated,
      missing: missing[0],
      failing,
      waiting: limitPerReasonCode([...missing, ...unmatched, ...evaluated.filter((it) => it.preexistingSinceMs === Infinity)]),
      preexisting: limitPerReasonCode(evaluated.filter((it) => it.preexistingSinceMs !== Infinity)),
      okMs: Math.max(presentOkMs, getAllOkSinceMs(missing), memory.countedMs),
      change: memory.isChangedEverywhere || targetsWithRemovals.has(scope.target) ? "own" : getChangeOrigin(evaluated, scope),
      allScopes,
    };
    return { scope, timer, tally };
  });
}

/** Evaluates each BundleDeployment in its scope. `movedMs`: when a cluster last came from another target, or went to one. */
function evaluateByScope(
  scopes: readonly TimedScope[],
  { view, memory, matchTarget }: Omit<TargetPartition, "targets">,
  cache?: EvaluationCache,
) {
  const byScope = scopes.map(({ scope, timer }) => ({
    scope,
    timer,
    evaluated: [] as EvaluatedDeployment[],
    movedMs: -Infinity,
  }));
  const byTarget = new Map(byScope.map((it) => [it.scope.target, it]));
  const unmatched: ClusterEvaluation[] = [];
  let index = -1;
  for (const deployment of view.bundleDeployments.values()) {
    index += 1;
    const assignment = memory.deployments.get(deployment.uid);
    if (assignment === undefined) continue;
    const match = matchTarget(deployment);
    if (match === null) {
      const about = { bundle: deployment.bundleName, cluster: deployment.clusterName, sinceMs: assignment.health.codeMs };
      unmatched.push(evaluateAbsent(about, { on: "excused", message: "" }));
      continue;
    }
    const group = byTarget.get(match.target);
    if (group !== undefined) {
      const subject = { deployment, assignment, scope: group.scope };
      group.evaluated.push(cache?.evaluate(index, subject, group.timer) ?? evaluateDeployment(subject, group.timer));
    }
    const hasClusterMoved = match.movedMs !== -Infinity;
    if (!hasClusterMoved) continue;
    for (const it of [group, byTarget.get(match.from)]) if (it !== undefined) it.movedMs = Math.max(it.movedMs, match.movedMs);
  }
  return { byScope, unmatched };
}

function limitPerReasonCode(evaluated: readonly ClusterEvaluation[]): readonly ClusterEvaluation[] {
  const counts = new Map<ReasonCode, number>();
  return evaluated.filter(({ reason }) => {
    if (reason === null) return false;
    const count = (counts.get(reason.code) ?? 0) + 1;
    counts.set(reason.code, count);
    return count <= limits.reasonsMax;
  });
}

/** Pods that are not ready for this long are not just starting, if the same Pods have failed on another cluster. */
const notStartingMs = 30_000;

/**
 * The value of `ClusterTally.failing`. Once one cluster has failed, every cluster that shows an error counts, even within its
 * grace. The reason is that a webhook's message cannot be corrected a second later.
 */
export function selectFailing(
  evaluated: readonly EvaluatedDeployment[],
  { scope, timer }: TimedScope,
): readonly EvaluatedDeployment[] {
  const failed = evaluated.filter((it) => it.verdict.status === "failed");
  if (failed.length === 0) return [];
  const isUnready = (it: EvaluatedDeployment) => it.assignment.health.code === "NotReady";
  const unready = new Set(failed.filter(isUnready).map((it) => it.deployment.bundleName));
  const longMs = Math.min(notStartingMs, scope.timing.notReadyDeadlineMs / 2);
  const hasSameFailure = (it: EvaluatedDeployment) =>
    isUnready(it) && unready.has(it.deployment.bundleName) && timer.hasPassed(it.assignment.health.brokenMs + longMs);
  // A pre-existing failure does not shorten the grace of the commit's own changes.
  const isPreexisting = (it: EvaluatedDeployment) =>
    it.preexistingSinceMs !== Infinity && it.changedBy !== scope.memory.key?.commit;
  const isOnlyPreexisting = failed.every(isPreexisting);
  const similar = evaluated
    .filter((it) => it.verdict.status === "updating" && it.verdict.isTolerated !== true)
    .filter((it) => !isOnlyPreexisting || isPreexisting(it))
    .filter((it) => it.verdict.showsError || hasSameFailure(it));
  return [...failed, ...similar].sort(
    (one, other) =>
      compareText(one.cluster, other.cluster) || compareText(one.deployment.bundleName, other.deployment.bundleName),
  );
}

function compareText(one: string, other: string): number {
  return one < other ? -1 : one > other ? 1 : 0;
}
