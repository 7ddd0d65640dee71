import { clusterKeyOf } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import type { Alarm } from "../alarm.ts";
import type { Assignment } from "../tracking/assignment.ts";
import { type JudgedDeployment, isLabelled } from "../clusters/judged.ts";
import { isMissingDependency } from "../reasons/reason-codes.ts";
import type { BundleTrouble, PodTrouble, TargetBundle } from "../rollout.ts";

// This file finds early signs that a bundle will not run. A team often corrects a bad change before its deadline, and these signs
// keep such a change from counting as a success.

/** Most Pods start within this time. Fleet shows no other difference between a slow start and a wrong image tag. */
export const slowStartMs = 120_000;
/** The cause of a wait counts once it has lasted this long. A rollout from cluster to cluster has many shorter waits. */
export const causeAgeMs = 60_000;

/** A missing dependency is trouble only after this time. One commit can bring both bundles, and the agent checks every 15 s. */
export const missingDependencyMs = 30_000;

/**
 * The value of `TargetBundle.trouble`. `bundle` is the Bundle's assignment, and `own` are its BundleDeployments on the target.
 * Pauses, schedules, offline clusters and drift are not trouble.
 */
export function troubleOf(
  bundle: Assignment | undefined,
  own: readonly JudgedDeployment[],
  alarm: Alarm,
): BundleTrouble | undefined {
  const troubled = own.filter((it) => it.verdict.status !== "ready" && isLabelled(it) && isTroubled(it, alarm));
  const first = troubled.find((it) => it.standingSinceMs === Infinity) ?? troubled[0];
  if (first !== undefined) return { cluster: clusterKeyOf(first.deployment), isStanding: first.standingSinceMs !== Infinity };
  const hasError = bundle?.health.code === "BundleError" && alarm.passed(bundle.health.errorMs + limits.errorGraceMinMs);
  return hasError ? { cluster: "", isStanding: false } : undefined;
}

function isTroubled({ verdict, deployment, assignment: { health } }: JudgedDeployment, alarm: Alarm): boolean {
  if (verdict.status === "offline" || health.code === "Modified") return false;
  if (verdict.showsError || verdict.status === "failed") return true;
  if (isMissingDependency(health)) return alarm.passed(health.codeMs + missingDependencyMs);
  // `AwaitingAgent` counts too, because an agent's report does not change if one wrong image tag follows another.
  const isUnready = health.code === "NotReady" || health.code === "AwaitingAgent";
  const isApplied = deployment.appliedDeploymentId === deployment.deploymentId;
  return isUnready && isApplied && alarm.passed(health.codeMs + slowStartMs - health.unhealthyMs);
}

/** The fault of Pods that ran, and now keep crashing. */
export function crashLoopOf({ trouble }: TargetBundle): PodTrouble | undefined {
  return trouble?.pods?.isCrashLoop === true ? trouble.pods : undefined;
}

export function failsOrCrashes(bundle: TargetBundle): boolean {
  return bundle.failed !== undefined || crashLoopOf(bundle) !== undefined;
}
