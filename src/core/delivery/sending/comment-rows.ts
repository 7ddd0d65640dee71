import { isPreview, sourceNameIn } from "../stream/followed.ts";
import type { Copy } from "../../history/copies.ts";
import { boardLink } from "../../message/board-link.ts";
import { byName } from "../../message/comment.ts";
import { repositoryKeyOf } from "../../history/parse-repository.ts";
import type { RelationOrUnknown } from "../../history/relation.ts";
import type { CommentRow } from "../../message/comment-row.ts";
import type { Message, NamedPullRequest } from "../../message/message.ts";
import { type Arrival, headlineOf, isOpen, namedIn, ownersIn, rowOnPullRequest, withOwnChange, wordsFor } from "./own-row.ts";
import { knownPart } from "../deciding/change/parts.ts";
import { areOnOneHost } from "../../destination/account.ts";
import { traitsOf } from "../../destination/traits.ts";
import { listNames } from "../../message/names.ts";
import { asSeenByPullRequest } from "../../message/pull-request-view.ts";
import { leftOut } from "../../message/progress.ts";
import type { Failure } from "../../rollout/rollout.ts";
import type { DeliveryState } from "../stream/state.ts";
import type { StreamState } from "../stream/stream.ts";

const states: Partial<Record<Message["event"], CommentRow["state"]>> = {
  GitRepoReady: "deployed",
  GitRepoFailed: "failed",
  GitRepoRolledBack: "rolledBack",
  GitRepoRemoved: "removed",
};

/** These orphans get no row: they have no deployment to show, or another shard reports it. A muted stream keeps its row. */
const gone: ReadonlySet<StreamState["orphanedFor"]> = new Set<StreamState["orphanedFor"]>(["moved", "unreported", "vacant"]);

/** The comment row for each pull request that the message adds or removes. */
export function rowOf(message: Message): CommentRow {
  const { clusters, failure, changed } = message.rollout;
  return {
    gitRepo: `${message.gitRepo.namespace}/${message.gitRepo.name}`,
    target: message.target,
    state: states[message.event] ?? "inProgress",
    commit: message.commit,
    rolledBackTo: message.rolledBackTo,
    ready: clusters.ready,
    total: clusters.total,
    offline: clusters.offline,
    failed: clusters.failed,
    failedNames: clusters.failedNames,
    failureMessage: failure === null ? "" : failureText(failure),
    changed,
    updatedMs: message.createdMs,
    ...(message.event === "GitRepoReady" && clusters.offline > 0 && { headline: `Deployed${leftOut(message.rollout)}` }),
    ...(failure?.isDrift && { isDrift: true }),
    ...headlineOf(message),
    ...namedIn(message),
    ...ownersIn(message),
    ...(message.pullRequests[0]?.isPreview && { previewOf: message.pullRequests[0] }),
    ...(message.departed !== undefined && { replaced: message.departed.commit }),
    ...(message.departed?.isSwitched && { isSwitched: true }),
  };
}

/**
 * The rows of one pull request's comment, sorted by GitRepo and target: this message's row, and the last row of each sibling
 * stream whose commit contains the pull request. Rows come from the streams, and are never read from the host.
 * null if a git relation is not known yet: an omitted row would vanish from the comment until the next edit.
 */
export function commentRows(
  state: DeliveryState,
  {
    stream,
    message,
    ...pullRequest
  }: { stream: StreamState; message: Message } & Omit<NamedPullRequest, "headSha" | "title" | "url">,
  relation: (base: string, head: string) => RelationOrUnknown,
): readonly CommentRow[] | null {
  const { number, mergeCommit, copy } = pullRequest;
  const siblings = [...state.streamsIn.of(repositoryKeyOf(stream.repo))].filter((it) => sharesComment(it, stream));
  // Each push changes an open pull request, so only the newest commit of its branch counts.
  if (isPreview(stream.identity.subject)) {
    const previewed = (row: CommentRow | null, of: StreamState) =>
      row === null ? [] : [withLink(withOwnChange(runningRow(row), of, number), of)];
    return [...previewed(rowOf(message), stream), ...siblings.flatMap((it) => previewed(shownRow(it), it))].sort(byName);
  }
  let isKnown = true;
  const contains = (commit: string, part: string) => {
    const to = relation(part, commit);
    if (to === "unknownYet") isKnown = false;
    return to === "same" || to === "ahead";
  };
  const original = copy?.of ?? mergeCommit;
  const arrivalAs = (it: Copy | undefined): Arrival => {
    const arrived = it?.commit ?? original;
    return { mergeCommit: arrived, copy: it, isIn: (commit, part = arrived) => contains(commit, part) };
  };
  const finished = (row: CommentRow, of: StreamState, arrival: Arrival): CommentRow => {
    const name = sourceNameIn(of.identity.subject);
    const deployedAs = arrival.copy ?? (name === undefined ? undefined : { name });
    const own = rowOnPullRequest(row, of, { ...arrival, message, number });
    const words = own.state === row.state && wordsFor(row, of, number);
    const earlier = of.touched.includes(number) && { mayHaveChangedEarlier: true as const };
    const named = { ...own, ...(deployedAs && { deployedAs }), ...words, ...earlier };
    return withLink(withOwnChange(named, of, number), of);
  };
  const others = siblings.flatMap((other) => {
    const has = (part: string) => [shownRow(other), other.deployedRow].some((row) => row !== null && contains(row.commit, part));
    const copies = [...(copy ? [copy] : []), ...other.copies].filter((it) => it.of === original);
    const arrival = arrivalAs(copies.findLast((it) => has(it.commit) && !(it.isPartial === true && has(original))));
    const row = siblingRow(other, arrival, number);
    return row === null ? [] : [finished(row, other, arrival)];
  });
  const arrival = arrivalAs(copy);
  const { changed } = asSeenByPullRequest(pullRequest, message).rollout;
  const own = finished(adaptRow({ ...rowOf(message), changed }, arrival), stream, arrival);
  return isKnown ? [own, ...others].sort(byName) : null;
}

