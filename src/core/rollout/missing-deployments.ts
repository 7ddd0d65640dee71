import type { GitRepoView } from "../fleet/inventory.ts";
import { clusterKeyOf } from "../fleet/record-key.ts";
import type { Place } from "../fleet/record.ts";
import type { Division } from "./scope.ts";

/** A bundle that has another number of BundleDeployments than its Bundle counts. */
export interface IncompleteBundle {
  readonly name: string;
  /** Negative if some are left over, as while a bundle is being removed. */
  readonly missing: number;
  /** The known clusters without a BundleDeployment, whether or not the bundle targets them. */
  readonly lacking: readonly Place[];
  /** Those of them that the Bundle names as waiting behind `partition` (`Withheld`). */
  readonly heldBack: readonly Place[];
  readonly partition: string | undefined;
}

/** Costs O(BundleDeployments), and O(clusters) for each incomplete bundle. */
export function incompleteBundles(view: GitRepoView): readonly IncompleteBundle[] {
  const made = Map.groupBy(view.bundleDeployments.values(), (it) => it.bundleName);
  const bundles = new Map([...view.bundles.values()].map((it) => [it.name, it]));
  return [...new Set([...bundles.keys(), ...made.keys()])].flatMap((name) => {
    const own = made.get(name) ?? [];
    const { desiredReady = 0, withheld } = bundles.get(name) ?? {};
    const missing = desiredReady - own.length;
    if (missing === 0) return [];
    const having = new Set(own.map(clusterKeyOf));
    const places = [...view.clusters()].map((it) => ({ clusterNamespace: it.namespace, clusterName: it.name, bundleName: name }));
    const lacking = places.filter((it) => !having.has(clusterKeyOf(it)));
    const named = new Set(withheld?.missing);
    const heldBack = lacking.filter((it) => named.has(clusterKeyOf(it)));
    return [{ name, missing, lacking, heldBack, partition: heldBack.length > 0 ? withheld?.partition : undefined }];
  });
}

/**
 * True if the BundleDeployments that Fleet has not made yet cannot be on a cluster of `target`. Behind a failed partition they stay
 * missing, and the stages before it must not wait for them.
 *
 * The Bundles only count their clusters. So each cluster of the target must have every incomplete bundle, and enough known
 * clusters outside it must lack that bundle.
 */
export function isMissingElsewhere(
  incomplete: readonly IncompleteBundle[],
  target: string,
  claimOn: Division["claimOn"],
): boolean {
  return incomplete.every(
    ({ missing, lacking }) => missing > 0 && missing <= lacking.length && lacking.every((it) => claimOn(it)?.target !== target),
  );
}
