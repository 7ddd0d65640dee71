import type { BundleRecord } from "../../fleet/record.ts";
import { isSameVersion } from "../../fleet/version.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import type { BundleFacts, TargetBundle } from "../rollout.ts";
import type { Changes } from "./bundle-changes.ts";
import { readDigest } from "./stamp.ts";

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

/** True if the bundle has the files of another one. `all` has the names of the GitRepo's bundles. */
export function hasChildren(bundle: BundleRecord | undefined, all: Pick<ReadonlySet<string>, "has">): boolean {
  return bundle?.below?.some((it) => all.has(it)) === true;
}

/** The value of `BundleFacts.ownFiles`. A child that has only a fleet.yaml leaves no file in its parent, and shows by its name. */
export function ownFilesOfParent(bundle: BundleRecord, all: ReadonlySet<string>): string | undefined {
  const { name, ownFiles } = bundle;
  const isParent = ownFiles === "" ? [...all].some((it) => it.startsWith(`${name}-`)) : hasChildren(bundle, all);
  return isParent ? ownFiles : undefined;
}

/** What has happened around a bundle that Fleet has changed. */
interface Surroundings {
  /** undefined if the bundle is new. */
  readonly before: BundleFacts | undefined;
  /** True for the bundles that were changed, added or removed together with it. */
  readonly isChanged: (bundle: string) => boolean;
}

/**
 * True if the bundle of a parent folder has no change of its own, so that no text names it. Either it deploys nothing, or it has
 * changed together with a child, and has kept its own versions, options and files. Every output asks here.
 */
export function onlyFollowsChildren(
  { record, facts }: Pick<TargetBundle, "record" | "facts">,
  { before, isChanged }: Surroundings,
): boolean {
  if (facts.ownFiles === "" && (before ?? facts).ownFiles === "") return true;
  if (record.below?.some((it) => it !== record.name && isChanged(it)) !== true) return false;
  const differs = (read: (it: BundleFacts) => string | undefined) => {
    const [former, present] = [before && read(before), read(facts)];
    return former !== undefined && present !== undefined && former !== present;
  };
  const hasOtherContent = differs((it) => it.ownFiles) || differs((it) => it.digest && readDigest(it.digest).options);
  return !hasOtherContent && isSameValue(before?.versions, facts.versions);
}

/** The same for a reader that no longer has the former state, but the `changes` that were made from it. */
export function onlyFollowsIn(changes: Changes | undefined, bundle: TargetBundle, isChanged: Surroundings["isChanged"]): boolean {
  const isListed = (list: "added" | "changed") => changes?.[list].some((it) => it.name === bundle.facts.name) === true;
  return !isListed("changed") && onlyFollowsChildren(bundle, { before: isListed("added") ? undefined : bundle.facts, isChanged });
}

/** Returns a test for the bundles that were changed by the same commit as this one. */
export function changedWith({ changedBy }: TargetBundle, byName: ReadonlyMap<string, TargetBundle>): Surroundings["isChanged"] {
  return (name) => changedBy !== "" && byName.get(name)?.changedBy === changedBy;
}
