import { getBundleApp } from "../../app/app-resolver.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { resolveStage, formatStage } from "../../app/stage.ts";
import { type ClusterSubset, mergeAppSubsets, summarizeLocations, addLocations } from "../../app/app-locations.ts";
import { computeAppHealth } from "../../app/health.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import { groupEquivalentClusters } from "../../verdict/bundles/cluster-selection.ts";
import type { BundleOnCluster } from "../../verdict/bundle-on-cluster.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { type SelectionsByBundle, type Stage, type StagedCluster, anyApp } from "../../verdict/stage.ts";
import { listChangedClusters } from "../../pull-requests/changed-clusters.ts";
import { unnamedStage } from "../../verdict/empty-values.ts";

// A text names only the affected stages and clusters: the failing clusters for a failure, and the changed clusters for a change.
// They are described as subsets (`ClusterSubset`). For example, a change of `shop` in all of dev and on one of three clusters in
// prod has two subsets: the whole stage dev, which lists no clusters, and that one cluster "among" the three in prod.

/** Selects the clusters of its bundles that a text is about. */
export interface AffectedClusterFilter {
  /** Where the bundles were changed. */
  readonly places?: SelectionsByBundle | undefined;
  /** The bundles that are new. */
  readonly added?: readonly { readonly name: string }[] | undefined;
  /** Narrows the changed clusters to those that fail, or to those that show a problem or are not ready, if there are any. */
  readonly only?: "failing" | "unready" | undefined;
}

/** A cluster subset of one bundle. `cluster` represents all its clusters. */
export interface BundleSubset extends ClusterSubset {
  readonly bundle: string;
  readonly cluster: StagedCluster;
}

/** The clusters of a bundle that pass the filter; undefined if those are all. */
function findAffectedClusters(
  bundle: TargetBundle,
  { places, only }: AffectedClusterFilter,
  rollout: Rollout,
): readonly BundleOnCluster[] | undefined {
  const selection = places?.[bundle.facts.name];
  if (selection === undefined && only === undefined) return undefined;
  const changed = listChangedClusters({ places }, bundle);
  const narrowed = only === undefined ? [] : selectProblemClusters(changed, only, computeAppHealth(bundle, rollout));
  if (narrowed.length > 0) return narrowed;
  return selection === undefined ? undefined : changed;
}

function selectProblemClusters(
  clusters: readonly BundleOnCluster[],
  only: "failing" | "unready",
  health: ReturnType<typeof computeAppHealth>,
): readonly BundleOnCluster[] {
  if (only === "failing") {
    // A failure also counts the clusters that are about to fail in the same way.
    const failedNames = health.kind === "failed" ? health.verdict.clusters.failedNames : [];
    return clusters.filter((it) => it.status === "failed" || failedNames.includes(it.name));
  }
  const withSymptom = clusters.filter((it) => it.symptom !== undefined);
  return withSymptom.length > 0 ? withSymptom : clusters.filter((it) => it.status !== "ready");
}

/** Includes the stages that are derived from names and folders. */
export function listAffectedStages(
  bundles: readonly string[],
  filter: AffectedClusterFilter,
  rollout: Rollout,
): readonly Stage[] {
  const { targetBundles, stages } = rollout;
  return bundles.flatMap((name) => {
    const bundle = targetBundles?.byName.get(name);
    const affected = bundle && findAffectedClusters(bundle, filter, rollout);
    return affected?.map((it) => it.stage) ?? stages?.listForBundle(name) ?? [];
  });
}

/**
 * The cluster subsets of a bundle that a text is about. In a text about a problem (`filter.only`), one cluster counts for its
 * whole stage, because the cause names that cluster. Only other texts list some clusters of a stage.
 */