/** The row of an application's pull request names a commit of the application, which the board does not know. */
function withLink(row: CommentRow, { rule, identity }: StreamState): CommentRow {
  const commit = sourceNameIn(identity.subject) === undefined ? row.commit : "";
  const link = boardLink(rule ?? {}, { ...row, commit });
  return link === "" ? row : { ...row, link };
}

/**
 * True if another stream of the repository writes to the same comments. Previews have a comment of their own.
 * A tenant's override can send a destination to another server, or give it another text. That comment shares no rows with this one.
 */
function sharesComment(other: StreamState, stream: StreamState): boolean {
  const { notification, destination, subject } = stream.identity;
  return (
    other !== stream &&
    traitsOf(other.destinationType).keepsRow &&
    (isPreview(subject) ? other.identity.subject === subject : !isPreview(other.identity.subject)) &&
    !gone.has(other.orphanedFor) &&
    areOnOneHost([other.account, stream.account]) &&
    (notification.kind === "Notification" || other.owner === stream.owner) &&
    other.identity.destination === destination &&
    other.identity.notification.name === notification.name &&
    other.identity.notification.namespace === notification.namespace &&
    other.identity.notification.kind === notification.kind
  );
}

/** Another stream's row, as that stream would write it for this pull request; null if it would write none. */
function siblingRow(other: StreamState, arrival: Arrival, number: number): CommentRow | null {
  const shown = shownRow(other);
  const isToldOfFailure = shown?.state === "failed" && shown.named?.some((it) => it.number === number) === true;
  const row = isToldOfFailure || isBeingReverted(other, shown, arrival) ? shown : lastRowAbout(other, arrival);
  if (row === null) return null;
  const part = knownPart(other, { number, isIn: arrival.isIn, isReported: row.state !== "inProgress" });
  if (part === undefined)
    return row.changed || row.commit === arrival.mergeCommit ? row : { ...row, mayHaveChangedEarlier: true };
  // The plain words "Failed" and "In progress" would be taken for the state of this pull request's change.
  const isOfOthers = part === "none" && isOpen(row) && row.headline === undefined && !isToldOfFailure;
  return part === "passedOver" || isOfOthers ? null : { ...row, changed: part === "own" };
}

/** True if the stream has told of the pull request's revert, and that has had no success yet. */
function isBeingReverted(
  { reverts, deployedRow }: StreamState,
  shown: CommentRow | null,
  { mergeCommit, isIn }: Arrival,
): boolean {
  const by = reverts.find((it) => it.commit === mergeCommit)?.by;
  if (by === undefined || shown === null || !isOpen(shown)) return false;
  return isIn(shown.commit, by) && (deployedRow === null || !isIn(deployedRow.commit, by));
}

/** A deployed pull request stays deployed while a later commit is in progress or fails. */
function lastRowAbout(other: StreamState, arrival: Arrival): CommentRow | null {
  const { isIn } = arrival;
  const isAbout = ({ commit, replaced = "", rolledBackTo }: CommentRow) =>
    [commit, replaced, rolledBackTo].some((it) => it !== "" && isIn(it));
  const relevantRow = (row: CommentRow | null) => (row === null || !isAbout(row) ? null : adaptRow(row, arrival));
  const latest = relevantRow(shownRow(other));
  if (latest?.state === "rolledBack" || latest?.state === "rewritten" || latest?.state === "removed") return latest;
  const deployed = latest?.state === "deployed" ? latest : relevantRow(other.deployedRow);
  const row = deployed?.state === "deployed" ? deployed : latest;
  const hasRun =
    row?.state === "failed" && other.journal.runs !== "" && other.journal.runs !== row.commit && isIn(other.journal.runs);
  return hasRun || (row !== null && isOpen(row) && !isAwaited(other, arrival)) ? null : row;
}

/** True if the stream's next outcome names this pull request. If not, its row would stay "in progress" or "failed" for ever. */
function isAwaited({ pullRequestBase, origin }: StreamState, { mergeCommit, isIn }: Arrival): boolean {
  const since = pullRequestBase || origin;
  return since === "" || !isIn(since) || (pullRequestBase === "" && since === mergeCommit);
}

/** Adapts a row to this pull request: "deployed" if a rollback kept or brought it, "rewritten" if another history lost it. */
function adaptRow(row: CommentRow, { isIn }: Arrival): CommentRow {
  const { rolledBackTo, replaced } = row;
  if (rolledBackTo !== "" && isIn(rolledBackTo)) return runningRow(row);
  if (replaced === undefined || isIn(row.commit)) return row;
  if (rolledBackTo !== "") return { ...row, commit: replaced };
  return { ...row, state: "rewritten", commit: replaced, rolledBackTo: row.commit };
}

/** After a rollback, the row of the commit that runs now. */
function runningRow(row: CommentRow): CommentRow {
  return row.rolledBackTo === "" ? row : { ...row, state: "deployed", commit: row.rolledBackTo, rolledBackTo: "" };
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

/** Fleet's whole message, after the bundle that it is about, or the bundles that a failed Job has uninstalled. */
function failureText({ clusters: [first], message, uninstalled }: Failure): string {
  if (uninstalled !== undefined) return `Fleet uninstalled ${listNames(uninstalled, 0)} before this error:\n${message}`;
  if (first === undefined) return message;
  return first.bundle === "" || first.message === "" ? first.message : `${first.bundle}: ${first.message}`;
}
