import {
  formatAnnouncement,
  isUpdatedAnnouncement,
  stripAnnouncementCause,
  updateAnnouncement,
} from "../core/message/comment/announcement.ts";
import { type ReportedFailures, showsOpenFailure, addReportedFailures, embedReportedFailures } from "./reported-failures.ts";
import type { OwnComment } from "../ports/git-host.ts";
import {
  type CachedComment,
  type CommentUpdate,
  buildCommentWrite,
  hashCommentBody,
  isCommentUpToDate,
} from "./comment-update.ts";

// An edit of a comment notifies nobody. So a failure that an edit adds is also posted as a new comment: an announcement.

/**
 * Posts an announcement before the comment is edited, because that edit records the failure as reported. In the other
 * order, a crash between the two would lose the announcement.
 */
export async function postAnnouncement(update: CommentUpdate, before: ReportedFailures): Promise<ReportedFailures> {
  const { context, announcementMarker, rows, targets } = update;
  const { comments, pullRequest, attempt } = context;
  const reported = { ...addReportedFailures(rows, before), announcements: before.announcements + 1 };
  const text = formatAnnouncement(
    { marker: announcementMarker, rows, targets, installation: attempt.rule.installation },
    pullRequest,
  );
  beginAnnouncementWrite(update);
  await comments.create({
    ...buildCommentWrite(update, comments.sanitizeBody(embedReportedFailures(text, reported))),
    priority: "outcome",
  });
  return reported;
}

/**
 * Keeps the last announcement accurate, because it is the last comment that people see. Call this before the comment is edited.
 * The announcement is first updated when that edit will resolve the failure. In the other order, a retry would find the comment
 * up to date, and skip the announcement. After its first update, the announcement follows every change.
 */
export async function refreshAnnouncement(
  update: CommentUpdate,
  { id, body }: OwnComment,
  comment: CachedComment | null,
): Promise<void> {
  const { context, rows } = update;
  const isResolving =
    comment !== null &&
    !isCommentUpToDate(update, comment) &&
    !showsOpenFailure(rows, addReportedFailures(rows, comment.reported));
  if (!isResolving && !isUpdatedAnnouncement(body)) return;
  const updated = context.comments.sanitizeBody(updateAnnouncement(body, update));
  if (hashCommentBody(updated) === hashCommentBody(body)) return;
  // The cause was written for the visibility that the repository had at that time.
  const withoutCause = stripAnnouncementCause(updated);
  const keepsCause = withoutCause === updated || ((await update.mayShowErrors?.()) ?? true);
  beginAnnouncementWrite(update);
  await context.comments.edit(id, buildCommentWrite(update, keepsCause ? updated : withoutCause));
}

/** Whatever the result of the write, the next attempt must read the conversation again. */
function beginAnnouncementWrite({ memory, progress }: CommentUpdate): void {
  progress.isWrite = true;
  progress.lastKnown = null;
  memory.set(null);
}
