import { clusterKeyOf } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import type { Alarm } from "../alarm.ts";
import type { Assignment } from "../tracking/assignment.ts";
import { type JudgedDeployment, isLabelled } from "../clusters/judged.ts";
import { isMissingDependency } from "../reasons/reason-codes.ts";
import type { BundleTrouble } from "../rollout.ts";

// A team often corrects a change before its deadline. These signs keep such a change from counting as a success.

/** Most Pods have started by then. Fleet shows no other difference between a slow start and a wrong tag. */
export const slowStartMs = 120_000;
/** A cause counts once it has lasted this long. A rollout that goes from cluster to cluster has many shorter ones. */
export const causeAgeMs = 60_000;

/** An agent looks for a bundle that another depends on every 15 s, and one commit can bring both. */
export const missingDependencyMs = 30_000;

/** `bundle` is the Bundle's own assignment. Pauses, schedules, offline clusters and drift are no trouble. */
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
  // An agent's report stays the same if one wrong tag follows another.
  const isUnready = health.code === "NotReady" || health.code === "AwaitingAgent";
  const isApplied = deployment.appliedDeploymentId === deployment.deploymentId;
  return isUnready && isApplied && alarm.passed(health.codeMs + slowStartMs - health.unhealthyMs);
}
