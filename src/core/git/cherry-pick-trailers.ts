/** A commit that says it was cherry-picked from a commit which the repository does not have. */
export interface UnknownOriginal {
  readonly commit: string;
  /** The original's SHA, as the commit message gives it. Untrusted. */
  readonly originalSha: string;
}

/** The commits that `git cherry-pick -x` named in a message. A copy of a copy names both, and a squash may indent the line. */
export function parseCherryPickShas(message: string): readonly string[] {
  return [...message.matchAll(/^[ \t]*\(cherry picked from commit ([^\s)]{1,80})\)/gm)].map(([, sha = ""]) => sha);
}

export function isFullSha(text: string): boolean {
  return /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(text);
}
