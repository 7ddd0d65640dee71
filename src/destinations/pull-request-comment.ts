import { hash } from "node:crypto";
import { isWaiting, type Outcome } from "../core/delivery/stream/outcome.ts";
import { repositoryKey } from "../core/git/parse-repository.ts";
import type { Repository } from "../core/git/relation.ts";
import { announcementBody, isUpdatedAnnouncement, updateAnnouncement } from "../core/message/comment/announcement.ts";
import { commentMarker, hasCommentMarker } from "../core/message/comment/comment-marker.ts";
import type { CommentRow } from "../core/message/comment/comment-row.ts";
import type { NamedPullRequest } from "../core/message/message.ts";
import { concernedBy } from "../core/message/pull-request-view.ts";
import { renderComment } from "../core/message/comment/comment-template.ts";
import type { EventType, PullRequestCommentConfig } from "../core/notification/rule.ts";
import { hasWord } from "../core/pull-requests/ledger.ts";
import { TemplateError } from "../core/template/template-problem.ts";
import { hostOutcome } from "./host-outcome.ts";
import { notOnHost } from "./commit-marks.ts";
import type { Attempt, Destination, DestinationIo, SlotMemory } from "./destination.ts";
import { inSettledSlot } from "./in-settled-slot.ts";
import { remarkOf } from "./remark.ts";
import { type Stamp, filterByStamp, stampOf, withStamp, withoutStamp } from "./repository-stamp.ts";
import { templateFailed } from "./rendered.ts";
import { type Told, isNews, nothingTold, showsOpenFailure, toldAfter, toldIn, withTold } from "./told-failures.ts";
import { writerKey } from "./writer-key.ts";
import type { HostFailure, HostComments, CommentWrite, OwnComment } from "../ports/git-host.ts";

/**
 * One comment on each pull request that a rollout adds or removes. It is created at an outcome or after a long wait, and then edited in place, which
 * sends no notification. It is found by author and marker over all pages. Its rows come from the streams, never from the host.
 * A failure that an edit brings can be announced in a further comment (told-failures.ts), which is edited when it ends.
 */
export const pullRequestComment: Destination<PullRequestCommentConfig> = {
  async apply(attempt, io, signal): Promise<Outcome> {
    const { repository, message } = attempt;
    // An outcome goes on even without pull requests. The list is also empty if we have no access to the host, and that must show as
    // an error.
    const pullRequests = concernedBy(message);
    if (pullRequests.length === 0 && !outcomes.has(message.event)) return { kind: "delivered" };
    if (repository === null) return notOnHost(message.gitRepo.repo);
    const remarks: string[] = [];
    let waiting: Outcome | null = null;
    try {
      const hosted = await io.host.open(repository, signal);
      for (const pullRequest of pullRequests) {
        const place = { comments: hosted.comments, repository, pullRequest, attempt };
        let tried = await put(place, io);
        if (tried.kind === "park" && tried.code === "NotFound") {
          // The repository may be gone. If it is there, only a second 404 shows that the conversation is gone for good.
          await hosted.check();
          tried = await put(place, io);
        }
        const { isClosed = false, ...outcome } = tried;
        if (outcome.kind === "delivered") continue;
        if (isWaiting(outcome)) {
          // The hourly budget may still have room for the other pull requests, whose comments need no write.
          waiting = outcome;
          continue;
        }
        // A locked or deleted conversation will not recover, so skip it. Any other error ends the try.
        if (!isClosed) return outcome;
        remarks.push(`cannot comment on ${hosted.git.numberPrefix}${pullRequest.number}: ${outcome.reason}`);
      }
      return waiting ?? { kind: "delivered", ...remarkOf(remarks) };
    } catch (error) {
      return hostOutcome(io.host.failureOf(error, io.now()), { isWrite: false });
    }
  },
};

const outcomes: ReadonlySet<EventType> = new Set<EventType>(["GitRepoReady", "GitRepoFailed", "GitRepoRolledBack"]);

interface Place {
  readonly comments: HostComments;
  readonly repository: Repository;
  readonly pullRequest: NamedPullRequest;
  readonly attempt: Attempt<PullRequestCommentConfig>;
}

/** A slot's memory: the comment's id, a hash of what it shows, and the failures that its pull request has heard of. */
interface Known {
  readonly id: number;
  readonly hash: string;
  readonly told: Told;
}

