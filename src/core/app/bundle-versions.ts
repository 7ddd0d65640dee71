import type { BundleRecord } from "../fleet/bundle-record.ts";
import { getShortImageName } from "../fleet/image-name.ts";
import { type Version, normalizeVersions } from "../fleet/version.ts";
import type { Ledger } from "../pull-requests/ledger.ts";
import { computeBundleTags } from "../pull-requests/bundle-tags.ts";
import type { BundleTags } from "../pull-requests/value-tags.ts";
import type { BundleFacts } from "../verdict/bundles/facts.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { getTargetVersions, listRunningImages } from "../verdict/bundles/running-images.ts";
import { truncate } from "../text/truncate.ts";
import { toOneLine } from "../text/one-line.ts";

// Versions come from the workloads if those were read. Else they come from the Bundles, and for Helm values from the ledger's diffs.

const pinMax = 128;

interface Sources {
  readonly rollout: Rollout;
  readonly ledger: Ledger;
}

/** Returns a function that gives the versions of one bundle on the target. */
export function createVersionFinder(sources: Sources): (facts: BundleFacts) => readonly Version[] {
  const tags = new Map(listUnconfirmedTags(sources).map((it) => [it.name, markSetInValues(it.tags, it.name, sources.rollout)]));
  const pin = getPinnedVersion(sources.rollout);
  // All bundles share the GitRepo's pin, so the pin is shown only for a bundle that has no version of its own.
  return (facts) => {
    const own = normalizeVersions([...(tags.get(facts.name) ?? []), ...getTargetVersions(facts)]);
    return own.length > 0 ? own : pin;
  };
}

/**
 * Marks tags as set in Helm values. A diff often shows a tag without its image's name. The chart supplies that name only if there
 * is a single tag, because it is unknown which of several tags the chart reads.
 */
export function markSetInValues<Image extends Pick<Version, "name">>(images: readonly Image[], bundle: string, rollout: Rollout) {
  const record = images.length === 1 ? rollout.targetBundles?.byName.get(bundle)?.record : undefined;
  return images.map((it) => ({
    ...it,
    name: it.name || (record ? getTaggedImageName(record) : ""),
    isSetInValues: true as const,
  }));
}

/**
 * The name of the image whose tag the Helm values set; "" if it is not known. A shared chart's default image is a placeholder,
 * such as nginx. So a default counts only if it is named like the app or the chart, and without its registry, which values may
 * replace.
 */
function getTaggedImageName({ name, releaseName, taggedImage, versions = {} }: BundleRecord): string {
  if (taggedImage?.isDefault !== true) return taggedImage?.name ?? "";
  const short = getShortImageName(taggedImage.name);
  const charts = Object.values(versions).flatMap((all) => all.filter((it) => it.kind === "chart").map((it) => it.name));
  return [releaseName, ...charts].includes(short) || `-${name}`.endsWith(`-${short}`) ? short : "";
}

/** The tags in Helm values of the bundles whose running images were not read. */
export function listUnconfirmedTags(sources: Sources): readonly BundleTags[] {
  return listValueTags(sources).filter(
    (it) => listRunningImages(sources.rollout.targetBundles?.byName.get(it.name)?.facts).length === 0,
  );
}

export function listValueTags({ rollout, ledger }: Sources): readonly BundleTags[] {
  const isKnown = ledger.tags !== undefined && ledger.commit === rollout.key.commit && isCommitFullyShown(rollout);
  return isKnown ? computeBundleTags(ledger.tags, rollout) : [];
}

/**
 * True if Fleet's objects show the whole commit on this target. The target can be ready while another one is missing a
 * BundleDeployment.
 */
export function isCommitFullyShown({ targetBundles, phase }: Rollout): boolean {
  return targetBundles?.isComplete === true || phase === "ready";
}

/** The GitRepo's `revision` as a version, unless it is a SHA. Empty if `branch` is set too: Fleet then deploys the branch. */
export function getPinnedVersion({ gitRepo: { branch, revision }, key }: Rollout): readonly Version[] {
  const isCommit = revision === key.commit || (revision.length >= 4 && key.commit.startsWith(revision.toLowerCase()));
  if (revision === "" || branch !== "" || isCommit) return [];
  return [{ kind: "pin", name: "", version: truncate(toOneLine(revision.replace(/^refs\/tags\//, "")), pinMax) }];
}
