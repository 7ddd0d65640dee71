import { isWaitOutcome, type SendOutcome } from "../core/delivery/stream/outcome.ts";
import { getRepositoryKey } from "../core/git/parse-repository.ts";
import { buildCommentMarker } from "../core/message/comment/comment-marker.ts";
import { listAffectedPullRequests } from "../core/message/pull-request-view.ts";
import { renderComment } from "../core/message/comment/comment-template.ts";
import type { PullRequestCommentConfig } from "../core/notification/rule.ts";
import { TemplateError } from "../core/template/template-problem.ts";
import { toHostOutcome } from "./host-outcome.ts";
import { createNotOnHostOutcome } from "./commit-marks.ts";
import type { Destination, DestinationIo } from "./destination.ts";
import { withSettledSlot } from "./settled-slot.ts";
import { joinDeliveryNotes } from "./delivery-notes.ts";
import { buildRepositoryFingerprint } from "./repository-fingerprint.ts";
import { createTemplateFailure } from "./render-or-park.ts";
import { VisibilityPendingError } from "./repository-visibility.ts";
import { getWriterKey } from "./writer-key.ts";
import type { HostFailure } from "../ports/git-host.ts";
import type { CommentContext } from "./comment-update.ts";
import { commentOutcomeEvents, reconcileComment } from "./reconcile-comment.ts";

/**
 * One comment on each pull request that a rollout adds or removes. It is created at an outcome or after a long wait, and then
 * edited in place, which sends no notification. It is found by author and marker across all pages. Its rows come from the
 * streams, never from the host. A failure that an edit adds can be announced in an extra comment (announcements.ts), which is
 * edited when the failure is resolved.
 */
export const commentDestination: Destination<PullRequestCommentConfig> = {
  // Every text comes from the rows.
  getContent: () => [],
  async apply(attempt, io, signal): Promise<SendOutcome> {
    const { repository, message } = attempt;
    // A success, failure or rollback opens the repository even without pull requests. The list is also empty if we have no access
    // to the host, and that must show as an error.
    const pullRequests = listAffectedPullRequests(message);
    if (pullRequests.length === 0 && !commentOutcomeEvents.has(message.event)) return { kind: "delivered" };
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

/** `isClosed` in the result means that the conversation is locked or gone. It does not mean a closed pull request. */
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
    // `reconcileComment` updates `progress` before each write, so that the catch block can tell what the failed request was.
    const progress = { isWrite: false, lastKnown: memory.get() };
    try {
      const rows = await io.getRows(pullRequest);
      const targets = rule.targets.targets.map((it) => it.name);
      const body = renderComment(attempt.config, { marker, rows, targets, pullRequest, installation: rule.installation });
      const fingerprint = buildRepositoryFingerprint(getRepositoryKey(repository), rows);
      const content = { marker, announcementMarker, fingerprint, rows, targets, body };
      await reconcileComment({ ...content, context, memory, progress, mayShowErrors: io.mayShowErrors }, io);
      return { kind: "delivered" };
    } catch (error) {
      if (error instanceof VisibilityPendingError) return error.outcome;
      if (error instanceof TemplateError) return createTemplateFailure("pullRequestComment.body", `failed at ${error.message}`);
      const failure = io.host.classifyError(error, io.now());
      const outcome = toHostOutcome(failure, progress);
      if (outcome.kind !== "unknown") memory.set(progress.lastKnown);
      return { ...outcome, isClosed: isConversationLockedOrGone(failure) };
    }
  });
}

function isConversationLockedOrGone(failure: HostFailure): boolean {
  return failure.kind === "refused" && (failure.only === "lockedConversation" || [404, 410].includes(failure.status));
}
