import { computeBundleName } from "../fleet/bundle-name.ts";
import type { Rollout } from "../verdict/rollout.ts";
import {
  type FileLocation,
  type MovedFolder,
  anyFolder,
  getParentFolder,
  isFleetYaml,
  isUndeployedFolder,
  listPathPrefixes,
} from "./folders.ts";
import type { Entry } from "./entry.ts";

// A Bundle is named after its folder, so a landing's files show which bundles it affects, without any data from Fleet.

/** The bundles whose folders contain an entry's files. They identify the entry's apps until Fleet has written the Bundles. */
export function findBundlesContainingFiles(entry: Entry, { gitRepo, targetBundles }: Rollout): readonly string[] | undefined {
  // A failed Job has not created the Bundle of a new folder.
  const uncreated =
    entry.state.jobError === undefined ? [] : listFleetYamlFolders(entry).map((it) => computeBundleName(gitRepo.name, it));
  return locateEntryFiles(entry, {
    gitRepo: gitRepo.name,
    names: new Set([...(targetBundles?.byName.keys() ?? []), ...uncreated]),
  }).containing;
}

/** The folders whose fleet.yaml the entry has added, changed or removed. */
export function listFleetYamlFolders({ pendingMatch }: Entry): readonly string[] {
  const files = pendingMatch?.files ?? [];
  return files.filter(isFleetYaml).map(getParentFolder);
}

/** Returns a predicate: may the entries have changed this bundle's fleet.yaml? A fleet.yaml can give its bundle any name. */
export function createFleetYamlTest(entries: readonly Entry[], { gitRepo, names }: BundleIndex): (bundle: string) => boolean {
  const configured = new Set(entries.flatMap(listFleetYamlFolders).map((it) => computeBundleName(gitRepo, it)));
  // Any bundle may be meant if an entry's files are not known, or if no bundle is named after the folder of a changed fleet.yaml.
  const mayBeAny = entries.some((it) => it.pendingMatch?.files === undefined) || [...configured].some((it) => !names.has(it));
  return (bundle) => mayBeAny || configured.has(bundle);
}

/** The entry's files below a bundle's folder, as paths relative to that folder. undefined unless all its files are known. */
export function listFilesInBundle(
  { pendingMatch }: Entry,
  { gitRepo, bundle }: { gitRepo: string; bundle: string },
): readonly string[] | undefined {
  const files = pendingMatch?.files;
  if (files === undefined || files.includes(anyFolder)) return undefined;
  return files.flatMap((path) => {
    const bundleFolder = listEnclosingFolders(getParentFolder(path)).find((it) => computeBundleName(gitRepo, it) === bundle);
    return bundleFolder === undefined ? [] : path.slice(bundleFolder === "" ? 0 : bundleFolder.length + 1);
  });
}

interface BundleIndex {
  readonly gitRepo: string;
  readonly names: ReadonlySet<string>;
  /** By bundle name: the folders in the landings' paths from which Fleet would derive that name. */
  readonly foldersByName?: ReadonlyMap<string, readonly string[]>;
}

/** The folder and all its parents, from the root: `a/b` gives "", `a` and `a/b`. */
export function listEnclosingFolders(folder: string): readonly string[] {
  return folder === anyFolder ? [] : ["", ...listPathPrefixes(folder)];
}

/**
 * Locates an entry's files relative to each bundle. `isOutside`: some file is outside all bundles. `containing`: the bundles that
 * contain the entry's files; undefined if there are none, or if `isOutside`.
 */
export function locateEntryFiles({ pendingMatch, location }: Entry, { gitRepo, names, foldersByName }: BundleIndex) {
  const folders = pendingMatch?.folders ?? [];
  // A bundle also includes the files of its nested bundles.
  const findEnclosingBundles = (folder: string) =>
    listEnclosingFolders(folder)
      .map((it) => ({ folder: it, name: computeBundleName(gitRepo, it) }))
      .filter((it) => names.has(it.name));
  // For each folder: the bundles that contain it, the outermost first. A folder of documents outside all bundles is skipped.
  const enclosing = folders.flatMap((folder) => {
    const bundles = findEnclosingBundles(folder);
    return bundles.length === 0 && isUndeployedFolder(folder) ? [] : [bundles];
  });
  const inside = new Set(enclosing.flat().map((it) => it.name));
  const innermost = enclosing.map((it) => it.at(-1));
  const isOutside = innermost.includes(undefined);
  // The folders `shop/admin` and `shop-admin` give the same Bundle name. Only a landing's files show which folder exists.
  const mayBeNestedIn = (name: string, parent: { folder: string; name: string }) =>
    name.startsWith(`${parent.name}-`) &&
    foldersByName?.get(name)?.some((it) => listEnclosingFolders(it).includes(parent.folder)) !== false;
  const locateForBundle = (name: string): FileLocation => {
    if (names.size === 1) return location;
    if (inside.has(name)) return "inside";
    if (innermost.some((it) => it === undefined || mayBeNestedIn(name, it))) return "unclear";
    return enclosing.length > 0 || location === "elsewhere" ? "elsewhere" : "nowhere";
  };
  return {
    locateForBundle,
    isOutside,
    innermost: innermost.flatMap((it) => it?.name ?? []),
    containing: inside.size === 0 || isOutside ? undefined : [...inside],
  };
}

/** The move by which the entry took this bundle's folder out of the GitRepo's `paths`; undefined if there was none. */
export function findFolderMove(
  { details: { movedOut } }: Entry,
  { gitRepo, bundle }: { gitRepo: string; bundle: string },
): MovedFolder | undefined {
  return movedOut?.find((it) => computeBundleName(gitRepo, it.from) === bundle);
}
