import { hash } from "node:crypto";
import type { Repository } from "../core/git/relation.ts";
import type { CommentRow } from "../core/message/comment/comment-row.ts";
import type { NamedPullRequest } from "../core/message/message.ts";
import type { PullRequestCommentConfig } from "../core/notification/rule.ts";
import type { Attempt, DestinationIo, SlotMemory } from "./destination.ts";
import { type RepositoryFingerprint, appendFingerprint } from "./repository-fingerprint.ts";
import { type ReportedFailures, addReportedFailures, embedReportedFailures } from "./reported-failures.ts";
import type { HostComments, CommentWrite } from "../ports/git-host.ts";

export interface CommentContext {
  readonly comments: HostComments;
  readonly repository: Repository;
  readonly pullRequest: NamedPullRequest;
  readonly attempt: Attempt<PullRequestCommentConfig>;
}

/** A slot's cached value: the comment's id, a hash of its body, and the failures already reported on its pull request. */
export interface CachedComment {
  readonly id: number;
  readonly hash: string;
  readonly reported: ReportedFailures;
}

/** The inputs and the progress of one attempt to update the comment on one pull request. */
export interface CommentUpdate {
  readonly context: CommentContext;
  readonly marker: string;
  readonly announcementMarker: string;
  readonly fingerprint: RepositoryFingerprint;
  readonly rows: readonly CommentRow[];
  readonly targets: readonly string[];
  readonly body: string;
  readonly memory: SlotMemory;
  readonly mayShowErrors: DestinationIo["mayShowErrors"];
  /**
   * `isWrite`: a write has started, so after an error the comment's content may be unknown. `lastKnown`: the cached value that is
   * still valid if that write is rejected.
   */
  readonly progress: { isWrite: boolean; lastKnown: string | null };
}

/** The comment as the host will store it, and the failures that are reported once it is written. */
export function buildCommentContent(
  { context, rows, body }: CommentUpdate,
  before: ReportedFailures,
): { readonly body: string; readonly reported: ReportedFailures } {
  const reported = addReportedFailures(rows, before);
  return { body: context.comments.sanitizeBody(embedReportedFailures(body, reported)), reported };
}

export function isCommentUpToDate(update: CommentUpdate, cached: CachedComment): boolean {
  return cached.hash === hashCommentBody(buildCommentContent(update, cached.reported).body);
}

/** The fingerprint is not part of any comparison, so that it causes no write. */
export function buildCommentWrite({ context: { pullRequest, attempt }, fingerprint }: CommentUpdate, body: string): CommentWrite {
  const priority = attempt.message.isUnchanged === true ? "unchangedRows" : "outcome";
  return { pullRequest: pullRequest.number, body: appendFingerprint(body, fingerprint), priority };
}

/** A host may change the line endings and the trailing whitespace of a body. */
export function hashCommentBody(body: string): string {
  return hash("sha256", body.replaceAll("\r\n", "\n").trimEnd(), "base64url");
}
