import { wantedId } from "./fleet-wanted-id.ts";
import type { RolloutStrategy } from "./fleet-content.ts";
import type { BundleDeploymentSpec, BundleDeploymentStatus, BundleState, ClusterState } from "./fleet-model.ts";

/**
 * - `move`: stage the new ID and let the agent apply it.
 * - `stage`: only stage the new ID.
 * - `keep`: the rollout has not reached this target.
 */
export type Move = "move" | "stage" | "keep";

/** One target as a pass found it; no `spec` if there was no BundleDeployment yet. */
export interface TargetView {
  readonly cluster: ClusterState;
  readonly spec: BundleDeploymentSpec | null;
  readonly status: BundleDeploymentStatus | null;
}

export interface Partition {
  readonly name: string;
  readonly maxUnavailable: number;
  readonly targets: readonly TargetView[];
}

/** The plan of one pass: the move for each cluster, by name, and the number of partitions that it must wait for. */
export interface RolloutPlan {
  readonly moves: ReadonlyMap<string, Move>;
  readonly unavailablePartitions: number;
}

/** The partitions of a bundle's targets, in their order. */
export function partitionsOf({ rollout }: BundleState, targets: readonly TargetView[]): readonly Partition[] {
  const partition = (name: string, own: readonly TargetView[], most = rollout?.maxUnavailable): Partition => {
    return { name, targets: own, maxUnavailable: limit(own.length, most) };
  };
  if (rollout?.partitions !== undefined)
    return rollout.partitions.map(({ name, maxUnavailable, selector: { key, operator, values } }) => {
      const own = targets.filter(({ cluster }) => values.includes(cluster.labels[key] ?? "") === (operator === "In"));
      return partition(name, own, maxUnavailable);
    });
  const size = rollout?.autoPartitionSize;
  if (size === undefined || targets.length === 0) return [partition("All", targets)];
  return Array.from({ length: Math.ceil(targets.length / size) }, (_, index) => {
    const [from, to] = [index * size, Math.min((index + 1) * size, targets.length)];
    return partition(`Partition ${from} - ${to}`, targets.slice(from, to));
  });
}

/** A limit is never greater than the count, and it is 1 if there is nothing to count. */
function limit(count: number, most = count): number {
  return count === 0 ? 1 : Math.min(count, most);
}

/** How many targets of a bundle may be unavailable at once. */
export function maxUnavailableOf({ rollout }: { readonly rollout: RolloutStrategy | null }, count: number): number {
  return limit(count, rollout?.maxUnavailable);
}

export function isUnavailable({ spec, status }: TargetView): boolean {
  return spec !== null && (status?.appliedDeploymentID !== spec.deploymentID || status.ready !== true);
}

/**
 * Plans the partitions in order (fleet-facts §1.1, step 6). All targets of a partition are staged. A target moves if both the
 * bundle and the partition are below their `maxUnavailable`. A new or unavailable target always moves. If a partition has more
 * unavailable or outdated targets than allowed, it is unavailable. After too many of these, later partitions stay unchanged (recordings 19 and 29).
 */
export function planRollout(bundle: BundleState, targets: readonly TargetView[]): RolloutPlan {
  const moves = new Map<string, Move>(targets.map(({ cluster }) => [cluster.name, "keep"]));
  let unavailablePartitions = 0;
  const most = maxUnavailableOf(bundle, targets.length);
  let unavailable = targets.filter(isUnavailable).length;
  for (const partition of partitionsOf(bundle, targets)) {
    let ofPartition = partition.targets.filter(isUnavailable).length;
    let open = 0;
    for (const target of partition.targets) {
      const isUpToDate = target.spec?.deploymentID === wantedId(bundle, target.cluster);
      const isFree = target.spec === null || isUnavailable(target);
      const isMoving = isUpToDate || isFree || (unavailable < most && ofPartition < partition.maxUnavailable);
      moves.set(target.cluster.name, isMoving ? "move" : "stage");
      if (isMoving && !isUpToDate && !isFree) {
        unavailable += 1;
        ofPartition += 1;
      }
      if (!isUpToDate || isFree) open += 1;
    }
    if (open > partition.maxUnavailable) unavailablePartitions += 1;
    if (unavailablePartitions > (bundle.rollout?.maxUnavailablePartitions ?? 0)) break;
  }
  return { moves, unavailablePartitions };
}
