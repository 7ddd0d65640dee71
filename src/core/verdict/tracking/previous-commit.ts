import type { WakeTimer } from "../wake-timer.ts";
import type { Assignment } from "./assignment.ts";
import { findViolation } from "../ready-rule/clause.ts";
import type { RolloutMemory } from "./memory.ts";
import type { PreviousCommit } from "../rollout.ts";
import type { Scope } from "../scope.ts";

/** `memory.previous` for a new rollout: the commit that it replaces if Fleet has applied that, or else the old value. */
export function getLastAppliedCommit(
  memory: RolloutMemory,
  { isConfirmed }: { isConfirmed: boolean },
): RolloutMemory["previous"] {
  const { key, job, firstAppliedMs, deployments, previous, trackedMs } = memory;
  let sinceMs = -Infinity;
  for (const { labelledMs } of deployments.values()) sinceMs = Math.max(sinceMs, labelledMs);
  // The time is finite if there are BundleDeployments, and all of them have the commit's label.
  const isLabelled = Number.isFinite(sinceMs);
  const wasApplied = job.outcome !== "failed" && (firstAppliedMs !== Infinity || isLabelled);
  if (key === null || !wasApplied) return previous;
  return { commit: key.commit, sinceMs: isLabelled ? sinceMs : trackedMs, ...(!isConfirmed && { isUnconfirmed: true }) };
}

/**
 * The commit that all clusters still run while Fleet shows a failed one. For example, B replaces A before A has settled, and B's
 * Job fails. The clusters keep A, so A can still be reported as deployed.
 */
export function findStillRunningCommit({ view, memory, timing }: Scope, timer: WakeTimer): PreviousCommit | undefined {
  const { previous, key, rule, removed, hasAllDeployments } = memory;
  if (previous === null || previous.commit === key?.commit) return undefined;
  // The previous commit does not run as a whole if a bundle was removed, or a BundleDeployment is missing.
  if (removed.bundles.size > 0 || !hasAllDeployments) return undefined;
  const { commit } = previous;
  const getOkMs = (assignment: Assignment | undefined) => assignment?.health.okMs ?? Infinity;
  let { sinceMs } = previous;
  for (const { uid, commit: label } of view.bundles.values())
    if (label === commit) sinceMs = Math.max(sinceMs, getOkMs(memory.bundles.get(uid)));
  for (const deployment of view.bundleDeployments.values()) {
    if (findViolation(rule.cluster, { deployment, commit, reach: "reached" }) !== null) return undefined;
    sinceMs = Math.max(sinceMs, getOkMs(memory.deployments.get(deployment.uid)));
  }
  if (sinceMs === Infinity || view.bundleDeployments.size === 0) return undefined;
  return { commit, hasSettled: timer.hasPassed(sinceMs + timing.settleMs) };
}
