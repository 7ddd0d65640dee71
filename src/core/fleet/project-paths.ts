import { type RawObject, toArray, toName, toObject } from "./raw-value.ts";

/**
 * The folders that a GitRepo reads, from `spec.paths` or `spec.bundles`. Empty if it reads the whole repository. A name may have
 * the wildcard `*`, which also stands for Fleet's other patterns. A wildcard at the end is dropped: `apps/*` is `apps`.
 */
export function readGitRepoFolders(spec: RawObject): readonly string[] {
  const bases = toArray(spec["bundles"]).map((it) => toObject(it)["base"]);
  const folders = [...toArray(spec["paths"]), ...bases].map((it) => toFolder(toName(it)));
  return folders.includes("") ? [] : [...new Set(folders)];
}

function toFolder(path: string): string {
  const names = path.split("/").filter((it) => it !== "" && it !== ".");
  if (names.includes("..")) return "";
  const patterns = names.map((it) => (/[?[\\]/.test(it) ? "*" : it.replaceAll(/\*+/g, "*")));
  return patterns.slice(0, patterns.findLastIndex((it) => it !== "*") + 1).join("/");
}

/** Returns a predicate that is true for a folder that matches one of `paths`. */
export function createFolderMatcher(paths: readonly string[]): (folder: string) => boolean {
  const all = new Set(paths);
  const patterns = [...all].filter((it) => it.includes("*")).map((it) => it.split("/"));
  if (patterns.length === 0) return (folder) => all.has(folder);
  return (folder) => {
    const names = folder.split("/");
    const matchesPattern = (pattern: readonly string[]) =>
      pattern.length === names.length && pattern.every((it, index) => matchesWildcard(it, names[index] ?? ""));
    return all.has(folder) || patterns.some(matchesPattern);
  };
}

/** Avoids a regular expression, which could take very long with many wildcards. */
function matchesWildcard(pattern: string, name: string): boolean {
  let end = 0;
  return `/${pattern}/`.split("*").every((part) => {
    const start = `/${name}/`.indexOf(part, end);
    end = start + part.length;
    return start !== -1;
  });
}
