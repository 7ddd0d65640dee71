import { hash } from "node:crypto";
import { isWaitOutcome, type SendOutcome } from "../core/delivery/stream/outcome.ts";
import { getRepositoryKey } from "../core/git/parse-repository.ts";
import type { Repository } from "../core/git/relation.ts";
import { formatAnnouncement, isUpdatedAnnouncement, updateAnnouncement } from "../core/message/comment/announcement.ts";
import { buildCommentMarker, hasCommentMarker } from "../core/message/comment/comment-marker.ts";
import type { CommentRow } from "../core/message/comment/comment-row.ts";
import type { NamedPullRequest } from "../core/message/message.ts";
import { listAffectedPullRequests } from "../core/message/pull-request-view.ts";
import { renderComment } from "../core/message/comment/comment-template.ts";
import type { EventType, PullRequestCommentConfig } from "../core/notification/rule.ts";
import { isEntryReportable } from "../core/pull-requests/ledger.ts";
import { TemplateError } from "../core/template/template-problem.ts";
import { toHostOutcome } from "./host-outcome.ts";
import { createNotOnHostOutcome } from "./commit-marks.ts";
import type { Attempt, Destination, DestinationIo, SlotMemory } from "./destination.ts";
import { withSettledSlot } from "./settled-slot.ts";
import { joinDeliveryNotes } from "./delivery-notes.ts";
import {
  type RepositoryFingerprint,
  filterByFingerprint,
  buildRepositoryFingerprint,
  appendFingerprint,
  stripFingerprint,
} from "./repository-fingerprint.ts";
import { createTemplateFailure } from "./render-or-park.ts";
import {
  type ReportedFailures,
  hasUnreportedFailure,
  noReportedFailures,
  showsOpenFailure,
  addReportedFailures,
  parseReportedFailures,
  embedReportedFailures,
} from "./reported-failures.ts";
import { getWriterKey } from "./writer-key.ts";
import type { HostFailure, HostComments, CommentWrite, OwnComment } from "../ports/git-host.ts";

/**
 * One comment on each pull request that a rollout adds or removes. It is created at an outcome or after a long wait, and then
 * edited in place, which sends no notification. It is found by author and marker across all pages. Its rows come from the
 * streams, never from the host. A failure that an edit adds can be announced in an extra comment (reported-failures.ts), which is
 * edited when the failure is resolved.
 */
export const commentDestination: Destination<PullRequestCommentConfig> = {
  async apply(attempt, io, signal): Promise<SendOutcome> {
    const { repository, message } = attempt;
    // An outcome is processed even without pull requests. The list is also empty if we have no access to the host, and that must
    // show as an error.
    const pullRequests = listAffectedPullRequests(message);
    if (pullRequests.length === 0 && !outcomeEvents.has(message.event)) return { kind: "delivered" };
    if (repository === null) return createNotOnHostOutcome(message.gitRepo.repo);
    const notes: string[] = [];
    let waiting: SendOutcome | null = null;
    try {
      const hosted = await io.host.open(repository, signal);
      for (const pullRequest of pullRequests) {
        const context = { comments: hosted.comments, repository, pullRequest, attempt };
        let result = await writeComment(context, io);
        if (result.kind === "park" && result.code === "NotFound") {
          // The repository may be gone. If it exists, only a second 404 proves that the conversation is permanently gone.
          await hosted.check();
          result = await writeComment(context, io);
        }
        const { isClosed = false, ...outcome } = result;
        if (outcome.kind === "delivered") continue;
        if (isWaitOutcome(outcome)) {
          // The other pull requests may still fit the hourly budget, or their comments may need no write.
          waiting = outcome;
          continue;
        }
        // A locked or deleted conversation will not recover, so skip it. Any other error ends the attempt.
        if (!isClosed) return outcome;
        notes.push(`cannot comment on ${hosted.git.numberPrefix}${pullRequest.number}: ${outcome.reason}`);
      }
      return waiting ?? { kind: "delivered", ...joinDeliveryNotes(notes) };
    } catch (error) {
      return toHostOutcome(io.host.classifyError(error, io.now()), { isWrite: false });
    }
  },
};

const outcomeEvents: ReadonlySet<EventType> = new Set<EventType>(["GitRepoReady", "GitRepoFailed", "GitRepoRolledBack"]);

interface CommentContext {
  readonly comments: HostComments;
  readonly repository: Repository;
  readonly pullRequest: NamedPullRequest;
  readonly attempt: Attempt<PullRequestCommentConfig>;
}

/** A slot's cached value: the comment's id, a hash of its body, and the failures already reported on its pull request. */
interface CachedComment {
  readonly id: number;
  readonly hash: string;
  readonly reported: ReportedFailures;
}

