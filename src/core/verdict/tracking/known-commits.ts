/** A branch's head as its host reported it. `askedMs`: when the request was sent, to order the answer among other facts. */
export interface BranchHead {
  readonly sha: string;
  readonly askedMs: number;
}

/** The commit that a GitRepo showed, and the repository that it belongs to. */
export interface ShownCommit {
  readonly commit: string;
  /** null once the GitRepo was pointed to another repository. */
  readonly repository: string | null;
}
