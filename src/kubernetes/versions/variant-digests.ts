import { hash } from "node:crypto";
import { type BundleFiles, joinPath } from "./bundle-files.ts";
import { findKustomization } from "./kustomize.ts";

// Fleet's id covers all files of a Bundle, so a change to dev's overlay also changes production's id. A digest covers only the
// files of one variant.

/** One way in which clusters read a Bundle. */
export interface Variant {
  /** See `computeVariant`. */
  readonly key: string;
  /** The chart's folder; null if it has no chart. */
  readonly chart: string | null;
  /** The folder for kustomize; "." if none is set. */
  readonly folder: string;
  readonly overlays: readonly string[];
}

/** For each variant, a hash of all files except those that only other variants read. Empty if there are no such files. */
export function computeVariantDigests(variants: readonly Variant[], files: BundleFiles): readonly (readonly [string, string])[] {
  if (variants.length < 2) return [];
  const { names } = files;
  const read = variants.map((variant) => {
    const unused = findUnusedFolders(variant, { variants, files });
    files.spend((names.length * unused.length) / 50);
    return { key: variant.key, own: names.filter((name) => !unused.some((it) => isWithin(name, it))) };
  });
  if (read.every((it) => it.own.length === names.length)) return [];
  const hashes = new Map(names.map((it) => [it, files.getHash(it)]));
  return read.map(({ key, own }) => {
    const lines = own.toSorted().map((it) => `${it} ${hashes.get(it)}`);
    return [key, hash("sha256", lines.join("\n"), "base64url").slice(0, 12)];
  });
}

function findUnusedFolders(
  own: Variant,
  { variants, files }: { variants: readonly Variant[]; files: BundleFiles },
): readonly string[] {
  const isKustomized = files.has(joinPath(own.folder, "kustomization.yaml"));
  const getOverlayFolders = (it: Variant) => it.overlays.map((name) => joinPath("overlays", name));
  const variantFolders = variants.flatMap((it) => [
    ...getOverlayFolders(it),
    // Without kustomize, Fleet deploys the manifests of every folder. A chart in git can be another chart's dependency.
    ...(isKustomized ? [it.folder] : []),
    ...(it.chart?.startsWith(".chart/") === true ? [it.chart] : []),
  ]);
  // An overlay can replace a kustomization, and so reach any folder.
  if (isKustomized && own.overlays.length > 0) return [];
  const fullyUsed = [...getOverlayFolders(own), ...(own.chart === null ? [] : [own.chart])];
  const reached = [...fullyUsed, ...findReferencedPaths(own.folder, files)];
  files.spend((variantFolders.length * reached.length) / 20);
  return [...new Set(variantFolders)].filter(
    (folder) => !reached.some((it) => isWithin(it, folder)) && !fullyUsed.some((it) => isWithin(folder, it)),
  );
}

/** Kustomize has many fields that name files, so every string of a kustomization counts as a path. */
function findReferencedPaths(start: string, files: BundleFiles): ReadonlySet<string> {
  const reached = new Set([start]);
  for (const folder of reached) {
    files.spend(10);
    const name = findKustomization(folder, files);
    // A generator names a file as KEY=PATH.
    const paths =
      name === undefined ? [] : collectStrings(files.readObject(name)).flatMap((it) => [it, it.slice(it.indexOf("=") + 1)]);
    for (const it of paths) reached.add(joinPath(folder, it));
  }
  return reached;
}

function collectStrings(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(collectStrings) : [];
}

function isWithin(path: string, folder: string): boolean {
  return folder === "." || `${path}/`.startsWith(`${folder}/`);
}
