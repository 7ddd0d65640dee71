import type { PullRequest } from "../git/relation.ts";
import { escapeMarkdown, fencedBlock } from "../template/escape-markdown.ts";
import { type Comment, inOrder } from "./comment.ts";
import type { CommentRow } from "./comment-row.ts";
import { commitText, failedWhat, nameText, placeOf } from "./comment-words.ts";
import { errorBlock, shortenError } from "./error-text.ts";
import { sharedWithText } from "./pull-request-view.ts";

/** An announcement is read in a mail or on a phone. The comment above it has the whole error. */
const errorMax = 300;

/**
 * The short comment that tells an author of a failure, because a host notifies nobody of an edit. It speaks of the first alarming
 * row and counts the others. It is never edited, so it speaks in the past.
 */
export function announcementBody(
  { marker, installation = "", rows, targets }: Comment,
  pullRequest: Pick<PullRequest, "author" | "isByApp">,
): string {
  const [row, ...others] = inOrder(rows, targets).filter((it) => it.isAlarming);
  if (row === undefined) throw new RangeError("An announcement needs an alarming row");
  const more = others.length === 0 ? "" : ` and ${others.length} more`;
  const where = `**${escapeMarkdown(placeOf(row))}**${more}`;
  const error = row.state === "failed" ? errorBlock(shortenError(row.failureMessage, errorMax)) : "";
  return [
    marker,
    `${mention(pullRequest)}${installation === "" ? "" : `(${nameText(installation)}) `}${news(row, where)}`,
    ...(error === "" ? [] : ["", fencedBlock(error)]),
    "",
    "<sub>Signalman's comment above shows the current state.</sub>",
  ].join("\n");
}

function news(row: CommentRow, where: string): string {
  const subject = row.previewOf === undefined ? "This pull request" : "The preview of this pull request";
  if (row.state === "rolledBack") return `↩️ ${subject} was rolled back in ${where}, to ${commitText(row.rolledBackTo)}.`;
  return `❌ ${subject} failed in ${where}${sharedWithText(row.sharedWith)}. ${escapeMarkdown(failedWhat(row))}.`;
}

/** The login comes from the host's record of the pull request. Only the characters of a login may stand unescaped. */
function mention({ author = "", isByApp }: Pick<PullRequest, "author" | "isByApp">): string {
  return isByApp !== true && /^\w[\w.-]{0,254}$/.test(author) ? `@${author} ` : "";
}
