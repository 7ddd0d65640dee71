import { hash } from "node:crypto";
import { posix } from "node:path";
import { bundleNameOf } from "../../core/fleet/bundle-name.ts";
import { isExact } from "../../core/fleet/helm-op.ts";
import { namedLikeApp } from "../../core/app/version.ts";
import { gitValuesOf, hasOtherValues } from "../../core/fleet/helm-values.ts";
import type { BundleContent } from "../../core/fleet/project-bundle.ts";
import { type RawObject, listOf, nameOf, objectOf } from "../../core/fleet/raw-value.ts";
import { isSameValue } from "../../core/fleet/same-record.ts";
import { type Version, imageParts, imageVersion, isTag, listedVersions, variantOf } from "../../core/fleet/version.ts";
import { BundleFiles, pathOf } from "./bundle-files.ts";
import { chartImages, taggedImageOf } from "./chart-images.ts";
import { type Container, plainContainers } from "./containers.ts";
import { chartsIn } from "./declared-charts.ts";
import { kustomizationIn, kustomized } from "./kustomized.ts";
import { isOnlyConfiguration } from "./only-configuration.ts";
import { type Variant, digestsOf } from "./variant-digests.ts";

/** The clusters of further variants show no versions. */
const variantsMax = 20;
const subfoldersMax = 1_000;
const jobImagesMax = 12;
const depthMax = 8;

/** Reads each Bundle's files only when its spec has changed. Most events are about its status. */
export class KnownVersions {
  readonly #byUid = new Map<string, { readonly generation: unknown; readonly content: BundleContent }>();

  readonly of = (bundle: RawObject): BundleContent => {
    const { uid, generation } = objectOf(bundle["metadata"]);
    const known = this.#byUid.get(nameOf(uid));
    if (known !== undefined && known.generation === generation) return known.content;
    const content = contentOf(bundle);
    this.#byUid.set(nameOf(uid), { generation, content });
    return content;
  };

  forget(uid: string): void {
    this.#byUid.delete(uid);
  }
}

/** What a Bundle's files show for certain. Never throws. */
export function contentOf(bundle: RawObject): BundleContent {
  const spec = objectOf(bundle["spec"]);
  const { resources } = spec;
  const name = nameOf(objectOf(bundle["metadata"])["name"]);
  const read = Array.isArray(resources) ? readVariants(spec, resources, name) : recordedVariants(objectOf(resources));
  const versions = read.versions.filter(([, it]) => it.length > 0).slice(0, variantsMax);
  return {
    ...(versions.length > 0 && { versions: Object.fromEntries(versions) }),
    ...(read.digests.length > 0 && { digests: Object.fromEntries(read.digests.slice(0, variantsMax)) }),
    ...checkedImage(objectOf(read.taggedImage)),
    ...(read.isConfiguration === true && { isConfiguration: true }),
    ...(read.below.length > 0 && { below: read.below }),
    ...(read.ownFiles !== undefined && { ownFiles: read.ownFiles }),
    ...(read.jobImages.length > 0 && { jobImages: read.jobImages.slice(0, jobImagesMax) }),
  };
}

function checkedImage({ name: written, isDefault }: RawObject): Pick<BundleContent, "taggedImage"> {
  const { name = "" } = imageVersion({ name: nameOf(written), tag: "any", digest: "" }) ?? {};
  return name === "" ? {} : { taggedImage: { name, ...(isDefault === true && { isDefault }) } };
}

/** A recording has what the files showed in place of them. */
function recordedVariants({ versions, digests, taggedImage, isConfiguration, below, ownFiles, jobImages }: RawObject) {
  return {
    below: listOf(below).slice(0, subfoldersMax).map(nameOf),
    ownFiles: typeof ownFiles === "string" ? nameOf(ownFiles) : undefined,
    jobImages: listOf(jobImages).map(nameOf),
    taggedImage,
    isConfiguration,
    versions: Object.entries(objectOf(versions)).map(([key, it]) => [key, recorded(it)] as const),
    digests: Object.entries(objectOf(digests)).map(([key, it]) => [key, nameOf(it)] as const),
  };
}

function recorded(list: unknown): readonly Version[] {
  const versions = listOf(list)
    .map(objectOf)
    .flatMap(({ kind, name, version }) => {
      if (kind === "chart") return chartVersion({ name, version });
      return imageVersion(imageParts([name, version].map(nameOf).join(/^sha\d+:/.test(nameOf(version)) ? "@" : ":"))) ?? [];
    });
  return listedVersions(versions);
}

