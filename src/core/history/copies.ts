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

/** A commit that names an original which its repository does not have. */
export interface UnknownOriginal {
  readonly commit: string;
  /** Untrusted. */
  readonly named: string;
}

/** The commits that `git cherry-pick -x` named in a message. A copy of a copy names both, and a squash may indent the line. */
export function pickedShas(message: string): readonly string[] {
  return [...message.matchAll(/^[ \t]*\(cherry picked from commit ([^\s)]{1,80})\)/gm)].map(([, sha = ""]) => sha);
}

export function isFullSha(text: string): boolean {
  return /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(text);
}
