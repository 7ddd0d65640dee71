import { hash } from "node:crypto";
import { type BundleFiles, pathOf } from "./bundle-files.ts";
import { kustomizationIn } from "./kustomized.ts";

// Fleet's id covers all files of a Bundle, so a change of dev's overlay gives production a new id too. A digest does not.

/** One way in which clusters read a Bundle. */
export interface Variant {
  /** See `variantOf`. */
  readonly key: string;
  /** The chart's folder; null if it has no chart. */
  readonly chart: string | null;
  /** The folder for kustomize; "." if none is set. */
  readonly folder: string;
  readonly overlays: readonly string[];
}

/** For each variant, a hash of all files except those that only other variants read. Empty if there are no such files. */
export function digestsOf(variants: readonly Variant[], files: BundleFiles): readonly (readonly [string, string])[] {
  if (variants.length < 2) return [];
  const { names } = files;
  const read = variants.map((variant) => {
    const unread = unreadFolders(variant, { variants, files });
    files.spend((names.length * unread.length) / 50);
    return { key: variant.key, own: names.filter((name) => !unread.some((it) => isWithin(name, it))) };
  });
  if (read.every((it) => it.own.length === names.length)) return [];
  const hashes = new Map(names.map((it) => [it, files.hashOf(it)]));
  const digestOf = (own: readonly string[]) =>
    hash(
      "sha256",
      own
        .toSorted()
        .map((it) => `${it} ${hashes.get(it)}`)
        .join("\n"),
      "base64url",
    );
  return read.map(({ key, own }) => [key, digestOf(own).slice(0, 12)]);
}

function unreadFolders(
  own: Variant,
  { variants, files }: { variants: readonly Variant[]; files: BundleFiles },
): readonly string[] {
  const isKustomized = files.has(pathOf(own.folder, "kustomization.yaml"));
  const overlaysOf = (it: Variant) => it.overlays.map((name) => pathOf("overlays", name));
  const ofAll = variants.flatMap((it) => [
    ...overlaysOf(it),
    // Without kustomize, Fleet deploys the manifests of every folder. A chart in git can be another chart's dependency.
    ...(isKustomized ? [it.folder] : []),
    ...(it.chart?.startsWith(".chart/") === true ? [it.chart] : []),
  ]);
  // An overlay can replace a kustomization, and so reach any folder.
  if (isKustomized && own.overlays.length > 0) return [];
  const wholes = [...overlaysOf(own), ...(own.chart === null ? [] : [own.chart])];
  const reached = [...wholes, ...reachedFrom(own.folder, files)];
  files.spend((ofAll.length * reached.length) / 20);
  return [...new Set(ofAll)].filter(
    (folder) => !reached.some((it) => isWithin(it, folder)) && !wholes.some((it) => isWithin(folder, it)),
  );
}

/** Kustomize has many fields that name files, so every string of a kustomization counts as a path. */
function reachedFrom(start: string, files: BundleFiles): ReadonlySet<string> {
  const reached = new Set([start]);
  for (const folder of reached) {
    files.spend(10);
    const name = kustomizationIn(folder, files);
    // A generator names a file as KEY=PATH.
    const paths = name === undefined ? [] : stringsIn(files.object(name)).flatMap((it) => [it, it.slice(it.indexOf("=") + 1)]);
    for (const it of paths) reached.add(pathOf(folder, it));
  }
  return reached;
}

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

function isWithin(path: string, folder: string): boolean {
  return folder === "." || `${path}/`.startsWith(`${folder}/`);
}
