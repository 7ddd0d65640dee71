import { isSameValue } from "../fleet/same-record.ts";
import { sourceLabelPrefix } from "../fleet/source-labels.ts";
import { type Version, normalizeVersions, getByVariant } from "../fleet/version.ts";
import { limits } from "../limits.ts";
import type { BeforeAndAfter, BundleChange, RolloutChanges } from "../verdict/bundles/bundle-changes.ts";
import { isBundleTouched } from "../verdict/bundles/bundle-difference.ts";
import type { BundleFacts } from "../verdict/bundles/facts.ts";
import type { TargetBundle } from "../verdict/rollout.ts";
import { getVersionsReadOn } from "../verdict/bundles/running-images.ts";
import { truncate } from "../text/truncate.ts";
import { toOneLine } from "../text/one-line.ts";
import { selectChangedClusters } from "../verdict/bundles/cluster-selection.ts";
import { hasOnlyChildChanges } from "../verdict/bundles/parent-bundle.ts";

const listedBundlesMax = 10;
export const changedImagesMax = 3;

/** The target's bundles when it was last healthy. `touched` names the bundles that have changed on its clusters since then. */
export interface Baseline {
  readonly bundles: readonly BundleFacts[];
  readonly touched: readonly string[];
}

/**
 * Compares a target's bundles with its baseline. Only a commit or a changed GitRepo gives a Bundle a new revision. So these are
 * not changes: a cluster that joins or leaves, a restart that loses the clusters' ids, and an edit to another stage's overlay. A
 * parent folder's bundle that changed only because a child did is omitted.
 */
export function computeChangesSince(
  { bundles, touched }: Baseline,
  byName: ReadonlyMap<string, Pick<TargetBundle, "facts" | "isOnTarget"> & Partial<Pick<TargetBundle, "record" | "clusters">>>,
): RolloutChanges {
  const previousNames = new Set(bundles.map((it) => it.name));
  const touchedNames = new Set(touched);
  const added = [...byName.values()].filter((it) => it.isOnTarget && !previousNames.has(it.facts.name));
  // `revised` has the bundles with a new revision, and those that no longer exist.
  const revised = bundles
    .map((before) => ({ before, now: byName.get(before.name) }))
    .filter(({ before, now }) => now?.facts.revision !== before.revision);
  const differing = revised.filter(
    ({ before, now }) => now?.isOnTarget === true && touchedNames.has(before.name) && isBundleTouched(before, now, true),
  );
  const removed = revised.filter(({ now }) => now?.isOnTarget !== true);
  const affectedNames = new Set([...added.map((it) => it.facts.name), ...[...differing, ...removed].map((it) => it.before.name)]);
  const changed = differing.filter(
    ({ before, now }) =>
      now?.record === undefined ||
      !hasOnlyChildChanges({ ...now, record: now.record }, { before, isChanged: (it) => affectedNames.has(it) }),
  );
  const addChangedClusters = (change: BundleChange): BundleChange => {
    const { before, now } = revised.find((it) => it.before.name === change.name) ?? {};
    const places = selectChangedClusters(before, now && { facts: now.facts, clusters: now.clusters ?? (() => []) });
    return places === undefined ? change : { ...change, places };
  };
  return {
    added: sortAndLimit(added.map(({ facts }) => buildBundleChange({ name: facts.name, after: facts }))),
    changed: sortAndLimit(
      changed.map(({ before, now }) => buildBundleChange({ name: before.name, before, after: now?.facts })),
    ).map(addChangedClusters),
    removed: sortAndLimit(removed.map(({ before }) => buildBundleChange({ name: before.name, before }))).map(addChangedClusters),
    addedCount: added.length,
    changedCount: changed.length,
    removedCount: removed.length,
  };
}

function sortAndLimit(changes: readonly BundleChange[]): readonly BundleChange[] {
  return changes.toSorted((one, other) => (one.name < other.name ? -1 : 1)).slice(0, listedBundlesMax);
}

interface BundleComparison {
  readonly name: string;
  readonly before?: BundleFacts;
  readonly after?: BundleFacts | undefined;
}

function buildBundleChange({ name, before, after }: BundleComparison): BundleChange {
  const readBoth = (read: (facts: BundleFacts) => string | undefined): BeforeAndAfter => {
    const readOne = (facts?: BundleFacts) => truncate(toOneLine((facts && read(facts)) ?? ""), limits.nameInTextMax);
    return { before: readOne(before), after: readOne(after) };
  };
  const chartVersion = readBoth((it) => it.chartVersion);
  const sources = Object.keys({ ...before?.sourceLabels, ...after?.sourceLabels })
    .sort()
    .map((label) => ({ name: label.slice(sourceLabelPrefix.length), ...readBoth((it) => it.sourceLabels?.[label]) }))
    // Sources that changed come first, so that the limit drops the unchanged ones.
    .sort((one, other) => Number(one.before === one.after) - Number(other.before === other.after))
    .slice(0, limits.namesInDescriptionMax);
  const images = listImageChanges(...findDifferingVersions(before, after));
  const { app } = after ?? before ?? {};
  return {
    name,
    ...(app && { app }),
    ...(chartVersion.before + chartVersion.after !== "" && { chartVersion }),
    ...(images.length > 0 && { images }),
    ...(sources.length > 0 && { sources }),
    ...(after === undefined && before?.keepsResources === true && { keepsResources: true }),
  };
}

/**
 * The versions before and after, from only the variants that have changed. A comparison of all variants together would miss that
 * a cluster gets a version which another cluster already had.
 */
function findDifferingVersions(before?: BundleFacts, after?: BundleFacts): [readonly Version[], readonly Version[]] {
  // Running workloads show more images than the files in git do. So both sides come from workloads, or neither side does.
  const isFromWorkloads = after?.running !== undefined && (before === undefined || before.running !== undefined);
  const getVersions = (facts: BundleFacts | undefined, key: string) =>
    facts && isFromWorkloads ? getVersionsReadOn(facts, key) : (getByVariant(facts?.byVariant, key) ?? facts?.versions ?? []);
  // A bundle without variants is compared once, under the key "".
  const variants = isFromWorkloads
    ? [before, after].flatMap((facts) => facts?.running?.map((it) => it.cluster) ?? [])
    : Object.keys(after?.byVariant ?? before?.byVariant ?? { "": [] });
  const changed = variants.filter((it) => !isSameValue(getVersions(before, it), getVersions(after, it)));
  return [
    normalizeVersions(changed.flatMap((it) => getVersions(before, it))),
    normalizeVersions(changed.flatMap((it) => getVersions(after, it))),
  ];
}

/**
 * The images that have a new version. If containers use several versions of one image, each side lists only the versions that are
 * not on the other side.
 */
export function listImageChanges(before: readonly Version[], after: readonly Version[]): NonNullable<BundleChange["images"]> {
  const formatUniqueVersions = (side: readonly Version[], other: readonly Version[], name: string) => {
    const listVersions = (all: readonly Version[]) =>
      all.filter((it) => it.kind === "image" && it.name === name).map((it) => it.version);
    const unique = listVersions(side).filter((it) => !listVersions(other).includes(it));
    return truncate(unique.join(", "), limits.nameInTextMax);
  };
  return [...new Set(after.map((it) => it.name))]
    .map((name) => ({
      name,
      before: formatUniqueVersions(before, after, name),
      after: formatUniqueVersions(after, before, name),
    }))
    .filter((it) => it.after !== "")
    .slice(0, changedImagesMax);
}
