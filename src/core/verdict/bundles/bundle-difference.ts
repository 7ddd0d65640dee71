import type { TargetBundle } from "../rollout.ts";
import type { BundleFacts } from "./facts.ts";
import { type BundleDigest, parseDigest, parseBundleRevision } from "./bundle-revision.ts";
import { isSameValue } from "../../fleet/same-record.ts";

// This file decides whether a change touched a bundle on a target, for comments, histories, `rollout.changes` and app events.
// Fleet's deployment ids (change-origin.ts) are not enough: a change of another stage's overlay gives this stage new ids too.

type ComparedFacts = Pick<BundleFacts, "revision" | "digest" | "stages" | "parts">;

/** How two states of a bundle differ. Only the files and options that the target's clusters read are compared. */
export type BundleDifference = "none" | "options" | "files" | "unknown";

/**
 * Compares two states of a bundle. Only a commit or a changed GitRepo gives a Bundle another revision. So a cluster that joins or
 * leaves makes no difference, although it can change the digest.
 */
export function compareBundleFacts(before: ComparedFacts, after: ComparedFacts): BundleDifference {
  if (before.revision === after.revision) return "none";
  if (before.digest === undefined || after.digest === undefined) return "unknown";
  const difference = compareDigests(parseDigest(before.digest), parseDigest(after.digest));
  return difference === "none" && hasOtherDistribution(before, after) ? "options" : difference;
}

/**
 * A digest covers only the set of contents. It stays the same if a further stage gets the bundle, or if test gets the values of
 * dev while prod keeps the old values of test. An earlier version of Signalman stored neither stages nor parts.
 */
function hasOtherDistribution(before: ComparedFacts, after: ComparedFacts): boolean {
  const listDigests = ({ parts }: ComparedFacts) => parts?.map((it) => [it.stage, it.clusters, it.digest]);
  const differ = (one: unknown, other: unknown) => one !== undefined && other !== undefined && !isSameValue(one, other);
  return differ(before.stages, after.stages) || differ(listDigests(before), listDigests(after));
}

export function compareBundleRevisions(before: string, after: string): BundleDifference {
  const [previous, current] = [parseBundleRevision(before), parseBundleRevision(after)];
  return previous.revision === current.revision ? "none" : compareDigests(previous, current);
}

function compareDigests(before: BundleDigest, after: BundleDigest): BundleDifference {
  const areFilesKnown = after.files !== "" && before.files !== "";
  if (areFilesKnown && after.files !== before.files) return "files";
  return after.options === before.options ? "none" : "options";
}

/**
 * True if the target's clusters have got a change of the bundle since `before`. `hasNewIds` decides while the digests are not
 * known. New deployment ids also reveal a change that was reverted meanwhile. But they prove nothing if clusters read different
 * files, because the change may be in files that this target does not read.
 */
export function isBundleTouched(
  before: ComparedFacts,
  { facts, record }: Pick<TargetBundle, "facts"> & Partial<Pick<TargetBundle, "record">>,
  hasNewIds: boolean,
): boolean {
  const difference = compareBundleFacts(before, facts);
  if (difference === "unknown") return hasNewIds;
  const doClustersReadSameFiles = record?.digests === undefined;
  const hasRevertedChange = hasNewIds && facts.revision !== before.revision && doClustersReadSameFiles;
  return difference !== "none" || hasRevertedChange;
}
