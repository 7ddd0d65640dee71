import { type Site, appOnSites, withPlaces } from "../../app/placed-apps.ts";
import { healthOf } from "../../app/health.ts";
import type { NamedApp, NamedApps } from "../../verdict/bundles/named-apps.ts";
import { alikeIn } from "../../verdict/bundles/places.ts";
import type { BundleOnCluster, Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { type PlacesByBundle, type Stage, type StagedCluster, clusterStageIn } from "../../verdict/stage.ts";
import { ownClusters } from "../../pull-requests/own-clusters.ts";
import { unnamedStage } from "../../verdict/blanks.ts";

// A text names only the places that it concerns: a failure its failing clusters, and a change the clusters that it has touched.

/** Which clusters of its bundles a text concerns. */
export interface Concern {
  /** Where the bundles were changed. */
  readonly places?: PlacesByBundle | undefined;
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

/** The sites of a bundle that a text concerns. Empty if its target or its app names its stage. */
export function sitesOf(name: string, concern: Concern, rollout: Rollout): readonly BundleSite[] {
  const bundle = rollout.targetBundles?.byName.get(name);
  const stages = rollout.stages?.ofBundle(name) ?? [];
  if (bundle === undefined || stages.some((it) => it.name !== clusterStageIn(it))) return [];
  const concerned = concernedClusters(bundle, concern, rollout);
  const ofStage = (stage: Stage) => ({ bundle: name, stage: stage.name, clusters: [], cluster: { name: "", stage } });
  if (concerned === undefined && stages.every((it) => it.name !== "")) return stages.map(ofStage);
  return alikeIn([bundle.facts], concerned ?? bundle.clusters()).map((alike) => {
    const [cluster] = alike;
    return cluster.stage.name === ""
      ? { bundle: name, stage: unnamedStage, clusters: alike.map((it) => it.name), cluster }
      : ofStage(cluster.stage);
  });
}

interface Placing extends Concern {
  /** All bundles that the text is about. */
  readonly bundles: readonly string[];
  readonly rollout: Rollout;
  /** Names one of the apps as one cluster has it. */
  readonly nameOn: (app: NamedApp, cluster: StagedCluster) => NamedApp;
}

/** Adds to named apps the places that a text concerns, and gives each app the version that it has there. */
export function placeApps(named: NamedApps, { bundles, rollout, nameOn, ...concern }: Placing): NamedApps {
  const { target, targetBundles, stages } = rollout;
  const hasParts = (name: string) => targetBundles?.byName.get(name)?.facts.parts !== undefined;
  const hasStages = stages?.all.some((it) => it.isOfCluster) === true;
  if (target !== "" || !(hasStages || concern.places !== undefined || bundles.some(hasParts))) return named;
  const byBundle = new Map(bundles.map((it) => [it, sitesOf(it, concern, rollout)]));
  // A stage that the change has taken the bundle from has no cluster left to show.
  const vacated = (name: string): readonly Site[] =>
    byBundle.get(name)?.length === 0 ? (concern.places?.[name]?.stages ?? []).map((stage) => ({ stage, clusters: [] })) : [];
  const bundlesOf = ({ bundle }: NamedApp) => (bundle ? [bundle] : bundles);
  const listed = named.listed.map((app): NamedApp => {
    const own = bundlesOf(app).flatMap((it) => byBundle.get(it) ?? []);
    if (own.length === 0) return bundlesOf(app).some((it) => vacated(it).length > 0) ? asRemoved(app) : app;
    if (!bundlesOf(app).some(hasParts)) return app;
    const distinct = new Map(own.map((it) => [it.stage || `/${it.clusters[0]}`, it]));
    return appOnSites([...distinct.values()].map((it) => ({ ...it, app: nameOn(app, it.cluster) })));
  });
  const sitesIn = (names: readonly string[]) => names.flatMap((it) => [...(byBundle.get(it) ?? []), ...vacated(it)]);
  const sites = sitesIn(bundles);
  // Without stages, the counts of a text say where a failure or a wait is.
  const isPlaced = sites.some((it) => it.stage !== unnamedStage) || (concern.places !== undefined && concern.only === undefined);
  return withPlaces({ ...named, listed }, { sites: isPlaced ? sites : [], sitesOf: (app) => sitesIn(bundlesOf(app)) });
}

function asRemoved({ name, stage, bundle, keepsResources }: NamedApp): NamedApp {
  return { name, ...(stage && { stage }), bundle, isRemoved: true, ...(keepsResources && { keepsResources }) };
}
