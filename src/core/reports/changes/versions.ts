import { asSetInValues, isShown, pinOf, unconfirmedTags, valueTags } from "../../app/versions-on.ts";
import { helmOpNameOf, isExact } from "../../fleet/helm-op.ts";
import { type Version, isSameVersion, isTag, listedVersions } from "../../fleet/version.ts";
import { imageChanges, imagesMax } from "../../message/changes.ts";
import type { BundleTags } from "../../pull-requests/value-tags.ts";
import type { BundleChange, Changes } from "../../verdict/bundles/bundle-changes.ts";
import type { BundleFacts, Rollout, TargetBundles } from "../../verdict/rollout.ts";
import { bestVersions, runningImages, withConfirmedImages } from "../../verdict/bundles/running-images.ts";
import { attemptOf } from "../../delivery/stream/receiver-position.ts";
import type { Draft } from "../pass.ts";
import { isInFileOfStage } from "../../pull-requests/bundle-tags.ts";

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

/** All streams of a verdict get the same list, so that it is also compressed only once for them (storage/stored-bundles.ts). */
const sortedLists = new WeakMap<TargetBundles, readonly BundleFacts[]>();

/** Sorted by name, because the order of Fleet's objects differs after a restart, and must not cost a write. */
export function bundlesOnTarget({ targetBundles }: Rollout): readonly BundleFacts[] {
  if (targetBundles === undefined) return [];
  const known = sortedLists.get(targetBundles);
  if (known !== undefined) return known;
  const bundles = [...targetBundles.byName.values()].filter((it) => it.isOnTarget).map((it) => it.facts);
  bundles.sort((one, other) => (one.name < other.name ? -1 : 1));
  sortedLists.set(targetBundles, bundles);
  return bundles;
}

/** Adds the images that a rollout changes in Helm values, and drops those that the workloads contradict. */
export function withValueTags(changes: Changes, sources: Sources): Changes {
  const { before = [], edits } = sources.ledger.tags ?? {};
  const now = valueTags(sources);
  const withImages = (change: BundleChange): BundleChange => {
    const tagsIn = (bundles: readonly BundleTags[]) => bundles.find((it) => it.name === change.name)?.tags ?? [];
    const added = tagsIn(now).filter((tag) => !tagsIn(before).some((it) => isSameVersion(it, tag)));
    const replaced = tagsIn(before).filter((tag) => !tagsIn(now).some((it) => isSameVersion(it, tag)));
    // A tag that the diff removed counts as this target's former tag only if the diff removed no other tag of that image.
    const removed = listedVersions(edits?.removed ?? []);
    const isSole = (tag: Version) => removed.filter((it) => it.name === tag.name).length === 1;
    const { gitRepo, target, targetBundles } = sources.rollout;
    const { stage = target || gitRepo.app?.stage } = targetBundles?.byName.get(change.name)?.values ?? {};
    const ofStage = edits?.removed.filter((it) => isInFileOfStage(it, { gitRepo: gitRepo.name, bundle: change.name, stage }));
    const former = [replaced, ofStage?.length === 1 ? ofStage : []].find((it) => it.length > 0) ?? removed.filter(isSole);
    const images = asSetInValues(imageChanges(former, added), change.name, sources.rollout);
    return images.length === 0 ? change : { ...change, images: [...images, ...(change.images ?? [])].slice(0, imagesMax) };
  };
  const corrected = (it: BundleChange) =>
    withConfirmedImages(now.length === 0 ? it : withImages(it), sources.rollout.targetBundles?.byName.get(it.name)?.facts);
  return { ...changes, added: changes.added.map(corrected), changed: changes.changed.map(corrected) };
}

/** The chart versions of a HelmOp, which has them in place of a commit. A version range is left out. */
function chartsOf({ gitRepo, key }: Rollout): readonly Version[] {
  const name = gitRepo.repo.split(/[/ ]/).at(-1) ?? "";
  return key.commit
    .split(", ")
    .filter(isExact)
    .map((version) => ({ kind: "chart", name: isTag(name) ? name : "", version }));
}
