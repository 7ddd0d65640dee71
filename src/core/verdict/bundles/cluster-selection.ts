import type { TargetBundle } from "../rollout.ts";
import type { BundleOnCluster } from "../bundle-on-cluster.ts";
import type { BundleFacts } from "./facts.ts";
import { type ClusterFilter, type ClusterSelection, type StagedCluster, getClusterStageName } from "../stage.ts";
import { compareBundleFacts } from "./bundle-difference.ts";
import { getClusterFacts, findClusterPart } from "./parts.ts";
import { isSameValue } from "../../fleet/same-record.ts";

// A `ClusterSelection` stores some of a bundle's clusters compactly, such as "all of dev, and prod except c7". This file builds
// and compares selections, and finds the clusters that a change has touched. The stage "" has the clusters that give no stage.

/** An undefined selection has all clusters. */
export function isInSelection(selection: ClusterSelection | undefined, cluster: StagedCluster): boolean {
  return selection === undefined || matchesFilter(getStageFilter(selection, getClusterStageName(cluster.stage)), cluster.name);
}

function getStageFilter(selection: ClusterSelection, stage: string): ClusterFilter {
  if (stage === "") return selection;
  const partial = selection.partly?.find((it) => it.stage === stage);
  if (partial !== undefined) return partial;
  // The whole stage is selected ("all except none"), or none of it.
  return { clusters: [], isExcept: selection.stages.includes(stage) || undefined };
}

function matchesFilter({ clusters, isExcept }: ClusterFilter, name: string): boolean {
  return clusters.includes(name) !== (isExcept === true);
}

/** True if a cluster may be in both selections. */
export function maySelectionsOverlap(one: ClusterSelection | undefined, other: ClusterSelection | undefined): boolean {
  if (one === undefined || other === undefined) return true;
  return ["", ...one.stages].some((stage) => {
    const first = getStageFilter(one, stage);
    const second = getStageFilter(other, stage);
    if (!first.isExcept) return first.clusters.some((it) => matchesFilter(second, it));
    return second.isExcept === true || second.clusters.some((it) => matchesFilter(first, it));
  });
}

/** The selection for `some` of the bundle's clusters; undefined if they are all of them, or none. */
export function toClusterSelection(
  some: readonly BundleOnCluster[],
  bundle: Pick<TargetBundle, "clusters">,
): ClusterSelection | undefined {
  if (some.length === 0 || some.length === bundle.clusters().length) return undefined;
  const selected = new Set(some);
  const byStage = Map.groupBy(bundle.clusters(), (it) => getClusterStageName(it.stage));
  const buildFilter = (stage: string): ClusterFilter => {
    const all = byStage.get(stage) ?? [];
    const inside = all.filter((it) => selected.has(it));
    // The filter lists the smaller side: for 9 of 10 clusters, it lists the tenth as an exception.
    const isExcept = 2 * inside.length > all.length;
    const listed = isExcept ? all.filter((it) => !selected.has(it)) : inside;
    return { clusters: listed.map((it) => it.name).sort(), ...(isExcept && { isExcept }) };
  };
  const stages = [...new Set(some.map((it) => getClusterStageName(it.stage)))].filter(Boolean).sort();
  const partly = stages.map((stage) => ({ stage, ...buildFilter(stage) })).filter((it) => it.clusters.length > 0);
  return { stages, ...buildFilter(""), ...(partly.length > 0 && { partly }) };
}

/** Clusters with the same stage, the same content and the same previous content, so that the first represents all. */
export type EquivalentClusters = readonly [BundleOnCluster, ...BundleOnCluster[]];

/** Groups clusters by their stage, and by their part (parts.ts) in each of these states of their bundle. */
export function groupEquivalentClusters(
  states: readonly (BundleFacts | undefined)[],
  clusters: readonly BundleOnCluster[],
): readonly EquivalentClusters[] {
  // A cluster that is in no part gets the index -1.
  const getPartIndex = (facts: BundleFacts | undefined, cluster: BundleOnCluster) =>
    facts?.parts?.indexOf(findClusterPart(facts.parts, cluster) ?? {});
  const getKey = (it: BundleOnCluster) =>
    getClusterStageName(it.stage) + states.map((facts) => `/${getPartIndex(facts, it)}`).join("");
  return [...Map.groupBy(clusters, getKey).values()] as unknown as EquivalentClusters[];
}

/** The clusters that a change has touched since `before`. Empty if the parts do not show that: any may be touched then. */
export function listTouchedClusters(
  before: BundleFacts | undefined,
  bundle: Pick<TargetBundle, "facts" | "clusters">,
): readonly EquivalentClusters[] {
  const { facts } = bundle;
  if (before === undefined || facts.digest === undefined) return [];
  const areClustersEquivalent = (before.parts ?? facts.parts) === undefined && isSameValue(before.stages, facts.stages);
  if (areClustersEquivalent) return [];
  const isTouched = ([it]: EquivalentClusters) =>
    compareBundleFacts(getClusterFacts(before, it), getClusterFacts(facts, it)) !== "none";
  return groupEquivalentClusters([before, facts], bundle.clusters()).filter(isTouched);
}

/** The stages from which a change has removed the bundle; undefined if there are none. */
function findRemovedStages(
  before: BundleFacts | undefined,
  bundle: Pick<TargetBundle, "facts"> | undefined,
): ClusterSelection | undefined {
  const stages = before?.stages?.filter((it) => bundle?.facts.stages?.includes(it) !== true) ?? [];
  const isGoneOrKnown = bundle === undefined || bundle.facts.digest !== undefined;
  return stages.length > 0 && isGoneOrKnown ? { stages, clusters: [] } : undefined;
}

/** Where a change has touched a bundle since `before`; undefined if it may have touched all its clusters. */
export function selectChangedClusters(
  before: BundleFacts | undefined,
  bundle: Pick<TargetBundle, "facts" | "clusters"> | undefined,
): ClusterSelection | undefined {
  if (bundle === undefined) return findRemovedStages(before, bundle);
  const touched = listTouchedClusters(before, bundle);
  return touched.length > 0 ? toClusterSelection(touched.flat(), bundle) : findRemovedStages(before, bundle);
}
