import type { BundleFacts, TargetBundle } from "../rollout.ts";
import { type Digest, readDigest, readStamp } from "./stamp.ts";

// Did a change touch this bundle on this target? Comments, histories, `rollout.changes` and the events about apps all ask here.
// Fleet's ids alone (whose-change.ts) do not say it: another stage's overlay gives new ids to the same files.

type Compared = Pick<BundleFacts, "revision" | "digest">;

/** What differs in that which the target's clusters read. */
export type Difference = "none" | "options" | "files" | "unknown";

/**
 * Only a commit or a changed GitRepo gives a Bundle another revision. So a cluster that joins or leaves makes no difference,
 * although it can change the digest.
 */
export function differenceOf(before: Compared, after: Compared): Difference {
  if (before.revision === after.revision) return "none";
  if (before.digest === undefined || after.digest === undefined) return "unknown";
  return differenceOfDigests(readDigest(before.digest), readDigest(after.digest));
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
 * True if the target's clusters have got a change of the bundle since `before`. `hasNewIds` decides while the digests are not known.
 * The ids also show a change that was taken back meanwhile, but where clusters read different files they show too much.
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
