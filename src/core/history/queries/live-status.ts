import type { RolloutHistory } from "../rollout-history.ts";

/** Clusters, as Fleet counts them now. */
export interface LiveCounts {
  readonly ready: number;
  readonly total: number;
}

/** The current status of a GitRepo or HelmOp. */
export interface FleetCounts extends LiveCounts {
  /** By NAMESPACE/NAME of the cluster: whether all its resources are ready. */
  readonly isReadyOn: ReadonlyMap<string, boolean>;
  /** Fleet's commit; absent for a HelmOp. */
  readonly commit?: string | undefined;
  /** When a webhook notified Fleet of that commit. Absent if a poll found it. */
  readonly announcedMs?: number | undefined;
  /** The targets whose histories need not have that commit yet (`markSettlingTargets`). */
  readonly settlingTargets?: readonly string[] | undefined;
  /** Why Fleet cannot read the repository, and why it cannot apply its commit. Each is absent if there is no such error. */
  readonly pollError?: string | undefined;
  readonly applyError?: string | undefined;
  /** True if the GitRepo sets both `branch` and `revision`. A history does not mention that while it shows a failure. */
  readonly isRevisionIgnored?: boolean;
}

/** The live information that a reader fetches in addition to the histories. */
export interface LiveStatus {
  /** By NAMESPACE/GITREPO. GitRepos that the reader may not see are missing. */
  readonly counts: ReadonlyMap<string, FleetCounts>;
  /** The last check-in of each offline cluster, by NAMESPACE/NAME. Clusters that the reader may not see are missing. */
  readonly offlineClusters?: ReadonlyMap<string, number>;
  /** The processes that are not running. `lastSeenMs` is null if the Lease is gone. */
  readonly stoppedWriters: readonly { readonly lease: string; readonly lastSeenMs: number | null }[];
}

export const emptyLiveStatus: LiveStatus = { counts: new Map(), stoppedWriters: [] };

/** Fleet's count of a stage's clusters; undefined if the status does not provide it. */
export function countLiveClusters(
  { namespace, clusters }: Pick<RolloutHistory, "namespace" | "clusters">,
  { fleet, hasAllClusters }: { readonly fleet: FleetCounts | undefined; readonly hasAllClusters: boolean },
): LiveCounts | undefined {
  if (fleet === undefined || fleet.total === 0) return undefined;
  if (hasAllClusters) return { ready: fleet.ready, total: fleet.total };
  const states = (clusters ?? []).map((it) => fleet.isReadyOn.get(it.key ?? `${namespace}/${it.name}`));
  // A cluster can be unready although all its resources are ready, for example if Helm rejects the release. `isReadyOn` then
  // does not show which cluster it is.
  const showsAllUnready = [...fleet.isReadyOn.values()].filter((it) => !it).length >= fleet.total - fleet.ready;
  if (states.length > 0 && fleet.ready === 0) return { ready: 0, total: states.length };
  if (states.length === 0 || states.includes(undefined) || !showsAllUnready) return undefined;
  return { ready: states.filter(Boolean).length, total: states.length };
}
