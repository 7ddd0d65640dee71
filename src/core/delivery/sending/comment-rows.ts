import { repositoryKeyOf } from "../../history/parse-repository.ts";
import type { RelationOrUnknown } from "../../history/relation.ts";
import type { CommentRow } from "../../message/comment-row.ts";
import type { Message } from "../../message/message.ts";
import { headlineOf, isLeftOutOf, rowOnPullRequest } from "./own-row.ts";
import { traitsOf } from "../../destination/traits.ts";
import { listNames } from "../../message/names.ts";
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
    ...headlineOf(message),
    ...(message.departed !== undefined && { replaced: message.departed.commit }),
  };
}

/**
 * The rows of one pull request's comment, sorted by GitRepo and target: this message's row, and the last row of each sibling
 * stream whose commit contains the pull request. Rows come from the streams, and are never read from GitHub.
 * null if a git relation is not known yet: an omitted row would vanish from the comment until the next edit.
 */
export function commentRows(
  state: DeliveryState,
  { stream, message, mergeCommit }: { stream: StreamState; message: Message; mergeCommit: string },
  relation: (base: string, head: string) => RelationOrUnknown,
): readonly CommentRow[] | null {
  let isKnown = true;
  const isIn = (commit: string, part = mergeCommit) => {
    const to = relation(part, commit);
    if (to === "unknownYet") isKnown = false;
    return to === "same" || to === "ahead";
  };
  /** Adapts a row to this pull request: "deployed" if a rollback kept it, "rewritten" if a rewritten history lost it. */
  const adaptRow = (row: CommentRow): CommentRow => {
    const { rolledBackTo, replaced } = row;
    if (replaced !== undefined && !isIn(row.commit))
      return { ...row, state: "rewritten", commit: replaced, rolledBackTo: row.commit };
    if (rolledBackTo === "" || !isIn(rolledBackTo)) return row;
    return { ...row, state: "deployed", commit: rolledBackTo, rolledBackTo: "" };
  };
  const isAbout = ({ commit, replaced }: CommentRow) => isIn(commit) || (replaced !== undefined && isIn(replaced));
  const relevantRow = (row: CommentRow | null) => (row === null || !isAbout(row) ? null : adaptRow(row));
  /** True if the stream's next outcome names this pull request. If not, its row would stay "in progress" or "failed" for ever. */
  const isAwaited = ({ pullRequestBase, origin }: StreamState) => {
    const since = pullRequestBase || origin;
    return since === "" || !isIn(since) || (pullRequestBase === "" && since === mergeCommit);
  };
  /** A deployed pull request stays deployed while a later commit is in progress or fails. */
  const rowFor = (other: StreamState): CommentRow | null => {
    const latest = relevantRow(shownRow(other));
    if (latest?.state === "rolledBack" || latest?.state === "rewritten" || latest?.state === "removed") return latest;
    const deployed = latest?.state === "deployed" ? latest : relevantRow(other.deployedRow);
    const row = deployed?.state === "deployed" ? deployed : latest;
    const isOpen = row?.state === "inProgress" || row?.state === "failed";
    const hasRun =
      row?.state === "failed" && other.history.runs !== "" && other.history.runs !== row.commit && isIn(other.history.runs);
    return hasRun || (isOpen && !isAwaited(other)) ? null : row;
  };
  const { notification, destination } = stream.identity;
  const repository = repositoryKeyOf(stream.repo);
  const pullRequest = { mergeCommit, message, isIn };
  const others: CommentRow[] = [];
  for (const other of state.streams.values()) {
    const isSibling =
      other !== stream &&
      !gone.has(other.orphanedFor) &&
      traitsOf(other.destinationType).keepsRow &&
      (other.repo === stream.repo || repositoryKeyOf(other.repo) === repository) &&
      other.identity.destination === destination &&
      other.identity.notification.name === notification.name &&
      other.identity.notification.namespace === notification.namespace &&
      other.identity.notification.kind === notification.kind;
    const row = isSibling ? rowFor(other) : null;
    if (row !== null && !isLeftOutOf(other, isIn)) others.push(rowOnPullRequest(row, other, pullRequest));
  }
  const own = rowOnPullRequest(adaptRow(rowOf(message)), stream, pullRequest);
  if (!isKnown) return null;
  return [own, ...others].sort((a, b) => compareText(`${a.gitRepo} ${a.target}`, `${b.gitRepo} ${b.target}`));
}

/**
 * Prefers the row that is in flight or ready to leave. So one edit shows all rows that are due, and two streams that send at the
 * same time do not undo each other's row.
 */
function shownRow({ head, queue, row, orphanedFor }: StreamState): CommentRow | null {
  const [message] = queue;
  const isDue = head.phase === "sending" || (head.phase === "stored" && orphanedFor === "");
  return isDue && message !== undefined ? rowOf(message) : row;
}

/** Fleet's whole message, after the bundle that it is about, or the bundles that a failed Job has uninstalled. */
function failureText({ clusters: [first], message, uninstalled }: Failure): string {
  if (uninstalled !== undefined) return `Fleet uninstalled ${listNames(uninstalled, 0)} before this error:\n${message}`;
  if (first === undefined) return message;
  return first.bundle === "" || first.message === "" ? first.message : `${first.bundle}: ${first.message}`;
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
