import type { Clock } from "../../clock/clock.ts";
import { getDestinationTraits } from "../../core/destination/traits.ts";
import type { RolloutHistory } from "../../core/history/rollout-history.ts";
import type { KubernetesClient } from "../../kubernetes/client.ts";
import { explainByCluster } from "../explain/explanation-by-cluster.ts";
import { readActiveRules } from "../explain/active-rules.ts";
import { computeLiveVerdicts, selectWorstVerdict } from "../explain/verdicts.ts";
import { LiveCluster } from "../live-cluster.ts";
import type { ClustersResponse } from "./views.ts";
import { applyLiveAppNames } from "../render/live-apps.ts";
import { createCommandPolicy } from "../../core/notification/resolving/repository-policy.ts";
import type { Rule } from "../../core/notification/rule.ts";
import { type LiveSnapshot, getLiveStageResolver } from "../live-rollout.ts";
import { addStageTargets } from "../../core/state/stage-resolver.ts";
import { capitalize } from "../../core/text/letter-case.ts";
import { formatOfflineNote, findGitRepoOfflineClusters } from "../explain/offline-clusters.ts";

export interface EvaluateStageOptions {
  readonly client: KubernetesClient;
  readonly clock: Clock;
  readonly checkinIntervalMs: number;
  readonly signal: AbortSignal;
}

/** The verdict of `explain` on a stage, cluster by cluster. Throws KubernetesError or MissingGitRepoError. */
export async function evaluateStageClusters(
  history: RolloutHistory,
  { client, clock, checkinIntervalMs, signal }: EvaluateStageOptions,
): Promise<ClustersResponse> {
  const { namespace, gitRepo: name, target } = history;
  const cluster = await LiveCluster.load(client, { checkinIntervalMs, signal, only: { namespace, name } });
  const now = clock.now();
  const gitRepo = cluster.gitRepo({ namespace, name }, now);
  const { rules, notes: ruleNotes, stageSources } = await readActiveRules(client, { namespace, name, grants: [] }, signal);
  // A stage in a GitRepo's name must be confirmed by other GitRepos, which are not read here. The history has that result.
  const naming = { policy: createCommandPolicy([]), stageSources: history.app?.stage === undefined ? stageSources : undefined };
  const live = applyLiveAppNames(gitRepo, cluster, naming);
  const snapshot = { cluster, live, now, stageSources };
  // Only rules that write histories count, because another Notification may partition the clusters differently.
  const stageRules = rules
    .filter((it) => getDestinationTraits(it.config.type).keepsRollouts === true)
    .flatMap((it) => splitByClusterStage(it, snapshot))
    .filter((it) => it.target === target);
  if (stageRules.length === 0 && target !== "")
    return {
      problem: ["Cannot show clusters: no readable Notification defines this target.", ...ruleNotes].join(" "),
    };
  const verdict = selectWorstVerdict(computeLiveVerdicts(stageRules, snapshot));
  const bundles = [history.bundle, ...(history.bundles ?? []).map((it) => it.bundle)];
  const appNames = new Map(bundles.map((it) => [it?.name, it?.app?.name ?? it?.shortName]));
  const explained = explainByCluster(verdict, { now, hasStoredMemory: live.hasStoredMemory }, (it) => appNames.get(it));
  const offline = findGitRepoOfflineClusters(live.view, now).filter(({ name: clusterName }) =>
    explained.clusters.some((it) => it.name === clusterName),
  );
  return {
    ...explained,
    notes: [...explained.notes, ...(offline.length > 0 ? [capitalize(formatOfflineNote(offline))] : []), ...ruleNotes],
  };
}

/** The unnamed target has one history for each stage of its clusters. */
function splitByClusterStage(rule: Rule, snapshot: LiveSnapshot): readonly Rule[] {
  const resolver = rule.target === "" ? getLiveStageResolver(rule, snapshot) : undefined;
  if (resolver === undefined || resolver.clusterStages.length === 0) return [rule];
  const targets = addStageTargets(rule.targets, resolver.clusterStages);
  return [
    ...resolver.clusterStages.map((target) => ({ ...rule, target, targets })),
    resolver.hasOthers ? { ...rule, targets } : rule,
  ];
}
