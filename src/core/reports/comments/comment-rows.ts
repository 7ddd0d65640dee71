import { getErrorPolicy } from "../../destination/error-policy.ts";
import { parseRepositoryKey } from "../../git/parse-repository.ts";
import { buildBoardLink } from "../../message/links/board-link.ts";
import { compareRowsByName } from "../../message/comment/comment.ts";
import type { CommentRow } from "../../message/comment/comment-row.ts";
import type { Message, NamedPullRequest } from "../../message/message.ts";
import { viewAsPullRequest } from "../../message/pull-request-view.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { getCherryPickName, getReportedImpact } from "../../pull-requests/ledger.ts";
import { isEntryWanted, mayShowProgress } from "../changes/pull-request-rules.ts";
import { isPreviewSubject, parseSubjectSourceName } from "../../delivery/stream/followed-subjects.ts";
import { sharesComment } from "../../delivery/stream/shares-comment.ts";
import type { DeliveryState } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { buildEntryRow, narrowRowToPullRequest } from "./entry-row.ts";
import { getRowDetail, getKeptResourcesDetail, buildMessageRow } from "./rollout-row.ts";
import { isRemovalRow } from "../../delivery/stream/rows.ts";

/**
 * The rows of one pull request's comment, sorted by GitRepo and target: this message's row, and one from the ledger of each
 * sibling stream that has the pull request. Siblings are the streams that write to the same comment, such as those of `test` and
 * `prod`. Rows come from the streams, and cost no request.
 */
export function buildCommentRows(
  state: DeliveryState,
  { stream, message, pullRequest }: { stream: StreamState; message: Message; pullRequest: NamedPullRequest },
): readonly CommentRow[] {
  const { number, impact, state: entryState } = pullRequest;
  const finishRow = (row: CommentRow | null, rowStream: StreamState, copiedAs?: string): CommentRow[] => {
    if (row === null) return [];
    const deployedAs = copiedAs ?? parseSubjectSourceName(rowStream.identity.subject);
    const narrowed = narrowRowToPullRequest({ ...row, ...(deployedAs && { deployedAs }) }, rowStream, number);
    return [addErrorPolicy(addBoardLink(markIfRemoved(narrowed), rowStream), { rowStream, stream })];
  };
  const siblings = [...state.streamsByRepository.list(parseRepositoryKey(stream.repo))].filter((it) => sharesComment(it, stream));
  // Each push changes an open pull request, so only the newest commit of its branch counts.
  if (isPreviewSubject(stream.identity.subject)) {
    const others = siblings.flatMap((it) => finishRow(toRunningRow(getLatestRow(it)), it));
    return [...finishRow(toRunningRow(buildMessageRow(message)), stream), ...others].sort(compareRowsByName);
  }
  const others = siblings.flatMap((sibling) => {
    const entry = sibling.ledger.entries.find((it) => it.number === number);
    if (entry === undefined || !isShown(entry, sibling)) return [];
    const siblingRow = getLatestRow(sibling);
    if (siblingRow === null) return [];
    return finishRow(buildEntryRow(entry, siblingRow, sibling.deployedRow), sibling, getCherryPickName(entry));
  });
  // This stream's row may have shown progress before the bundles proved unchanged. It is removed, unless it is the only row.
  if (impact === "none" && stream.rule?.unchanged === "skip" && others.length > 0) return others.sort(compareRowsByName);
  const seen = viewAsPullRequest(pullRequest, message);
  const latest = { ...buildMessageRow(message), changed: seen.rollout.changed, detail: getRowDetail(seen) };
  const own = entryState === undefined ? latest : buildEntryRow({ impact, state: entryState }, latest, stream.deployedRow);
  return [...finishRow(own ?? latest, stream, pullRequest.copiedAs), ...others].sort(compareRowsByName);
}

/** Targets and overrides can differ in `errors`. One stream must not publish what another withholds, or rewrite its row. */
function addErrorPolicy(row: CommentRow, { rowStream, stream }: Record<"rowStream" | "stream", StreamState>): CommentRow {
  const getPolicy = ({ rule }: StreamState) => (rule === null ? "fullIfPrivate" : getErrorPolicy(rule));
  const errorPolicy = getPolicy(rowStream);
  return errorPolicy === getPolicy(stream) ? row : { ...row, errorPolicy };
}

function markIfRemoved(row: CommentRow): CommentRow {
  const isRemoving = row.state === "deployed" && row.changed && isRemovalRow(row);
  return isRemoving ? { ...row, state: "removed", detail: getKeptResourcesDetail(row) } : row;
}

/** False for a state that the sibling stream would not write itself, because nothing would correct that row later. */
function isShown(entry: Entry, { rule, journal, reportedVersion, queue }: StreamState): boolean {
  if (entry.state.status === "open") return mayShowProgress(entry, rule);
  const isUnsent = entry.version > reportedVersion && queue.length === 0;
  const isSkipped = isUnsent && journal.commits.at(-1)?.isSkipped === true;
  return isEntryWanted({ impact: getReportedImpact(entry) }, rule) && entry.isFilteredOut !== true && !isSkipped;
}

/** The board does not have an application's commits, so the link of such a row has no commit. */
function addBoardLink(row: CommentRow, { rule, identity }: StreamState): CommentRow {
  const commit = parseSubjectSourceName(identity.subject) === undefined ? row.commit : "";
  const link = buildBoardLink(rule ?? {}, { ...row, commit });
  return link === "" ? row : { ...row, link };
}

/** After a rollback, the row of the commit that runs now. */
function toRunningRow(row: CommentRow | null): CommentRow | null {
  return row === null || row.rolledBackTo === ""
    ? row
    : { ...row, state: "deployed", commit: row.rolledBackTo, rolledBackTo: "" };
}

/**
 * Prefers the row that is in flight or ready to be sent. So one edit shows all rows that are due, and two streams that send at
 * the same time do not undo each other's row.
 */
function getLatestRow({ head, queue, row, orphanedFor }: StreamState): CommentRow | null {
  const [message] = queue;
  // An orphan is a stream that has lost its GitRepo or its rule, or is muted or suspended.
  const isOrphan = orphanedFor !== "";
  const isDue = head.phase === "sending" || (head.phase === "stored" && !isOrphan);
  return isDue && message !== undefined ? buildMessageRow(message) : row;
}
