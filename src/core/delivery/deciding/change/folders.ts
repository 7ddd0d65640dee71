/** Where the apps of a repository lie, as one GitRepo sees them. */
export interface Layout {
  /** The GitRepo's own folders. Never empty: a GitRepo that reads the whole repository has no layout. */
  readonly paths: readonly string[];
  /** The folders of the other GitRepos of its namespace. */
  readonly otherPaths: () => readonly string[];
}

/** inside: a file lies in the GitRepo's folders · elsewhere: all plainly belong to other apps · unclear: neither is known. */
export type Whereabouts = "inside" | "elsewhere" | "unclear";

/**
 * Returns a function that places the folders of a pull request. A folder outside every app is unclear, because links,
 * `valuesFiles` and chart dependencies reach there. So is the folder of an app that contains this one.
 */
export function placing({ paths, otherPaths }: Layout): (folders: readonly string[] | undefined) => Whereabouts {
  const own = new Set(paths);
  const aroundOwn = new Set(paths.flatMap(withParents));
  const others = new Set(otherPaths().filter((it) => !aroundOwn.has(it)));
  const isBelow = (apps: ReadonlySet<string>) => (folder: string) => withParents(folder).some((it) => apps.has(it));
  return (folders = []) => {
    if (folders.some(isBelow(own))) return "inside";
    return folders.length > 0 && folders.every(isBelow(others)) ? "elsewhere" : "unclear";
  };
}

/** `a/b` gives `a` and `a/b`. */
function withParents(folder: string): readonly string[] {
  return folder.split("/").map((_, index, names) => names.slice(0, index + 1).join("/"));
}
