/** A commit whose message marks it as cherry-picked from a commit that is not in the repository. */
export interface UnknownOriginal {
  readonly commit: string;
  /** Untrusted: it comes from the commit message. */
  readonly originalSha: string;
}

/** Reads the SHAs that `git cherry-pick -x` adds to a message. A copy of a copy has two, and a squash may indent the line. */
export function parseCherryPickShas(message: string): readonly string[] {
  return [...message.matchAll(/^[ \t]*\(cherry picked from commit ([^\s)]{1,80})\)/gm)].map(([, sha = ""]) => sha);
}

export function isFullSha(text: string): boolean {
  return /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(text);
}
