import type { BundleRecord } from "../../fleet/record.ts";
import { isSameVersion } from "../../fleet/version.ts";
import type { TargetBundle } from "../rollout.ts";

// The Bundle of a folder also has the files of the Bundles in its subfolders, its children. So the parent changes whenever a
// child does, and shows the children's versions.

/** Returns a function that removes the children's versions from a bundle. */
export function withOwnVersions(all: readonly BundleRecord[]): (bundle: BundleRecord) => BundleRecord {
  const byName = new Map(all.map((it) => [it.name, it]));
  return (bundle) => {
    const foreign = bundle.below?.flatMap((it) => Object.values(byName.get(it)?.versions ?? {}).flat()) ?? [];
    if (foreign.length === 0 || bundle.versions === undefined) return bundle;
    const own = Object.entries(bundle.versions).map(
      ([variant, versions]) => [variant, versions.filter((one) => !foreign.some((it) => isSameVersion(it, one)))] as const,
    );
    return { ...bundle, versions: Object.fromEntries(own) };
  };
}

/** True if the commit that changed the bundle has also changed one of the bundle's children. */
export function changesWithChild({ record, changedBy }: TargetBundle, byName: ReadonlyMap<string, TargetBundle>): boolean {
  return changedBy !== "" && record.below?.some((it) => byName.get(it)?.changedBy === changedBy) === true;
}

/** True if one of the bundle's children is among these bundles. */
export function hasChildAmong({ name, below = [] }: Pick<BundleRecord, "name" | "below">, bundles: ReadonlySet<string>): boolean {
  return below.some((it) => it !== name && bundles.has(it));
}
