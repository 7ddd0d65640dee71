import { type RawObject, listOf, nameOf, objectOf } from "./raw-value.ts";

/**
 * The folders that a GitRepo reads, from `spec.paths` or `spec.bundles`. Empty if it reads the whole repository. A pattern counts
 * as the folder before its first wildcard: `apps/*` is `apps`.
 */
export function pathsOf(spec: RawObject): readonly string[] {
  const bases = listOf(spec["bundles"]).map((it) => objectOf(it)["base"]);
  const folders = [...listOf(spec["paths"]), ...bases].map((it) => folderOf(nameOf(it)));
  return folders.includes("") ? [] : [...new Set(folders)];
}

function folderOf(path: string): string {
  const names = path.split("/").filter((it) => it !== "" && it !== ".");
  if (names.includes("..")) return "";
  const wildcard = names.findIndex((it) => /[*?[\\]/.test(it));
  return (wildcard === -1 ? names : names.slice(0, wildcard)).join("/");
}
