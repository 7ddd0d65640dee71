import { hash } from "node:crypto";
import { posix } from "node:path";
import { computeBundleName } from "../../core/fleet/bundle-name.ts";
import { isExactVersion } from "../../core/fleet/helm-op.ts";
import { filterByAppName } from "../../core/app/version.ts";
import { readGitValuesScope, hasHelmValues } from "../../core/fleet/helm-values.ts";
import type { BundleContent } from "../../core/fleet/project-bundle.ts";
import { type RawObject, toArray, toName, toObject } from "../../core/fleet/raw-value.ts";
import { isSameValue } from "../../core/fleet/same-record.ts";
import {
  type Version,
  parseImageReference,
  toImageVersion,
  isValidTag,
  normalizeVersions,
  computeVariant,
} from "../../core/fleet/version.ts";
import { BundleFiles, joinPath } from "./bundle-files.ts";
import { readChartImages, findTaggedImage } from "./chart-images.ts";
import { type Container, readPlainContainers } from "./containers.ts";
import { readDeclaredCharts } from "./declared-charts.ts";
import { findKustomization, applyKustomization } from "./kustomize.ts";
import { isOnlyConfiguration } from "./only-configuration.ts";
import { readSecretAccess } from "./secret-access.ts";
import { type Variant, computeVariantDigests } from "./variant-digests.ts";

/** A variant is a combination of chart, kustomize folder and overlays. Variants above this limit show no versions. */
const variantsMax = 20;
const subfoldersMax = 1_000;
const jobImagesMax = 12;
const depthMax = 8;

/** Reads each Bundle's files only when its spec has changed. Most events are about its status. */
export class BundleContentCache {
  readonly #byUid = new Map<string, { readonly generation: unknown; readonly content: BundleContent }>();

  readonly get = (bundle: RawObject): BundleContent => {
    const { uid, generation } = toObject(bundle["metadata"]);
    const cached = this.#byUid.get(toName(uid));
    if (cached !== undefined && cached.generation === generation) return cached.content;
    const content = readBundleContent(bundle);
    this.#byUid.set(toName(uid), { generation, content });
    return content;
  };

  delete(uid: string): void {
    this.#byUid.delete(uid);
  }
}

/** The information that can be read with certainty from a Bundle's files. Never throws. */
export function readBundleContent(bundle: RawObject): BundleContent {
  const spec = toObject(bundle["spec"]);
  const { resources } = spec;
  const name = toName(toObject(bundle["metadata"])["name"]);
  const read = Array.isArray(resources) ? readVariants(spec, resources, name) : readRecordedVariants(toObject(resources));
  const versions = read.versions.filter(([, it]) => it.length > 0).slice(0, variantsMax);
  return {
    ...readSecretAccess(bundle),
    ...(versions.length > 0 && { versions: Object.fromEntries(versions) }),
    ...(read.digests.length > 0 && { digests: Object.fromEntries(read.digests.slice(0, variantsMax)) }),
    ...validateTaggedImage(toObject(read.taggedImage)),
    ...(read.isConfiguration === true && { isConfiguration: true }),
    ...(read.below.length > 0 && { below: read.below }),
    ...(read.ownFiles !== undefined && { ownFiles: read.ownFiles }),
    ...(read.jobImages.length > 0 && { jobImages: read.jobImages.slice(0, jobImagesMax) }),
  };
}

function validateTaggedImage({ name: rawName, isDefault }: RawObject): Pick<BundleContent, "taggedImage"> {
  const { name = "" } = toImageVersion({ name: toName(rawName), tag: "any", digest: "" }) ?? {};
  return name === "" ? {} : { taggedImage: { name, ...(isDefault === true && { isDefault }) } };
}

/** A recording stores the extracted information instead of the files. */
function readRecordedVariants({ versions, digests, taggedImage, isConfiguration, below, ownFiles, jobImages }: RawObject) {
  return {
    below: toArray(below).slice(0, subfoldersMax).map(toName),
    ownFiles: typeof ownFiles === "string" ? toName(ownFiles) : undefined,
    jobImages: toArray(jobImages).map(toName),
    taggedImage,
    isConfiguration,
    versions: Object.entries(toObject(versions)).map(([key, it]) => [key, readRecordedVersions(it)] as const),
    digests: Object.entries(toObject(digests)).map(([key, it]) => [key, toName(it)] as const),
  };
}

