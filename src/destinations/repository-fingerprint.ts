import type { CommentRow } from "../core/message/comment/comment-row.ts";
import type { OwnComment } from "../ports/git-host.ts";
import { hashKeyParts } from "./reported-failures.ts";

// A renamed repository can be reached under two names. The GitRepos of one name do not see the rows of the other, so each name
// needs its own comment. The name is in a hidden last line and not in the marker, because a comment must be found without it too.

/** Hashes of the repository's name, and of the GitRepos in the comment. */
export interface RepositoryFingerprint {
  readonly name: string;
  readonly gitRepos: string;
}

const fingerprintLine = /\r?\n\r?\n<!-- signalman:repository name=(\w+) gitRepos=(\w+) -->\s*$/;

export function buildRepositoryFingerprint(repositoryKey: string, rows: readonly CommentRow[]): RepositoryFingerprint {
  return { name: hashKeyParts(repositoryKey), gitRepos: hashKeyParts(...new Set(rows.map((it) => it.gitRepo).sort())) };
}

export function appendFingerprint(body: string, { name, gitRepos }: RepositoryFingerprint): string {
  return `${body.trimEnd()}\n\n<!-- signalman:repository name=${name} gitRepos=${gitRepos} -->`;
}

export function stripFingerprint(body: string): string {
  return body.replace(fingerprintLine, "");
}

/**
 * The comments for this repository name. If there are none: those without a fingerprint, and those whose GitRepos have all
 * changed to this name.
 */
export function filterByFingerprint(comments: readonly OwnComment[], fingerprint: RepositoryFingerprint): readonly OwnComment[] {
  const named = comments.filter((it) => parseFingerprint(it.body)?.name === fingerprint.name);
  if (named.length > 0) return named;
  return comments.filter((it) => {
    const found = parseFingerprint(it.body);
    return found === null || found.gitRepos === fingerprint.gitRepos;
  });
}

function parseFingerprint(body: string): RepositoryFingerprint | null {
  const [, name, gitRepos] = fingerprintLine.exec(body) ?? [];
  return name === undefined || gitRepos === undefined ? null : { name, gitRepos };
}
