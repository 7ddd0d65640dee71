import type { CommentRow } from "../core/message/comment/comment-row.ts";
import type { OwnComment } from "../ports/git-host.ts";
import { keyOf } from "./told-failures.ts";

// A renamed repository can be reached under two names. The GitRepos of one name do not see the rows of the other, so each name
// needs its own comment. The name is in a hidden last line and not in the marker, because a comment must be found without it too.

/** Hashes of the repository's name, and of the GitRepos in the comment. */
export interface Stamp {
  readonly name: string;
  readonly gitRepos: string;
}

const stampLine = /\r?\n\r?\n<!-- signalman:repository name=(\w+) gitRepos=(\w+) -->\s*$/;

export function stampOf(repositoryKey: string, rows: readonly CommentRow[]): Stamp {
  return { name: keyOf(repositoryKey), gitRepos: keyOf(...new Set(rows.map((it) => it.gitRepo).sort())) };
}

export function withStamp(body: string, { name, gitRepos }: Stamp): string {
  return `${body.trimEnd()}\n\n<!-- signalman:repository name=${name} gitRepos=${gitRepos} -->`;
}

export function withoutStamp(body: string): string {
  return body.replace(stampLine, "");
}

/** The comments of this name. If there are none: those without a stamp, and those whose GitRepos have all changed to this name. */
export function filterByStamp(comments: readonly OwnComment[], stamp: Stamp): readonly OwnComment[] {
  const read = ({ body }: OwnComment) => stampLine.exec(body)?.slice(1) ?? [];
  const named = comments.filter((it) => read(it)[0] === stamp.name);
  return named.length > 0 ? named : comments.filter((it) => (read(it)[1] ?? stamp.gitRepos) === stamp.gitRepos);
}
