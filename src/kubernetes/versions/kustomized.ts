import { type RawObject, listOf, nameOf, objectOf } from "../../core/fleet/raw-value.ts";
import { type BundleFiles, pathOf } from "./bundle-files.ts";
import { type Container, containersIn, patched } from "./containers.ts";

/** Also ends a cycle of folders. */
const foldersMax = 100;

/** The containers that kustomize makes of a folder and of those that a chart gives it. Throws if they are not certain. */
export function kustomized(folder: string, given: readonly Container[], files: BundleFiles): readonly Container[] {
  let foldersLeft = foldersMax;
  const build = (at: string, before: readonly Container[]): readonly Container[] => {
    if ((foldersLeft -= 1) < 0) throw new Error("the kustomization has too many folders");
    const name = kustomizationIn(at, files);
    // A remote base is not in the Bundle.
    if (name === undefined) return before;
    const kustomization = files.object(name);
    const paths = (field: string) => listOf(kustomization[field]).map((it) => pathOf(at, it));
    const own = [...paths("resources"), ...paths("bases")].flatMap((it) =>
      files.has(it) ? containersIn(files.text(it), files) : build(it, []),
    );
    const gathered = paths("components").reduce((all, it) => build(it, all), [...before, ...own] as readonly Container[]);
    const changed = patchesOf(kustomization, at, files).reduce((all, it) => patched(all, it, files), gathered);
    const images = listOf(kustomization["images"]).map(objectOf);
    files.spend(changed.length * (1 + images.length / 10));
    return images.reduce(withImage, changed);
  };
  return build(folder, given);
}

export function kustomizationIn(folder: string, files: BundleFiles): string | undefined {
  return ["kustomization.yaml", "kustomization.yml", "Kustomization"].map((it) => pathOf(folder, it)).find((it) => files.has(it));
}

function patchesOf(kustomization: RawObject, folder: string, files: BundleFiles): readonly string[] {
  const listed = (...fields: readonly string[]) => fields.flatMap((it) => listOf(kustomization[it]));
  const textOf = (entry: unknown): string => {
    if (typeof entry === "string") return entry.includes("\n") ? entry : files.text(pathOf(folder, entry));
    const { patch, path } = objectOf(entry);
    if (typeof patch === "string") return patch;
    return path === undefined ? JSON.stringify(entry) : files.text(pathOf(folder, path));
  };
  if (listed("replacements", "transformers").some((it) => /image|HelmChart/i.test(textOf(it))))
    throw new Error("a replacement or a transformer may change any image");
  const patches = listed("patchesStrategicMerge", "patches", "patchesJson6902");
  // A selector applies a patch to other workloads than the one that it names.
  const isSpread = (entry: unknown) => {
    const { target } = objectOf(entry);
    const named = (it: Container) => it.workload.endsWith(`/${nameOf(objectOf(target)["name"])}`);
    return target !== undefined && !containersIn(textOf(entry), files).every(named);
  };
  if (patches.some(isSpread)) throw new Error("a patch sets the image of several workloads");
  return patches.map(textOf);
}

/** One entry of `images`. A new tag alone removes the digest, and a digest alone the tag. */
function withImage(
  containers: readonly Container[],
  { name, newName, newTag, digest, tagSuffix }: RawObject,
): readonly Container[] {
  const isPattern = typeof name !== "string" || /[*+?|([\\]/.test(name);
  if (isPattern || tagSuffix !== undefined || typeof newTag === "number") throw new Error("an entry of images is not plain");
  const version = newTag || digest ? { tag: nameOf(newTag), digest: nameOf(digest) } : {};
  return containers.map((it) =>
    it.image.name === name && it.isChart !== true
      ? { ...it, image: { ...it.image, name: nameOf(newName) || name, ...version } }
      : it,
  );
}