async function writeComment(context: CommentContext, io: DestinationIo): Promise<SendOutcome & { readonly isClosed?: boolean }> {
  const { repository, pullRequest, attempt } = context;
  const { rule, instance } = attempt;
  // A preview's rows cannot share a comment with those after the merge: a squash leaves no commit that both contain.
  const destination = pullRequest.isPreview === true ? `${rule.destination}/preview` : rule.destination;
  const writer = { instance, notification: rule.notification, owner: rule.owner };
  const marker = buildCommentMarker({ ...writer, destination });
  const announcementMarker = buildCommentMarker({ ...writer, destination: `${destination}/failure` });
  const slot = `comment ${getRepositoryKey(repository)} ${pullRequest.number} ${marker} ${getWriterKey(rule)}`;
  return await withSettledSlot(io, slot, async (memory) => {
    const rows = io.getRows(pullRequest);
    const progress = { isWrite: false, lastKnown: memory.get() };
    try {
      const targets = rule.targets.targets.map((it) => it.name);
      const body = renderComment(attempt.config, { marker, rows, targets, pullRequest, installation: rule.installation });
      const fingerprint = buildRepositoryFingerprint(getRepositoryKey(repository), rows);
      await reconcileComment({ context, marker, announcementMarker, fingerprint, rows, targets, body, memory, progress }, io);
      return { kind: "delivered" };
    } catch (error) {
      if (error instanceof TemplateError) return createTemplateFailure("pullRequestComment.body", `failed at ${error.message}`);
      const failure = io.host.classifyError(error, io.now());
      const outcome = toHostOutcome(failure, progress);
      if (outcome.kind !== "unknown") memory.set(progress.lastKnown);
      return { ...outcome, isClosed: isConversationClosed(failure) };
    }
  });
}

interface CommentUpdate {
  readonly context: CommentContext;
  readonly marker: string;
  readonly announcementMarker: string;
  readonly fingerprint: RepositoryFingerprint;
  readonly rows: readonly CommentRow[];
  readonly targets: readonly string[];
  readonly body: string;
  readonly memory: SlotMemory;
  /**
   * `isWrite`: a write has started, so after an error the comment's content may be unknown. `lastKnown`: the cached value that is
   * still valid if that write is rejected.
   */
  readonly progress: { isWrite: boolean; lastKnown: string | null };
}

async function reconcileComment(update: CommentUpdate, io: DestinationIo): Promise<void> {
  const { context, rows, memory, progress } = update;
  const cachedComment = parseCachedComment(memory.get());
  // An announcement cannot be undone, so it is based on what the host shows now, and not on the cache.
  const canUseCache = (cached: CachedComment) =>
    !hasUnreportedFailure(rows, cached.reported) && (cached.reported.announcements === 0 || isUpToDate(update, cached));
  if (cachedComment !== null && canUseCache(cachedComment) && (await editComment(update, cachedComment, io))) return;
  // This process has not written the comment yet, the comment was deleted, or an announcement may need a write.
  const { found, reported: reportedBefore, announcement } = await readConversation(update);
  const isAnnounced = found !== null && hasUnreportedFailure(rows, reportedBefore);
  const reported = isAnnounced ? await postAnnouncement(update, reportedBefore) : reportedBefore;
  if (!isAnnounced && announcement !== undefined)
    await refreshAnnouncement(update, announcement, found && { ...found, reported });
  if (found !== null && (await editComment(update, { ...found, reported }, io))) return;
  if (!shouldCreateComment(context)) return;
  const content = buildContent(update, reported);
  progress.isWrite = true;
  memory.set(null);
  cacheComment(memory, { id: await context.comments.create(buildWrite(update, content.body)), ...content });
}

/** Any other message only edits an existing comment. A pull request's own bundles can have an outcome before their GitRepo. */
function shouldCreateComment({ attempt: { message, rule }, pullRequest: { impact, state } }: CommentContext): boolean {
  if (impact === "none" && rule.unchanged === "skip") return false;
  return (
    outcomeEvents.has(message.event) ||
    message.event === "GitRepoWaiting" ||
    (state !== undefined && isEntryReportable({ state }))
  );
}

/**
 * Runs before the edit, which records the failure as reported. In the other order, a crash between the two would lose the
 * announcement.
 */
async function postAnnouncement(update: CommentUpdate, before: ReportedFailures): Promise<ReportedFailures> {
  const { context, announcementMarker, rows, targets } = update;
  const { comments, pullRequest, attempt } = context;
  const reported = { ...addReportedFailures(rows, before), announcements: before.announcements + 1 };
  const text = formatAnnouncement(
    { marker: announcementMarker, rows, targets, installation: attempt.rule.installation },
    pullRequest,
  );
  beginAnnouncementWrite(update);
  await comments.create({
    ...buildWrite(update, comments.sanitizeBody(embedReportedFailures(text, reported))),
    priority: "outcome",
  });
  return reported;
}

