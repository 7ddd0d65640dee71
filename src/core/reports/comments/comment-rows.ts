import { repositoryKeyOf } from "../../git/parse-repository.ts";
import { boardLink } from "../../message/links/board-link.ts";
import { byName } from "../../message/comment/comment.ts";
import type { CommentRow } from "../../message/comment/comment-row.ts";
import type { Message, NamedPullRequest } from "../../message/message.ts";
import { asSeenByPullRequest } from "../../message/pull-request-view.ts";
import type { Entry } from "../../pull-requests/entry.ts";
import { copiedAs, impactOf } from "../../pull-requests/ledger.ts";
import { isAskedFor, showsProgress } from "../changes/pull-request-news.ts";
import { isPreview, sourceNameIn } from "../../delivery/stream/followed.ts";
import { sharesComment } from "../../delivery/stream/shares-comment.ts";
import type { DeliveryState } from "../../delivery/stream/state.ts";
import type { StreamState } from "../../delivery/stream/stream.ts";
import { rowWithWord, withOwnChange } from "./own-row.ts";
import { detailOf, keptDetail, rowOf } from "./rollout-row.ts";
import { isRemovalRow } from "../../delivery/stream/rows.ts";

/**
 * The rows of one pull request's comment, sorted by GitRepo and target: this message's row, and one from the ledger of each
 * sibling stream that has the pull request. Rows come from the streams, and cost no request.
 */
export function commentRows(
  state: DeliveryState,
  { stream, message, pullRequest }: { stream: StreamState; message: Message; pullRequest: NamedPullRequest },
): readonly CommentRow[] {
  const { number, impact, state: said } = pullRequest;
  const finished = (row: CommentRow | null, of: StreamState, copiedAs?: string): CommentRow[] => {
    const deployedAs = copiedAs ?? sourceNameIn(of.identity.subject);
    return row === null
      ? []
      : [withLink(asRemoved(withOwnChange({ ...row, ...(deployedAs && { deployedAs }) }, of, number)), of)];
  };
  const siblings = [...state.streamsIn.of(repositoryKeyOf(stream.repo))].filter((it) => sharesComment(it, stream));
  // Each push changes an open pull request, so only the newest commit of its branch counts.
  if (isPreview(stream.identity.subject)) {
    const others = siblings.flatMap((it) => finished(runningRow(shownRow(it)), it));
    return [...finished(runningRow(rowOf(message)), stream), ...others].sort(byName);
  }
  const others = siblings.flatMap((other) => {
    const entry = other.ledger.entries.find((it) => it.number === number);
    const latest = entry !== undefined && isShown(entry, other) ? shownRow(other) : null;
    return entry && latest ? finished(rowWithWord(entry, latest, other.deployedRow), other, copiedAs(entry)) : [];
  });
  // This stream's row may have shown progress before the bundles proved unchanged. It is removed, unless it is the only row.
  if (impact === "none" && stream.rule?.unchanged === "skip" && others.length > 0) return others.sort(byName);
  const seen = asSeenByPullRequest(pullRequest, message);
  const latest = { ...rowOf(message), changed: seen.rollout.changed, detail: detailOf(seen) };
  const own = said === undefined ? latest : rowWithWord({ impact, state: said }, latest, stream.deployedRow);
  return [...finished(own ?? latest, stream, pullRequest.copiedAs), ...others].sort(byName);
}

function asRemoved(row: CommentRow): CommentRow {
  const isRemoving = row.state === "deployed" && row.changed && isRemovalRow(row);
  return isRemoving ? { ...row, state: "removed", detail: keptDetail(row) } : row;
}

/** False for a state that the sibling stream would not write itself. Nothing would correct that row later. */
function isShown(entry: Entry, { rule, journal, toldVersion, queue }: StreamState): boolean {
  if (entry.state.word === "open") return showsProgress(entry, rule);
  const isPassedOver = entry.version > toldVersion && queue.length === 0 && journal.turns.at(-1)?.isLeftOut === true;
  return isAskedFor({ impact: impactOf(entry) }, rule) && entry.isLeftOut !== true && !isPassedOver;
}

/** Adds the link to the board. The board does not know an application's commits, so the link of such a row has no commit. */
function withLink(row: CommentRow, { rule, identity }: StreamState): CommentRow {
  const commit = sourceNameIn(identity.subject) === undefined ? row.commit : "";
  const link = boardLink(rule ?? {}, { ...row, commit });
  return link === "" ? row : { ...row, link };
}

/** After a rollback, the row of the commit that runs now. */
function runningRow(row: CommentRow | null): CommentRow | null {
  return row === null || row.rolledBackTo === ""
    ? row
    : { ...row, state: "deployed", commit: row.rolledBackTo, rolledBackTo: "" };
}

/**
 * Prefers the row that is in flight or ready to leave. So one edit shows all rows that are due, and two streams that send at the
 * same time do not undo each other's row.
 */
function shownRow({ front, queue, row, orphanedFor }: StreamState): CommentRow | null {
  const [message] = queue;
  const isDue = front.phase === "sending" || (front.phase === "stored" && orphanedFor === "");
  return isDue && message !== undefined ? rowOf(message) : row;
}