async function put(place: Place, io: DestinationIo): Promise<Outcome & { readonly isClosed?: boolean }> {
  const { repository, pullRequest, attempt } = place;
  const { rule, instance } = attempt;
  // A preview's rows cannot share a comment with those after the merge: a squash leaves no commit that both contain.
  const destination = pullRequest.isPreview === true ? `${rule.destination}/preview` : rule.destination;
  const writer = { instance, notification: rule.notification, owner: rule.owner };
  const marker = commentMarker({ ...writer, destination });
  const announcementMarker = commentMarker({ ...writer, destination: `${destination}/failure` });
  const slot = `comment ${repositoryKey(repository)} ${pullRequest.number} ${marker} ${writerKey(rule)}`;
  return await inSettledSlot(io, slot, async (memory) => {
    const rows = io.rows(pullRequest);
    const progress = { isWrite: false, lastKnown: memory.get() };
    try {
      const targets = rule.targets.targets.map((it) => it.name);
      const body = renderComment(attempt.config, { marker, rows, targets, pullRequest, installation: rule.installation });
      const stamp = stampOf(repositoryKey(repository), rows);
      await reconcileComment({ place, marker, announcementMarker, stamp, rows, targets, body, memory, progress }, io);
      return { kind: "delivered" };
    } catch (error) {
      if (error instanceof TemplateError) return templateFailed("pullRequestComment.body", `failed at ${error.message}`);
      const failure = io.host.failureOf(error, io.now());
      const outcome = hostOutcome(failure, progress);
      if (outcome.kind !== "unknown") memory.set(progress.lastKnown);
      return { ...outcome, isClosed: isConversationClosed(failure) };
    }
  });
}

interface Writing {
  readonly place: Place;
  readonly marker: string;
  readonly announcementMarker: string;
  readonly stamp: Stamp;
  readonly rows: readonly CommentRow[];
  readonly targets: readonly string[];
  readonly body: string;
  readonly memory: SlotMemory;
  /**
   * `isWrite`: a write has started, so after an error the comment's content may be unknown. `lastKnown`: the memory that is still
   * true if that write is refused.
   */
  readonly progress: { isWrite: boolean; lastKnown: string | null };
}

async function reconcileComment(writing: Writing, io: DestinationIo): Promise<void> {
  const { place, rows, memory, progress } = writing;
  const remembered = parseKnown(memory.get());
  // An announcement cannot be taken back, so it rests on what the host shows now.
  const isEnough = (known: Known) => !isNews(rows, known.told) && (known.told.announcements === 0 || isShown(writing, known));
  if (remembered !== null && isEnough(remembered) && (await edit(writing, remembered, io))) return;
  // This process has not written the comment yet, the comment was deleted, or an announcement may need a write.
  const { found, told: toldBefore, announcement } = await find(writing);
  const isAnnounced = found !== null && isNews(rows, toldBefore);
  const told = isAnnounced ? await announce(writing, toldBefore) : toldBefore;
  if (!isAnnounced && announcement !== undefined) await followUp(writing, announcement, found && { ...found, told });
  if (found !== null && (await edit(writing, { ...found, told }, io))) return;
  if (!isWorthComment(place)) return;
  const content = contentOf(writing, told);
  progress.isWrite = true;
  memory.set(null);
  remember(memory, { id: await place.comments.create(writeOf(writing, content.body)), ...content });
}

/** Any other message only edits a comment that is there. A pull request's own bundles can have an outcome before their GitRepo. */
function isWorthComment({ attempt: { message, rule }, pullRequest: { impact, state } }: Place): boolean {
  if (impact === "none" && rule.unchanged === "skip") return false;
  return outcomes.has(message.event) || message.event === "GitRepoWaiting" || (state !== undefined && hasWord({ state }));
}

/** Comes before the edit, which notes the failure as told. In the other order, a crash between the two would lose it. */
async function announce(writing: Writing, before: Told): Promise<Told> {
  const { place, announcementMarker, rows, targets } = writing;
  const { comments, pullRequest, attempt } = place;
  const told = { ...toldAfter(rows, before), announcements: before.announcements + 1 };
  const text = announcementBody(
    { marker: announcementMarker, rows, targets, installation: attempt.rule.installation },
    pullRequest,
  );
  beginAnnouncementWrite(writing);
  await comments.create({ ...writeOf(writing, comments.asText(withTold(text, told))), worth: "outcome" });
  return told;
}

/**
 * Keeps the last announcement true, because it is the last comment that people see. Its first edit comes with the edit of the
 * comment that ends the failure, and before it, so that a retry still finds that edit to be due. A settled conversation is left alone.
 */
