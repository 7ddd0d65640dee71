import type { PullRequest } from "../../git/relation.ts";
import { formatQuotedCause } from "./comment-cause.ts";
import { formatVerdictLine } from "./comment-verdict.ts";
import { type Comment, formatCommentVerdict, sortRowsByTarget } from "./comment.ts";
import { formatMarkdownName } from "./comment-names.ts";
import { describeRowCause } from "./row-cause.ts";

type PullRequestPeople = Pick<PullRequest, "author" | "isByApp" | "mergedBy">;

/**
 * Formats the extra comment that notifies an author of a failure, because git hosts send no notification for an edited comment.
 * It has the verdict for the rows with `needsAnnouncement`, and one cause. It is not edited until the failure is resolved, so it
 * uses the past tense.
 */
export function formatAnnouncement(
  { marker, installation = "", rows, targets }: Comment,
  pullRequest: PullRequestPeople,
): string {
  const sorted = sortRowsByTarget(rows, targets);
  const announced = sorted.filter((it) => it.needsAnnouncement);
  if (announced.length === 0) throw new RangeError("An announcement needs an alarming row");
  const [cause] = announced.flatMap((it) => describeRowCause(it) ?? []);
  const installationPrefix = installation === "" ? "" : `(${formatMarkdownName(installation)}) `;
  return [
    marker,
    formatMention(pullRequest) + installationPrefix + formatVerdictLine(sorted, announced),
    ...(cause === undefined ? [] : [formatQuotedCause(cause)]),
    "",
    "<sub>Signalman's comment above shows the current state.</sub>",
  ].join("\n");
}

const nowLabel = "**Now:** ";
/** Matches the hidden lines of an announcement, followed by its mention or by the text that an earlier update inserted. */
const announcementPrefix = /^((?:<!--.*\r?\n)+)(?:\*\*Now:\*\* .*\s+Earlier: |@\S+ )?/;

/** Puts the current verdict above an announcement's text. The mention is removed, so that no host can notify anybody again. */
export function updateAnnouncement(body: string, comment: Pick<Comment, "rows" | "targets">): string {
  return body.replace(
    announcementPrefix,
    (_, hidden: string) => `${hidden}${nowLabel}${formatCommentVerdict(comment)}\n\nEarlier: `,
  );
}

/** The announcement without the error that it quotes. */
export function stripAnnouncementCause(body: string): string {
  return body.replaceAll(/^>.*\r?\n/gm, "");
}

export function isUpdatedAnnouncement(body: string): boolean {
  return announcementPrefix.exec(body)?.[0].includes(nowLabel) === true;
}

/** `@ada `, or "". A mention cannot be escaped, so the login from the git host is used only if all its characters are safe. */
function formatMention({ author = "", isByApp, mergedBy }: PullRequestPeople): string {
  const login = mergedBy ?? (isByApp === true ? "" : author);
  return /^\w[\w.-]{0,254}$/.test(login) ? `@${login} ` : "";
}
