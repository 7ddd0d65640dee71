/** The bundle events that one rule has reported for one GitRepo in its target, in this process. */
export interface ReportedBundles {
  /** The attempt that `deployed` is about. A new attempt clears that set. */
  attempt: string;
  /** Uids of the BundleDeployments that were reported as deployed: at most as many as the GitRepo has. */
  readonly deployed: Set<string>;
  /** BundleDeployments with new content that are not reported yet. They stay here if a later commit does not change them. */
  readonly awaited: Set<string>;
  /** Keys of the streams that are open, at most `limits.eventStreamsMax`. */
  readonly open: Set<string>;
}
