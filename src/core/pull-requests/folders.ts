import { createFolderMatcher } from "../fleet/project-paths.ts";
import type { ChangedFile } from "../git/landing.ts";

/** The folders of a repository's apps, from the point of view of one GitRepo. */
export interface RepositoryLayout {
  /** The GitRepo's own folders. Never empty: a GitRepo that reads the whole repository has no layout. */
  readonly paths: readonly string[];
  /** The folders of the other GitRepos of its namespace. */
  readonly otherPaths: () => readonly string[];
}

/**
 * Where a file is relative to a GitRepo, from the nearest to the farthest.
 * - inside: in the GitRepo's folders.
 * - unclear: outside every app, or in an app that contains this app. Symlinks, `valuesFiles` and chart dependencies can use it.
 * - elsewhere: in another app's folders.
 * - nowhere: in no app, and clearly not deployed: below `docs/` or a name that begins with a dot, or a document in the root.
 */
export const fileLocations = ["inside", "unclear", "elsewhere", "nowhere"] as const;
export type FileLocation = (typeof fileLocations)[number];

export type FileLocator = (file: Pick<ChangedFile, "path" | "oldPath">) => FileLocation;

const undeployedPath = /^(?:\.|docs\/|[^/]+\.md$|readme[^/]*$)/i;

/** A moved file gets the nearer of its two locations. */
export function createFileLocator(layout: RepositoryLayout | undefined): FileLocator {
  if (layout === undefined) return () => "inside";
  const isOwn = createFolderMatcher(layout.paths);
  const ownAndParents = new Set(layout.paths.flatMap(listPathPrefixes));
  const isOthers = createFolderMatcher(layout.otherPaths().filter((it) => !ownAndParents.has(it)));
  const locate = (path: string): FileLocation => {
    const folders = listPathPrefixes(path).slice(0, -1);
    if (folders.some(isOwn)) return "inside";
    if (folders.some(isOthers)) return "elsewhere";
    return undeployedPath.test(path) ? "nowhere" : "unclear";
  };
  return ({ path, oldPath }) => (path === oldPath ? locate(path) : pickNearestLocation([locate(path), locate(oldPath)]));
}

/** The location of a whole change: the nearest of its files' locations, or "unclear" if no file is known. */
export function pickNearestLocation(locations: readonly FileLocation[]): FileLocation {
  return fileLocations.find((it) => locations.includes(it)) ?? "unclear";
}

/** True if files in the `closest` location explain a change so well that files in `location` are ruled out as its cause. */
export function isLocationRuledOut(location: FileLocation, closest: FileLocation): boolean {
  return (location === "nowhere" && closest !== location) || (location === "elsewhere" && closest === "inside");
}

/** False if a file in this location clearly belongs to something else. */
export function mayAffectGitRepo(location: FileLocation): boolean {
  return location === "inside" || location === "unclear";
}

/** A placeholder for folders that are unknown, or too many to store. No real folder has this name. */
export const anyFolder = "/";
const foldersMax = 200;

/** The folders of the files that may affect the GitRepo. The root is "". */
export function listRelevantFolders(files: readonly ChangedFile[] | null, locate: FileLocator): readonly string[] {
  const paths = files?.filter((it) => mayAffectGitRepo(locate(it))).flatMap((it) => [it.path, it.oldPath]);
  const folders = new Set(paths?.flatMap((it) => listPathPrefixes(it).at(-2) ?? (undeployedPath.test(it) ? [] : "")));
  return paths === undefined || folders.size > foldersMax ? [anyFolder] : [...folders];
}

/** The limit is low because each stream stores the files' names. */
const filesMax = 20;

/**
 * The changed files in the GitRepo's folders. If there are too many: `anyFolder`, followed by the files that reference charts.
 */
export function listOwnFiles(files: readonly ChangedFile[] | null, locate: FileLocator): readonly string[] {
  const all = new Set(files?.flatMap((it) => [it.path, it.oldPath]));
  const paths = [...all].filter((path) => locate({ path, oldPath: path }) === "inside");
  if (files !== null && paths.length <= filesMax) return paths;
  return [anyFolder, ...[...paths.filter(isFleetYaml), ...paths.filter(isChartDependencyFile)].slice(0, foldersMax)];
}

/** Charts of Helm's `apiVersion: v1` list their dependencies in requirements.yaml. */
export function isChartDependencyFile(path: string): boolean {
  return /(?:^|\/)(?:Chart|requirements)\.yaml$/.test(path);
}

export function isFleetYaml(path: string): boolean {
  return /(?:^|\/)fleet\.ya?ml$/.test(path);
}

/** The folder of a file; "" for the repository's root. */
export function getParentFolder(path: string): string {
  return path.split("/").slice(0, -1).join("/");
}

export function isUndeployedFolder(folder: string): boolean {
  return undeployedPath.test(`${folder}/`);
}

/** `a/b` gives `a` and `a/b`. */
export function listPathPrefixes(path: string): readonly string[] {
  const parents: string[] = [];
  for (let end = path.indexOf("/"); end !== -1; end = path.indexOf("/", end + 1)) parents.push(path.slice(0, end));
  return [...parents, path];
}

export interface MovedFolder {
  readonly from: string;
  readonly to: string;
}

const movedFoldersMax = 10;

/** The folders whose files were moved out of the GitRepo's folders, the outermost first. undefined if there are none. */
export function findFoldersMovedOut(
  files: readonly ChangedFile[] | null,
  locate: FileLocator,
): readonly MovedFolder[] | undefined {
  const isInside = (path: string) => locate({ path, oldPath: path }) === "inside";
  const movedOut = (files ?? []).filter((it) => it.path !== it.oldPath && isInside(it.oldPath) && !isInside(it.path));
  if (movedOut.length === 0) return undefined;
  const newFolders = new Map(movedOut.map((it) => [getParentFolder(it.oldPath) || ".", getParentFolder(it.path) || "."]));
  const moves = [...newFolders].map(([from, to]) => ({ from, to }));
  return moves.sort((one, other) => one.from.length - other.from.length).slice(0, movedFoldersMax);
}
