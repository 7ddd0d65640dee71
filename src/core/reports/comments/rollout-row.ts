import { limits } from "../../limits.ts";
import { type CommentRow, type RowDetail, buildFailureCells, toWaitingDetail } from "../../message/comment/comment-row.ts";
import type { Message, MessageRollout, NamedPullRequest } from "../../message/message.ts";
import { viewAsPullRequest } from "../../message/pull-request-view.ts";
import { findPreexistingFailure } from "../../message/sentences/preexisting-failure.ts";
import { buildProgressSentence } from "../../message/sentences/progress.ts";

const states: Partial<Record<Message["event"], CommentRow["state"]>> = {
  GitRepoReady: "deployed",
  GitRepoFailed: "failed",
  GitRepoRolledBack: "rolledBack",
  GitRepoRemoved: "removed",
};

export function buildMessageRow(message: Message): CommentRow {
  const { clusters, failure, changed } = message.rollout;
  const detail = getRowDetail(message);
  return {
    gitRepo: `${message.gitRepo.namespace}/${message.gitRepo.name}`,
    target: message.target,
    state: states[message.event] ?? "inProgress",
    commit: message.commit,
    rolledBackTo: message.rolledBackTo,
    ready: clusters.ready,
    total: clusters.total,
    offline: clusters.offline,
    ...buildFailureCells(message.rollout),
    changed,
    updatedMs: message.createdMs,
    ...(detail && { detail }),
    ...(failure?.isDrift && { isDrift: true }),
    ...findRowOwners(message),
    ...(message.pullRequests[0]?.isPreview && { previewOf: message.pullRequests[0], apps: message.apps }),
  };
}

/** The value of `CommentRow.detail`. */
export function getRowDetail(message: Message): RowDetail | undefined {
  const { event, rollout } = message;
  if (event === "GitRepoWaiting") return toWaitingDetail(buildProgressSentence(rollout));
  if (event === "GitRepoRemoved") return getKeptResourcesDetail(rollout);
  if (event === "GitRepoReady" && rollout.clusters.offline > 0)
    return { kind: "offline", names: rollout.clusters.offlineNames.slice(0, limits.namesInDescriptionMax) };
  const preexisting = findPreexistingFailure(message);
  return preexisting && { kind: "standing", ...preexisting };
}

/** With `keepResources`, Fleet leaves a bundle's resources running when its GitRepo or target is removed. */
export function getKeptResourcesDetail({ changes }: Pick<MessageRollout, "changes">): RowDetail | undefined {
  const names = changes?.removed.filter((it) => it.keepsResources).map((it) => it.app?.name ?? it.name) ?? [];
  if (names.length === 0) return undefined;
  return names.length === changes?.removedCount ? { kind: "kept" } : { kind: "kept", names };
}

/** The values of `CommentRow.owners` and `changes`. */
function findRowOwners(message: Message): Pick<CommentRow, "owners" | "changes"> {
  const owners = message.pullRequests.filter((it) => isOwner(it, message)).map((it) => it.number);
  const { changes, failure } = message.rollout;
  if (owners.length === 0) return {};
  // The changes of a rollback, of a GitRepo's removal or of a later commit were not made by these pull requests.
  const isTheirs = !undoEvents.has(message.event) && failure?.standingSinceMs === undefined;
  return changes !== undefined && isTheirs ? { owners, changes } : { owners };
}

const undoEvents: ReadonlySet<Message["event"]> = new Set<Message["event"]>(["GitRepoRolledBack", "GitRepoRemoved"]);

/** True if the rollout's outcome is the outcome of the pull request's own change. */
function isOwner(pullRequest: NamedPullRequest, message: Message): boolean {
  const { changed, applied, failure } = viewAsPullRequest(pullRequest, message).rollout;
  if (pullRequest.impact === "none" || failure?.standingSinceMs !== undefined || failsInOtherBundles(message.rollout))
    return false;
  // A commit that Fleet cannot apply changes no cluster.
  return changed || (failure !== null && !applied);
}

/** True if a new failure is known to be in bundles that the rollout did not change. A removal can break any bundle. */
function failsInOtherBundles({ failure, changes }: MessageRollout): boolean {
  if (failure === null || failure.standingSinceMs !== undefined || failure.clusters.length === 0 || changes === undefined)
    return false;
  const own = new Set([...changes.added, ...changes.changed].map((it) => it.name));
  const areAllChangesListed = own.size > 0 && own.size === changes.addedCount + changes.changedCount + changes.removedCount;
  // A message lists only a few failures. If they are all on one cluster, more bundles may fail there.
  const mayHideOwn = failure.clusters[limits.namesInDescriptionMax - 1]?.cluster === failure.clusters[0]?.cluster;
  return areAllChangesListed && !mayHideOwn && failure.clusters.every((it) => !own.has(it.bundle));
}
