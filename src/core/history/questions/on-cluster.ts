import { type Version, isSameVersion, listedVersions } from "../../fleet/version.ts";
import { listNames } from "../../message/sentences/names.ts";
import type { PlacedCluster, RolloutHistory, RunningCommit } from "../rollout-history.ts";
import { type App, type OnCluster, type Stage, gitRepoOf, hasEnded, inTroubleOrder, withSilence, withStages } from "./apps.ts";
import { type Present, presentCounts } from "./present.ts";
import { versionText } from "../recognised.ts";
import { silentText } from "./silent-clusters.ts";

export interface ClusterContents {
  /** The apps, each with only the stages that the cluster has. */
  readonly apps: readonly App[];
  /** The number of stages whose history does not list all their clusters. The cluster may have them too. */
  readonly unlistedCount: number;
}

/** What runs on a cluster. `asked` is its display name, or Fleet's NAME or NAMESPACE/NAME, in any letter case. */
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
    const counted = presentCounts({ namespace, clusters: [cluster] }, { fleet: counts.get(gitRepoOf(history)), isWhole: false });
    // Fleet does not say which bundle keeps a cluster from being ready.
    const present = history.whole !== undefined && counted?.ready === 0 ? undefined : counted;
    const { state: ofStage } = stage.inFleet ?? stage;
    const isReady = present === undefined ? ofStage === "deployed" : present.ready === 1;
    const isAsStage = current.state !== "deployed" || ofStage === "behind";
    const state = isAsStage ? ofStage : cluster.isBehind ? "waiting" : isReady ? "deployed" : "unready";
    const silent = stage.silent?.filter((it) => it.name === cluster.name);
    return [
      withSilence({ ...stage, state, present, silent, onCluster: { ...onCluster(history, cluster), name: cluster.name } }, 1),
    ];
  };
  const apps = all.flatMap((app) => withStages(app, app.stages.flatMap(stageOn)));
  return { apps: inTroubleOrder(apps), unlistedCount };
}

function onCluster({ current, running }: RolloutHistory, { name, isBehind }: PlacedCluster): Omit<OnCluster, "name"> {
  if (current.state === "deployed")
    return isBehind
      ? { runs: undefined, remark: `${name} was excluded and may be running an older commit` }
      : { runs: running, remark: "" };
  if (current.state === "deploying" || current.state === "waiting")
    return { runs: running, remark: `${name} may already have the new commit` };
  return isBehind
    ? { runs: running, remark: "" }
    : { runs: current, remark: `${name} was healthy on this commit when the stage failed` };
}

/** In the answer about one cluster, a commit has only that cluster's versions. */
export function withOwnVersions<Commit extends RunningCommit>(commit: Commit, { onCluster: cluster }: Stage): Commit {
  const own = cluster && commit.groups?.find((it) => it.clusters?.includes(cluster.name) !== false);
  if (own === undefined) return commit;
  const isOwn = (it: Version) => it.kind === "pin" || it.isSetInValues === true;
  return { ...commit, versions: listedVersions([...(commit.versions ?? []).filter(isOwn), ...own.versions]), groups: undefined };
}

/** Groups the clusters of a stage by their versions; empty if all clusters have the same versions. */
export function versionGroupsOf({ groups = [] }: Pick<RunningCommit, "groups">, { clusters = [] }: RolloutHistory) {
  const named = new Set(groups.flatMap((it) => it.clusters ?? []));
  return groups.map((it) => ({
    ...it,
    clusters: it.clusters ?? clusters.map(({ name }) => name).filter((name) => !named.has(name)),
  }));
}

/** One line on the clusters that differ from the rest of a stage, and on bundles that have no row; "" if there are none. */
export function remarkOn({ onCluster: own, history, silent }: Stage): string {
  const { current, running, clusters = [], bundleCount, bundles } = history;
  const names = current.state === "deployed" ? clusters.filter((it) => it.isBehind).map((it) => it.name) : [];
  const groups = versionGroupsOf(running ?? {}, history).map(({ versions, clusters: some }, _, all) => {
    const differing = versions.filter(
      (version) => !all.every((it) => it.versions.some((other) => isSameVersion(version, other))),
    );
    return `${differing.map(versionText).join(", ") || "no other known version"} on ${listNames(some, some.length)}`;
  });
  const ofClusters =
    own === undefined ? [...groups, names.length === 0 ? "" : `excluded: ${listNames(names, names.length)}`] : [own.remark];
  const unlisted =
    bundleCount !== undefined && bundles === undefined ? `too many bundles to list (${bundleCount}): split the GitRepo` : "";
  return [silentText(silent), ...ofClusters, unlisted].filter(Boolean).join("; ");
}

/** The names of the clusters that have a stage, sorted. */
export function clusterNamesOf(apps: readonly App[]): readonly string[] {
  const names = new Set<string>();
  for (const { history } of apps.flatMap((it) => it.stages))
    if (!hasEnded(history)) for (const { name } of history.clusters ?? []) names.add(name);
  return [...names].sort();
}