function readVariants(spec: RawObject, resources: readonly unknown[], name: string) {
  const [files, targets] = [new BundleFiles(resources), listOf(spec["targets"])];
  const distinct = (all: readonly RawObject[]) => [...new Map(all.map((it) => [variantOf(it), it]))].slice(0, variantsMax);
  // Most targets are alike, and merging each would cost the length of the Bundle's options again.
  const variants = distinct(distinct([{}, ...targets.map(objectOf)]).map(([, target]) => merged(spec, target)));
  const isOverridden = hasOtherValues(spec);
  const readers = variants.map(([key, { helm, kustomize, yaml }]): Variant => ({
    key,
    chart: chartFolder(objectOf(helm), files),
    folder: pathOf(objectOf(kustomize)["dir"]),
    overlays: listOf(objectOf(yaml)["overlays"]).map(nameOf),
  }));
  const read = readers.map((it) => ({ key: it.key, ...versionsWith(it, { files, isOverridden, name }) }));
  const lacksChart = ({ repo, chart }: RawObject, index: number) => Boolean(repo || chart) && readers[index]?.chart === null;
  const isAllRead = variants.length < variantsMax && !variants.some(([, it], index) => lacksChart(objectOf(it["helm"]), index));
  return {
    versions: read.map((it) => [it.key, it.versions] as const),
    jobImages: jobImagesAmong(read.flatMap((it) => it.containers)),
    ownFiles: isAllRead ? unlessUncertain(() => [ownFilesOf(new BundleFiles(resources))])[0] : undefined,
    below: name === "" ? [] : subfoldersOf(files).map((it) => bundleNameOf(name, it)),
    taggedImage: isAllRead && gitValuesOf(spec) && unlessUncertain(() => [sharedTaggedImage(readers, files)])[0],
    isConfiguration: isAllRead && unlessUncertain(() => [isOnlyConfiguration(files)])[0],
    // The versions may have used up what one reading of the files may cost.
    digests: unlessUncertain(() => digestsOf(readers, new BundleFiles(resources))),
  };
}

function jobImagesAmong(containers: readonly Container[]): readonly string[] {
  const byImage = [...Map.groupBy(containers, (it) => it.image.name).values()];
  const ofJobs = byImage.filter((same) => same.every((it) => /^(?:Cron)?Job\//.test(it.workload)));
  return [...new Set(ofJobs.flat().flatMap((it) => imageVersion(it.image)?.name ?? []))];
}

/** The value of `BundleRecord.ownFiles`. A downloaded chart is left out, because it may be for other clusters. */
function ownFilesOf(files: BundleFiles): string | undefined {
  const { names } = files;
  const mayDeploy = (name: string) =>
    /(?:^|\/)(?:Chart|kustomization)\.ya?ml$/.test(name) || /\bkind["']? *:/.test(files.text(name));
  if (names.length > 0 && !names.some(mayDeploy)) return "";
  if (names.every((it) => subfolderOf(it) === "")) return undefined;
  const own = names.filter((it) => subfolderOf(it) === "" && !it.startsWith(".chart/")).sort();
  return hash("sha256", own.map((it) => `${it} ${files.hashOf(it)}`).join("\n"), "base64url").slice(0, 12);
}

/** The folder of a file, as far as that can be another Bundle. A chart's templates, and what Fleet has downloaded, are none. */
function subfolderOf(file: string): string {
  return posix.dirname(file).replace(/(?:^|\/)(?:\.|templates(?:\/|$)).*/, "");
}

function subfoldersOf({ names }: BundleFiles): readonly string[] {
  const folders = new Set(names.map(subfolderOf));
  const around = [...folders].slice(0, subfoldersMax).flatMap((folder) => {
    const parts = folder.split("/", depthMax);
    return folder === "" ? [] : parts.map((_, index) => parts.slice(0, index + 1).join("/"));
  });
  return [...new Set(around)].slice(0, subfoldersMax);
}

/** Kustomize can give a chart's image another name. */
function sharedTaggedImage(variants: readonly Variant[], files: BundleFiles) {
  const [first, ...others] = variants.map(({ chart, folder }) =>
    chart === null || kustomizationIn(folder, files) !== undefined ? undefined : taggedImageOf(chart, files),
  );
  return others.every((it) => isSameValue(it, first)) ? first : undefined;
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

function versionsWith(
  { chart, folder, overlays }: Variant,
  source: { files: BundleFiles; isOverridden: boolean; name: string },
): { versions: readonly Version[]; containers: readonly Container[] } {
  const { files } = source;
  const containers = (): readonly Container[] => {
    const ofChart = chart === null ? null : chartImages(chart, source);
    if (files.has(pathOf(folder, "kustomization.yaml"))) return kustomized(folder, ofChart ?? [], files);
    return ofChart ?? plainContainers(files, overlays);
  };
  const inFolder = unlessUncertain(() => (chart === null ? [] : chartsIn(chart, files)));
  const found = unlessUncertain(containers);
  const objects = found
    .filter((it) => it.isChart)
    .map(({ image: { name, tag } }) => ({ name, version: isExact(tag) ? tag : "" }));
  const versions = listedVersions([
    ...[...inFolder, ...objects].flatMap(chartVersion),
    ...found.flatMap((it) => (it.isChart !== true && it.image.name !== "" && imageVersion(it.image)) || []),
  ]);
  // Beside a chart of unknown version, a helper's number would pass for the app's.
  const areChartsKnown = [...inFolder, ...objects].every((it) => it.version !== "");
  return { versions: areChartsKnown ? versions : namedLikeApp(source.name, versions), containers: found };
}

function unlessUncertain<Found>(read: () => readonly Found[]): readonly Found[] {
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

function chartVersion({ name, version }: { readonly name: unknown; readonly version: unknown }): readonly Version[] {
  if (typeof version !== "string" || !isTag(version)) return [];
  // V8 keeps a whole file in memory for as long as a slice of it lives, so the texts are copied.
  return [structuredClone({ kind: "chart", name: typeof name === "string" && isTag(name) ? name : "", version } as const)];
}
