import type { Alarm } from "./alarm.ts";
import { firstBroken } from "./clause.ts";
import type { RolloutMemory } from "./memory.ts";
import type { FormerCommit } from "./rollout.ts";
import type { Scope } from "./scope.ts";

/** The ending rollout's commit if it is healthy on every cluster; otherwise the previous value of `former`. */
export function formerOf({ key, deployments, former }: RolloutMemory): RolloutMemory["former"] {
  let sinceMs = -Infinity;
  for (const { health, labelledMs } of deployments.values()) sinceMs = Math.max(sinceMs, health.okMs, labelledMs);
  return key !== null && Number.isFinite(sinceMs) ? { commit: key.commit, sinceMs } : former;
}

/**
 * The commit that the clusters still run while Fleet shows a failed one. The clusters prove its outcome, although its own rollout
 * was replaced.
 */
export function stillRunning({ view, memory, timing }: Scope, alarm: Alarm): FormerCommit | undefined {
  const { former, key, rule } = memory;
  if (former === null || former.commit === key?.commit || memory.removed.bundles.size > 0) return undefined;
  const { commit, sinceMs } = former;
  for (const deployment of view.bundleDeployments.values())
    if (firstBroken(rule.cluster, { deployment, commit, reach: "reached" }) !== null) return undefined;
  return { commit, hasSettled: alarm.passed(sinceMs + timing.settleMs) };
}