async function followUp(writing: Writing, { id, body }: OwnComment, comment: Known | null): Promise<void> {
  const { place, rows } = writing;
  const isEnding = comment !== null && !isShown(writing, comment) && !showsOpenFailure(rows, toldAfter(rows, comment.told));
  if (!isEnding && !isUpdatedAnnouncement(body)) return;
  const updated = place.comments.asText(updateAnnouncement(body, writing));
  if (hashOf(updated) === hashOf(body)) return;
  beginAnnouncementWrite(writing);
  await place.comments.edit(id, writeOf(writing, updated));
}

/** Whatever becomes of the write, the next try must read the conversation again. */
function beginAnnouncementWrite({ memory, progress }: Writing): void {
  progress.isWrite = true;
  progress.lastKnown = null;
  memory.set(null);
}

function isShown(writing: Writing, known: Known): boolean {
  return known.hash === hashOf(contentOf(writing, known.told).body);
}

/** False if the comment is not there any more. */
async function edit(writing: Writing, known: Known, io: DestinationIo): Promise<boolean> {
  const { place, memory, progress } = writing;
  const content = contentOf(writing, known.told);
  if (known.hash === hashOf(content.body)) {
    remember(memory, { id: known.id, ...content });
    return true;
  }
  progress.isWrite = true;
  memory.set(null);
  try {
    await place.comments.edit(known.id, writeOf(writing, content.body));
    remember(memory, { id: known.id, ...content });
    return true;
  } catch (error) {
    const failure = io.host.failureOf(error, io.now());
    if (failure.kind !== "refused" || failure.status !== 404) throw error;
    progress.isWrite = false;
    return false;
  }
}

/** The comment as the host will keep it, and what its pull request has heard of then. */
function contentOf({ place, rows, body }: Writing, before: Told): { readonly body: string; readonly told: Told } {
  const told = toldAfter(rows, before);
  return { body: place.comments.asText(withTold(body, told)), told };
}

/** Remembers the written comment. A truncated answer has no id: the write succeeded, but the comment must be found again. */
function remember(memory: SlotMemory, { id, body, told }: { id: number | null; body: string; told: Told }): void {
  memory.set(typeof id === "number" ? JSON.stringify({ id, hash: hashOf(body), told } satisfies Known) : null);
}

/** The stamp is not part of any comparison, so that it causes no write. */
function writeOf({ place: { pullRequest, attempt }, stamp }: Writing, body: string): CommentWrite {
  const worth = attempt.message.isUnchanged === true ? "unchangedRows" : "outcome";
  return { pullRequest: pullRequest.number, body: withStamp(body, stamp), worth };
}

interface Conversation {
  readonly found: Omit<Known, "told"> | null;
  readonly told: Told;
  /** The last one. */
  readonly announcement: OwnComment | undefined;
}

/** Finds our first comment with the marker. The author counts too, because others can copy the marker. */
async function find(writing: Writing): Promise<Conversation> {
  const { place, marker, announcementMarker, stamp } = writing;
  const own: OwnComment[] = [];
  for await (const it of place.comments.own(place.pullRequest.number)) own.push(it);
  const marked = (wanted: string) => {
    const ofAnyName = own.filter((it) => hasCommentMarker(it.body, wanted));
    return filterByStamp(ofAnyName, stamp).map((it) => ({ id: it.id, body: withoutStamp(it.body) }));
  };
  const [[comment], announcements] = [marked(marker), marked(announcementMarker)];
  const toldInComment = comment === undefined ? nothingTold : toldIn(comment.body);
  // An announcement that the comment does not count yet was written just before a crash or an error.
  const told = announcements
    .map((it) => toldIn(it.body))
    .reduce((newest, it) => (it.announcements > newest.announcements ? it : newest), toldInComment);
  const announcement = announcements.at(-1);
  return { found: comment === undefined ? null : { id: comment.id, hash: hashOf(comment.body) }, told, announcement };
}

/** A host may change the line ends of a body, and the space at its end. */
function hashOf(body: string): string {
  return hash("sha256", body.replaceAll("\r\n", "\n").trimEnd(), "base64url");
}

function parseKnown(text: string | null): Known | null {
  return text === null ? null : (JSON.parse(text) as Known);
}

/** True if the conversation is locked, or the pull request is gone. */
function isConversationClosed(failure: HostFailure): boolean {
  return failure.kind === "refused" && (failure.only === "lockedConversation" || [404, 410].includes(failure.status));
}
