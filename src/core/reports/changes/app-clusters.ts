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
  const health = computeAppHealth(bundle, rollout);
  // A failure also counts the clusters that are about to fail in the same way.
  const failedNames = health.kind === "failed" ? health.verdict.clusters.failedNames : [];
  // The first test that matches any cluster applies.
  const tests: readonly ((it: BundleOnCluster) => boolean)[] =
    only === "failing"
      ? [(it) => it.status === "failed" || failedNames.includes(it.name)]
      : [(it) => it.symptom !== undefined, (it) => it.status !== "ready"];
  const narrowed = only === undefined ? undefined : tests.map((test) => changed.filter(test)).find((it) => it.length > 0);
  return narrowed ?? (selection === undefined ? undefined : changed);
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
  // The GitRepos of other clusters may be about to deploy a new app too, so its clusters are not known yet.
  const counted = filter.added?.some((it) => it.name === name) === true ? anyApp : app;
  // The number of clusters that have the app in a stage. 0 makes any group of clusters count as the whole stage.
  const countClusters = ({ name: stage }: Stage) =>
    stage === unnamedStage || filter.only !== undefined ? 0 : (rollout.stages?.clustersOfApp?.(counted, stage).size ?? 0);
  const toSubset = (cluster: StagedCluster): BundleSubset => {
    const stage = cluster.stage.isOfCluster === true ? cluster.stage.name : formatStage(rollout.target, named);
    return { bundle: name, stage, clusters: [], cluster };
  };
  const affected = findAffectedClusters(bundle, filter, rollout);
  // The usual bundle has whole stages, and its clusters need not be listed.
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
  const { bundles, rollout, nameOn, places, only } = context;
  const hasParts = (name: string) => rollout.targetBundles?.byName.get(name)?.facts.parts !== undefined;
  const present = new Map(bundles.map((it) => [it, listBundleSubsets(it, context, rollout)]));
  const removed = new Map(bundles.map((it) => [it, present.get(it)?.length === 0 ? listRemovedSubsets(it, named, context) : []]));
  const listAllSubsets = (name: string) => [...(present.get(name) ?? []), ...(removed.get(name) ?? [])];
  const isPartial = summarizeLocations(bundles.flatMap(listAllSubsets)).partly !== undefined;
  // A text shows the stage of its target or its app anyway. Such a stage is listed only if some stage is partly affected.
  const hasImpliedStage = (name: string) => rollout.target !== "" || getBundleApp(rollout.gitRepo, name).stage !== undefined;
  const listShownSubsets = (names: readonly string[]) =>
    names.filter((it) => isPartial || !hasImpliedStage(it)).flatMap(listAllSubsets);
  const listBundles = ({ bundle }: NamedApp) => (bundle ? [bundle] : bundles);
  const listed = named.listed.map((app): NamedApp => {
    const own = listBundles(app).flatMap((it) => present.get(it) ?? []);
    if (own.length === 0) return listShownSubsets(listBundles(app)).length > 0 ? toRemovedApp(app) : app;
    if (!listBundles(app).some(hasParts)) return app;
    const distinct = new Map(own.map((it) => [`${it.stage}/${it.cluster.name}`, it]));
    return mergeAppSubsets([...distinct.values()].map((it) => ({ ...it, app: nameOn(app, it.cluster) })));
  });
  const subsets = listShownSubsets(bundles);
  // Without stages, the counts in a text show where a failure or a wait is.
  const showsClusters = subsets.some((it) => it.stage !== unnamedStage) || (places !== undefined && only === undefined);
  const listAppSubsets = (app: NamedApp) => listShownSubsets([...listBundles(app), ...listUnlistedBundles(app, listed, context)]);
  const located = addLocations({ ...named, listed }, { subsets: showsClusters ? subsets : [], getSubsets: listAppSubsets });
  const withoutStage = ({ stage: _stage, ...app }: NamedApp) => app;
  return isPartial
    ? { ...located, listed: located.listed.map((it) => (listAppSubsets(it).length > 0 ? withoutStage(it) : it)) }
    : located;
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
