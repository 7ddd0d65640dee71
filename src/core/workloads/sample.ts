import type { Inventory } from "../fleet/inventory.ts";
import type { GitRepoView } from "../fleet/git-repo-view.ts";
import type { WakeTimer } from "../verdict/wake-timer.ts";
import type { EvaluatedDeployment } from "../verdict/clusters/evaluate-deployment.ts";
import { getRancherId } from "./access.ts";
import { type WorkloadQuery, type WorkloadRead, type WorkloadReads, triedClustersMax } from "./workload-reads.ts";

/** The inputs for sampling the workloads of one target of a GitRepo. */
export interface SamplingContext {
  readonly reads: WorkloadReads;
  readonly view: GitRepoView;
  readonly inventory: Pick<Inventory, "clusters">;
  /** Distinguishes the GitRepo's targets. A target never shows what was read on a cluster of another target. */
  readonly targetKey: string;
  readonly timer: WakeTimer;
}

interface SampleRequest extends Pick<WorkloadRead, "purpose" | "key"> {
  /** The clusters that could be read, the best first. The list is built only when a read is due. */
  readonly candidates: () => readonly EvaluatedDeployment[];
  /** False while it is too early to read that cluster. */
  readonly canRead: (candidate: EvaluatedDeployment) => boolean;
}

/** The last result from one of several clusters that run the same content. Requests a new read if one is due. */
export function sampleWorkload(
  { purpose, key: ownKey, candidates, canRead }: SampleRequest,
  context: SamplingContext,
): WorkloadQuery["found"] {
  const { reads, view, inventory, targetKey, timer } = context;
  if (reads.access.covers === undefined) return undefined;
  const [gitRepoUid, key] = [view.gitRepo.uid, `${targetKey} ${purpose} ${ownKey}`];
  const query = reads.getOrCreateQuery(gitRepoUid, key, timer.now);
  if (!timer.hasPassed(query.dueMs)) return query.found;
  const allowed = candidates().filter((it) => isInAllowedWorkspace(it, context));
  const all = filterCoveredOrAll(allowed, context).filter(canRead);
  // The cluster of the last result is read again, or each read would change the text.
  const same = query.misses === 0 ? all.find((it) => it.deployment.uid === query.found?.deployment.uid) : undefined;
  // Each read that finds nothing moves on to the next of the first few clusters.
  const { deployment } = same ?? all[query.misses % Math.min(all.length, triedClustersMax)] ?? {};
  const cluster = deployment && view.getCluster(deployment);
  if (cluster)
    reads.request(query, {
      purpose,
      gitRepoUid,
      key,
      deployment,
      cluster,
      rancherId: getRancherId(cluster, inventory.clusters()),
    });
  return query.found;
}

export function isInAllowedWorkspace({ deployment }: EvaluatedDeployment, { reads }: SamplingContext): boolean {
  return reads.access.workspaces.includes(deployment.clusterNamespace);
}

/** The clusters that the credentials cover. If they cover none, all are returned, so that a failed read shows the problem. */
function filterCoveredOrAll(
  all: readonly EvaluatedDeployment[],
  { reads, view }: SamplingContext,
): readonly EvaluatedDeployment[] {
  const covered = all.filter(({ deployment }) => {
    const cluster = view.getCluster(deployment);
    return cluster !== null && reads.access.covers?.(cluster);
  });
  return covered.length > 0 ? covered : all;
}

export function compareByCluster(one: EvaluatedDeployment, other: EvaluatedDeployment): number {
  return one.cluster < other.cluster ? -1 : 1;
}
