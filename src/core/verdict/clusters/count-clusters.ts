import { getClusterKey } from "../../fleet/record-key.ts";
import { limits } from "../../limits.ts";
import { type ClusterEvaluation, type EvaluatedDeployment, hasCommitLabel } from "./evaluate-deployment.ts";
import type { ClusterCounts, Reason } from "../rollout.ts";
import { collectReasons } from "../reasons/waits.ts";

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
export function listClusterVerdicts(
  evaluated: readonly ClusterEvaluation[],
  failing: ReadonlySet<ClusterEvaluation>,
): readonly ClusterVerdict[] {
  const { clusters, getStatus } = findWorstByCluster(evaluated, failing);
  const byCluster = Map.groupBy(evaluated, (it) => it.clusterId);
  return [...clusters].map(([id, it]) => {
    const own = byCluster.get(id) ?? [];
    const { deployment } = own.find((one): one is EvaluatedDeployment => "deployment" in one) ?? {};
    return {
      name: it.cluster,
      key: deployment ? getClusterKey(deployment) : "",
      status: getStatus(it),
      reasons: collectReasons(own),
    };
  });
}

function findWorstByCluster(evaluated: readonly ClusterEvaluation[], failing: ReadonlySet<ClusterEvaluation>) {
  const getStatus = (it: ClusterEvaluation): Status => {
    if (failing.size > 0 && failing.has(it)) return "failed";
    return hasCommitLabel(it) ? it.verdict.status : "updating";
  };
  const clusters = new Map<string, ClusterEvaluation>();
  for (const it of evaluated) {
    const worst = clusters.get(it.clusterId);
    if (worst === undefined || severity[getStatus(it)] > severity[getStatus(worst)]) clusters.set(it.clusterId, it);
  }
  // The id "" names no cluster, so it is not counted.
  clusters.delete("");
  return { clusters, getStatus };
}

export function countClusters(evaluated: readonly ClusterEvaluation[], failing: ReadonlySet<ClusterEvaluation>): ClusterCounts {
  const { clusters, getStatus } = findWorstByCluster(evaluated, failing);
  const names: Record<Status, string[]> = { ready: [], updating: [], paused: [], offline: [], failed: [] };
  for (const it of clusters.values()) names[getStatus(it)].push(it.cluster);
  const listNames = (status: Status) => names[status].sort().slice(0, limits.listedClustersMax);
  return {
    total: clusters.size,
    ready: names.ready.length,
    failed: names.failed.length,
    offline: names.offline.length,
    paused: names.paused.length,
    updating: names.updating.length,
    offlineNames: listNames("offline"),
    pausedNames: listNames("paused"),
    failedNames: listNames("failed"),
    updatingNames: listNames("updating"),
  };
}
