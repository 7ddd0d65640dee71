import type { WakeTimer } from "../wake-timer.ts";
import { countClusters } from "../clusters/count-clusters.ts";
import { findClusterFailure } from "../failures/find-failure.ts";
import { type EvaluatedDeployment, hasCommitLabel } from "../clusters/evaluate-deployment.ts";
import { computePhase } from "../phase.ts";
import type { Rollout } from "../rollout.ts";
import type { Failure } from "../failures/failure.ts";
import type { Scope } from "../scope.ts";
import { selectFailing } from "../clusters/summarize-clusters.ts";
import { getChangeOrigin } from "../clusters/change-origin.ts";

interface BundleVerdicts {
  /** The bundle's BundleDeployments on the target. */
  readonly own: readonly EvaluatedDeployment[];
  /** The verdict on the bundle alone, if there is one. */
  readonly alone: Rollout | undefined;
}

/**
 * The value of `TargetBundle.failed`. A rollout's failure counts only the clusters that have its commit's label, and waits for the
 * commit's own changes. An app that is down must not wait for either.
 */
export function findBundleFailure(
  { own, alone }: BundleVerdicts,
  { scope, timer, rollout }: { readonly scope: Scope; readonly timer: WakeTimer; readonly rollout: Rollout },
): Rollout | undefined {
  if (alone?.failure && !isGitRepoFailure(alone.failure)) return alone;
  // Without the label, the reason of an overdue cluster only states that the label is missing.
  const failing = selectFailing(
    own.filter((it) => hasCommitLabel(it) || !it.verdict.isOverdue),
    { scope, timer },
  );
  const failure =
    failing.length === 0 ? null : findClusterFailure(scope, { failing, evaluated: own, change: getChangeOrigin(own, scope) });
  if (failure === null) return undefined;
  return {
    ...rollout,
    phase: computePhase({ hasFailed: true, isDeployed: false }),
    confirming: false,
    waitingFor: [],
    failure,
    clusters: countClusters(own, new Set(failing)),
  };
}

/** True if Fleet cannot apply the commit at all. No bundle is known to be the cause then. */
export function isGitRepoFailure({ kind, isStall }: Failure): boolean {
  return kind === "job" || kind === "accepted" || isStall === true;
}
