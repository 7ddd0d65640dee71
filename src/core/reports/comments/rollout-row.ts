import { limits } from "../../limits.ts";
import { type CommentRow, type RowDetail, failureCells, waitingDetail } from "../../message/comment/comment-row.ts";
import type { Message, MessageRollout, NamedPullRequest } from "../../message/message.ts";
import { asSeenByPullRequest } from "../../message/pull-request-view.ts";
import { standingFailureIn } from "../../message/sentences/standing-failure.ts";
import { progress } from "../../message/sentences/progress.ts";

const states: Partial<Record<Message["event"], CommentRow["state"]>> = {
  GitRepoReady: "deployed",
  GitRepoFailed: "failed",
  GitRepoRolledBack: "rolledBack",
  GitRepoRemoved: "removed",
};

export function rowOf(message: Message): CommentRow {
  const { clusters, failure, changed } = message.rollout;
  const detail = detailOf(message);
  return {
    gitRepo: `${message.gitRepo.namespace}/${message.gitRepo.name}`,
    target: message.target,
    state: states[message.event] ?? "inProgress",
    commit: message.commit,
    rolledBackTo: message.rolledBackTo,
    ready: clusters.ready,
    total: clusters.total,
    offline: clusters.offline,
    ...failureCells(message.rollout),
    changed,
    updatedMs: message.createdMs,
    ...(detail && { detail }),
    ...(failure?.isDrift && { isDrift: true }),
    ...ownersIn(message),
    ...(message.pullRequests[0]?.isPreview && { previewOf: message.pullRequests[0], apps: message.apps }),
  };
}

/** The value of `CommentRow.detail`. */
export function detailOf(message: Message): RowDetail | undefined {
  const { event, rollout } = message;
  if (event === "GitRepoWaiting") return waitingDetail(progress(rollout));
  if (event === "GitRepoRemoved") return keptDetail(rollout);
  if (event === "GitRepoReady" && rollout.clusters.offline > 0)
    return { kind: "offline", names: rollout.clusters.offlineNames.slice(0, limits.namesInDescriptionMax) };
  const standing = standingFailureIn(message);
  return standing && { kind: "standing", ...standing };
}

/** With `keepResources`, Fleet leaves a bundle's resources running when its GitRepo or target goes. */
export function keptDetail({ changes }: Pick<MessageRollout, "changes">): RowDetail | undefined {
  const names = changes?.removed.filter((it) => it.keepsResources).map((it) => it.app?.name ?? it.name) ?? [];
  if (names.length === 0) return undefined;
  return names.length === changes?.removedCount ? { kind: "kept" } : { kind: "kept", names };
}

/** The values of `CommentRow.owners` and `changes`. */
function ownersIn(message: Message): Pick<CommentRow, "owners" | "changes"> {
  const owners = message.pullRequests.filter((it) => isOwner(it, message)).map((it) => it.number);
  const { changes, failure } = message.rollout;
  if (owners.length === 0) return {};
  // The changes of a rollback or of a GitRepo's removal are not what its pull requests did. Nor are those of a later commit.
  const isTheirs = !undoing.has(message.event) && failure?.standingSinceMs === undefined;
  return changes !== undefined && isTheirs ? { owners, changes } : { owners };
}

const undoing: ReadonlySet<Message["event"]> = new Set<Message["event"]>(["GitRepoRolledBack", "GitRepoRemoved"]);

function isOwner(pullRequest: NamedPullRequest, message: Message): boolean {
  const { changed, applied, failure } = asSeenByPullRequest(pullRequest, message).rollout;
  if (pullRequest.impact === "none" || failure?.standingSinceMs !== undefined || failsElsewhere(message.rollout)) return false;
  // A commit that Fleet cannot apply changes no cluster.
  return changed || (failure !== null && !applied);
}

/** True if a new failure is known to be in bundles that the rollout left alone. A removal can break any bundle. */
function failsElsewhere({ failure, changes }: MessageRollout): boolean {
  if (failure === null || failure.standingSinceMs !== undefined || failure.clusters.length === 0 || changes === undefined)
    return false;
  const own = new Set([...changes.added, ...changes.changed].map((it) => it.name));
  const isWhole = own.size > 0 && own.size === changes.addedCount + changes.changedCount + changes.removedCount;
  // A message lists only a few failures. If they are all of one cluster, further bundles may fail there.
  const mayHideOwn = failure.clusters[limits.namesInDescriptionMax - 1]?.cluster === failure.clusters[0]?.cluster;
  return isWhole && !mayHideOwn && failure.clusters.every((it) => !own.has(it.bundle));
}
