import type { BundleFacts, BundleOnCluster, TargetBundle } from "../rollout.ts";
import { type ClusterChoice, type Places, type StagedCluster, clusterStageIn } from "../stage.ts";
import { differenceOf } from "./bundle-difference.ts";
import { factsOn, partOf } from "./parts.ts";
import { isSameValue } from "../../fleet/same-record.ts";

export function isAmong(places: Places | undefined, cluster: StagedCluster): boolean {
  return places === undefined || isChosen(choiceIn(places, clusterStageIn(cluster.stage)), cluster.name);
}

function choiceIn(places: Places, stage: string): ClusterChoice {
  if (stage === "") return places;
  return (
    places.partly?.find((it) => it.stage === stage) ?? { clusters: [], isExcept: places.stages.includes(stage) || undefined }
  );
}

function isChosen({ clusters, isExcept }: ClusterChoice, name: string): boolean {
  return clusters.includes(name) !== (isExcept === true);
}

/** True if a cluster may be among both. */
export function overlap(one: Places | undefined, other: Places | undefined): boolean {
  if (one === undefined || other === undefined) return true;
  return ["", ...one.stages].some((stage) => {
    const [first, second] = [choiceIn(one, stage), choiceIn(other, stage)];
    const [listing, rest] = first.isExcept ? [second, first] : [first, second];
    return listing.isExcept === true || listing.clusters.some((it) => isChosen(rest, it));
  });
}

/** The places of `some` of the bundle's clusters; undefined if they are all of them, or none. */
export function placesOf(some: readonly BundleOnCluster[], bundle: Pick<TargetBundle, "clusters">): Places | undefined {
  if (some.length === 0 || some.length === bundle.clusters().length) return undefined;
  const meant = new Set(some);
  const byStage = Map.groupBy(bundle.clusters(), (it) => clusterStageIn(it.stage));
  const choiceOf = (stage: string): ClusterChoice => {
    const all = byStage.get(stage) ?? [];
    const isExcept = 2 * all.filter((it) => meant.has(it)).length > all.length;
    return { clusters: all.flatMap((it) => (meant.has(it) === isExcept ? [] : it.name)).sort(), ...(isExcept && { isExcept }) };
  };
  const stages = [...new Set(some.map((it) => clusterStageIn(it.stage)))].filter(Boolean).sort();
  const partly = stages.map((stage) => ({ stage, ...choiceOf(stage) })).filter((it) => it.clusters.length > 0);
  return { stages, ...choiceOf(""), ...(partly.length > 0 && { partly }) };
}

/** Clusters that have one stage and one content, and had one content before. So the first stands for all. */
export type Alike = readonly [BundleOnCluster, ...BundleOnCluster[]];

/** Groups clusters by their stage, and by their part in each of these states of their bundle. */
export function alikeIn(states: readonly (BundleFacts | undefined)[], clusters: readonly BundleOnCluster[]): readonly Alike[] {
  const indexIn = (facts: BundleFacts | undefined, cluster: BundleOnCluster) =>
    facts?.parts?.indexOf(partOf(facts.parts, cluster) ?? {});
  const keyOf = (it: BundleOnCluster) => clusterStageIn(it.stage) + states.map((facts) => `/${indexIn(facts, it)}`).join("");
  return [...Map.groupBy(clusters, keyOf).values()] as unknown as Alike[];
}

/** The clusters that a change has touched since `before`. Empty if the parts do not show that: any may be touched then. */
export function touchedSince(
  before: BundleFacts | undefined,
  bundle: Pick<TargetBundle, "facts" | "clusters">,
): readonly Alike[] {
  const { facts } = bundle;
  if (before === undefined || facts.digest === undefined) return [];
  if ((before.parts ?? facts.parts) === undefined && isSameValue(before.stages, facts.stages)) return [];
  const isTouched = ([it]: Alike) => differenceOf(factsOn(before, it), factsOn(facts, it)) !== "none";
  return alikeIn([before, facts], bundle.clusters()).filter(isTouched);
}

/** The stages from which a change has taken the bundle; undefined if there are none. */
function vacatedSince(before: BundleFacts | undefined, bundle: Pick<TargetBundle, "facts"> | undefined): Places | undefined {
  const stages = before?.stages?.filter((it) => bundle?.facts.stages?.includes(it) !== true) ?? [];
  const isShown = bundle === undefined || bundle.facts.digest !== undefined;
  return stages.length > 0 && isShown ? { stages, clusters: [] } : undefined;
}

/** Where a change has touched a bundle since `before`; undefined if it may have touched all its clusters. */
export function placesOfChange(
  before: BundleFacts | undefined,
  bundle: Pick<TargetBundle, "facts" | "clusters"> | undefined,
): Places | undefined {
  const touched = bundle === undefined ? [] : touchedSince(before, bundle);
  return bundle !== undefined && touched.length > 0 ? placesOf(touched.flat(), bundle) : vacatedSince(before, bundle);
}
