import type { AppName } from "../../fleet/record.ts";
import type { Version } from "../../fleet/version.ts";
import type { ClusterSelection } from "../stage.ts";

/**
 * What a rollout does to the bundles of one target, compared with the last time that the target was healthy. So the lists also
 * have the changes of the commits in between, which failed or were replaced.
 */
export interface RolloutChanges {
  /** Each list is sorted by name, and has only the first few. The counts are complete. */
  readonly added: readonly BundleChange[];
  readonly changed: readonly BundleChange[];
  readonly removed: readonly BundleChange[];
  readonly addedCount: number;
  readonly changedCount: number;
  readonly removedCount: number;
}

/** One bundle that was added, changed or removed. All texts are untrusted. */
export interface BundleChange {
  readonly name: string;
  /** See `BundleFacts.app`. */
  readonly app?: AppName | undefined;
  /** Set if the change has touched only some of the bundle's clusters. */
  readonly places?: ClusterSelection | undefined;
  /** Absent if Fleet's objects show no version on either side. */
  readonly chartVersion?: BeforeAndAfter | undefined;
  /** The first few images that have another tag, or are new. A name is "" if it is not known. Absent if none is certain. */
  readonly images?: readonly (BeforeAndAfter & Pick<Version, "name" | "isSetInValues">)[] | undefined;
  /** The bundle's source labels, without their prefix: at most 3, changed ones first. Absent if it has none. */
  readonly sources?: readonly (BeforeAndAfter & { readonly name: string })[] | undefined;
  /** Set for a removed bundle whose resources stay on the clusters (`keepResources`): Fleet only stops managing them. */
  readonly keepsResources?: true | undefined;
}

/** A value before and after a rollout, possibly equal. A side is "" if the bundle was absent, or did not show the value. */
export interface BeforeAndAfter {
  readonly before: string;
  readonly after: string;
}
