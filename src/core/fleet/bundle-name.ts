import { hash } from "node:crypto";

const nameMax = 53;

/**
 * The name that Fleet gives the Bundle of a folder. The name ends in a hash if the path has characters that a name may not have,
 * or is too long (fleet-facts §1.7).
 */
export function computeBundleName(gitRepo: string, folder: string): string {
  const hashPrefix = (text: string, length: number) => hash("md5", text, "hex").slice(0, length);
  const path = folder === "" ? gitRepo : `${gitRepo}-${folder.replaceAll("/", "-")}`;
  const name = toSlug(/[^a-z0-9-]/.test(path) ? `${path}-${hashPrefix(path, 8)}` : path);
  return name.length <= nameMax ? name : `${toSlug(name.slice(0, nameMax - 6))}-${hashPrefix(name, 5)}`;
}

export function isTruncatedBundleName(name: string): boolean {
  return name.length >= nameMax - 1 && /-[0-9a-f]{5}$/.test(name);
}

/** Reduces a text to the characters that a Bundle's name may have: `Apps/My_Shop` becomes `apps-my-shop`. */
export function toSlug(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "-")
    .replaceAll(/^-|-$/g, "");
}
