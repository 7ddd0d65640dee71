/** The commits that `git cherry-pick -x` made of a pull request. */
export interface Copy {
  /** The merge commit of the original pull request. */
  readonly of: string;
  /** The last of the commits. */
  readonly commit: string;
  /** For people: the pull request that brought the copy ("#2"), or a short SHA. */
  readonly name: string;
  /** Set if some commits of the original were left out. */
  readonly isPartial?: true | undefined;
}
