/**
 * What a rollout does to the bundles of one target, compared with the last time that the target ran well. It spans the same
 * commits as the message's pull requests, so it may hold the changes of several.
 */
export interface Changes {
  /** Each list is sorted by name, and has at most `limits.listedBundlesMax` entries. The counts are complete. */
  readonly added: readonly BundleChange[];
  readonly changed: readonly BundleChange[];
  readonly removed: readonly BundleChange[];
  readonly addedCount: number;
  readonly changedCount: number;
  readonly removedCount: number;
}

/** All its texts are untrusted. */
export interface BundleChange {
  readonly name: string;
  /** Absent if Fleet's objects show no version on either side. */
  readonly chartVersion?: BeforeAndAfter | undefined;
  /** The bundle's source labels (core/fleet/source-labels.ts), named without their prefix. Absent if it has none. */
  readonly sources?: readonly (BeforeAndAfter & { readonly name: string })[] | undefined;
  /** Set for a removed bundle whose resources stay on the clusters (`keepResources`): Fleet only stops managing them. */
  readonly keepsResources?: true | undefined;
}

/** The two may be equal. A side is "" if the bundle was not there, or did not show the value. */
export interface BeforeAndAfter {
  readonly before: string;
  readonly after: string;
}
