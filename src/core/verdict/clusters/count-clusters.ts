import { clusterKeyOf } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import { type Judged, type JudgedDeployment, isLabelled } from "./judged.ts";
import type { ClusterCounts, Reason } from "../rollout.ts";
import { reasonsOf } from "../reasons/waits.ts";

type Status = keyof typeof severity;
/** A cluster has the status of its worst bundle. */
const severity = { ready: 0, updating: 1, paused: 2, offline: 3, failed: 4 } as const;

/** One cluster of a target, with all that it waits for. */
export interface ClusterVerdict {
  readonly name: string;
  /** NAMESPACE/NAME of Fleet's Cluster; "" while it has no BundleDeployment. */
  readonly key: string;
  readonly status: Status;
  readonly reasons: readonly Reason[];
}

/** The clusters that `countClusters` counts, without a limit. */
export function listClusters(judged: readonly Judged[], failing: ReadonlySet<Judged>): readonly ClusterVerdict[] {
  const { clusters, statusOf } = worstByCluster(judged, failing);
  const byCluster = Map.groupBy(judged, (it) => it.clusterId);
  return [...clusters].map(([id, it]) => {
    const own = byCluster.get(id) ?? [];
    const { deployment } = own.find((one): one is JudgedDeployment => "deployment" in one) ?? {};
    return { name: it.cluster, key: deployment ? clusterKeyOf(deployment) : "", status: statusOf(it), reasons: reasonsOf(own) };
  });
}

function worstByCluster(judged: readonly Judged[], failing: ReadonlySet<Judged>) {
  const statusOf = (it: Judged): Status =>
    failing.size > 0 && failing.has(it) ? "failed" : isLabelled(it) ? it.verdict.status : "updating";
  const clusters = new Map<string, Judged>();
  for (const it of judged) {
    const known = clusters.get(it.clusterId);
    if (known === undefined || severity[statusOf(it)] > severity[statusOf(known)]) clusters.set(it.clusterId, it);
  }
  clusters.delete("");
  return { clusters, statusOf };
}

export function countClusters(judged: readonly Judged[], failing: ReadonlySet<Judged>): ClusterCounts {
  const { clusters, statusOf } = worstByCluster(judged, failing);
  const names: Record<Status, string[]> = { ready: [], updating: [], paused: [], offline: [], failed: [] };
  for (const it of clusters.values()) names[statusOf(it)].push(it.cluster);
  const listed = (status: Status) => names[status].sort().slice(0, limits.listedClustersMax);
  return {
    total: clusters.size,
    ready: names.ready.length,
    failed: names.failed.length,
    offline: names.offline.length,
    paused: names.paused.length,
    updating: names.updating.length,
    offlineNames: listed("offline"),
    pausedNames: listed("paused"),
    failedNames: listed("failed"),
    updatingNames: listed("updating"),
  };
}
