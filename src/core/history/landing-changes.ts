import type { PullRequest } from "../git/relation.ts";
import type { Message, NamedPullRequest } from "../message/message.ts";
import { listAffectedPullRequests } from "../message/pull-request-view.ts";
import { isEntrySuccessful, isEntryOpen } from "../pull-requests/ledger.ts";
import type { LastChange, PastPullRequest, PastPush, PastRollout, RemovedPullRequest } from "./rollout-history.ts";

/** The landings that a rollout adds and removes. In these lists, a push is a pull request with the number 0. */
export interface LandingChanges {
  readonly added: readonly PastPullRequest[];
  readonly removed: readonly RemovedPullRequest[];
}

type LandingLists = Pick<PastRollout, "pullRequests" | "takenAway" | "pushes" | "pushesTakenAway">;

export function getRolloutLandings({ pullRequests, takenAway, pushes = [], pushesTakenAway = [] }: LandingLists): LandingChanges {
  const toPullRequest = <Push extends PastPush>({ commit, ...it }: Push) => ({ ...it, number: 0, mergeCommit: commit });
  return {
    added: [...pullRequests, ...pushes.map(toPullRequest)],
    removed: [...takenAway, ...pushesTakenAway.map(toPullRequest)],
  };
}

export function toLandingLists({ added, removed }: LandingChanges): LandingLists {
  const toPush = ({ mergeCommit, title, author = "", url }: PastPullRequest) => ({ commit: mergeCommit, title, author, url });
  const pushesTakenAway = removed.filter((it) => it.number === 0).map((it) => ({ ...toPush(it), by: it.by, reason: it.reason }));
  return {
    pullRequests: added.filter((it) => it.number !== 0),
    takenAway: removed.filter((it) => it.number !== 0),
    pushes: added.filter((it) => it.number === 0).map(toPush),
    pushesTakenAway: pushesTakenAway.length === 0 ? undefined : pushesTakenAway,
  };
}

/**
 * No real URL or login is longer. A longer value is dropped and not truncated, because a truncated value would point to something
 * else.
 */
const addressMax = 400;

/**
 * The landings that a message adds and removes. A pull request is omitted if it changed nothing here, or if the `older` rollouts
 * show that it runs already: after a crash, a message may begin at an older commit.
 */
export function computeLandingChanges(message: Message, older: readonly PastRollout[]): LandingChanges {
  const isSuccess = message.rollout.phase === "ready";
  const { isCommitIdle } = message.forHistory ?? {};
  // With `isCommitIdle`, the landing that ends with the rollout's commit did not touch the target.
  const related = listMessageLandings(message).filter(
    (it) => isCommitIdle !== true || it.mergeCommit !== message.rollout.key.commit,
  );
  const removed = related.flatMap((it) => {
    const by = getRemovalReason(it, message);
    return by !== undefined && (it.impact !== "none" || isLandingRunning(it, older))
      ? [{ ...toPastPullRequest(it), by, reason: it.state?.reason }]
      : [];
  });
  // A rollout without a success adds only open pull requests. The others ran before it, and just had not been reported yet.
  const isAdded = (it: NamedPullRequest) =>
    getRemovalReason(it, message) === undefined && (isSuccess || it.state === undefined || isEntryOpen(it.state));
  const added = related.filter((it) => isAdded(it) && it.impact !== "none" && !isLandingRunning(it, older));
  return { added: added.map((it) => toAddedLanding(it, message)), removed };
}

export function toAddedLanding(landing: PullRequest, { forHistory }: Message): PastPullRequest {
  return { ...toPastPullRequest(landing), mergedMs: forHistory?.mergedMs?.[landing.mergeCommit] };
}

export function listMessageLandings(message: Message): readonly NamedPullRequest[] {
  return [...listAffectedPullRequests(message), ...(message.forHistory?.pushes ?? [])];
}

export function toLastChange(landing: PullRequest): LastChange {
  const { number, mergeCommit, title, author = "", url } = toPastPullRequest(landing);
  return { ...(number !== 0 && { number }), commit: mergeCommit, title, author, url };
}

/**
 * Why the landing no longer runs (see `RemovedPullRequest.by`); undefined if it runs, or is still open: deploying, failed or
 * blocked.
 */
export function getRemovalReason(
  { state }: Pick<NamedPullRequest, "state">,
  { event }: Message,
): RemovedPullRequest["by"] | undefined {
  if (state === undefined) return event === "GitRepoRolledBack" ? "rollback" : undefined;
  if (isEntryOpen(state) || isEntrySuccessful(state)) return undefined;
  if (state.rollback !== undefined)
    return state.rollback.how === "rollback" || event === "GitRepoRolledBack" ? "rollback" : "rewrite";
  if (state.status === "reverted") return "revert";
  return state.status === "changed" ? "overwrite" : "doubt";
}

/** Adds the landings of a later message about the same rollout. A failure's message lists only those not yet reported. */
export function mergeLandingChanges(earlier: LandingChanges, later: LandingChanges): LandingChanges {
  const kept = earlier.added.filter((it) => !includesLanding(later.removed, it));
  return { added: deduplicate([...kept, ...later.added]), removed: deduplicate([...later.removed, ...earlier.removed]) };
}

/** True if the message lists each landing of the rollout, as added or as removed. */
export function listsEveryLanding(message: Message, rollout: PastRollout): boolean {
  const listed = listMessageLandings(message);
  return getRolloutLandings(rollout).added.every((it) => includesLanding(listed, it));
}

type LandingRef = Pick<PullRequest, "number" | "mergeCommit">;

export function includesLanding(list: readonly LandingRef[], { number, mergeCommit }: LandingRef): boolean {
  return list.some((it) => it.number === number && it.mergeCommit === mergeCommit);
}

/** True if the rollouts show that the pull request runs. The search ends at incomplete lists, which may hide its removal. */
export function isLandingRunning(pullRequest: LandingRef, rollouts: readonly PastRollout[]): boolean {
  for (const it of rollouts) {
    if (it.removedMs !== undefined) return false;
    if (it.deployedMs === undefined) continue;
    const { added, removed } = getRolloutLandings(it);
    if (includesLanding(added, pullRequest)) return true;
    if (includesLanding(removed, pullRequest) || it.mayLackPullRequests === true) return false;
  }
  return false;
}

function deduplicate<Listed extends LandingRef>(list: readonly Listed[]): readonly Listed[] {
  return list.filter((it, index) => !includesLanding(list.slice(0, index), it));
}

export function toPastPullRequest({ number, title, url, mergeCommit, author }: PullRequest): PastPullRequest {
  const hasValidAuthor = author !== undefined && author.length <= addressMax;
  return { number, title, url: url.length <= addressMax ? url : "", mergeCommit, ...(hasValidAuthor && { author }) };
}
