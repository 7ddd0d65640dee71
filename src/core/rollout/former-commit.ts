import type { Alarm } from "./alarm.ts";
import { whyNotDeployed } from "./is-deployed-on-cluster.ts";
import type { RolloutMemory } from "./memory.ts";
import type { FormerCommit } from "./rollout.ts";
import type { Scope } from "./scope.ts";

/** The ending rollout's commit if it is healthy on every cluster; otherwise the previous value of `former`. */
export function formerOf({ key, deployments, former }: RolloutMemory): RolloutMemory["former"] {
  const healths = [...deployments.values()];
  if (key === null || healths.length === 0 || healths.some((it) => it.code !== null)) return former;
  return { commit: key.commit, sinceMs: Math.max(...healths.map((it) => it.okMs)) };
}

/**
 * The commit that the clusters still run while Fleet shows a failed one. The clusters prove its outcome, although its own rollout
 * was replaced.
 */
export function stillRunning({ view, memory, timing }: Scope, alarm: Alarm): FormerCommit | undefined {
  const { former, key, rule } = memory;
  if (former === null || former.commit === key?.commit) return undefined;
  const { commit, sinceMs } = former;
  for (const deployment of view.bundleDeployments.values())
    if (whyNotDeployed({ deployment, commit }, rule.cluster) !== null) return undefined;
  return { commit, hasSettled: alarm.passed(sinceMs + timing.settleMs) };
}
