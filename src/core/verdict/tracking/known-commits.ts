/** A branch's head as its host reported it. `requestedMs`: when the request was sent, to order the response among other facts. */
export interface BranchHead {
  readonly sha: string;
  readonly requestedMs: number;
}

/** The commit that a GitRepo showed, and the repository that it belongs to. */
export interface ShownCommit {
  readonly commit: string;
  /** null once the GitRepo was pointed to another repository. */
  readonly repository: string | null;
}

/** A commit with which Fleet has labelled the Bundles. */
export interface AppliedCommit {
  readonly commit: string;
  readonly sinceMs: number;
  /** Set if its Job may have cloned a newer commit, so that the labels can be on other content. */
  readonly isUnconfirmed?: true | undefined;
}
