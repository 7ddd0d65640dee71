import { clusterKeyOf } from "../fleet/record-key.ts";
import { limits } from "../limits.ts";
import { type Judged, isLabelled } from "./judge-deployment.ts";
import type { ClusterCounts } from "./rollout.ts";

type Status = keyof typeof severity;
/** A cluster has the status of its worst bundle. */
const severity = { ready: 0, updating: 1, paused: 2, offline: 3, failed: 4 } as const;

/** `heldBack`: by `clusterKeyOf`, the names of the clusters that still wait for a BundleDeployment. */
export function countClusters(
  judged: readonly Judged[],
  failing: ReadonlySet<Judged>,
  heldBack: ReadonlyMap<string, string>,
): ClusterCounts {
  const clusters = new Map<string, { readonly name: string; readonly status: Status }>();
  for (const [key, name] of heldBack) clusters.set(key, { name, status: "updating" });
  for (const it of judged) {
    const key = clusterKeyOf(it.deployment);
    const status = isLabelled(it) ? (failing.has(it) ? "failed" : it.verdict.status) : "updating";
    const known = clusters.get(key);
    if (known === undefined || severity[status] > severity[known.status]) clusters.set(key, { name: it.cluster, status });
  }
  const names: Record<Status, string[]> = { ready: [], updating: [], paused: [], offline: [], failed: [] };
  for (const { name, status } of clusters.values()) names[status].push(name);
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
