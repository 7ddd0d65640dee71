import {
  markSetInValues,
  isCommitFullyShown,
  getPinnedVersion,
  listUnconfirmedTags,
  listValueTags,
} from "../../app/bundle-versions.ts";
import { getHelmOpName, isExactVersion } from "../../fleet/helm-op.ts";
import { type Version, isSameVersion, isValidTag, normalizeVersions } from "../../fleet/version.ts";
import { listImageChanges, changedImagesMax } from "../../message/changes.ts";
import type { BundleTags } from "../../pull-requests/value-tags.ts";
import type { BundleChange, RolloutChanges } from "../../verdict/bundles/bundle-changes.ts";
import type { BundleFacts } from "../../verdict/bundles/facts.ts";
import type { Rollout, TargetBundles } from "../../verdict/rollout.ts";
import { getTargetVersions, listRunningImages, confirmImageChanges } from "../../verdict/bundles/running-images.ts";
import { toAttemptId } from "../../delivery/stream/receiver-position.ts";
import type { MessageParams } from "../context.ts";
import { isInStageFile } from "../../pull-requests/bundle-tags.ts";

type Sources = Pick<MessageParams, "rollout" | "ledger">;

/** The versions of Fleet's commit on the target; undefined until Fleet's objects fully reflect that commit. */
export function listRolloutVersions({
  rollout,
  ledger,
  journal,
}: Sources & Pick<MessageParams, "journal">): readonly Version[] | undefined {
  if (getHelmOpName(rollout.gitRepo.name) !== null)
    return normalizeVersions([
      ...listChartVersions(rollout),
      ...(isCommitFullyShown(rollout) ? listBundlesOnTarget(rollout).flatMap(listRunningImages) : []),
    ]);
  // After a new revision or branch, Fleet may write the new content under the name of the commit that runs (fleet-facts §1.5).
  const isRepeat = journal.runs === rollout.key.commit && journal.attempt !== toAttemptId(rollout.key);
  if (!isCommitFullyShown(rollout) || (isRepeat && rollout.phase === "deploying")) return undefined;
  const valueVersions = listUnconfirmedTags({ rollout, ledger }).flatMap((it) => markSetInValues(it.tags, it.name, rollout));
  return normalizeVersions([
    ...getPinnedVersion(rollout),
    ...valueVersions,
    ...listBundlesOnTarget(rollout).flatMap(getTargetVersions),
  ]);
}

/** All streams of a verdict get the same list, so that it is also compressed only once for them (storage/stored-bundles.ts). */
const sortedLists = new WeakMap<TargetBundles, readonly BundleFacts[]>();

/** Sorted by name, because the order of Fleet's objects differs after a restart, and must not cost a write. */
export function listBundlesOnTarget({ targetBundles }: Rollout): readonly BundleFacts[] {
  if (targetBundles === undefined) return [];
  const cached = sortedLists.get(targetBundles);
  if (cached !== undefined) return cached;
  const bundles = [...targetBundles.byName.values()].filter((it) => it.isOnTarget).map((it) => it.facts);
  bundles.sort((one, other) => (one.name < other.name ? -1 : 1));
  sortedLists.set(targetBundles, bundles);
  return bundles;
}

/** Adds the images that a rollout changes in Helm values, and drops those that the workloads contradict. */
export function addValueTagImages(changes: RolloutChanges, sources: Sources): RolloutChanges {
  const { before = [] } = sources.ledger.tags ?? {};
  const current = listValueTags(sources);
  const addImages = (change: BundleChange): BundleChange => {
    const findTags = (bundles: readonly BundleTags[]) => bundles.find((it) => it.name === change.name)?.tags ?? [];
    const added = findTags(current).filter((tag) => !findTags(before).some((it) => isSameVersion(it, tag)));
    const replaced = findTags(before).filter((tag) => !findTags(current).some((it) => isSameVersion(it, tag)));
    const previous = replaced.length > 0 ? replaced : findPreviousTagsInDiff(change.name, sources);
    const images = markSetInValues(listImageChanges(previous, added), change.name, sources.rollout);
    return images.length === 0 ? change : { ...change, images: [...images, ...(change.images ?? [])].slice(0, changedImagesMax) };
  };
  const correct = (it: BundleChange) =>
    confirmImageChanges(current.length === 0 ? it : addImages(it), sources.rollout.targetBundles?.byName.get(it.name)?.facts);
  return { ...changes, added: changes.added.map(correct), changed: changes.changed.map(correct) };
}

/**
 * Infers a bundle's previous tags from the lines that the landings removed. A diff may cover several stages, so a tag counts only
 * if it is the only one removed from the file of the bundle's stage, or else the only removed tag of its image.
 */
function findPreviousTagsInDiff(bundle: string, { rollout, ledger }: Sources): readonly Version[] {
  const { gitRepo, target, targetBundles } = rollout;
  const removed = ledger.tags?.edits?.removed ?? [];
  const { stage = target || gitRepo.app?.stage } = targetBundles?.byName.get(bundle)?.values ?? {};
  const inStageFile = removed.filter((it) => isInStageFile(it, { gitRepo: gitRepo.name, bundle, stage }));
  if (inStageFile.length === 1) return inStageFile;
  const distinct = normalizeVersions(removed);
  return distinct.filter((tag) => distinct.filter((it) => it.name === tag.name).length === 1);
}

/** The chart versions of a HelmOp, which has them instead of a commit. A version range is omitted. */
function listChartVersions({ gitRepo, key }: Rollout): readonly Version[] {
  const name = gitRepo.repo.split(/[/ ]/).at(-1) ?? "";
  return key.commit
    .split(", ")
    .filter(isExactVersion)
    .map((version) => ({ kind: "chart", name: isValidTag(name) ? name : "", version }));
}
