import type { Alarm } from "../alarm.ts";
import type { Assignment } from "./assignment.ts";
import { firstBroken } from "../ready-rule/clause.ts";
import type { RolloutMemory } from "./memory.ts";
import type { FormerCommit } from "../rollout.ts";
import type { Scope } from "../scope.ts";

/** The ending rollout's commit if Fleet has applied it; otherwise the previous value of `former`. */
export function formerOf(memory: RolloutMemory, { isConfirmed }: { isConfirmed: boolean }): RolloutMemory["former"] {
  const { key, job, firstAppliedMs, deployments, former, trackedMs } = memory;
  let sinceMs = -Infinity;
  for (const { labelledMs } of deployments.values()) sinceMs = Math.max(sinceMs, labelledMs);
  const isLabelled = Number.isFinite(sinceMs);
  if (key === null || job.outcome === "failed" || (firstAppliedMs === Infinity && !isLabelled)) return former;
  return { commit: key.commit, sinceMs: isLabelled ? sinceMs : trackedMs, ...(!isConfirmed && { isUnconfirmed: true }) };
}

/**
 * The commit that the clusters still run while Fleet shows a failed one. The clusters prove the running commit's outcome,
 * although its rollout was replaced.
 */
export function stillRunning({ view, memory, timing }: Scope, alarm: Alarm): FormerCommit | undefined {
  const { former, key, rule, removed, hasAllDeployments } = memory;
  if (former === null || former.commit === key?.commit || removed.bundles.size > 0 || !hasAllDeployments) return undefined;
  const { commit } = former;
  const okMsOf = (assignment: Assignment | undefined) => assignment?.health.okMs ?? Infinity;
  let { sinceMs } = former;
  for (const { uid, commit: label } of view.bundles.values())
    if (label === commit) sinceMs = Math.max(sinceMs, okMsOf(memory.bundles.get(uid)));
  for (const deployment of view.bundleDeployments.values()) {
    if (firstBroken(rule.cluster, { deployment, commit, reach: "reached" }) !== null) return undefined;
    sinceMs = Math.max(sinceMs, okMsOf(memory.deployments.get(deployment.uid)));
  }
  if (sinceMs === Infinity || view.bundleDeployments.size === 0) return undefined;
  return { commit, hasSettled: alarm.passed(sinceMs + timing.settleMs) };
}
