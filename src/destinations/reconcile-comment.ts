import { hasCommentMarker } from "../core/message/comment/comment-marker.ts";
import type { EventType } from "../core/notification/rule.ts";
import { isEntryReportable } from "../core/pull-requests/ledger.ts";
import type { DestinationIo, SlotMemory } from "./destination.ts";
import { filterByFingerprint, stripFingerprint } from "./repository-fingerprint.ts";
import { type ReportedFailures, hasUnreportedFailure, noReportedFailures, parseReportedFailures } from "./reported-failures.ts";
import type { OwnComment } from "../ports/git-host.ts";
import {
  type CachedComment,
  type CommentContext,
  type CommentUpdate,
  buildCommentContent,
  buildCommentWrite,
  hashCommentBody,
  isCommentUpToDate,
} from "./comment-update.ts";
import { postAnnouncement, refreshAnnouncement } from "./announcements.ts";

export const commentOutcomeEvents: ReadonlySet<EventType> = new Set<EventType>([
  "GitRepoReady",
  "GitRepoFailed",
  "GitRepoRolledBack",
]);

/** Edits or creates the comment, after it has posted or edited an announcement if one is needed. */
export async function reconcileComment(update: CommentUpdate, io: DestinationIo): Promise<void> {
  const { context, rows, memory, progress } = update;
  const cachedComment = parseCachedComment(memory.get());
  // An announcement cannot be undone, so it is based on what the host shows now, and not on the cache.
  const canUseCache = (cached: CachedComment) =>
    !hasUnreportedFailure(rows, cached.reported) && (cached.reported.announcements === 0 || isCommentUpToDate(update, cached));
  if (cachedComment !== null && canUseCache(cachedComment) && (await editComment(update, cachedComment, io))) return;
  // This process has not written the comment yet, the comment was deleted, or an announcement may need a write.
  const { found, reported: reportedBefore, announcement } = await readConversation(update);
  // A new comment notifies people by itself, so only a failure that an edit adds is announced.
  const shouldAnnounce = found !== null && hasUnreportedFailure(rows, reportedBefore);
  const reported = shouldAnnounce ? await postAnnouncement(update, reportedBefore) : reportedBefore;
  if (!shouldAnnounce && announcement !== undefined)
    await refreshAnnouncement(update, announcement, found && { ...found, reported });
  if (found !== null && (await editComment(update, { ...found, reported }, io))) return;
  if (!shouldCreateComment(context)) return;
  const content = buildCommentContent(update, reported);
  progress.isWrite = true;
  memory.set(null);
  cacheComment(memory, { id: await context.comments.create(buildCommentWrite(update, content.body)), ...content });
}

/** True if the message may create a comment. Any other message only edits an existing comment. */
function shouldCreateComment({ attempt: { message, rule }, pullRequest: { impact, state } }: CommentContext): boolean {
  if (impact === "none" && rule.unchanged === "skip") return false;
  return (
    commentOutcomeEvents.has(message.event) ||
    message.event === "GitRepoWaiting" ||
    // A pull request's own bundles can have an outcome before their GitRepo has one.
    (state !== undefined && isEntryReportable({ state }))
  );
}

/** False if the comment no longer exists. */
async function editComment(update: CommentUpdate, cached: CachedComment, io: DestinationIo): Promise<boolean> {
  const { context, memory, progress } = update;
  const content = buildCommentContent(update, cached.reported);
  if (cached.hash === hashCommentBody(content.body)) {
    cacheComment(memory, { id: cached.id, ...content });
    return true;
  }
  progress.isWrite = true;
  memory.set(null);
  try {
    await context.comments.edit(cached.id, buildCommentWrite(update, content.body));
    cacheComment(memory, { id: cached.id, ...content });
    return true;
  } catch (error) {
    const failure = io.host.classifyError(error, io.now());
    if (failure.kind !== "refused" || failure.status !== 404) throw error;
    progress.isWrite = false;
    return false;
  }
}

/** A truncated response has no id: the write succeeded, but the comment must be found again. */
function cacheComment(
  memory: SlotMemory,
  { id, body, reported }: { id: number | null; body: string; reported: ReportedFailures },
): void {
  memory.set(
    typeof id === "number" ? JSON.stringify({ id, hash: hashCommentBody(body), reported } satisfies CachedComment) : null,
  );
}

interface Conversation {
  readonly found: Omit<CachedComment, "reported"> | null;
  readonly reported: ReportedFailures;
  /** The newest announcement. */
  readonly announcement: OwnComment | undefined;
}

/** Finds our first comment with the marker. The author counts too, because others can copy the marker. */
async function readConversation(update: CommentUpdate): Promise<Conversation> {
  const { context, marker, announcementMarker, fingerprint } = update;
  const own: OwnComment[] = [];
  for await (const it of context.comments.listOwn(context.pullRequest.number)) own.push(it);
  const findMarked = (wanted: string) => {
    const withMarker = own.filter((it) => hasCommentMarker(it.body, wanted));
    return filterByFingerprint(withMarker, fingerprint).map((it) => ({ id: it.id, body: stripFingerprint(it.body) }));
  };
  const [comment] = findMarked(marker);
  const announcements = findMarked(announcementMarker);
  const reportedInComment = comment === undefined ? noReportedFailures : parseReportedFailures(comment.body);
  // An announcement that the comment does not count yet was written just before a crash or an error.
  const reported = announcements
    .map((it) => parseReportedFailures(it.body))
    .reduce((newest, it) => (it.announcements > newest.announcements ? it : newest), reportedInComment);
  const announcement = announcements.at(-1);
  return {
    found: comment === undefined ? null : { id: comment.id, hash: hashCommentBody(comment.body) },
    reported,
    announcement,
  };
}

function parseCachedComment(text: string | null): CachedComment | null {
  return text === null ? null : (JSON.parse(text) as CachedComment);
}
