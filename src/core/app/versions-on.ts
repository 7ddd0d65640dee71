import type { BundleRecord } from "../fleet/record.ts";
import { shortImageName } from "../fleet/image-name.ts";
import { type Version, listedVersions } from "../fleet/version.ts";
import type { Ledger } from "../pull-requests/ledger.ts";
import { tagsOn } from "../pull-requests/bundle-tags.ts";
import type { BundleTags } from "../pull-requests/value-tags.ts";
import type { BundleFacts, Rollout } from "../verdict/rollout.ts";
import { bestVersions, runningImages } from "../verdict/bundles/running-images.ts";
import { cut } from "../text/cut.ts";
import { oneLine } from "../text/one-line.ts";

// Versions come from the workloads if those were read. Else they come from the Bundles, and for Helm values from the ledger's diffs.

const pinMax = 128;

interface Sources {
  readonly rollout: Rollout;
  readonly ledger: Ledger;
}

/** Returns a function that gives the versions of one bundle on the target. */
export function versionsByBundle(sources: Sources): (facts: BundleFacts) => readonly Version[] {
  const tags = new Map(unconfirmedTags(sources).map((it) => [it.name, asSetInValues(it.tags, it.name, sources.rollout)]));
  const pin = pinOf(sources.rollout);
  // All bundles share the GitRepo's pin, so the pin is shown only for a bundle that has no version of its own.
  return (facts) =>
    [listedVersions([...(tags.get(facts.name) ?? []), ...bestVersions(facts)])].find((it) => it.length > 0) ?? pin;
}

/**
 * Marks tags as set in Helm values. A diff often shows a tag without its image's name. The chart supplies that name if there is
 * only one tag, because the chart does not say which of several tags it reads.
 */
export function asSetInValues<Image extends Pick<Version, "name">>(images: readonly Image[], bundle: string, rollout: Rollout) {
  const record = images.length === 1 ? rollout.targetBundles?.byName.get(bundle)?.record : undefined;
  return images.map((it) => ({ ...it, name: it.name || (record ? taggedNameOf(record) : ""), isSetInValues: true as const }));
}

/**
 * The name of the image whose tag the Helm values set; "" if it is not known. A shared chart's default image is a placeholder,
 * such as nginx. So a default counts only if it is named like the app or the chart, and without its registry, which values may
 * replace.
 */
function taggedNameOf({ name, releaseName, taggedImage, versions = {} }: BundleRecord): string {
  if (taggedImage?.isDefault !== true) return taggedImage?.name ?? "";
  const short = shortImageName(taggedImage.name);
  const charts = Object.values(versions).flatMap((all) => all.filter((it) => it.kind === "chart").map((it) => it.name));
  return [releaseName, ...charts].includes(short) || `-${name}`.endsWith(`-${short}`) ? short : "";
}

export function unconfirmedTags(sources: Sources): readonly BundleTags[] {
  return valueTags(sources).filter((it) => runningImages(sources.rollout.targetBundles?.byName.get(it.name)?.facts).length === 0);
}

export function valueTags({ rollout, ledger }: Sources): readonly BundleTags[] {
  const isKnown = ledger.tags !== undefined && ledger.commit === rollout.key.commit && isShown(rollout);
  return isKnown ? tagsOn(ledger.tags, rollout) : [];
}

/** True if Fleet's objects show the whole commit on this target, which can be ready while another lacks a BundleDeployment. */
export function isShown({ targetBundles, phase }: Rollout): boolean {
  return targetBundles?.isComplete === true || phase === "ready";
}

/** The GitRepo's `revision` as a version, unless it is a SHA. Empty if `branch` is set too: Fleet then deploys the branch. */
export function pinOf({ gitRepo: { branch, revision }, key }: Rollout): readonly Version[] {
  const isCommit = revision === key.commit || (revision.length >= 4 && key.commit.startsWith(revision.toLowerCase()));
  if (revision === "" || branch !== "" || isCommit) return [];
  return [{ kind: "pin", name: "", version: cut(oneLine(revision.replace(/^refs\/tags\//, "")), pinMax) }];
}
