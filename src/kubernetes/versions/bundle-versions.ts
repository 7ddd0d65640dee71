import { hash } from "node:crypto";
import { posix } from "node:path";
import { hasOtherValues } from "../../core/fleet/helm-values.ts";
import { type RawObject, listOf, nameOf, objectOf } from "../../core/fleet/raw-value.ts";
import {
  type BundleVersions,
  type Version,
  imageParts,
  imageVersion,
  isTag,
  listedVersions,
  variantOf,
} from "../../core/fleet/version.ts";
import { BundleFiles, pathOf } from "./bundle-files.ts";
import { chartImages } from "./chart-images.ts";
import { type Container, plainContainers } from "./containers.ts";
import { kustomized } from "./kustomized.ts";

/** The clusters of further variants show no versions. */
const variantsMax = 20;

/** Reads each Bundle's files only when its spec has changed. Most events are about its status. */
export class KnownVersions {
  readonly #byUid = new Map<string, { readonly generation: unknown; readonly versions: BundleVersions | undefined }>();

  readonly of = (bundle: RawObject): BundleVersions | undefined => {
    const { uid, generation } = objectOf(bundle["metadata"]);
    const known = this.#byUid.get(nameOf(uid));
    if (known !== undefined && known.generation === generation) return known.versions;
    const versions = versionsOf(bundle);
    this.#byUid.set(nameOf(uid), { generation, versions });
    return versions;
  };

  forget(uid: string): void {
    this.#byUid.delete(uid);
  }
}

/** The versions that a Bundle is certain to deploy; undefined if there are none. Never throws. */
export function versionsOf(bundle: RawObject): BundleVersions | undefined {
  const spec = objectOf(bundle["spec"]);
  const { resources, targets } = spec;
  const variants = Array.isArray(resources)
    ? readVariants(spec, { files: new BundleFiles(resources), targets: listOf(targets) })
    : Object.entries(objectOf(objectOf(resources)["versions"])).map(([key, it]) => [key, recorded(it)] as const);
  const found = variants.filter(([, versions]) => versions.length > 0).slice(0, variantsMax);
  return found.length === 0 ? undefined : Object.fromEntries(found);
}

/** A recording has the versions in place of the files. */
function recorded(list: unknown): readonly Version[] {
  const versions = listOf(list)
    .map(objectOf)
    .flatMap(({ kind, name, version }) => {
      if (kind === "chart") return chartVersion({ name, version });
      return imageVersion(imageParts([name, version].map(nameOf).join(/^sha\d+:/.test(nameOf(version)) ? "@" : ":"))) ?? [];
    });
  return listedVersions(versions);
}

function readVariants(spec: RawObject, { files, targets }: { files: BundleFiles; targets: readonly unknown[] }) {
  const distinct = (all: readonly RawObject[]) => [...new Map(all.map((it) => [variantOf(it), it]))].slice(0, variantsMax);
  // Most targets are alike, and merging each would cost the length of the Bundle's options again.
  const variants = distinct(distinct([{}, ...targets.map(objectOf)]).map(([, target]) => merged(spec, target)));
  const isOverridden = hasOtherValues(spec);
  return variants.map(([key, options]) => [key, versionsWith(options, { files, isOverridden })] as const);
}

/** As Fleet merges a target's options into the Bundle's. */
function merged(base: RawObject, target: RawObject): RawObject {
  const field = (group: string, name: string) => objectOf(target[group])[name] || objectOf(base[group])[name];
  return {
    helm: { repo: field("helm", "repo"), chart: field("helm", "chart"), version: field("helm", "version") },
    kustomize: { dir: field("kustomize", "dir") },
    yaml: { overlays: [base, target].flatMap((it) => listOf(objectOf(it["yaml"])["overlays"])) },
  };
}

function versionsWith(options: RawObject, source: { files: BundleFiles; isOverridden: boolean }): readonly Version[] {
  const { files } = source;
  const chart = chartFolder(objectOf(options["helm"]), files);
  const folder = pathOf(objectOf(options["kustomize"])["dir"]);
  const containers = (): readonly Container[] => {
    const ofChart = chart === null ? null : chartImages(chart, source);
    if (files.has(pathOf(folder, "kustomization.yaml"))) return kustomized(folder, ofChart ?? [], files);
    return ofChart ?? plainContainers(files, listOf(objectOf(options["yaml"])["overlays"]).map(nameOf));
  };
  return listedVersions([
    ...unlessUncertain(() => (chart === null ? [] : chartVersion(files.object(pathOf(chart, "Chart.yaml"))))),
    ...unlessUncertain(() => containers().flatMap((it) => (it.image.name !== "" && imageVersion(it.image)) || [])),
  ]);
}

function unlessUncertain(read: () => readonly Version[]): readonly Version[] {
  try {
    return read();
  } catch {
    return [];
  }
}

/** A chart that Fleet has downloaded lies below a hash of its address. null if the Bundle has no chart for these options. */
function chartFolder(helm: RawObject, files: BundleFiles): string | null {
  const [chart, repo, version] = ["chart", "repo", "version"].map((it) => (typeof helm[it] === "string" ? helm[it] : ""));
  const prefix = `.chart/${hash("sha256", `${chart}:${repo}:${version}`, "hex")}/`;
  const isDownloaded = (name: string) => name.startsWith(prefix) && /^(?:[^/]+\/)?Chart\.yaml$/.test(name.slice(prefix.length));
  const local = pathOf(chart || repo, "Chart.yaml");
  const name = files.names.findLast((it) => it === local || isDownloaded(it));
  return name === undefined ? null : posix.dirname(name);
}

/** A version that YAML reads as a number has lost digits: 1.10 is 1.1. */
function chartVersion({ name, version }: RawObject): readonly Version[] {
  if (typeof version !== "string" || !isTag(version)) return [];
  // V8 keeps a whole file in memory for as long as a slice of it lives, so the texts are copied.
  return [structuredClone({ kind: "chart", name: typeof name === "string" && isTag(name) ? name : "", version } as const)];
}
