import { changesSince, imagesMax } from "../../message/changes.ts";
import { tagsInStage, tagsOnCluster } from "../../pull-requests/bundle-tags.ts";
import type { Ledger } from "../../pull-requests/ledger.ts";
import type { BundleChange, Changes } from "../../verdict/bundles/bundle-changes.ts";
import { factsOn, partOf } from "../../verdict/bundles/parts.ts";
import { isAmong, touchedSince } from "../../verdict/bundles/places.ts";
import type { BundleFacts, Rollout, TargetBundle } from "../../verdict/rollout.ts";
import { withValueTags } from "./versions.ts";
import type { PlacesByBundle, Stage, StagedCluster } from "../../verdict/stage.ts";

// Versions differ between the parts of a bundle. These functions show the bundles as one cluster has them, so that the code which
// finds a version needs to know nothing of parts.

interface Sources {
  readonly rollout: Rollout;
  readonly ledger: Ledger;
}

/** The sources as if every cluster ran what this one does. */
export function sourcesOn<Some extends Sources>(sources: Some, cluster: StagedCluster): Some {
  const { rollout, ledger } = sources;
  const { targetBundles } = rollout;
  if (targetBundles === undefined) return sources;
  const byName = new Map([...targetBundles.byName].map(([name, it]) => [name, bundleOn(it, cluster)]));
  return { ...sources, rollout: { ...rollout, targetBundles: { ...targetBundles, byName } }, ledger: ledgerOn(ledger, cluster) };
}

export function ledgerInStage(ledger: Ledger, stage: Stage): Ledger {
  return ledger.tags === undefined ? ledger : { ...ledger, tags: tagsInStage(ledger.tags, stage) };
}

function ledgerOn(ledger: Ledger, cluster: StagedCluster): Ledger {
  return ledger.tags === undefined ? ledger : { ...ledger, tags: tagsOnCluster(ledger.tags, cluster) };
}

function bundleOn(bundle: TargetBundle, cluster: StagedCluster): TargetBundle {
  const { facts, values } = bundle;
  if (facts.parts === undefined) return bundle;
  const { optionIds = [], stage } = partOf(values?.parts, cluster) ?? {};
  return { ...bundle, facts: factsOn(facts, cluster), values: values && { from: values.from, optionIds, stage } };
}

interface Change {
  readonly names: readonly string[];
  /** The facts of those bundles that existed before. */
  readonly before: readonly BundleFacts[];
  readonly places?: PlacesByBundle | undefined;
}

/** What has happened to some bundles. Each part that was touched is compared with what its own clusters had. */
export function changesOn(change: Change, sources: Sources): Changes {
  const whole = plainChanges(change, sources);
  const byPart = (found: BundleChange): BundleChange => {
    const { name } = found;
    const [before, bundle] = [change.before.find((it) => it.name === name), sources.rollout.targetBundles?.byName.get(name)];
    if (before === undefined || bundle === undefined) return found;
    const touched = touchedSince(before, bundle).filter(([it]) => isAmong(change.places?.[name], it));
    const each = touched.flatMap(
      ([it]) => plainChanges({ names: [name], before: [factsOn(before, it)] }, sourcesOn(sources, it)).changed,
    );
    return each.length === 0 ? found : { ...mergedChange(each), ...(found.places && { places: found.places }) };
  };
  return { ...whole, changed: whole.changed.map(byPart) };
}

function plainChanges({ names, before }: Change, sources: Sources): Changes {
  const now = names.flatMap((it) => sources.rollout.targetBundles?.byName.get(it) ?? []);
  return withValueTags(changesSince({ bundles: before, touched: names }, new Map(now.map((it) => [it.facts.name, it]))), sources);
}

/** Joins what has happened to one bundle in several places. `each` is never empty. */
export function mergedChange(each: readonly BundleChange[]): BundleChange {
  const [{ places: _places, images: _images, chartVersion: _chartVersion, ...first }] = each as [BundleChange];
  const joined = (sides: readonly string[]) => [...new Set(sides)].filter(Boolean).sort().join(", ");
  const moves = Map.groupBy(
    each.flatMap((it) => it.images ?? []),
    (it) => `${it.name} ${it.after}`,
  );
  const images = [...moves.values()].flatMap((same) =>
    same.slice(0, 1).map((it) => ({ ...it, before: joined(same.map(({ before }) => before)) })),
  );
  const charts = each.flatMap((it) => it.chartVersion ?? []);
  const differing = charts.filter((it) => it.before !== it.after);
  const moved = differing.length > 0 ? differing : charts;
  const chartVersion = { before: joined(moved.map((it) => it.before)), after: joined(moved.map((it) => it.after)) };
  return {
    ...first,
    ...(charts.length > 0 && { chartVersion }),
    ...(images.length > 0 && { images: images.slice(0, imagesMax) }),
  };
}