export function listBundleSubsets(name: string, filter: AffectedClusterFilter, rollout: Rollout): readonly BundleSubset[] {
  const bundle = rollout.targetBundles?.byName.get(name);
  if (bundle === undefined) return [];
  const stages = rollout.stages?.listForBundle(name) ?? [];
  const { name: app, stage: named } = getBundleApp(rollout.gitRepo, name);
  // The GitRepos of other clusters may be about to deploy a new app too, so a new app is compared with the clusters of all apps.
  const isNewApp = filter.added?.some((it) => it.name === name) === true;
  // The number of clusters that make a whole stage. It is 0 where any group of clusters counts as the whole stage.
  const countClusters = ({ name: stage }: Stage) => {
    if (stage === unnamedStage || filter.only !== undefined) return 0;
    return rollout.stages?.clustersOfApp?.(isNewApp ? anyApp : app, stage).size ?? 0;
  };
  const toSubset = (cluster: StagedCluster): BundleSubset => {
    const stage = cluster.stage.isOfCluster === true ? cluster.stage.name : formatStage(rollout.target, named);
    return { bundle: name, stage, clusters: [], cluster };
  };
  const affected = findAffectedClusters(bundle, filter, rollout);
  // The usual bundle is on all clusters of its stages, and they need not be listed. A nameless cluster represents each stage.
  const isUniform = stages.every((it) => it.name !== unnamedStage) && !bundle.facts.parts?.some((it) => it.clusters);
  if (affected === undefined && isUniform && stages.reduce((sum, it) => sum + countClusters(it), 0) <= bundle.clusterCount)
    return stages.map((stage) => toSubset({ name: "", stage }));
  return groupEquivalentClusters([bundle.facts], affected ?? bundle.clusters()).map((group) => {
    const subset = toSubset(group[0]);
    const total = countClusters(group[0].stage);
    const clusters = group.map((it) => it.name);
    if (subset.stage === unnamedStage) return { ...subset, clusters };
    return group.length < total ? { ...subset, clusters, among: { app, total } } : subset;
  });
}

/**
 * The part of a stage from which an app was removed. If the app still runs in that stage, it was removed only from those of the
 * GitRepo's clusters that do not have it now.
 */
export function getRemovedSubset(app: string, stage: string, { stages, targetBundles }: Rollout): ClusterSubset {
  const staying = stages?.clustersOfApp?.(app, stage) ?? new Set();
  if (staying.size === 0) return { stage, clusters: [] };
  const own = [...(targetBundles?.byName.values() ?? [])].flatMap((it) => it.clusters()).filter((it) => it.stage.name === stage);
  const clusters = [...new Set(own.filter((it) => !staying.has(it.key)).map((it) => it.name))];
  // If all those clusters still have an app of this name, it is another app, or the same app from another folder.
  if (clusters.length === 0 && own.length > 0) return { stage, clusters };
  return { stage, clusters, among: { app, total: staying.size + clusters.length } };
}

interface AppClustersContext extends AffectedClusterFilter {
  /** All bundles that the text is about. */
  readonly bundles: readonly string[];
  readonly rollout: Rollout;
  /** Names one of the apps as one cluster has it. */
  readonly nameOn: (app: NamedApp, cluster: StagedCluster) => NamedApp;
}

