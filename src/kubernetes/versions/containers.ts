import { getShortImageName } from "../../core/fleet/image-name.ts";
import { type ImageParts, parseImageReference } from "../../core/fleet/version.ts";
import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import type { BundleFiles } from "./bundle-files.ts";

/** A container of a Pod's template. */
export interface Container {
  /** `Deployment/web`; "" if it is not known. */
  readonly workload: string;
  readonly name: string;
  readonly image: ImageParts;
  /** Set for a HelmChart of K3s or RKE2, to which the same overlays and patches apply. `image` then has its chart and version. */
  readonly isChart?: true;
}

/** The containers of the manifests in a file. Only documents that may contain containers are parsed. */
export function parseContainers(text: string, files: BundleFiles): readonly Container[] {
  // "ontainers" matches both `containers` and `initContainers`.
  const mayHaveContainers = (it: string) => /ontainers"?:/.test(it) && it.includes("image");
  const mayBeChart = (it: string) => it.includes("helm.cattle.io/") && /kind"?: *["']?HelmChart\b/.test(it);
  const isCrd = (it: string) => /^kind: CustomResourceDef/m.test(it);
  const objects = files
    .splitDocuments(text)
    .filter((it) => (mayHaveContainers(it) || mayBeChart(it)) && !isCrd(it))
    .map((it) => toObject(files.parse(it)));
  const found = objects
    .flatMap((it) => (it["kind"] === "List" ? toArray(it["items"]).map(toObject) : [it]))
    .flatMap(getContainers);
  files.spend(found.length);
  return found;
}

/** Pods, CronJobs, and all workloads with a Pod's template in the usual place. */
function getContainers({ apiVersion, kind, metadata, spec }: RawObject): readonly Container[] {
  const getNestedSpec = (parent: unknown, name: string) => toObject(toObject(parent)[name])["spec"] ?? parent;
  const pod = toObject(getNestedSpec(getNestedSpec(spec, "jobTemplate"), "template"));
  const workload = `${toName(kind)}/${toName(toObject(metadata)["name"])}`;
  if (kind === "HelmChart" && toName(apiVersion).startsWith("helm.cattle.io/")) {
    const { chart, version = "" } = toObject(spec);
    // Helm treats a version that YAML parses as a number as a range.
    const image = { name: getShortImageName(toName(chart)), tag: typeof version === "string" ? version : "*", digest: "" };
    return [{ workload, name: "", image, isChart: true }];
  }
  return [...toArray(pod["containers"]), ...toArray(pod["initContainers"])]
    .map(toObject)
    .filter((it) => it["image"] !== undefined)
    .map((it) => ({ workload, name: toName(it["name"]), image: parseImageReference(toName(it["image"])) }));
}

/** Matches a `$patch` directive, or a JSON patch whose path is a list of containers, one container, or its image. */
const opaquePatch = /\$patch|path"?: *["']?\/spec(?:\/\w+){0,4}\/\w*ontainers(?:\/[\d-]+(?:\/image)?)?["']?\s*(?:[,}]|$)/m;

/** Applies a strategic merge patch. Throws for any other patch that may change or remove an image. */
export function applyContainerPatch(containers: readonly Container[], patch: string, files: BundleFiles): readonly Container[] {
  if (opaquePatch.test(patch)) throw new Error("a patch may change any image");
  const workloads = new Set(containers.map((it) => it.workload));
  // An overlay's patch applies to the file of the same name, and need not name the workload if that file has only one.
  const [only = ""] = workloads.size === 1 ? workloads : [];
  const changes = parseContainers(patch, files).map((it) => (it.workload.endsWith("/") ? { ...it, workload: only } : it));
  files.spend(containers.length * (1 + changes.length / 10));
  if (changes.some((it) => !workloads.has(it.workload))) throw new Error("a patch names no known workload");
  const isSame = (one: Container) => (other: Container) => one.workload === other.workload && one.name === other.name;
  const hidesVersion = !changes.some((it) => it.isChart) && /\/spec\/version|[\s{"]version"?:/.test(patch);
  const applyChange = (it: Container): Container => {
    const change = changes.find(isSame(it));
    if (it.isChart !== true) return change ?? it;
    const tag = hidesVersion ? "" : change?.image.tag || it.image.tag;
    return { ...it, image: { ...it.image, name: change?.image.name || it.image.name, tag } };
  };
  return [...containers.map(applyChange), ...changes.filter((it) => !containers.some(isSame(it)))];
}

/** The containers of a Bundle that is neither a chart nor for kustomize, after Fleet's `yaml.overlays`. */
export function readPlainContainers(files: BundleFiles, overlays: readonly string[]): readonly Container[] {
  const otherBundleFolders = files.names.flatMap((it) => /^(.+\/)(?:Chart\.yaml|fleet\.ya?ml)$/.exec(it)?.[1] ?? []);
  files.spend((files.names.length * (otherBundleFolders.length + overlays.length)) / 50);
  const names = files.names.filter(
    (name) => /\.(?:ya?ml|json)$/.test(name) && !otherBundleFolders.some((it) => name.startsWith(it)),
  );
  const read = (name: string) => parseContainers(files.readText(name), files);
  const byFile = new Map(names.filter((it) => !it.startsWith("overlays/")).map((it) => [it, read(it)]));
  for (const folder of overlays.map((it) => `overlays/${it}/`))
    for (const name of names.filter((it) => it.startsWith(folder))) {
      const base = name.slice(folder.length).replace(/_patch\.(?=\w+$)/, ".");
      const isPatch = base !== name.slice(folder.length);
      byFile.set(base, isPatch ? applyContainerPatch(byFile.get(base) ?? [], files.readText(name), files) : read(name));
    }
  return [...byFile.values()].flat();
}
