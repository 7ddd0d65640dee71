import { isSameValue } from "../fleet/same-record.ts";
import { sourceLabelPrefix } from "../fleet/source-labels.ts";
import { type Version, listedVersions, ofVariant } from "../fleet/version.ts";
import { limits } from "../limits.ts";
import type { BeforeAndAfter, BundleChange, Changes } from "../verdict/bundles/bundle-changes.ts";
import { isTouched } from "../verdict/bundles/bundle-difference.ts";
import type { BundleFacts, TargetBundle } from "../verdict/rollout.ts";
import { versionsReadOn } from "../verdict/bundles/running-images.ts";
import { cut } from "../text/cut.ts";
import { oneLine } from "../text/one-line.ts";
import { placesOfChange } from "../verdict/bundles/places.ts";
import { onlyFollowsChildren } from "../verdict/bundles/parent-bundle.ts";

const listedBundlesMax = 10;
export const imagesMax = 3;

/** The target's bundles when it last ran well. `touched` names the bundles that have changed on its clusters since then. */
export interface Baseline {
  readonly bundles: readonly BundleFacts[];
  readonly touched: readonly string[];
}

/**
 * Compares a target's bundles with its baseline. Only a commit or a changed GitRepo gives a Bundle another revision. So a cluster
 * that joins or leaves changes no bundle, and neither does a restart that has lost the clusters' ids. Nor does another
 * stage's overlay. A parent folder's bundle that has only changed along with a child is left out.
 */
export function changesSince(
  { bundles, touched }: Baseline,
  byName: ReadonlyMap<string, Pick<TargetBundle, "facts" | "isOnTarget"> & Partial<Pick<TargetBundle, "record" | "clusters">>>,
): Changes {
  const formerNames = new Set(bundles.map((it) => it.name));
  const touchedNames = new Set(touched);
  const added = [...byName.values()].filter((it) => it.isOnTarget && !formerNames.has(it.facts.name));
  const revised = bundles
    .map((before) => ({ before, now: byName.get(before.name) }))
    .filter(({ before, now }) => now?.facts.revision !== before.revision);
  const differing = revised.filter(
    ({ before, now }) => now?.isOnTarget === true && touchedNames.has(before.name) && isTouched(before, now, true),
  );
  const removed = revised.filter(({ now }) => now?.isOnTarget !== true);
  const all = new Set([...added.map((it) => it.facts.name), ...[...differing, ...removed].map((it) => it.before.name)]);
  const changed = differing.filter(
    ({ before, now }) =>
      now?.record === undefined ||
      !onlyFollowsChildren({ ...now, record: now.record }, { before, isChanged: (it) => all.has(it) }),
  );
  const withPlaces = (change: BundleChange): BundleChange => {
    const { before, now: { facts, clusters } = {} } = revised.find((it) => it.before.name === change.name) ?? {};
    const places = placesOfChange(before, facts && { facts, clusters: clusters ?? (() => []) });
    return places === undefined ? change : { ...change, places };
  };
  return {
    added: listed(added.map(({ facts }) => changeOf({ name: facts.name, after: facts }))),
    changed: listed(changed.map(({ before, now }) => changeOf({ name: before.name, before, after: now?.facts }))).map(withPlaces),
    removed: listed(removed.map(({ before }) => changeOf({ name: before.name, before }))).map(withPlaces),
    addedCount: added.length,
    changedCount: changed.length,
    removedCount: removed.length,
  };
}

function listed(changes: readonly BundleChange[]): readonly BundleChange[] {
  return changes.toSorted((one, other) => (one.name < other.name ? -1 : 1)).slice(0, listedBundlesMax);
}

interface Sides {
  readonly name: string;
  readonly before?: BundleFacts;
  readonly after?: BundleFacts | undefined;
}

function changeOf({ name, before, after }: Sides): BundleChange {
  const sides = (read: (facts: BundleFacts) => string | undefined): BeforeAndAfter => {
    const side = (facts?: BundleFacts) => cut(oneLine((facts && read(facts)) ?? ""), limits.nameInTextMax);
    return { before: side(before), after: side(after) };
  };
  const chartVersion = sides((it) => it.chartVersion);
  const sources = Object.keys({ ...before?.sourceLabels, ...after?.sourceLabels })
    .sort()
    .map((label) => ({ name: label.slice(sourceLabelPrefix.length), ...sides((it) => it.sourceLabels?.[label]) }))
    .sort((one, other) => Number(one.before === one.after) - Number(other.before === other.after))
    .slice(0, limits.namesInDescriptionMax);
  const images = imageChanges(...versionsThatDiffer(before, after));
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
function versionsThatDiffer(before?: BundleFacts, after?: BundleFacts): [readonly Version[], readonly Version[]] {
  // Running workloads show more images than the files in git do. So both sides come from workloads, or neither side does.
  const isRead = after?.running !== undefined && (before === undefined || before.running !== undefined);
  const of = (facts: BundleFacts | undefined, key: string) =>
    facts && isRead ? versionsReadOn(facts, key) : (ofVariant(facts?.byVariant, key) ?? facts?.versions ?? []);
  const variants = isRead
    ? [before, after].flatMap((facts) => facts?.running?.map((it) => it.cluster) ?? [])
    : Object.keys(after?.byVariant ?? before?.byVariant ?? { "": [] });
  const changed = variants.filter((it) => !isSameValue(of(before, it), of(after, it)));
  return [listedVersions(changed.flatMap((it) => of(before, it))), listedVersions(changed.flatMap((it) => of(after, it)))];
}

/**
 * The images that have a new version. If containers use several versions of one image, each side lists only the versions that the
 * other side lacks.
 */
export function imageChanges(before: readonly Version[], after: readonly Version[]): NonNullable<BundleChange["images"]> {
  const only = (side: readonly Version[], other: readonly Version[], name: string) => {
    const versionsIn = (all: readonly Version[]) =>
      all.filter((it) => it.kind === "image" && it.name === name).map((it) => it.version);
    return cut(
      versionsIn(side)
        .filter((it) => !versionsIn(other).includes(it))
        .join(", "),
      limits.nameInTextMax,
    );
  };
  return [...new Set(after.map((it) => it.name))]
    .map((name) => ({ name, before: only(before, after, name), after: only(after, before, name) }))
    .filter((it) => it.after !== "")
    .slice(0, imagesMax);
}
