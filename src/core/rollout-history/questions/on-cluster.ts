import { listNames } from "../../message/names.ts";
import type { PlacedCluster, RolloutHistory } from "../rollout-history.ts";
import { type App, type OnCluster, type Stage, gitRepoOf, hasEnded, inTroubleOrder, worstOf } from "./apps.ts";
import { type Present, presentCounts } from "./present.ts";

export interface ClusterContents {
  /** The apps, each with only the stages that the cluster has. */
  readonly apps: readonly App[];
  /** The number of stages whose history does not list all their clusters. The cluster may have them too. */
  readonly unlistedCount: number;
}

/** What runs on a cluster. `asked` is its name for people, or Fleet's NAME or NAMESPACE/NAME, in any letter case. */
export function contentsOf(all: readonly App[], asked: string, { counts }: Pick<Present, "counts">): ClusterContents {
  const wanted = asked.toLowerCase();
  let unlistedCount = 0;
  const stageOn = (stage: Stage): Stage[] => {
    const { history } = stage;
    const { namespace, clusters, current } = history;
    if (hasEnded(history)) return [];
    const cluster = clusters?.find(
      ({ name, key = `${namespace}/${name}` }) => name.toLowerCase() === wanted || `/${key}`.endsWith(`/${wanted}`),
    );
    if (cluster === undefined) {
      unlistedCount += Number(clusters === undefined || clusters.length < current.clusters.total);
      return [];
    }
    const present = presentCounts({ namespace, clusters: [cluster] }, { fleet: counts.get(gitRepoOf(history)), isWhole: false });
    const isReady = present === undefined ? stage.state === "deployed" : present.ready === 1;
    const isAsStage = current.state !== "deployed" || stage.state === "behind";
    const state = isAsStage ? stage.state : cluster.isBehind ? "waiting" : isReady ? "deployed" : "unready";
    return [{ ...stage, state, present, onCluster: onCluster(history, cluster) }];
  };
  const apps = all.flatMap((app) => {
    const stages = app.stages.flatMap(stageOn);
    return stages.length === 0 ? [] : [{ ...app, stages, state: worstOf(stages.map((it) => it.state)) }];
  });
  return { apps: inTroubleOrder(apps), unlistedCount };
}

function onCluster({ current, running }: RolloutHistory, { name, isBehind }: PlacedCluster): OnCluster {
  if (current.state === "deployed")
    return isBehind
      ? { runs: undefined, remark: `${name} was left out, and may run an older commit` }
      : { runs: running, remark: "" };
  if (current.state === "deploying" || current.state === "waiting")
    return { runs: running, remark: `${name} may have the new commit already` };
  return isBehind ? { runs: running, remark: "" } : { runs: current, remark: `${name} ran it well when the stage failed` };
}

/** One line on the clusters that differ from the rest of a stage; "" if none does. */
export function remarkOn({ onCluster: own, history: { current, clusters = [] } }: Stage): string {
  const names = current.state === "deployed" ? clusters.filter((it) => it.isBehind).map((it) => it.name) : [];
  return own?.remark ?? (names.length === 0 ? "" : `left out: ${listNames(names, names.length)}`);
}

/** The names of the clusters that have a stage, sorted. */
export function clusterNamesOf(apps: readonly App[]): readonly string[] {
  const names = new Set<string>();
  for (const { history } of apps.flatMap((it) => it.stages))
    if (!hasEnded(history)) for (const { name } of history.clusters ?? []) names.add(name);
  return [...names].sort();
}
