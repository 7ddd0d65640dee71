import type { PullRequest } from "../git/relation.ts";
import type { Message, NamedPullRequest } from "../message/message.ts";
import { concernedBy } from "../message/pull-request-view.ts";
import { isGreen, isOpen } from "../pull-requests/ledger.ts";
import type { LastChange, PastPullRequest, PastPush, PastRollout, TakenAway } from "./rollout-history.ts";

/** The landings that a rollout brings and takes away. In these lists, a push is a pull request with the number 0. */
export interface Moves {
  readonly brought: readonly PastPullRequest[];
  readonly takenAway: readonly TakenAway[];
}

type Lists = Pick<PastRollout, "pullRequests" | "takenAway" | "pushes" | "pushesTakenAway">;

export function movesIn({ pullRequests, takenAway, pushes = [], pushesTakenAway = [] }: Lists): Moves {
  const numbered = <Push extends PastPush>({ commit, ...it }: Push) => ({ ...it, number: 0, mergeCommit: commit });
  return { brought: [...pullRequests, ...pushes.map(numbered)], takenAway: [...takenAway, ...pushesTakenAway.map(numbered)] };
}

export function listsOf({ brought, takenAway }: Moves): Lists {
  const asPush = ({ mergeCommit, title, author = "", url }: PastPullRequest) => ({ commit: mergeCommit, title, author, url });
  const pushesTakenAway = takenAway
    .filter((it) => it.number === 0)
    .map((it) => ({ ...asPush(it), by: it.by, reason: it.reason }));
  return {
    pullRequests: brought.filter((it) => it.number !== 0),
    takenAway: takenAway.filter((it) => it.number !== 0),
    pushes: brought.filter((it) => it.number === 0).map(asPush),
    pushesTakenAway: pushesTakenAway.length === 0 ? undefined : pushesTakenAway,
  };
}

/** No real URL or login is longer. A longer value is dropped and not cut, because a cut value would point to something else. */
const addressMax = 400;

/**
 * The landings that a message brings and takes away. A pull request is left out if it changed nothing here, or if the `older`
 * rollouts show that it runs already: after a crash, a message may begin at an older commit.
 */
export function movesOf(message: Message, older: readonly PastRollout[]): Moves {
  const isSuccess = message.rollout.phase === "ready";
  const { isCommitIdle } = message.forHistory ?? {};
  const concerned = landingsIn(message).filter((it) => isCommitIdle !== true || it.mergeCommit !== message.rollout.key.commit);
  const takenAway = concerned.flatMap((it) => {
    const by = takenBy(it, message);
    return by !== undefined && (it.impact !== "none" || runs(it, older)) ? [{ ...past(it), by, reason: it.state?.reason }] : [];
  });
  // A rollout without a success brings only open pull requests. The others ran before it, and were only not reported yet.
  const isBrought = (it: NamedPullRequest) =>
    takenBy(it, message) === undefined && (isSuccess || it.state === undefined || isOpen(it.state));
  const brought = concerned.filter((it) => isBrought(it) && it.impact !== "none" && !runs(it, older));
  return { brought: brought.map((it) => asBrought(it, message)), takenAway };
}

export function asBrought(landing: PullRequest, { forHistory }: Message): PastPullRequest {
  return { ...past(landing), mergedMs: forHistory?.mergedMs?.[landing.mergeCommit] };
}

export function landingsIn(message: Message): readonly NamedPullRequest[] {
  return [...concernedBy(message), ...(message.forHistory?.pushes ?? [])];
}

export function lastChangeOf(landing: PullRequest): LastChange {
  const { number, mergeCommit, title, author = "", url } = past(landing);
  return { ...(number !== 0 && { number }), commit: mergeCommit, title, author, url };
}

export function takenBy({ state }: Pick<NamedPullRequest, "state">, { event }: Message): TakenAway["by"] | undefined {
  if (state === undefined) return event === "GitRepoRolledBack" ? "rollback" : undefined;
  if (isOpen(state) || isGreen(state)) return undefined;
  if (state.departure !== undefined)
    return state.departure.how === "rollback" || event === "GitRepoRolledBack" ? "rollback" : "rewrite";
  return state.word === "reverted" ? "revert" : state.word === "changed" ? "overwrite" : "doubt";
}

/** Adds the landings of a later message about the same rollout. A failure's message lists only those not yet reported. */
export function joinMoves(earlier: Moves, later: Moves): Moves {
  const kept = earlier.brought.filter((it) => !names(later.takenAway, it));
  return { brought: once([...kept, ...later.brought]), takenAway: once([...later.takenAway, ...earlier.takenAway]) };
}

/** True if the message names each landing of the rollout, as brought or as taken away. */
export function namesEveryLanding(message: Message, rollout: PastRollout): boolean {
  const named = landingsIn(message);
  return movesIn(rollout).brought.every((it) => names(named, it));
}

type Named = Pick<PullRequest, "number" | "mergeCommit">;

export function names(list: readonly Named[], { number, mergeCommit }: Named): boolean {
  return list.some((it) => it.number === number && it.mergeCommit === mergeCommit);
}

/** True if the rollouts show that the pull request runs. The search ends at incomplete lists, which may hide its removal. */
export function runs(pullRequest: Named, rollouts: readonly PastRollout[]): boolean {
  for (const it of rollouts) {
    if (it.removedMs !== undefined) return false;
    if (it.deployedMs === undefined) continue;
    const { brought, takenAway } = movesIn(it);
    if (names(brought, pullRequest)) return true;
    if (names(takenAway, pullRequest) || it.mayLackPullRequests === true) return false;
  }
  return false;
}

function once<Listed extends Named>(list: readonly Listed[]): readonly Listed[] {
  return list.filter((it, index) => !names(list.slice(0, index), it));
}

export function past({ number, title, url, mergeCommit, author }: PullRequest): PastPullRequest {
  const isSane = author !== undefined && author.length <= addressMax;
  return { number, title, url: url.length <= addressMax ? url : "", mergeCommit, ...(isSane && { author }) };
}
