import { helmOpNameOf, isExact } from "../../../fleet/helm-op.ts";
import type { BundleRecord } from "../../../fleet/record.ts";
import { type Version, isSameVersion, isTag, listedVersions, shortImageName } from "../../../fleet/version.ts";
import { imageChanges, imagesMax } from "../../../message/changes.ts";
import { type BundleTags, tagsOn } from "../../../pull-requests/value-tags.ts";
import type { BundleChange, Changes } from "../../../rollout/bundle-changes.ts";
import type { BundleFacts, Rollout } from "../../../rollout/rollout.ts";
import { bestVersions, runningImages, withConfirmedImages } from "../../../rollout/running-images.ts";
import { cut } from "../../../template/cut.ts";
import { oneLine } from "../../../template/one-line.ts";
import { attemptOf } from "../../stream/receiver-position.ts";
import type { Draft } from "../pass.ts";

// Versions come from the workloads if those were read. Else they come from the Bundles, and for Helm values from the ledger's diffs.

const pinMax = 128;

type Sources = Pick<Draft, "rollout" | "ledger">;

/** The versions of Fleet's commit on the target; undefined until its objects show all of that commit. */
export function versionsOf({ rollout, ledger, journal }: Sources & Pick<Draft, "journal">): readonly Version[] | undefined {
  if (helmOpNameOf(rollout.gitRepo.name) !== null)
    return listedVersions([...chartsOf(rollout), ...(isShown(rollout) ? bundlesOnTarget(rollout).flatMap(runningImages) : [])]);
  // After a new revision or branch, Fleet may write the new content under the name of the commit that runs (fleet-facts §1.5).
  const isRepeat = journal.runs === rollout.key.commit && journal.attempt !== attemptOf(rollout.key);
  if (!isShown(rollout) || (isRepeat && rollout.phase === "deploying")) return undefined;
  const ofValues = unconfirmedTags({ rollout, ledger }).flatMap((it) => asSetInValues(it.tags, it.name, rollout));
  return listedVersions([...pinOf(rollout), ...ofValues, ...bundlesOnTarget(rollout).flatMap(bestVersions)]);
}

/** Returns a function that gives the versions of one bundle on the target. */
export function versionsByBundle(sources: Sources): (facts: BundleFacts) => readonly Version[] {
  const tags = new Map(unconfirmedTags(sources).map((it) => [it.name, asSetInValues(it.tags, it.name, sources.rollout)]));
  const pin = pinOf(sources.rollout);
  // All bundles have the GitRepo's pin, so it stands only for one that has no version of its own.
  return (facts) =>
    [listedVersions([...(tags.get(facts.name) ?? []), ...bestVersions(facts)])].find((it) => it.length > 0) ?? pin;
}

/** A diff often shows a tag without its image. The chart can name that, but it does not say which of several tags it reads. */
function asSetInValues<Image extends Pick<Version, "name">>(images: readonly Image[], bundle: string, rollout: Rollout) {
  const record = images.length === 1 ? rollout.targetBundles?.byName.get(bundle)?.record : undefined;
  return images.map((it) => ({ ...it, name: it.name || (record ? taggedNameOf(record) : ""), isSetInValues: true as const }));
}

/** The default of a shared chart is a placeholder, such as nginx. One that is named like the app or the chart may only get another registry. */
function taggedNameOf({ name, releaseName, taggedImage, versions = {} }: BundleRecord): string {
  if (taggedImage?.isDefault !== true) return taggedImage?.name ?? "";
  const short = shortImageName(taggedImage.name);
  const charts = Object.values(versions).flatMap((all) => all.filter((it) => it.kind === "chart").map((it) => it.name));
  return [releaseName, ...charts].includes(short) || `-${name}`.endsWith(`-${short}`) ? short : "";
}

/** Sorted by name, because the order of Fleet's objects differs after a restart, and must not cost a write. */
export function bundlesOnTarget({ targetBundles }: Rollout): readonly BundleFacts[] {
  const bundles = [...(targetBundles?.byName.values() ?? [])].filter((it) => it.isOnTarget).map((it) => it.facts);
  return bundles.sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Adds the images that a rollout changes in Helm values, and drops those that the workloads contradict. */
export function withValueTags(changes: Changes, sources: Sources): Changes {
  const { before = [], edits } = sources.ledger.tags ?? {};
  const now = valueTags(sources);
  const withImages = (change: BundleChange): BundleChange => {
    const tagsIn = (bundles: readonly BundleTags[]) => bundles.find((it) => it.name === change.name)?.tags ?? [];
    const added = tagsIn(now).filter((tag) => !tagsIn(before).some((it) => isSameVersion(it, tag)));
    const replaced = tagsIn(before).filter((tag) => !tagsIn(now).some((it) => isSameVersion(it, tag)));
    // A removed line is this target's former tag only if there is no other.
    const removed = listedVersions(edits?.removed ?? []);
    const isSole = (tag: Version) => removed.filter((it) => it.name === tag.name).length === 1;
    const former = replaced.length > 0 ? replaced : removed.filter(isSole);
    const images = asSetInValues(imageChanges(former, added), change.name, sources.rollout);
    return images.length === 0 ? change : { ...change, images: [...images, ...(change.images ?? [])].slice(0, imagesMax) };
  };
  const corrected = (it: BundleChange) =>
    withConfirmedImages(now.length === 0 ? it : withImages(it), sources.rollout.targetBundles?.byName.get(it.name)?.facts);
  return { ...changes, added: changes.added.map(corrected), changed: changes.changed.map(corrected) };
}

function unconfirmedTags(sources: Sources): readonly BundleTags[] {
  return valueTags(sources).filter((it) => runningImages(sources.rollout.targetBundles?.byName.get(it.name)?.facts).length === 0);
}

function valueTags({ rollout, ledger }: Sources): readonly BundleTags[] {
  const isKnown = ledger.tags !== undefined && ledger.commit === rollout.key.commit && isShown(rollout);
  return isKnown ? tagsOn(ledger.tags, rollout) : [];
}

/** A target can be ready while another one still lacks a BundleDeployment. */
export function isShown({ targetBundles, phase }: Rollout): boolean {
  return targetBundles?.isComplete === true || phase === "ready";
}

/** A HelmOp has its versions in place of a commit. A range is none. */
function chartsOf({ gitRepo, key }: Rollout): readonly Version[] {
  const name = gitRepo.repo.split(/[/ ]/).at(-1) ?? "";
  return key.commit
    .split(", ")
    .filter(isExact)
    .map((version) => ({ kind: "chart", name: isTag(name) ? name : "", version }));
}

/** With a branch beside the revision, Fleet deploys the branch's head. */
function pinOf({ gitRepo: { branch, revision }, key }: Rollout): readonly Version[] {
  const isCommit = revision === key.commit || (revision.length >= 4 && key.commit.startsWith(revision.toLowerCase()));
  if (revision === "" || branch !== "" || isCommit) return [];
  return [{ kind: "pin", name: "", version: cut(oneLine(revision.replace(/^refs\/tags\//, "")), pinMax) }];
}
