import type { Clock } from "../../clock/clock.ts";
import { traitsOf } from "../../core/destination/traits.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { explanationByCluster } from "../explain/explanation-by-cluster.ts";
import { rulesInForce } from "../explain/rules-in-force.ts";
import { verdictsOf, worstOf } from "../explain/verdicts.ts";
import { LiveCluster } from "../live-cluster.ts";
import type { ClustersAnswer } from "./views.ts";
import { withLiveNames } from "../render/live-apps.ts";
import { knownPolicy } from "../../core/notification/resolving/repository-policy.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { type Snapshot, liveStaging } from "../live-rollout.ts";
import { withStageTargets } from "../../core/state/staging.ts";
import { capitalised } from "../../core/text/letter-case.ts";
import { silenceLine, silentClustersIn } from "../explain/silent-clusters.ts";

export interface JudgeOptions {
  readonly client: KubernetesClient;
  readonly clock: Clock;
  readonly checkinIntervalMs: number;
  readonly signal: AbortSignal;
}

/** The verdict of `explain` on a stage, cluster by cluster. Throws KubernetesError or MissingGitRepoError. */
export async function judgeStage(
  history: RolloutHistory,
  { client, clock, checkinIntervalMs, signal }: JudgeOptions,
): Promise<ClustersAnswer> {
  const { namespace, gitRepo: name, target } = history;
  const cluster = await LiveCluster.look(client, { checkinIntervalMs, signal, only: { namespace, name } });
  const now = clock.now();
  const seen = cluster.gitRepo({ namespace, name }, now);
  const { rules, remarks, stageSources } = await rulesInForce(client, { namespace, name, grants: [] }, signal);
  // The GitRepo's siblings are not read, so only its history shows that they bear out the stage in its name.
  const naming = { policy: knownPolicy([]), stageSources: history.app?.stage === undefined ? stageSources : undefined };
  const live = withLiveNames(seen, cluster, naming);
  // Another Notification may divide the clusters in another way.
  const snapshot = { cluster, live, now, stageSources };
  const own = rules
    .filter((it) => traitsOf(it.config.type).keepsRollouts === true)
    .flatMap((it) => withStagesOfClusters(it, snapshot))
    .filter((it) => it.target === target);
  if (own.length === 0 && target !== "")
    return {
      problem: ["Cannot show clusters: no readable Notification defines this target.", ...remarks].join(" "),
    };
  const verdict = worstOf(verdictsOf(own, snapshot));
  const bundles = [history.bundle, ...(history.bundles ?? []).map((it) => it.bundle)];
  const appNames = new Map(bundles.map((it) => [it?.name, it?.app?.name ?? it?.shortName]));
  const explained = explanationByCluster(verdict, { now, isRemembered: live.isRemembered }, (it) => appNames.get(it));
  const silent = silentClustersIn(live.view, now).filter(({ name: own }) => explained.clusters.some((it) => it.name === own));
  return {
    ...explained,
    notes: [...explained.notes, ...(silent.length > 0 ? [capitalised(silenceLine(silent))] : []), ...remarks],
  };
}

/** A history of the unnamed target is kept for each stage that its clusters give. */
function withStagesOfClusters(rule: Rule, snapshot: Snapshot): readonly Rule[] {
  const staging = rule.target === "" ? liveStaging(rule, snapshot) : undefined;
  if (staging === undefined || staging.clusterStages.length === 0) return [rule];
  const targets = withStageTargets(rule.targets, staging.clusterStages);
  return [
    ...staging.clusterStages.map((target) => ({ ...rule, target, targets })),
    staging.hasOthers ? { ...rule, targets } : rule,
  ];
}
