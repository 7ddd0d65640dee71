import type { Place } from "../fleet/record.ts";
import type { Division } from "./scope.ts";

/**
 * True if the BundleDeployments that Fleet has not made yet cannot be on a cluster of `target`. Behind a failed partition they stay
 * missing, and the stages before it must not wait for them.
 *
 * The Bundles only count their clusters. So each cluster of the target must have every incomplete bundle, and enough known
 * clusters outside it must lack that bundle.
 */
export function isMissingElsewhere({ view, claimOn }: Pick<Division, "view" | "claimOn">, target: string): boolean {
  const byBundle = Map.groupBy(view.bundleDeployments.values(), (it) => it.bundleName);
  for (const { name: bundleName, desiredReady } of view.bundles.values()) {
    const made = byBundle.get(bundleName) ?? [];
    byBundle.delete(bundleName);
    if (made.length === desiredReady) continue;
    const having = new Set(made.map(keyOf));
    const lacking = [...view.clusters()]
      .map(({ namespace, name }): Place => ({ clusterNamespace: namespace, clusterName: name, bundleName }))
      .filter((it) => !having.has(keyOf(it)));
    if (made.length > desiredReady || made.length + lacking.length < desiredReady) return false;
    if (lacking.some((it) => claimOn(it)?.target === target)) return false;
  }
  // What is left belongs to a bundle that is being removed.
  return byBundle.size === 0;
}

function keyOf({ clusterNamespace, clusterName }: Place): string {
  return `${clusterNamespace}/${clusterName}`;
}