/**
 * Keeps the last announcement accurate, because it is the last comment that people see. It is first edited just before the
 * comment edit that resolves the failure, so that a retry still finds that edit pending. A settled conversation is left alone.
 */
async function refreshAnnouncement(
  update: CommentUpdate,
  { id, body }: OwnComment,
  comment: CachedComment | null,
): Promise<void> {
  const { context, rows } = update;
  const isResolving =
    comment !== null && !isUpToDate(update, comment) && !showsOpenFailure(rows, addReportedFailures(rows, comment.reported));
  if (!isResolving && !isUpdatedAnnouncement(body)) return;
  const updated = context.comments.sanitizeBody(updateAnnouncement(body, update));
  if (hashBody(updated) === hashBody(body)) return;
  beginAnnouncementWrite(update);
  await context.comments.edit(id, buildWrite(update, updated));
}

/** Whatever the result of the write, the next attempt must read the conversation again. */
function beginAnnouncementWrite({ memory, progress }: CommentUpdate): void {
  progress.isWrite = true;
  progress.lastKnown = null;
  memory.set(null);
}

function isUpToDate(update: CommentUpdate, cached: CachedComment): boolean {
  return cached.hash === hashBody(buildContent(update, cached.reported).body);
}

/** False if the comment no longer exists. */
async function editComment(update: CommentUpdate, cached: CachedComment, io: DestinationIo): Promise<boolean> {
  const { context, memory, progress } = update;
  const content = buildContent(update, cached.reported);
  if (cached.hash === hashBody(content.body)) {
    cacheComment(memory, { id: cached.id, ...content });
    return true;
  }
  progress.isWrite = true;
  memory.set(null);
  try {
    await context.comments.edit(cached.id, buildWrite(update, content.body));
    cacheComment(memory, { id: cached.id, ...content });
    return true;
  } catch (error) {
    const failure = io.host.classifyError(error, io.now());
    if (failure.kind !== "refused" || failure.status !== 404) throw error;
    progress.isWrite = false;
    return false;
  }
}

/** The comment as the host will store it, and the failures that are reported once it is written. */
function buildContent(
  { context, rows, body }: CommentUpdate,
  before: ReportedFailures,
): { readonly body: string; readonly reported: ReportedFailures } {
  const reported = addReportedFailures(rows, before);
  return { body: context.comments.sanitizeBody(embedReportedFailures(body, reported)), reported };
}

/** A truncated response has no id: the write succeeded, but the comment must be found again. */
function cacheComment(
  memory: SlotMemory,
  { id, body, reported }: { id: number | null; body: string; reported: ReportedFailures },
): void {
  memory.set(typeof id === "number" ? JSON.stringify({ id, hash: hashBody(body), reported } satisfies CachedComment) : null);
}

/** The fingerprint is not part of any comparison, so that it causes no write. */
function buildWrite({ context: { pullRequest, attempt }, fingerprint }: CommentUpdate, body: string): CommentWrite {
  const priority = attempt.message.isUnchanged === true ? "unchangedRows" : "outcome";
  return { pullRequest: pullRequest.number, body: appendFingerprint(body, fingerprint), priority };
}

interface Conversation {
  readonly found: Omit<CachedComment, "reported"> | null;
  readonly reported: ReportedFailures;
  /** The last one. */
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
  const [[comment], announcements] = [findMarked(marker), findMarked(announcementMarker)];
  const reportedInComment = comment === undefined ? noReportedFailures : parseReportedFailures(comment.body);
  // An announcement that the comment does not count yet was written just before a crash or an error.
  const reported = announcements
    .map((it) => parseReportedFailures(it.body))
    .reduce((newest, it) => (it.announcements > newest.announcements ? it : newest), reportedInComment);
  const announcement = announcements.at(-1);
  return { found: comment === undefined ? null : { id: comment.id, hash: hashBody(comment.body) }, reported, announcement };
}

/** A host may change the line endings and the trailing whitespace of a body. */
function hashBody(body: string): string {
  return hash("sha256", body.replaceAll("\r\n", "\n").trimEnd(), "base64url");
}

function parseCachedComment(text: string | null): CachedComment | null {
  return text === null ? null : (JSON.parse(text) as CachedComment);
}

/** True if the conversation is locked, or the pull request is gone. */
function isConversationClosed(failure: HostFailure): boolean {
  return failure.kind === "refused" && (failure.only === "lockedConversation" || [404, 410].includes(failure.status));
}
