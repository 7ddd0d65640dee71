import { appOfBundle } from "../../app/apps-on.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import { stageOf, stageText } from "../../app/stage.ts";
import { type Site, appOnSites, namedPlaces, withPlaces } from "../../app/placed-apps.ts";
import { healthOf } from "../../app/health.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import { alikeIn } from "../../verdict/bundles/places.ts";
import type { BundleOnCluster, Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { type PlacesByBundle, type Stage, type StagedCluster, anyApp } from "../../verdict/stage.ts";
import { ownClusters } from "../../pull-requests/own-clusters.ts";
import { unnamedStage } from "../../verdict/blanks.ts";

// A text names only the places that it concerns: a failure its failing clusters, and a change the clusters that it has touched.

/** Which clusters of its bundles a text concerns. */
export interface Concern {
  /** Where the bundles were changed. */
  readonly places?: PlacesByBundle | undefined;
  /** The bundles that are new. */
  readonly added?: readonly { readonly name: string }[] | undefined;
  /** Narrows the changed clusters to those that fail, or to those that show a problem or are not ready, if there are any. */
  readonly only?: "failing" | "unready" | undefined;
}

/** A site of one bundle. `cluster` stands for all that it has. */
export interface BundleSite extends Site {
  readonly bundle: string;
  readonly cluster: StagedCluster;
}

/** The clusters of a bundle that a text concerns; undefined if those are all. */
function concernedClusters(
  bundle: TargetBundle,
  { places, only }: Concern,
  rollout: Rollout,
): readonly BundleOnCluster[] | undefined {
  const own = places?.[bundle.facts.name];
  if (own === undefined && only === undefined) return undefined;
  const changed = ownClusters({ places }, bundle);
  const health = healthOf(bundle, rollout);
  // A failure also counts the clusters that are about to fail in the same way.
  const failedNames = health.kind === "failed" ? health.verdict.clusters.failedNames : [];
  const tests: readonly ((it: BundleOnCluster) => boolean)[] =
    only === "failing"
      ? [(it) => it.status === "failed" || failedNames.includes(it.name)]
      : [(it) => it.symptom !== undefined, (it) => it.status !== "ready"];
  const narrowed = only === undefined ? undefined : tests.map((test) => changed.filter(test)).find((it) => it.length > 0);
  return narrowed ?? (own && changed);
}

/** The stages of these bundles that a text concerns, also those that names and folders give. */
export function concernedStages(bundles: readonly string[], concern: Concern, rollout: Rollout): readonly Stage[] {
  const { targetBundles, stages } = rollout;
  return bundles.flatMap((name) => {
    const bundle = targetBundles?.byName.get(name);
    const concerned = bundle && concernedClusters(bundle, concern, rollout);
    return concerned?.map((it) => it.stage) ?? stages?.ofBundle(name) ?? [];
  });
}

/**
 * The sites of a bundle that a text concerns. Trouble on one cluster is trouble in its stage, and its cause names the cluster. So
 * only other texts have parts of stages.
 */
export function sitesOf(name: string, concern: Concern, rollout: Rollout): readonly BundleSite[] {
  const bundle = rollout.targetBundles?.byName.get(name);
  if (bundle === undefined) return [];
  const stages = rollout.stages?.ofBundle(name) ?? [];
  const { name: app, stage: named } = appOfBundle(rollout.gitRepo, name);
  // The GitRepos of other clusters may be about to bring a new app too, so its clusters are not known yet.
  const counted = concern.added?.some((it) => it.name === name) === true ? anyApp : app;
  const totalIn = ({ name: stage }: Stage) =>
    stage === unnamedStage || concern.only !== undefined ? 0 : (rollout.stages?.clustersOfApp?.(counted, stage).size ?? 0);
  const siteOf = (cluster: StagedCluster): BundleSite => {
    const stage = cluster.stage.isOfCluster === true ? cluster.stage.name : stageText(rollout.target, named);
    return { bundle: name, stage, clusters: [], cluster };
  };
  const concerned = concernedClusters(bundle, concern, rollout);
  // The usual bundle has whole stages, and its clusters need not be listed.
  const isUniform = stages.every((it) => it.name !== unnamedStage) && !bundle.facts.parts?.some((it) => it.clusters);
  if (concerned === undefined && isUniform && stages.reduce((sum, it) => sum + totalIn(it), 0) <= bundle.clusterCount)
    return stages.map((stage) => siteOf({ name: "", stage }));
  return alikeIn([bundle.facts], concerned ?? bundle.clusters()).map((alike) => {
    const [site, total, clusters] = [siteOf(alike[0]), totalIn(alike[0].stage), alike.map((it) => it.name)];
    if (site.stage === unnamedStage) return { ...site, clusters };
    return alike.length < total ? { ...site, clusters, among: { app, total } } : site;
  });
}

/**
 * The site in a stage from which an app was removed. If the app still runs in that stage, it has left only those of the GitRepo's
 * clusters that lack it now.
 */
export function vacatedSite(app: string, stage: string, { stages, targetBundles }: Rollout): Site {
  const staying = stages?.clustersOfApp?.(app, stage) ?? new Set();
  if (staying.size === 0) return { stage, clusters: [] };
  const own = [...(targetBundles?.byName.values() ?? [])].flatMap((it) => it.clusters()).filter((it) => it.stage.name === stage);
  const clusters = [...new Set(own.filter((it) => !staying.has(it.key)).map((it) => it.name))];
  // If all have an app of this name, that is another app, or the same from another folder.
  if (clusters.length === 0 && own.length > 0) return { stage, clusters };
  return { stage, clusters, among: { app, total: staying.size + clusters.length } };
}

interface Placing extends Concern {
  /** All bundles that the text is about. */
  readonly bundles: readonly string[];
  readonly rollout: Rollout;
  /** Names one of the apps as one cluster has it. */
  readonly nameOn: (app: NamedApp, cluster: StagedCluster) => NamedApp;
}

/** Adds to named apps the places that a text concerns, and gives each app the version that it has there. */
export function placeApps(named: NamedApps, placing: Placing): NamedApps {
  const { bundles, rollout, nameOn, places, only } = placing;
  const hasParts = (name: string) => rollout.targetBundles?.byName.get(name)?.facts.parts !== undefined;
  const present = new Map(bundles.map((it) => [it, sitesOf(it, placing, rollout)]));
  const vacated = new Map(bundles.map((it) => [it, present.get(it)?.length === 0 ? vacatedSites(it, named, placing) : []]));
  const allSitesOf = (name: string) => [...(present.get(name) ?? []), ...(vacated.get(name) ?? [])];
  const isPartial = namedPlaces(bundles.flatMap(allSitesOf)).partly !== undefined;
  // A text has the stage of its target or its app anyway. Such a stage becomes a place only if it cannot stand alone.
  const isStaged = (name: string) => rollout.target !== "" || appOfBundle(rollout.gitRepo, name).stage !== undefined;
  const sitesIn = (names: readonly string[]) => names.filter((it) => isPartial || !isStaged(it)).flatMap(allSitesOf);
  const bundlesOf = ({ bundle }: NamedApp) => (bundle ? [bundle] : bundles);
  const listed = named.listed.map((app): NamedApp => {
    const own = bundlesOf(app).flatMap((it) => present.get(it) ?? []);
    if (own.length === 0) return sitesIn(bundlesOf(app)).length > 0 ? asRemoved(app) : app;
    if (!bundlesOf(app).some(hasParts)) return app;
    const distinct = new Map(own.map((it) => [`${it.stage}/${it.cluster.name}`, it]));
    return appOnSites([...distinct.values()].map((it) => ({ ...it, app: nameOn(app, it.cluster) })));
  });
  const sites = sitesIn(bundles);
  // Without stages, the counts of a text say where a failure or a wait is.
  const isPlaced = sites.some((it) => it.stage !== unnamedStage) || (places !== undefined && only === undefined);
  const sitesOfApp = (app: NamedApp) => sitesIn([...bundlesOf(app), ...unlistedBundlesOf(app, listed, placing)]);
  const placed = withPlaces({ ...named, listed }, { sites: isPlaced ? sites : [], sitesOf: sitesOfApp });
  const withoutStage = ({ stage: _stage, ...app }: NamedApp) => app;
  return isPartial
    ? { ...placed, listed: placed.listed.map((it) => (sitesOfApp(it).length > 0 ? withoutStage(it) : it)) }
    : placed;
}

/** An app with a folder for each cluster is listed once for all the bundles that have the same versions. */
function unlistedBundlesOf(
  { bundle = "" }: NamedApp,
  listed: readonly NamedApp[],
  { bundles, rollout }: Placing,
): readonly string[] {
  const shownOf = (name: string) => {
    const { app, versions } = rollout.targetBundles?.byName.get(name)?.facts ?? {};
    return [app ?? name, versions];
  };
  return bundles.filter((name) => isSameValue(shownOf(name), shownOf(bundle)) && listed.every((it) => it.bundle !== name));
}

/** The stages from which a change has taken a bundle. They have no cluster left that could show it. */
function vacatedSites(bundle: string, named: NamedApps, { places, rollout }: Placing): readonly Site[] {
  const { stages = [], partly } = places?.[bundle] ?? {};
  const app = named.listed.find((it) => it.bundle === bundle);
  const { name, stage = named.stage } = app ?? appOfBundle(rollout.gitRepo, bundle);
  const own = stageOf({ target: rollout.target, named: stage }).name;
  if (own !== unnamedStage && app?.isRemoved === true) return [vacatedSite(name, own, rollout)].filter((it) => it.among);
  // A change of some clusters of a stage has removed nothing, even if those clusters are gone by now.
  return partly === undefined ? stages.map((it) => vacatedSite(name, it, rollout)) : [];
}

function asRemoved({ name, stage, bundle, keepsResources }: NamedApp): NamedApp {
  return { name, ...(stage && { stage }), bundle, isRemoved: true, ...(keepsResources && { keepsResources }) };
}