/** Adds the affected stages and clusters to named apps, and gives each app the version that it has there. */
export function addAppClusters(named: NamedApps, context: AppClustersContext): NamedApps {
  const { bundles, rollout, places, only } = context;
  const present = new Map(bundles.map((it) => [it, listBundleSubsets(it, context, rollout)]));
  const removed = new Map(bundles.map((it) => [it, present.get(it)?.length === 0 ? listRemovedSubsets(it, named, context) : []]));
  const listPresentAndRemoved = (name: string) => [...(present.get(name) ?? []), ...(removed.get(name) ?? [])];
  const hasPartialStage = summarizeLocations(bundles.flatMap(listPresentAndRemoved)).partly !== undefined;
  // A text shows the stage of its target or its app anyway. Such a stage is listed only if some stage is partly affected.
  const hasImpliedStage = (name: string) => rollout.target !== "" || getBundleApp(rollout.gitRepo, name).stage !== undefined;
  const listShownSubsets = (names: readonly string[]) =>
    names.filter((it) => hasPartialStage || !hasImpliedStage(it)).flatMap(listPresentAndRemoved);

  // First, update each app: it was removed, or it gets the versions of its affected clusters.
  const listed = named.listed.map((app): NamedApp => {
    const ownBundles = listOwnBundles(app, context);
    const ownSubsets = ownBundles.flatMap((it) => present.get(it) ?? []);
    if (ownSubsets.length > 0) return applySubsetVersions(app, ownSubsets, context);
    return listShownSubsets(ownBundles).length > 0 ? toRemovedApp(app) : app;
  });

  // Then add the locations, both of the whole text and of each app.
  const subsets = listShownSubsets(bundles);
  const isChangeOfSomeClusters = places !== undefined && only === undefined;
  // Without stages, the counts in a text show where a failure or a wait is.
  const showsClusters = isChangeOfSomeClusters || subsets.some((it) => it.stage !== unnamedStage);
  const getSubsets = (app: NamedApp) =>
    listShownSubsets([...listOwnBundles(app, context), ...listUnlistedBundles(app, listed, context)]);
  const located = addLocations({ ...named, listed }, { subsets: showsClusters ? subsets : [], getSubsets });
  if (!hasPartialStage) return located;
  // The subsets now include the implied stages, so an app that has subsets does not repeat its stage.
  const withoutStage = ({ stage: _stage, ...app }: NamedApp) => app;
  return { ...located, listed: located.listed.map((it) => (getSubsets(it).length > 0 ? withoutStage(it) : it)) };
}

/** An app without a bundle of its own stands for all bundles of the text. */
function listOwnBundles({ bundle }: NamedApp, { bundles }: AppClustersContext): readonly string[] {
  return bundle ? [bundle] : bundles;
}

/** If the app's content differs between clusters (`BundleFacts.parts`), names it once for each subset, and merges the results. */
function applySubsetVersions(app: NamedApp, subsets: readonly BundleSubset[], context: AppClustersContext): NamedApp {
  const { rollout, nameOn } = context;
  const hasParts = (name: string) => rollout.targetBundles?.byName.get(name)?.facts.parts !== undefined;
  if (!listOwnBundles(app, context).some(hasParts)) return app;
  const distinct = new Map(subsets.map((it) => [`${it.stage}/${it.cluster.name}`, it]));
  return mergeAppSubsets([...distinct.values()].map((it) => ({ ...it, app: nameOn(app, it.cluster) })));
}

/**
 * The other bundles that a listed app stands for. An app with a folder for each cluster has several bundles, and is listed once
 * for all those that have the same versions.
 */
function listUnlistedBundles(
  { bundle = "" }: NamedApp,
  listed: readonly NamedApp[],
  { bundles, rollout }: AppClustersContext,
): readonly string[] {
  const getShown = (name: string) => {
    const { app, versions } = rollout.targetBundles?.byName.get(name)?.facts ?? {};
    return [app ?? name, versions];
  };
  return bundles.filter((name) => isSameValue(getShown(name), getShown(bundle)) && listed.every((it) => it.bundle !== name));
}

/** The stages from which a change has removed a bundle. The bundle has no cluster left from which they could be read. */
function listRemovedSubsets(bundle: string, named: NamedApps, { places, rollout }: AppClustersContext): readonly ClusterSubset[] {
  const { stages = [], partly } = places?.[bundle] ?? {};
  const app = named.listed.find((it) => it.bundle === bundle);
  const { name, stage = named.stage } = app ?? getBundleApp(rollout.gitRepo, bundle);
  const own = resolveStage({ target: rollout.target, named: stage }).name;
  if (own !== unnamedStage && app?.isRemoved === true) return [getRemovedSubset(name, own, rollout)].filter((it) => it.among);
  // A change of some clusters of a stage has removed nothing, even if those clusters are gone by now.
  return partly === undefined ? stages.map((it) => getRemovedSubset(name, it, rollout)) : [];
}

function toRemovedApp({ name, stage, bundle, keepsResources }: NamedApp): NamedApp {
  return { name, ...(stage && { stage }), bundle, isRemoved: true, ...(keepsResources && { keepsResources }) };
}
