import type { GitRepoView } from "../../fleet/git-repo-view.ts";
import { getClusterKey } from "../../fleet/record-key.ts";
import type { ClusterRecord } from "../../fleet/record.ts";
import type { DeploymentLocation } from "../../fleet/bundle-record.ts";
import { type ClusterEvaluation, evaluateAbsent } from "./evaluate-deployment.ts";
import type { TargetPartition } from "../scope.ts";
import { type RolloutBlockers, getMissingClusterWait } from "../reasons/waits.ts";

/** A bundle that has a different number of BundleDeployments than its Bundle counts. */
interface IncompleteBundle {
  readonly name: string;
  /** Negative if there are too many BundleDeployments, as while a bundle is being removed. */
  readonly missing: number;
  /** The known clusters without a BundleDeployment, whether or not the bundle targets them. */
  readonly clustersWithout: readonly MissingLocation[];
  /** The clusters of `clustersWithout` that the Bundle lists as waiting behind `partition` (`HeldBackClusters`). */
  readonly heldBack: readonly MissingLocation[];
  readonly partition: string | undefined;
}

interface MissingLocation extends DeploymentLocation {
  readonly cluster: ClusterRecord;
}

/**
 * The BundleDeployments that the Bundles count and Fleet has not created yet. Finding them is costly, and in the first rollout to
 * a large fleet some are missing at every evaluation. So the search runs only if Fleet has stopped, or if a target waits for
 * nothing else.
 */
export class MissingDeployments {
  readonly #targetPartition: Omit<TargetPartition, "targets">;
  readonly #blockers: RolloutBlockers;
  readonly #isStopped: boolean;
  #incomplete: readonly IncompleteBundle[] | undefined;

  constructor(targetPartition: Omit<TargetPartition, "targets">, blockers: RolloutBlockers) {
    this.#targetPartition = targetPartition;
    this.#blockers = blockers;
    this.#isStopped = blockers.failures.size > 0 || [...targetPartition.view.bundles.values()].some((it) => it.heldBack !== null);
  }

  /**
   * One `ClusterEvaluation` for each cluster of the target that a Bundle lists as missing, or a single one without a cluster if
   * no Bundle lists any. Empty if no BundleDeployment is missing.
   */
  evaluate(target: string): readonly ClusterEvaluation[] {
    const { view, memory, matchTarget } = this.#targetPartition;
    if (memory.hasAllDeployments || view.bundles.size === 0) return [];
    const incomplete = this.#isStopped ? this.#getIncomplete() : [];
    const named = incomplete.flatMap((it) => it.heldBack).filter((it) => matchTarget(it)?.target === target);
    const bundles = incomplete.filter((it) => it.missing > 0).map((it) => it.name);
    const partition = incomplete.find((it) => it.heldBack.length > 0)?.partition;
    const { on, message } = getMissingClusterWait({ bundles, partition, target }, this.#blockers);
    // A cluster without a name is not in the counts, so the text has to mention it.
    const subject = named.length === 0 && message !== "" ? "a cluster is " : "";
    const evaluated = evaluateAbsent({ bundle: "", cluster: "", sinceMs: memory.countedMs }, { on, message: subject + message });
    return named.length === 0
      ? [evaluated]
      : named.map(({ cluster }) => ({ ...evaluated, cluster: cluster.displayName, clusterId: cluster.uid }));
  }

  /**
   * True if BundleDeployments are missing, and none of them can be on a cluster of `target`. Behind a failed partition they stay
   * missing, and the stages before that partition must not wait for them. `isRunning`: the target's existing BundleDeployments
   * all run the commit.
   * A Bundle gives only the number of its clusters. So each cluster of the target must have every incomplete bundle, and enough
   * known clusters outside the target must be without that bundle.
   */
  areElsewhere(target: string, { isRunning }: { isRunning: boolean }): boolean {
    const { memory, matchTarget } = this.#targetPartition;
    if (memory.hasAllDeployments || !(this.#isStopped || isRunning)) return false;
    return this.#getIncomplete().every(
      ({ missing, clustersWithout }) =>
        missing > 0 && missing <= clustersWithout.length && clustersWithout.every((it) => matchTarget(it)?.target !== target),
    );
  }

  #getIncomplete(): readonly IncompleteBundle[] {
    return (this.#incomplete ??= findIncompleteBundles(this.#targetPartition.view));
  }
}

/** Costs O(BundleDeployments), and O(clusters) for each incomplete bundle. */
function findIncompleteBundles(view: GitRepoView): readonly IncompleteBundle[] {
  const created = Map.groupBy(view.bundleDeployments.values(), (it) => it.bundleName);
  const bundles = new Map([...view.bundles.values()].map((it) => [it.name, it]));
  return [...new Set([...bundles.keys(), ...created.keys()])].flatMap((name) => {
    const own = created.get(name) ?? [];
    const { desiredReady = 0, heldBack } = bundles.get(name) ?? {};
    const missing = desiredReady - own.length;
    if (missing === 0) return [];
    const clustersWith = new Set(own.map(getClusterKey));
    const clustersWithout = [...view.clusters()]
      .map((cluster) => ({ cluster, clusterNamespace: cluster.namespace, clusterName: cluster.name, bundleName: name }))
      .filter((it) => !clustersWith.has(getClusterKey(it)));
    const named = new Set(heldBack?.missing);
    const partition = heldBack?.partition;
    return [
      { name, missing, clustersWithout, heldBack: clustersWithout.filter((it) => named.has(getClusterKey(it))), partition },
    ];
  });
}