function readRecordedVersions(list: unknown): readonly Version[] {
  const versions = toArray(list)
    .map(toObject)
    .flatMap(({ kind, name, version }) => {
      if (kind === "chart") return toChartVersion({ name, version });
      const separator = /^sha\d+:/.test(toName(version)) ? "@" : ":";
      return toImageVersion(parseImageReference(toName(name) + separator + toName(version))) ?? [];
    });
  return normalizeVersions(versions);
}

function readVariants(spec: RawObject, resources: readonly unknown[], name: string) {
  const files = new BundleFiles(resources);
  const targets = toArray(spec["targets"]).map(toObject);
  const dedupe = (all: readonly RawObject[]) => [...new Map(all.map((it) => [computeVariant(it), it]))].slice(0, variantsMax);
  // Most targets are equal, and merging each one would process the Bundle's options again.
  const distinctTargets = dedupe([{}, ...targets]);
  const variantOptions = dedupe(distinctTargets.map(([, target]) => mergeTargetOptions(spec, target)));
  const isOverridden = hasHelmValues(spec);
  const variants = variantOptions.map(([key, { helm, kustomize, yaml }]): Variant => ({
    key,
    chart: findChartFolder(toObject(helm), files),
    folder: joinPath(toObject(kustomize)["dir"]),
    overlays: toArray(toObject(yaml)["overlays"]).map(toName),
  }));
  const read = variants.map((it) => ({ key: it.key, ...readVariantVersions(it, { files, isOverridden, name }) }));
  const isChartMissing = ({ repo, chart }: RawObject, index: number) => Boolean(repo || chart) && variants[index]?.chart === null;
  const isAllRead =
    variantOptions.length < variantsMax && !variantOptions.some(([, it], index) => isChartMissing(toObject(it["helm"]), index));
  return {
    versions: read.map((it) => [it.key, it.versions] as const),
    jobImages: findJobOnlyImages(read.flatMap((it) => it.containers)),
    ownFiles: isAllRead ? tryRead(() => hashOwnFiles(new BundleFiles(resources))) : undefined,
    below: name === "" ? [] : listSubfolders(files).map((it) => computeBundleName(name, it)),
    taggedImage: isAllRead && readGitValuesScope(spec) && tryRead(() => findSharedTaggedImage(variants, files)),
    isConfiguration: isAllRead && tryRead(() => isOnlyConfiguration(files)),
    // Use a new BundleFiles, because reading the versions may have exhausted the work budget.
    digests: tryRead(() => computeVariantDigests(variants, new BundleFiles(resources))) ?? [],
  };
}

