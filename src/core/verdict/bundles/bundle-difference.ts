import type { BundleFacts, TargetBundle } from "../rollout.ts";
import { type Digest, readDigest, readStamp } from "./stamp.ts";
import { isSameValue } from "../../fleet/same-record.ts";

// This file decides whether a change touched a bundle on a target, for comments, histories, `rollout.changes` and app events.
// Fleet's deployment ids (whose-change.ts) are not enough: a change of another stage's overlay gives this stage new ids too.

type Compared = Pick<BundleFacts, "revision" | "digest" | "stages" | "parts">;

/** How two states of a bundle differ. Only the files and options that the target's clusters read are compared. */
export type Difference = "none" | "options" | "files" | "unknown";

/**
 * Compares two states of a bundle. Only a commit or a changed GitRepo gives a Bundle another revision. So a cluster that joins or
 * leaves makes no difference, although it can change the digest.
 */
export function differenceOf(before: Compared, after: Compared): Difference {
  if (before.revision === after.revision) return "none";
  if (before.digest === undefined || after.digest === undefined) return "unknown";
  const difference = differenceOfDigests(readDigest(before.digest), readDigest(after.digest));
  return difference === "none" && isDistributedOtherwise(before, after) ? "options" : difference;
}

/**
 * A digest is of the set of contents. It stays if a further stage gets the bundle, or if test gets the values that dev has while
 * prod keeps those that test had. An earlier version of Signalman stored neither stages nor parts.
 */
function isDistributedOtherwise(before: Compared, after: Compared): boolean {
  const digestsOf = ({ parts }: Compared) => parts?.map((it) => [it.stage, it.clusters, it.digest]);
  const differ = (one: unknown, other: unknown) => one !== undefined && other !== undefined && !isSameValue(one, other);
  return differ(before.stages, after.stages) || differ(digestsOf(before), digestsOf(after));
}

export function differenceOfStamps(before: string, after: string): Difference {
  const [former, stamp] = [readStamp(before), readStamp(after)];
  return former.revision === stamp.revision ? "none" : differenceOfDigests(former, stamp);
}

function differenceOfDigests(before: Digest, after: Digest): Difference {
  if (after.files !== before.files && after.files !== "" && before.files !== "") return "files";
  return after.options === before.options ? "none" : "options";
}

/**
 * True if the target's clusters have got a change of the bundle since `before`. `hasNewIds` decides while the digests are not
 * known. New deployment ids also reveal a change that was reverted meanwhile. But they prove nothing if clusters read different
 * files, because the change may be in files that this target does not read.
 */
export function isTouched(
  before: Compared,
  { facts, record }: Pick<TargetBundle, "facts"> & Partial<Pick<TargetBundle, "record">>,
  hasNewIds: boolean,
): boolean {
  const difference = differenceOf(before, facts);
  if (difference === "unknown") return hasNewIds;
  return difference !== "none" || (hasNewIds && facts.revision !== before.revision && record?.digests === undefined);
}
