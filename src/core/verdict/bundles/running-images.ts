import { toShortHash } from "../../fleet/short-hash.ts";
import { getShortImageName } from "../../fleet/image-name.ts";
import { type Version, normalizeVersions, getByVariant } from "../../fleet/version.ts";
import type { BundleChange } from "./bundle-changes.ts";
import type { TargetBundle } from "../rollout.ts";
import type { BundleOnCluster } from "../bundle-on-cluster.ts";
import type { BundleFacts, RunningImages } from "./facts.ts";
import { findClusterPart } from "./parts.ts";

// Images that were read from a bundle's workloads take precedence over the images in the bundle's files, and over the tags that a
// diff has set in its Helm values.

/** The images in a bundle's workloads. Empty if the workloads were not read, or the bundle has none. */
export function listRunningImages(facts: BundleFacts | undefined): readonly Version[] {
  return facts?.running?.flatMap((it) => it.images) ?? [];
}

/** A bundle's versions on the whole target. */
export function getTargetVersions(facts: BundleFacts): readonly Version[] {
  return mergeImages(facts.versions ?? [], listRunningImages(facts));
}

export function getClusterVersions(facts: BundleFacts, cluster: BundleOnCluster): readonly Version[] {
  return getVariantVersions(facts, findClusterImages(facts.running ?? [], cluster) ?? { variant: cluster.variant, images: [] });
}

/** Adds the images that were read to the bundle's facts, and to each of its parts (groups of clusters, see parts.ts). */
export function addRunningImages({ facts, clusters }: TargetBundle, running: readonly RunningImages[]): BundleFacts {
  if (facts.parts === undefined) return { ...facts, running };
  const byPart = Map.groupBy(clusters(), (it) => findClusterPart(facts.parts, it));
  const parts = facts.parts.map((part) => {
    const images = listPartImages(running, byPart.get(part) ?? []);
    return images.length === 0 ? part : { ...part, running: images };
  });
  return { ...facts, running, parts };
}

/** The entries of `running` that apply to the clusters of one part. */
function listPartImages(running: readonly RunningImages[], clusters: readonly BundleOnCluster[]): readonly RunningImages[] {
  const onePerContent = new Map(clusters.map((it) => [`${it.variant} ${it.stagedDeploymentId}`, it]));
  const entries = new Set([...onePerContent.values()].map((it) => findClusterImages(running, it)));
  const found = [...entries].filter((it) => it !== undefined);
  if (entries.size !== 1) return found;
  // If dev and prod have the same content, their one entry may name a cluster of dev. Each part names its own first cluster.
  const [cluster = ""] = clusters.map((it) => it.name).sort();
  return found.map((it) => ({ ...it, cluster }));
}

/** The entry with the cluster's variant. Among several, the one with the cluster's deployment id is preferred. */
function findClusterImages(
  running: readonly RunningImages[],
  { variant, stagedDeploymentId }: BundleOnCluster,
): RunningImages | undefined {
  const sameVariant = running.filter((it) => it.variant === variant);
  if (sameVariant.length <= 1) return sameVariant[0];
  return sameVariant.find((it) => it.id === toShortHash(stagedDeploymentId)) ?? sameVariant[0];
}

/** A bundle's versions on `cluster`, if `facts.running` names that cluster. Otherwise its versions on the whole target. */
export function getVersionsReadOn(facts: BundleFacts, cluster: string): readonly Version[] {
  const read = facts.running?.find((it) => it.cluster === cluster);
  return read === undefined ? getTargetVersions(facts) : getVariantVersions(facts, read);
}

function getVariantVersions(
  { byVariant, versions }: BundleFacts,
  { variant, images }: Pick<RunningImages, "variant" | "images">,
): readonly Version[] {
  return mergeImages((byVariant === undefined ? versions : getByVariant(byVariant, variant)) ?? [], images);
}

/**
 * Replaces the images in `versions` by the running `images` of the same name. An image that is only in the files stays, because
 * it may belong to a Helm hook or to a custom resource.
 */
function mergeImages(versions: readonly Version[], images: readonly Version[]): readonly Version[] {
  if (images.length === 0) return versions;
  return normalizeVersions([
    ...images,
    ...versions.filter((it) => it.kind !== "image" || filterBySameName(it, images).length === 0),
  ]);
}

/** An unknown name ("") matches every image. */
function filterBySameName({ name }: Pick<Version, "name">, images: readonly Version[]): readonly Version[] {
  return images.filter((it) => name === "" || getShortImageName(it.name) === getShortImageName(name));
}

/** Drops the changes of images that the workloads contradict. A tag from a diff that does run becomes certain. */
export function confirmImageChanges(change: BundleChange, facts: BundleFacts | undefined): BundleChange {
  const running = listRunningImages(facts);
  if (running.length === 0) return change;
  const { images = [], ...others } = change;
  const confirmed = images.flatMap(({ isSetInValues, ...image }) => {
    const sameName = filterBySameName(image, running);
    const found = sameName.find((it) => isListedIn(image.after, it));
    if (found !== undefined) return { ...image, name: found.name };
    // An image that no workload has stays if the files name it (see `mergeImages`), but not if only a Helm value suggests it.
    return sameName.length === 0 && isSetInValues !== true ? image : [];
  });
  const distinct = [...new Map(confirmed.map((it) => [it.name, it])).values()];
  return distinct.length === 0 ? others : { ...others, images: distinct };
}

/** `after` may list several versions, and may be truncated. */
function isListedIn(after: string, { version }: Version): boolean {
  return after.split(", ").some((it) => (it.endsWith("…") ? version.startsWith(it.slice(0, -1)) : it === version));
}