function findJobOnlyImages(containers: readonly Container[]): readonly string[] {
  const byImage = [...Map.groupBy(containers, (it) => it.image.name).values()];
  const jobOnly = byImage.filter((same) => same.every((it) => /^(?:Cron)?Job\//.test(it.workload)));
  return [...new Set(jobOnly.flat().flatMap((it) => toImageVersion(it.image)?.name ?? []))];
}

/** The value of `BundleRecord.ownFiles`. A downloaded chart is excluded, because it may be for other clusters. */
function hashOwnFiles(files: BundleFiles): string | undefined {
  const { names } = files;
  const mayDeploy = (name: string) =>
    /(?:^|\/)(?:Chart|kustomization)\.ya?ml$/.test(name) || /\bkind["']? *:/.test(files.readText(name));
  if (names.length > 0 && !names.some(mayDeploy)) return "";
  if (names.every((it) => getSubfolder(it) === "")) return undefined;
  const own = names.filter((it) => getSubfolder(it) === "" && !it.startsWith(".chart/")).sort();
  return hash("sha256", own.map((it) => `${it} ${files.getHash(it)}`).join("\n"), "base64url").slice(0, 12);
}

/** The part of a file's folder that could be another Bundle. This excludes a chart's templates and Fleet's downloads. */
function getSubfolder(file: string): string {
  return posix.dirname(file).replace(/(?:^|\/)(?:\.|templates(?:\/|$)).*/, "");
}

function listSubfolders({ names }: BundleFiles): readonly string[] {
  const folders = new Set(names.map(getSubfolder));
  const ancestors = [...folders].slice(0, subfoldersMax).flatMap((folder) => {
    const parts = folder.split("/", depthMax);
    return folder === "" ? [] : parts.map((_, index) => parts.slice(0, index + 1).join("/"));
  });
  return [...new Set(ancestors)].slice(0, subfoldersMax);
}

/** Kustomize can give a chart's image another name. */
function findSharedTaggedImage(variants: readonly Variant[], files: BundleFiles) {
  const [first, ...others] = variants.map(({ chart, folder }) =>
    chart === null || findKustomization(folder, files) !== undefined ? undefined : findTaggedImage(chart, files),
  );
  return others.every((it) => isSameValue(it, first)) ? first : undefined;
}

/** Merges a target's options into the Bundle's, as Fleet does. */
function mergeTargetOptions(base: RawObject, target: RawObject): RawObject {
  const field = (group: string, name: string) => toObject(target[group])[name] || toObject(base[group])[name];
  return {
    helm: { repo: field("helm", "repo"), chart: field("helm", "chart"), version: field("helm", "version") },
    kustomize: { dir: field("kustomize", "dir") },
    yaml: { overlays: [base, target].flatMap((it) => toArray(toObject(it["yaml"])["overlays"])) },
  };
}

function readVariantVersions(
  { chart, folder, overlays }: Variant,
  source: { files: BundleFiles; isOverridden: boolean; name: string },
): { versions: readonly Version[]; containers: readonly Container[] } {
  const { files } = source;
  const readContainers = (): readonly Container[] => {
    const chartContainers = chart === null ? null : readChartImages(chart, source);
    if (files.has(joinPath(folder, "kustomization.yaml"))) return applyKustomization(folder, chartContainers ?? [], files);
    return chartContainers ?? readPlainContainers(files, overlays);
  };
  const declaredCharts = chart === null ? [] : (tryRead(() => readDeclaredCharts(chart, files)) ?? []);
  const found = tryRead(readContainers) ?? [];
  const chartObjects = found
    .filter((it) => it.isChart)
    .map(({ image: { name, tag } }) => ({ name, version: isExactVersion(tag) ? tag : "" }));
  const charts = [...declaredCharts, ...chartObjects];
  const images = found.filter((it) => it.isChart !== true && it.image.name !== "").map((it) => it.image);
  const versions = normalizeVersions([...charts.flatMap(toChartVersion), ...images.flatMap((it) => toImageVersion(it) ?? [])]);
  // If a chart's version is unknown, the version of a helper image would be mistaken for the app's.
  const areChartsKnown = charts.every((it) => it.version !== "");
  return { versions: areChartsKnown ? versions : filterByAppName(source.name, versions), containers: found };
}

/** undefined if `read` throws, which means that the result is not certain or the Bundle is too large. */
function tryRead<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/**
 * A chart that Fleet has downloaded is in a folder named after a hash of its address. null if the Bundle has no chart for these
 * options.
 */
function findChartFolder(helm: RawObject, files: BundleFiles): string | null {
  const [chart, repo, version] = ["chart", "repo", "version"].map((it) => (typeof helm[it] === "string" ? helm[it] : ""));
  const prefix = `.chart/${hash("sha256", `${chart}:${repo}:${version}`, "hex")}/`;
  const isDownloaded = (name: string) => name.startsWith(prefix) && /^(?:[^/]+\/)?Chart\.yaml$/.test(name.slice(prefix.length));
  const local = joinPath(chart || repo, "Chart.yaml");
  const name = files.names.findLast((it) => it === local || isDownloaded(it));
  return name === undefined ? null : posix.dirname(name);
}

function toChartVersion({ name, version }: { readonly name: unknown; readonly version: unknown }): readonly Version[] {
  if (typeof version !== "string" || !isValidTag(version)) return [];
  // V8 keeps a whole file in memory for as long as a slice of it is referenced, so the strings are copied.
  return [structuredClone({ kind: "chart", name: typeof name === "string" && isValidTag(name) ? name : "", version } as const)];
}
