import type { GitRepoView } from "../../fleet/inventory.ts";
import { clusterKeyOf } from "../../fleet/record-key.ts";
import type { ClusterRecord, DeploymentPlace } from "../../fleet/record.ts";
import { type Judged, judgeAbsent } from "./judged.ts";
import type { Division } from "../scope.ts";
import { type Blockers, waitOfMissing } from "../reasons/waits.ts";

/** A bundle that has a different number of BundleDeployments than its Bundle counts. */
interface IncompleteBundle {
  readonly name: string;
  /** Negative if there are too many BundleDeployments, as while a bundle is being removed. */
  readonly missing: number;
  /** The known clusters without a BundleDeployment, whether or not the bundle targets them. */
  readonly lacking: readonly Lacking[];
  /** The clusters of `lacking` that the Bundle names as waiting behind `partition` (`HeldBack`). */
  readonly heldBack: readonly Lacking[];
  readonly partition: string | undefined;
}

interface Lacking extends DeploymentPlace {
  readonly cluster: ClusterRecord;
}

/**
 * The BundleDeployments that the Bundles count and Fleet has not made yet. Finding them is costly, and the first rollout to a
 * large fleet lacks some in every pass. So the search runs only if Fleet has stopped, or if a target waits for nothing else.
 */
export class MissingDeployments {
  readonly #division: Omit<Division, "targets">;
  readonly #blockers: Blockers;
  readonly #isStopped: boolean;
  #incomplete: readonly IncompleteBundle[] | undefined;

  constructor(division: Omit<Division, "targets">, blockers: Blockers) {
    this.#division = division;
    this.#blockers = blockers;
    this.#isStopped = blockers.failures.size > 0 || [...division.view.bundles.values()].some((it) => it.heldBack !== null);
  }

  /**
   * One `Judged` for each cluster of the target that a Bundle names as missing, or a single one without a cluster if no Bundle
   * names any. Empty if no BundleDeployment is missing.
   */
  judge(target: string): readonly Judged[] {
    const { view, memory, claimOn } = this.#division;
    if (memory.hasAllDeployments || view.bundles.size === 0) return [];
    const incomplete = this.#isStopped ? this.#find() : [];
    const named = incomplete.flatMap((it) => it.heldBack).filter((it) => claimOn(it)?.target === target);
    const bundles = incomplete.filter((it) => it.missing > 0).map((it) => it.name);
    const partition = incomplete.find((it) => it.heldBack.length > 0)?.partition;
    const { on, message } = waitOfMissing({ bundles, partition, target }, this.#blockers);
    // A cluster without a name is not in the counts, so the text has to mention it.
    const subject = named.length === 0 && message !== "" ? "a cluster is " : "";
    const judged = judgeAbsent({ bundle: "", cluster: "", sinceMs: memory.countedMs }, { on, message: subject + message });
    return named.length === 0
      ? [judged]
      : named.map(({ cluster }) => ({ ...judged, cluster: cluster.displayName, clusterId: cluster.uid }));
  }

  /**
   * True if BundleDeployments are missing, and none of them can be on a cluster of `target`. Behind a failed partition they stay
   * missing, and the stages before that partition must not wait for them. `isRunning`: the target's existing BundleDeployments
   * all run the commit.
   *
   * A Bundle gives only the number of its clusters. So each cluster of the target must have every incomplete bundle, and enough
   * known clusters outside the target must lack that bundle.
   */
  areElsewhere(target: string, { isRunning }: { isRunning: boolean }): boolean {
    const { memory, claimOn } = this.#division;
    if (memory.hasAllDeployments || !(this.#isStopped || isRunning)) return false;
    return this.#find().every(
      ({ missing, lacking }) => missing > 0 && missing <= lacking.length && lacking.every((it) => claimOn(it)?.target !== target),
    );
  }

  #find(): readonly IncompleteBundle[] {
    return (this.#incomplete ??= incompleteBundles(this.#division.view));
  }
}

/** Costs O(BundleDeployments), and O(clusters) for each incomplete bundle. */
function incompleteBundles(view: GitRepoView): readonly IncompleteBundle[] {
  const made = Map.groupBy(view.bundleDeployments.values(), (it) => it.bundleName);
  const bundles = new Map([...view.bundles.values()].map((it) => [it.name, it]));
  return [...new Set([...bundles.keys(), ...made.keys()])].flatMap((name) => {
    const own = made.get(name) ?? [];
    const { desiredReady = 0, heldBack } = bundles.get(name) ?? {};
    const missing = desiredReady - own.length;
    if (missing === 0) return [];
    const having = new Set(own.map(clusterKeyOf));
    const lacking = [...view.clusters()]
      .map((cluster) => ({ cluster, clusterNamespace: cluster.namespace, clusterName: cluster.name, bundleName: name }))
      .filter((it) => !having.has(clusterKeyOf(it)));
    const named = new Set(heldBack?.missing);
    const partition = heldBack?.partition;
    return [{ name, missing, lacking, heldBack: lacking.filter((it) => named.has(clusterKeyOf(it))), partition }];
  });
}
