import type { Alarm } from "../alarm.ts";
import { countClusters } from "../clusters/count-clusters.ts";
import { clusterFailure } from "../failures/find-failure.ts";
import { type JudgedDeployment, isLabelled } from "../clusters/judged.ts";
import { phaseOf } from "../phase.ts";
import type { Failure, Rollout } from "../rollout.ts";
import type { Scope } from "../scope.ts";
import { failingOf } from "../clusters/tally-clusters.ts";
import { changeByIds } from "../clusters/whose-change.ts";

interface BundleVerdicts {
  /** The bundle's BundleDeployments on the target. */
  readonly own: readonly JudgedDeployment[];
  /** The verdict on the bundle alone, if there is one. */
  readonly alone: Rollout | undefined;
}

/**
 * The value of `TargetBundle.failed`. A rollout's failure counts only the clusters that have its commit's label, and waits for the
 * commit's own changes. An app that is down must not wait for either.
 */
export function bundleFailure(
  { own, alone }: BundleVerdicts,
  { scope, alarm, rollout }: { readonly scope: Scope; readonly alarm: Alarm; readonly rollout: Rollout },
): Rollout | undefined {
  if (alone?.failure && !isOfGitRepo(alone.failure)) return alone;
  // Without the label, the reason of an overdue cluster says only that the label is missing.
  const failing = failingOf(
    own.filter((it) => isLabelled(it) || !it.verdict.isOverdue),
    { scope, alarm },
  );
  const failure = failing.length === 0 ? null : clusterFailure(scope, { failing, judged: own, change: changeByIds(own, scope) });
  if (failure === null) return undefined;
  return {
    ...rollout,
    phase: phaseOf({ hasFailed: true, isDeployed: false }),
    confirming: false,
    waitingFor: [],
    failure,
    clusters: countClusters(own, new Set(failing)),
  };
}

/** True if Fleet cannot apply the commit at all. No bundle is known to be at fault in that case. */
export function isOfGitRepo({ kind, isStall }: Failure): boolean {
  return kind === "job" || kind === "accepted" || isStall === true;
}
