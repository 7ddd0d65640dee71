import { type Version, isSameVersion, normalizeVersions } from "../../fleet/version.ts";
import { formatNameList } from "../../message/sentences/names.ts";
import type { HistoryCluster, RolloutHistory, RunningCommit } from "../rollout-history.ts";
import {
  type HistoryApp,
  type StageOnCluster,
  type StageState,
  type HistoryStage,
  getSourceKey,
  hasHistoryEnded,
  sortAppsBySeverity,
  applyOfflineClusters,
  restrictToStages,
} from "./apps.ts";
import { type LiveStatus, countLiveClusters } from "./live-status.ts";
import { formatVersion } from "../display-texts.ts";
import { formatOfflineClusters } from "./offline-clusters.ts";

export interface ClusterContents {
  /** The apps, each with only the stages that the cluster has. */
  readonly apps: readonly HistoryApp[];
  /** The number of stages whose history does not list all their clusters. The cluster may have them too. */
  readonly unlistedCount: number;
}

/** What runs on a cluster. `query` is its display name, or Fleet's NAME or NAMESPACE/NAME, ignoring case. */
export function getClusterContents(
  all: readonly HistoryApp[],
  query: string,
  { counts }: Pick<LiveStatus, "counts">,
): ClusterContents {
  const wanted = query.toLowerCase();
  let unlistedCount = 0;
  const restrictToCluster = (stage: HistoryStage): HistoryStage[] => {
    const { history } = stage;
    const { namespace, clusters, current } = history;
    if (hasHistoryEnded(history)) return [];
    const cluster = clusters?.find(
      ({ name, key = `${namespace}/${name}` }) => name.toLowerCase() === wanted || `/${key}`.endsWith(`/${wanted}`),
    );
    if (cluster === undefined) {
      unlistedCount += Number(clusters === undefined || clusters.length < current.clusters.total);
      return [];
    }
    const counted = countLiveClusters(
      { namespace, clusters: [cluster] },
      { fleet: counts.get(getSourceKey(history)), hasAllClusters: false },
    );
    // Fleet does not report which bundle keeps a cluster from being ready, so that count is unknown for one bundle of several.
    const present = history.parent !== undefined && counted?.ready === 0 ? undefined : counted;
    const state = getStateOnCluster(stage, cluster, present);
    const offlineClusters = stage.offlineClusters?.filter((it) => it.name === cluster.name);
    return [
      applyOfflineClusters(
        { ...stage, state, present, offlineClusters, onCluster: { ...describeOnCluster(history, cluster), name: cluster.name } },
        1,
      ),
    ];
  };
  const apps = all.flatMap((app) => restrictToStages(app, app.stages.flatMap(restrictToCluster)));
  return { apps: sortAppsBySeverity(apps), unlistedCount };
}

/** A stage's state on one of its clusters. `present` is Fleet's live count of that cluster alone, if it is known. */
function getStateOnCluster(stage: HistoryStage, cluster: HistoryCluster, present: HistoryStage["present"]): StageState {
  // `inFleet` is the state before offline clusters were considered. The caller does that again for this cluster alone.
  const { state: stageState } = stage.inFleet ?? stage;
  // A rollout, a failure, or a problem that Fleet does not locate ("behind") applies to every cluster.
  if (stage.history.current.state !== "deployed" || stageState === "behind") return stageState;
  // The stage was deployed without this cluster, as when it was offline.
  if (cluster.isBehind) return "waiting";
  const isReady = present === undefined ? stageState === "deployed" : present.ready === 1;
  return isReady ? "deployed" : "unready";
}

function describeOnCluster(
  { current, running }: RolloutHistory,
  { name, isBehind }: HistoryCluster,
): Omit<StageOnCluster, "name"> {
  if (current.state === "deployed")
    return isBehind
      ? { runs: undefined, note: `${name} was excluded and may be running an older commit` }
      : { runs: running, note: "" };
  if (current.state === "deploying" || current.state === "waiting")
    return { runs: running, note: `${name} may already have the new commit` };
  return isBehind
    ? { runs: running, note: "" }
    : { runs: current, note: `${name} was healthy on this commit when the stage failed` };
}

/** In the result of a query for one cluster, a commit has only that cluster's versions. */
export function selectClusterVersions<Commit extends RunningCommit>(
  commit: Commit,
  { onCluster: cluster }: HistoryStage,
): Commit {
  // The last group names no clusters, and stands for all that are in no other group.
  const own = cluster && commit.groups?.find((it) => it.clusters === undefined || it.clusters.includes(cluster.name));
  if (own === undefined) return commit;
  const isCommonToAll = (it: Version) => it.kind === "pin" || it.isSetInValues === true;
  return {
    ...commit,
    versions: normalizeVersions([...(commit.versions ?? []).filter(isCommonToAll), ...own.versions]),
    groups: undefined,
  };
}

/** Groups the clusters of a stage by their versions; empty if all clusters have the same versions. */
export function groupClustersByVersion({ groups = [] }: Pick<RunningCommit, "groups">, { clusters = [] }: RolloutHistory) {
  const named = new Set(groups.flatMap((it) => it.clusters ?? []));
  return groups.map((it) => ({
    ...it,
    clusters: it.clusters ?? clusters.map(({ name }) => name).filter((name) => !named.has(name)),
  }));
}

/** One line on the clusters that differ from the rest of a stage, and on bundles that have no row; "" if there are none. */
export function formatStageNote({ onCluster, history, offlineClusters }: HistoryStage): string {
  const { current, running, clusters = [], bundleCount, bundles } = history;
  const names = current.state === "deployed" ? clusters.filter((it) => it.isBehind).map((it) => it.name) : [];
  const groups = groupClustersByVersion(running ?? {}, history).map(({ versions, clusters: some }, _, all) => {
    const differing = versions.filter(
      (version) => !all.every((it) => it.versions.some((other) => isSameVersion(version, other))),
    );
    return `${differing.map(formatVersion).join(", ") || "no other known version"} on ${formatNameList(some, some.length)}`;
  });
  const excluded = names.length === 0 ? "" : `excluded: ${formatNameList(names, names.length)}`;
  const clusterNotes = onCluster === undefined ? [...groups, excluded] : [onCluster.note];
  const unlisted =
    bundleCount !== undefined && bundles === undefined ? `too many bundles to list (${bundleCount}): split the GitRepo` : "";
  return [formatOfflineClusters(offlineClusters), ...clusterNotes, unlisted].filter(Boolean).join("; ");
}

/** The names of the clusters that have a stage, sorted. */
export function listAppClusterNames(apps: readonly HistoryApp[]): readonly string[] {
  const names = new Set<string>();
  for (const { history } of apps.flatMap((it) => it.stages))
    if (!hasHistoryEnded(history)) for (const { name } of history.clusters ?? []) names.add(name);
  return [...names].sort();
}
