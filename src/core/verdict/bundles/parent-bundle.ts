import type { BundleRecord } from "../../fleet/bundle-record.ts";
import { isSameVersion } from "../../fleet/version.ts";
import { isSameValue } from "../../fleet/same-record.ts";
import type { TargetBundle } from "../rollout.ts";
import type { BundleFacts } from "./facts.ts";
import type { RolloutChanges } from "./bundle-changes.ts";
import { parseDigest } from "./bundle-revision.ts";

// The Bundle of a folder also has the files of the Bundles in its subfolders, its children. So the parent changes whenever a
// child does, and shows the children's versions. For example, a new image tag in `apps/web` changes the Bundle of `apps` too, but
// a message should name only `web`.

/** The value of `ownFiles`, which is otherwise a hash, for a Bundle that has no file to deploy. */
const noFiles = "";

/** Returns a function that removes the children's versions from a bundle. */
export function createChildVersionFilter(all: readonly BundleRecord[]): (bundle: BundleRecord) => BundleRecord {
  const byName = new Map(all.map((it) => [it.name, it]));
  return (bundle) => {
    const childVersions = bundle.below?.flatMap((it) => Object.values(byName.get(it)?.versions ?? {}).flat()) ?? [];
    if (childVersions.length === 0 || bundle.versions === undefined) return bundle;
    const own = Object.entries(bundle.versions).map(
      ([variant, versions]) => [variant, versions.filter((one) => !childVersions.some((it) => isSameVersion(it, one)))] as const,
    );
    return { ...bundle, versions: Object.fromEntries(own) };
  };
}

/** True if the bundle has the files of another one. `all` has the names of the GitRepo's bundles. */
export function hasChildBundles(bundle: BundleRecord | undefined, all: Pick<ReadonlySet<string>, "has">): boolean {
  return bundle?.below?.some((it) => all.has(it)) === true;
}

/**
 * The value of `BundleFacts.ownFiles`. A child that has only a fleet.yaml leaves no file in its parent, and is found by its name.
 */
export function getParentOwnFiles(bundle: BundleRecord, all: ReadonlySet<string>): string | undefined {
  const { name, ownFiles } = bundle;
  const isParent = ownFiles === noFiles ? [...all].some((it) => it.startsWith(`${name}-`)) : hasChildBundles(bundle, all);
  return isParent ? ownFiles : undefined;
}

interface ChangeContext {
  /** undefined if the bundle is new. */
  readonly before: BundleFacts | undefined;
  /** True for the bundles that were changed, added or removed together with it. */
  readonly isChanged: (bundle: string) => boolean;
}

/**
 * True if the bundle of a parent folder has no change of its own, so that no text names it. Either it deploys nothing, or it has
 * changed together with a child, and has kept its own versions, options and files. Every output uses this function.
 */
export function hasOnlyChildChanges(
  { record, facts }: Pick<TargetBundle, "record" | "facts">,
  { before, isChanged }: ChangeContext,
): boolean {
  const deploysNothing = facts.ownFiles === noFiles && (before ?? facts).ownFiles === noFiles;
  if (deploysNothing) return true;
  const hasChangedChild = record.below?.some((it) => it !== record.name && isChanged(it)) === true;
  if (!hasChangedChild) return false;
  const differs = (read: (it: BundleFacts) => string | undefined) => {
    const [previous, current] = [before && read(before), read(facts)];
    return previous !== undefined && current !== undefined && previous !== current;
  };
  const hasOtherContent = differs((it) => it.ownFiles) || differs((it) => it.digest && parseDigest(it.digest).options);
  return !hasOtherContent && isSameValue(before?.versions, facts.versions);
}

/** Like `hasOnlyChildChanges`, for a caller that no longer has the previous state, but has the `changes` computed from it. */
export function hasOnlyChildChangesIn(
  changes: RolloutChanges | undefined,
  bundle: TargetBundle,
  isChanged: ChangeContext["isChanged"],
): boolean {
  const isListed = (list: "added" | "changed") => changes?.[list].some((it) => it.name === bundle.facts.name) === true;
  if (isListed("changed")) return false;
  // A bundle in neither list counts as unchanged, so its present facts stand for the previous ones.
  return hasOnlyChildChanges(bundle, { before: isListed("added") ? undefined : bundle.facts, isChanged });
}

/** Returns a predicate for the bundles that were changed by the same commit as this one. */
export function createSameCommitTest(
  { changedBy }: TargetBundle,
  byName: ReadonlyMap<string, TargetBundle>,
): ChangeContext["isChanged"] {
  return (name) => changedBy !== "" && byName.get(name)?.changedBy === changedBy;
}
