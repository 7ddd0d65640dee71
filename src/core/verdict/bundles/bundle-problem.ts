import { getClusterKey } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import type { WakeTimer } from "../wake-timer.ts";
import type { Assignment } from "../tracking/assignment.ts";
import { type EvaluatedDeployment, hasCommitLabel } from "../clusters/evaluate-deployment.ts";
import { isMissingDependency } from "../reasons/reason-codes.ts";
import type { BundleProblem, PodProblem, TargetBundle } from "../rollout.ts";

// This file finds early signs that a bundle will not run. A team often corrects a bad change before its deadline, and these signs
// keep such a change from counting as a success.

/** Most Pods start within this time. Fleet shows no other difference between a slow start and a wrong image tag. */
export const slowStartMs = 120_000;
/** The cause of a wait counts once it has lasted this long. A rollout from cluster to cluster has many shorter waits. */
export const waitCauseMinMs = 60_000;

/** A missing dependency is a problem only after this time. One commit can bring both bundles, and the agent checks every 15 s. */
export const missingDependencyMs = 30_000;

/**
 * The value of `TargetBundle.problem`. `bundle` is the Bundle's assignment, and `own` are its BundleDeployments on the target.
 * Pauses, schedules, offline clusters and drift are not problems.
 */
export function findBundleProblem(
  bundle: Assignment | undefined,
  own: readonly EvaluatedDeployment[],
  timer: WakeTimer,
): BundleProblem | undefined {
  const unhealthy = own.filter((it) => it.verdict.status !== "ready" && hasCommitLabel(it) && showsProblem(it, timer));
  const first = unhealthy.find((it) => it.preexistingSinceMs === Infinity) ?? unhealthy[0];
  if (first !== undefined)
    return { cluster: getClusterKey(first.deployment), isPreexisting: first.preexistingSinceMs !== Infinity };
  const hasError = bundle?.health.code === "BundleError" && timer.hasPassed(bundle.health.errorMs + limits.errorGraceMinMs);
  return hasError ? { cluster: "", isPreexisting: false } : undefined;
}

function showsProblem({ verdict, deployment, assignment: { health } }: EvaluatedDeployment, timer: WakeTimer): boolean {
  if (verdict.status === "offline" || health.code === "Modified") return false;
  if (verdict.showsError || verdict.status === "failed") return true;
  if (isMissingDependency(health)) return timer.hasPassed(health.codeMs + missingDependencyMs);
  // `AwaitingAgent` counts too, because an agent's report does not change if one wrong image tag follows another.
  const isUnready = health.code === "NotReady" || health.code === "AwaitingAgent";
  const isApplied = deployment.appliedDeploymentId === deployment.deploymentId;
  // The earlier rounds of a crash loop (`unhealthyMs`) count towards `slowStartMs`.
  return isUnready && isApplied && timer.hasPassed(health.codeMs + slowStartMs - health.unhealthyMs);
}

/** The problem of Pods that ran, and now keep crashing. */
export function getCrashLoop({ problem }: TargetBundle): PodProblem | undefined {
  return problem?.pods?.isCrashLoop === true ? problem.pods : undefined;
}

export function isFailedOrCrashing(bundle: TargetBundle): boolean {
  return bundle.failed !== undefined || getCrashLoop(bundle) !== undefined;
}
