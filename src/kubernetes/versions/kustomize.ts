import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import { type BundleFiles, joinPath } from "./bundle-files.ts";
import { type Container, parseContainers, applyContainerPatch } from "./containers.ts";

/** Also ends a cycle of folders. */
const foldersMax = 100;

/**
 * The containers that kustomize builds from a folder, and from a chart's containers. Throws if the result is not certain.
 */
export function applyKustomization(
  folder: string,
  chartContainers: readonly Container[],
  files: BundleFiles,
): readonly Container[] {
  let foldersLeft = foldersMax;
  const build = (current: string, before: readonly Container[]): readonly Container[] => {
    if ((foldersLeft -= 1) < 0) throw new Error("the kustomization has too many folders");
    const name = findKustomization(current, files);
    // A remote base is not in the Bundle.
    if (name === undefined) return before;
    const kustomization = files.readObject(name);
    const paths = (field: string) => toArray(kustomization[field]).map((it) => joinPath(current, it));
    const own = [...paths("resources"), ...paths("bases")].flatMap((it) =>
      files.has(it) ? parseContainers(files.readText(it), files) : build(it, []),
    );
    const gathered = paths("components").reduce((all, it) => build(it, all), [...before, ...own] as readonly Container[]);
    const changed = readPatches(kustomization, current, files).reduce((all, it) => applyContainerPatch(all, it, files), gathered);
    const images = toArray(kustomization["images"]).map(toObject);
    files.spend(changed.length * (1 + images.length / 10));
    return images.reduce(applyImageOverride, changed);
  };
  return build(folder, chartContainers);
}

export function findKustomization(folder: string, files: BundleFiles): string | undefined {
  return ["kustomization.yaml", "kustomization.yml", "Kustomization"]
    .map((it) => joinPath(folder, it))
    .find((it) => files.has(it));
}

function readPatches(kustomization: RawObject, folder: string, files: BundleFiles): readonly string[] {
  const listed = (...fields: readonly string[]) => fields.flatMap((it) => toArray(kustomization[it]));
  const readPatchText = (entry: unknown): string => {
    if (typeof entry === "string") return entry.includes("\n") ? entry : files.readText(joinPath(folder, entry));
    const { patch, path } = toObject(entry);
    if (typeof patch === "string") return patch;
    return path === undefined ? JSON.stringify(entry) : files.readText(joinPath(folder, path));
  };
  if (listed("replacements", "transformers").some((it) => /image|HelmChart/i.test(readPatchText(it))))
    throw new Error("a replacement or a transformer may change any image");
  const patches = listed("patchesStrategicMerge", "patches", "patchesJson6902");
  // A selector applies a patch to other workloads than the one that it names.
  const targetsOtherWorkloads = (entry: unknown) => {
    const { target } = toObject(entry);
    const named = (it: Container) => it.workload.endsWith(`/${toName(toObject(target)["name"])}`);
    return target !== undefined && !parseContainers(readPatchText(entry), files).every(named);
  };
  if (patches.some(targetsOtherWorkloads)) throw new Error("a patch sets the image of several workloads");
  return patches.map(readPatchText);
}

/** Applies one entry of `images`. A new tag alone removes the digest, and a digest alone removes the tag. */
function applyImageOverride(
  containers: readonly Container[],
  { name, newName, newTag, digest, tagSuffix }: RawObject,
): readonly Container[] {
  const isPattern = typeof name !== "string" || /[*+?|([\\]/.test(name);
  if (isPattern || tagSuffix !== undefined || typeof newTag === "number") throw new Error("an entry of images is not plain");
  const version = newTag || digest ? { tag: toName(newTag), digest: toName(digest) } : {};
  return containers.map((it) =>
    it.image.name === name && it.isChart !== true
      ? { ...it, image: { ...it.image, name: toName(newName) || name, ...version } }
      : it,
  );
}
