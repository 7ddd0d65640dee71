import { computeChangesSince, changedImagesMax } from "../../message/changes.ts";
import { filterTagsByStage, filterTagsByCluster } from "../../pull-requests/bundle-tags.ts";
import type { Ledger } from "../../pull-requests/ledger.ts";
import type { BundleChange, RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import { getClusterFacts, findClusterPart } from "../../verdict/bundles/parts.ts";
import { isInSelection, listTouchedClusters } from "../../verdict/bundles/cluster-selection.ts";
import type { BundleFacts } from "../../verdict/bundles/facts.ts";
import type { Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { addValueTagImages } from "./versions.ts";
import type { SelectionsByBundle, Stage, StagedCluster } from "../../verdict/stage.ts";

// A bundle can have several parts: groups of clusters with different content, such as v2 in dev and v1 in prod. These functions
// narrow the bundles to what one cluster has, so that the code which finds a version does not have to handle parts.

interface Sources {
  readonly rollout: Rollout;
  readonly ledger: Ledger;
}

/** The sources as if every cluster ran what this one does. */
export function narrowSourcesToCluster<Some extends Sources>(sources: Some, cluster: StagedCluster): Some {
  const { rollout, ledger } = sources;
  const { targetBundles } = rollout;
  if (targetBundles === undefined) return sources;
  const byName = new Map([...targetBundles.byName].map(([name, it]) => [name, narrowBundleToCluster(it, cluster)]));
  return {
    ...sources,
    rollout: { ...rollout, targetBundles: { ...targetBundles, byName } },
    ledger: narrowLedgerToCluster(ledger, cluster),
  };
}

export function narrowLedgerToStage(ledger: Ledger, stage: Stage): Ledger {
  return ledger.tags === undefined ? ledger : { ...ledger, tags: filterTagsByStage(ledger.tags, stage) };
}

function narrowLedgerToCluster(ledger: Ledger, cluster: StagedCluster): Ledger {
  return ledger.tags === undefined ? ledger : { ...ledger, tags: filterTagsByCluster(ledger.tags, cluster) };
}

function narrowBundleToCluster(bundle: TargetBundle, cluster: StagedCluster): TargetBundle {
  const { facts, values } = bundle;
  if (facts.parts === undefined) return bundle;
  const { optionIds = [], stage } = findClusterPart(values?.parts, cluster) ?? {};
  return { ...bundle, facts: getClusterFacts(facts, cluster), values: values && { from: values.from, optionIds, stage } };
}

interface Change {
  readonly names: readonly string[];
  /** The earlier facts of the bundles in `names`. A new bundle has none. */
  readonly before: readonly BundleFacts[];
  readonly places?: SelectionsByBundle | undefined;
}

/** What has happened to some bundles. Each changed part is compared with what its own clusters had. */
export function computeChangesByPart(change: Change, sources: Sources): RolloutChanges {
  const whole = computeChanges(change, sources);
  const compareByPart = (found: BundleChange): BundleChange => {
    const { name } = found;
    const before = change.before.find((it) => it.name === name);
    const bundle = sources.rollout.targetBundles?.byName.get(name);
    if (before === undefined || bundle === undefined) return found;
    const touched = listTouchedClusters(before, bundle).filter(([it]) => isInSelection(change.places?.[name], it));
    const each = touched.flatMap(
      ([it]) =>
        computeChanges({ names: [name], before: [getClusterFacts(before, it)] }, narrowSourcesToCluster(sources, it)).changed,
    );
    return each.length === 0 ? found : { ...mergeBundleChanges(each), ...(found.places && { places: found.places }) };
  };
  return { ...whole, changed: whole.changed.map(compareByPart) };
}

function computeChanges({ names, before }: Change, sources: Sources): RolloutChanges {
  const current = names.flatMap((it) => sources.rollout.targetBundles?.byName.get(it) ?? []);
  return addValueTagImages(
    computeChangesSince({ bundles: before, touched: names }, new Map(current.map((it) => [it.facts.name, it]))),
    sources,
  );
}

/** Merges the changes of one bundle on several sets of clusters. `each` is never empty. */
export function mergeBundleChanges(each: readonly BundleChange[]): BundleChange {
  const [{ places: _places, images: _images, chartVersion: _chartVersion, ...first }] = each as [BundleChange];
  const join = (sides: readonly string[]) => [...new Set(sides)].filter(Boolean).sort().join(", ");
  const moves = Map.groupBy(
    each.flatMap((it) => it.images ?? []),
    (it) => `${it.name} ${it.after}`,
  );
  const images = [...moves.values()].flatMap((same) =>
    same.slice(0, 1).map((it) => ({ ...it, before: join(same.map(({ before }) => before)) })),
  );
  const charts = each.flatMap((it) => it.chartVersion ?? []);
  const differing = charts.filter((it) => it.before !== it.after);
  const moved = differing.length > 0 ? differing : charts;
  const chartVersion = { before: join(moved.map((it) => it.before)), after: join(moved.map((it) => it.after)) };
  return {
    ...first,
    ...(charts.length > 0 && { chartVersion }),
    ...(images.length > 0 && { images: images.slice(0, changedImagesMax) }),
  };
}
