import { bundleNameOf } from "../fleet/bundle-name.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { type FilePlace, type MovedFolder, anyFolder, folderOf, isFleetYaml, isUndeployed, withParents } from "./folders.ts";
import type { Entry } from "./entry.ts";

// A Bundle is named after its folder. So a landing's files show which bundles it is about, without any help from Fleet.

/** The bundles whose folders contain an entry's files. They name the entry's apps until Fleet has written the Bundles. */
export function bundlesWithFiles(entry: Entry, { gitRepo, targetBundles }: Rollout): readonly string[] | undefined {
  // A failed Job has made no Bundle of a new folder.
  const unmade = entry.state.jobError === undefined ? [] : configuredFolders(entry).map((it) => bundleNameOf(gitRepo.name, it));
  return placesAmong(entry, { gitRepo: gitRepo.name, names: new Set([...(targetBundles?.byName.keys() ?? []), ...unmade]) })
    .named;
}

/** The folders whose fleet.yaml the entry has added, changed or removed. */
export function configuredFolders({ matching }: Entry): readonly string[] {
  const files = matching?.files ?? [];
  return files.filter(isFleetYaml).map(folderOf);
}

/** Returns a test of whether the entries may have changed a bundle's fleet.yaml. A fleet.yaml can give its bundle any name. */
export function configuredAmong(entries: readonly Entry[], { gitRepo, names }: Bundles): (bundle: string) => boolean {
  const configured = new Set(entries.flatMap(configuredFolders).map((it) => bundleNameOf(gitRepo, it)));
  const mayBeAny = entries.some((it) => it.matching?.files === undefined) || [...configured].some((it) => !names.has(it));
  return (bundle) => mayBeAny || configured.has(bundle);
}

/** The entry's files below a bundle's folder, as paths relative to that folder. undefined unless all its files are known. */
export function filesBelow(
  { matching }: Entry,
  { gitRepo, bundle }: { gitRepo: string; bundle: string },
): readonly string[] | undefined {
  const files = matching?.files;
  if (files === undefined || files.includes(anyFolder)) return undefined;
  return files.flatMap((path) => {
    const home = foldersAround(folderOf(path)).find((it) => bundleNameOf(gitRepo, it) === bundle);
    return home === undefined ? [] : path.slice(home === "" ? 0 : home.length + 1);
  });
}

interface Bundles {
  readonly gitRepo: string;
  readonly names: ReadonlySet<string>;
  /** By a bundle's name: the folders in the landings' paths from which Fleet would make that name. */
  readonly homes?: ReadonlyMap<string, readonly string[]>;
}

/** The folder and all its parents, from the root: `a/b` gives "", `a` and `a/b`. */
export function foldersAround(folder: string): readonly string[] {
  return folder === anyFolder ? [] : ["", ...withParents(folder)];
}

/**
 * Says where an entry's files lie for each bundle. `isOutside`: some file lies outside all bundles. `named`: the bundles that
 * contain the entry's files; undefined if there are none, or if `isOutside`.
 */
export function placesAmong({ matching, place }: Entry, { gitRepo, names, homes }: Bundles) {
  const folders = matching?.folders ?? [];
  // A bundle also has the files of the bundles below it.
  const bundlesAround = (folder: string) =>
    foldersAround(folder)
      .map((it) => ({ folder: it, name: bundleNameOf(gitRepo, it) }))
      .filter((it) => names.has(it.name));
  const enclosing = folders.flatMap((folder) => [bundlesAround(folder)].filter((it) => it.length > 0 || !isUndeployed(folder)));
  const inside = new Set(enclosing.flat().map((it) => it.name));
  const innermost = enclosing.map((it) => it.at(-1));
  const isOutside = innermost.includes(undefined);
  // The folders `shop/admin` and `shop-admin` give the same Bundle name. Only a landing's files show which folder exists.
  const mayLieBelow = (name: string, parent: { folder: string; name: string }) =>
    name.startsWith(`${parent.name}-`) && homes?.get(name)?.some((it) => foldersAround(it).includes(parent.folder)) !== false;
  const placeIn = (name: string): FilePlace => {
    if (names.size === 1) return place;
    if (inside.has(name)) return "inside";
    if (innermost.some((it) => it === undefined || mayLieBelow(name, it))) return "unclear";
    return enclosing.length > 0 || place === "elsewhere" ? "elsewhere" : "nowhere";
  };
  return {
    placeIn,
    isOutside,
    innermost: innermost.flatMap((it) => it?.name ?? []),
    named: inside.size === 0 || isOutside ? undefined : [...inside],
  };
}

/** The move by which the entry took this bundle's folder out of the GitRepo's `paths`; undefined if there was none. */
export function moveOutOf(
  { details: { movedOut } }: Entry,
  { gitRepo, bundle }: { gitRepo: string; bundle: string },
): MovedFolder | undefined {
  return movedOut?.find((it) => bundleNameOf(gitRepo, it.from) === bundle);
}
