import type { Clock } from "../../clock/clock.ts";
import { traitsOf } from "../../core/destination/traits.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { explanationByCluster } from "../explain/explanation-by-cluster.ts";
import { rulesInForce } from "../explain/rules-in-force.ts";
import { verdictsOf, worstOf } from "../explain/verdicts.ts";
import { LiveCluster } from "../live-cluster.ts";
import type { ClustersAnswer } from "./views.ts";

export interface JudgeOptions {
  readonly client: KubernetesClient;
  readonly clock: Clock;
  readonly checkinIntervalMs: number;
  readonly signal: AbortSignal;
}

/** The verdict of `explain` on a stage, cluster by cluster. Throws KubernetesError or MissingGitRepoError. */
export async function judgeStage(
  { namespace, gitRepo: name, target }: RolloutHistory,
  { client, clock, checkinIntervalMs, signal }: JudgeOptions,
): Promise<ClustersAnswer> {
  const cluster = await LiveCluster.look(client, { checkinIntervalMs, signal, only: { namespace, name } });
  const now = clock.now();
  const live = cluster.gitRepo({ namespace, name }, now);
  const { rules, remarks } = await rulesInForce(client, { namespace, name, grants: [] }, signal);
  // Another Notification may divide the clusters in another way.
  const own = rules.filter((it) => it.target === target && traitsOf(it.config.type).keepsRollouts === true);
  if (own.length === 0 && target !== "")
    return {
      problem: ["Not shown: no Notification that can be read says which clusters this target has.", ...remarks].join(" "),
    };
  const verdict = worstOf(verdictsOf(own, { cluster, live, now }));
  const explained = explanationByCluster(verdict, { now, isRemembered: live.isRemembered });
  return { ...explained, notes: [...explained.notes, ...remarks] };
}
