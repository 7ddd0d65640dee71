import { limits } from "../limits.ts";
import { type Judged, isLabelled } from "./judged.ts";
import type { ClusterCounts } from "./rollout.ts";

type Status = keyof typeof severity;
/** A cluster has the status of its worst bundle. */
const severity = { ready: 0, updating: 1, paused: 2, offline: 3, failed: 4 } as const;

export function countClusters(judged: readonly Judged[], failing: ReadonlySet<Judged>): ClusterCounts {
  const statusOf = (it: Judged): Status => (failing.has(it) ? "failed" : isLabelled(it) ? it.verdict.status : "updating");
  const clusters = new Map<string, Judged>();
  for (const it of judged) {
    const known = clusters.get(it.clusterId);
    if (known === undefined || severity[statusOf(it)] > severity[statusOf(known)]) clusters.set(it.clusterId, it);
  }
  clusters.delete("");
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
