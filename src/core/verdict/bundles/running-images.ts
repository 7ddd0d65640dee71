import { shortHash } from "../../fleet/short-hash.ts";
import { shortImageName } from "../../fleet/image-name.ts";
import { type Version, listedVersions, ofVariant } from "../../fleet/version.ts";
import type { BundleChange } from "./bundle-changes.ts";
import type { BundleFacts, BundleOnCluster, RunningImages, TargetBundle } from "../rollout.ts";
import { partOf } from "./parts.ts";

// Images that were read from a bundle's workloads take precedence over the images in the bundle's files, and over the tags that a
// diff has set in its Helm values.

/** The images in a bundle's workloads. Empty if the workloads were not read, or the bundle has none. */
export function runningImages(facts: BundleFacts | undefined): readonly Version[] {
  return facts?.running?.flatMap((it) => it.images) ?? [];
}

/** A bundle's versions on the whole target. */
export function bestVersions(facts: BundleFacts): readonly Version[] {
  return withImages(facts.versions ?? [], runningImages(facts));
}

export function versionsOnCluster(facts: BundleFacts, cluster: BundleOnCluster): readonly Version[] {
  return versionsOfVariant(facts, readFor(facts.running ?? [], cluster) ?? { variant: cluster.variant, images: [] });
}

/** Adds the images that were read to the bundle's facts, and to each of its parts. */
export function withRunning({ facts, clusters }: TargetBundle, running: readonly RunningImages[]): BundleFacts {
  if (facts.parts === undefined) return { ...facts, running };
  const byPart = Map.groupBy(clusters(), (it) => partOf(facts.parts, it));
  const parts = facts.parts.map((part) => {
    const own = byPart.get(part) ?? [];
    const [cluster = ""] = own.map((it) => it.name).sort();
    const kinds = new Map(own.map((it) => [`${it.variant} ${it.stagedDeploymentId}`, it]));
    const read = [...new Set([...kinds.values()].map((it) => readFor(running, it)))];
    // A part that shares its content with another part may have been read on a cluster of that one.
    const named = read.flatMap((it) => (it === undefined ? [] : read.length === 1 ? { ...it, cluster } : it));
    return named.length === 0 ? part : { ...part, running: named };
  });
  return { ...facts, running, parts };
}

function readFor(running: readonly RunningImages[], { variant, stagedDeploymentId }: BundleOnCluster): RunningImages | undefined {
  const alike = running.filter((it) => it.variant === variant);
  return (alike.length > 1 ? alike.find((it) => it.id === shortHash(stagedDeploymentId)) : undefined) ?? alike[0];
}

/** A bundle's versions on `cluster`, if `facts.running` names that cluster. Otherwise its versions on the whole target. */
export function versionsReadOn(facts: BundleFacts, cluster: string): readonly Version[] {
  const read = facts.running?.find((it) => it.cluster === cluster);
  return read === undefined ? bestVersions(facts) : versionsOfVariant(facts, read);
}

function versionsOfVariant(
  { byVariant, versions }: BundleFacts,
  { variant, images }: Pick<RunningImages, "variant" | "images">,
): readonly Version[] {
  return withImages((byVariant === undefined ? versions : ofVariant(byVariant, variant)) ?? [], images);
}

/**
 * Replaces the images in `versions` by the running `images` of the same name. An image that is only in the files stays, because
 * it may belong to a Helm hook or to a custom resource.
 */
function withImages(versions: readonly Version[], images: readonly Version[]): readonly Version[] {
  if (images.length === 0) return versions;
  return listedVersions([...images, ...versions.filter((it) => it.kind !== "image" || namedLike(it, images).length === 0)]);
}

function namedLike({ name }: Pick<Version, "name">, images: readonly Version[]): readonly Version[] {
  return images.filter((it) => name === "" || shortImageName(it.name) === shortImageName(name));
}

/** Drops the changes of images that the workloads contradict. A tag from a diff that does run becomes certain. */
export function withConfirmedImages(change: BundleChange, facts: BundleFacts | undefined): BundleChange {
  const running = runningImages(facts);
  if (running.length === 0) return change;
  const { images = [], ...others } = change;
  const confirmed = images.flatMap(({ isSetInValues, ...image }) => {
    const alike = namedLike(image, running);
    const found = alike.find((it) => isListedIn(image.after, it));
    if (found !== undefined) return { ...image, name: found.name };
    return alike.length === 0 && isSetInValues !== true ? image : [];
  });
  const distinct = [...new Map(confirmed.map((it) => [it.name, it])).values()];
  return distinct.length === 0 ? others : { ...others, images: distinct };
}

/** `after` may list several versions, and may be cut. */
function isListedIn(after: string, { version }: Version): boolean {
  return after.split(", ").some((it) => (it.endsWith("…") ? version.startsWith(it.slice(0, -1)) : it === version));
}
