import { matcherOf } from "../fleet/project-paths.ts";
import type { ChangedFile } from "../git/landing.ts";

/** Where the apps of a repository lie, as one GitRepo sees them. */
export interface Layout {
  /** The GitRepo's own folders. Never empty: a GitRepo that reads the whole repository has no layout. */
  readonly paths: readonly string[];
  /** The folders of the other GitRepos of its namespace. */
  readonly otherPaths: () => readonly string[];
}

/**
 * Where a file lies, from the nearest to the farthest.
 *
 * - inside: in the GitRepo's folders.
 * - unclear: outside every app, or in an app that contains this app. Symlinks, `valuesFiles` and chart dependencies reach there.
 * - elsewhere: in another app's folders.
 * - nowhere: in no app, and plainly not deployed: below `docs/` or a name that begins with a dot, or a page in the root.
 */
export const places = ["inside", "unclear", "elsewhere", "nowhere"] as const;
export type FilePlace = (typeof places)[number];

export type Placing = (file: Pick<ChangedFile, "path" | "oldPath">) => FilePlace;

const undeployed = /^(?:\.|docs\/|[^/]+\.md$|readme[^/]*$)/i;

/** Returns a function that places a file. A moved file has the nearer of its two places. */
export function placing(layout: Layout | undefined): Placing {
  if (layout === undefined) return () => "inside";
  const isOwn = matcherOf(layout.paths);
  const aroundOwn = new Set(layout.paths.flatMap(withParents));
  const isOthers = matcherOf(layout.otherPaths().filter((it) => !aroundOwn.has(it)));
  const placeOf = (path: string): FilePlace => {
    const folders = withParents(path).slice(0, -1);
    if (folders.some(isOwn)) return "inside";
    if (folders.some(isOthers)) return "elsewhere";
    return undeployed.test(path) ? "nowhere" : "unclear";
  };
  return ({ path, oldPath }) => (path === oldPath ? placeOf(path) : nearest([placeOf(path), placeOf(oldPath)]));
}

/** The place of a whole change: the nearest of its files' places, or "unclear" if no file is known. */
export function nearest(found: readonly FilePlace[]): FilePlace {
  return places.find((it) => found.includes(it)) ?? "unclear";
}

/** True if files in the `closest` place explain a change so well that files in `place` are ruled out as its cause. */
export function isCleared(place: FilePlace, closest: FilePlace): boolean {
  return (place === "nowhere" && closest !== place) || (place === "elsewhere" && closest === "inside");
}

/** False if a file in this place plainly belongs to something else. */
export function mayConcern(place: FilePlace): boolean {
  return place === "inside" || place === "unclear";
}

/** Stands for folders that are not known, or too many to keep. No folder has this name. */
export const anyFolder = "/";
const foldersMax = 200;

/** The folders of those files that may concern the GitRepo. The root is "". */
export function foldersOf(files: readonly ChangedFile[] | null, placeOf: Placing): readonly string[] {
  const paths = files?.filter((it) => mayConcern(placeOf(it))).flatMap((it) => [it.path, it.oldPath]);
  const folders = new Set(paths?.flatMap((it) => withParents(it).at(-2) ?? (undeployed.test(it) ? [] : "")));
  return paths === undefined || folders.size > foldersMax ? [anyFolder] : [...folders];
}

/** The limit is low because each stream stores the files' names. */
const filesMax = 20;

/** The changed files in the GitRepo's folders. If they are too many, only those that name charts are kept, after an `anyFolder`. */
export function filesOf(files: readonly ChangedFile[] | null, placeOf: Placing): readonly string[] {
  const all = new Set(files?.flatMap((it) => [it.path, it.oldPath]));
  const paths = [...all].filter((path) => placeOf({ path, oldPath: path }) === "inside");
  if (files !== null && paths.length <= filesMax) return paths;
  return [anyFolder, ...[...paths.filter(isFleetYaml), ...paths.filter(namesDependencies)].slice(0, foldersMax)];
}

/** Charts of Helm's `apiVersion: v1` list their dependencies in requirements.yaml. */
export function namesDependencies(path: string): boolean {
  return /(?:^|\/)(?:Chart|requirements)\.yaml$/.test(path);
}

export function isFleetYaml(path: string): boolean {
  return /(?:^|\/)fleet\.ya?ml$/.test(path);
}

/** The folder of a file; "" for the repository's root. */
export function folderOf(path: string): string {
  return path.split("/").slice(0, -1).join("/");
}

export function isUndeployed(folder: string): boolean {
  return undeployed.test(`${folder}/`);
}

/** `a/b` gives `a` and `a/b`. */
export function withParents(path: string): readonly string[] {
  const parents: string[] = [];
  for (let end = path.indexOf("/"); end !== -1; end = path.indexOf("/", end + 1)) parents.push(path.slice(0, end));
  return [...parents, path];
}

export interface MovedFolder {
  readonly from: string;
  readonly to: string;
}

const movedFoldersMax = 10;

/** The folders whose files went from inside the GitRepo's folders to outside, the outermost first. undefined if there are none. */
export function movedOutOf(files: readonly ChangedFile[] | null, placeOf: Placing): readonly MovedFolder[] | undefined {
  const isInside = (path: string) => placeOf({ path, oldPath: path }) === "inside";

  const left = (files ?? []).filter((it) => it.path !== it.oldPath && isInside(it.oldPath) && !isInside(it.path));
  const moves = [...new Map(left.map((it) => [folderOf(it.oldPath) || ".", folderOf(it.path) || "."]))].map(([from, to]) => ({
    from,
    to,
  }));
  return moves.length === 0
    ? undefined
    : moves.sort((one, other) => one.from.length - other.from.length).slice(0, movedFoldersMax);
}
