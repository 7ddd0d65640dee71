import type { Message, NamedPullRequest } from "../message/message.ts";
import { isOpen } from "../pull-requests/ledger.ts";
import { asBrought, joinMoves, landingsIn, lastChangeOf, listsOf, movesIn, names, past, runs, takenBy } from "./moves.ts";
import type { PastRollout, Recognised, RolloutHistory } from "./rollout-history.ts";
import { detailsOf } from "./rollouts-after.ts";

/** Adds the pull requests that the git host has named late to the rollouts that brought them or took them away. */
export function withLateMoves(history: RolloutHistory, message: Message): RolloutHistory {
  if (message.pullRequestsPending === true || message.forHistory === undefined) return history;
  const landings = landingsIn(message).filter((it) => it.impact !== "none");
  const rolloutOf = new Map(landings.map((it) => [it, rolloutWith(it, history, message)]));
  const rollouts: PastRollout[] = [];
  for (const it of history.rollouts.toReversed()) {
    const completed = it.pullRequestsPending === true ? withLandings(it, { message, rolloutOf, older: rollouts }) : it;
    rollouts.unshift(withNamedPushes(completed, landings, message));
  }
  if (rollouts.every((it, index) => it === history.rollouts[index])) return history;
  const { current, running } = history;
  const revised = <Named extends Recognised & Pick<PastRollout, "commit" | "title">>(it: Named, by: PastRollout | undefined) => ({
    ...it,
    title: it.title || (by?.commit === it.commit ? by.title : ""),
    lastChange: by?.lastChange,
  });
  const ran = rollouts.find((it) => it.deployedMs !== undefined);
  return { ...history, rollouts, current: revised(current, rollouts[0]), running: running && revised(running, ran) };
}

/**
 * The rollout in which a landing got its state. A commit that changed nothing has no rollout of its own, but may have finished
 * the rollout before it.
 */
function rolloutWith(
  { state, mergeCommit }: NamedPullRequest,
  { rollouts, running }: RolloutHistory,
  message: Message,
): PastRollout | undefined {
  const own = rollouts.find((it) => it.commit === state?.commit);
  if (own !== undefined || state === undefined || isOpen(state)) return own;
  if (state.commit === message.rollout.key.commit && running?.commit !== state.commit) return undefined;
  const deployed = rollouts.filter((it) => it.pullRequestsPending === true && it.deployedMs !== undefined);
  return deployed.find((it) => it.commit === mergeCommit && takenBy({ state }, message) === undefined) ?? deployed[0];
}

interface Late {
  readonly message: Message;
  readonly rolloutOf: ReadonlyMap<NamedPullRequest, PastRollout | undefined>;
  readonly older: readonly PastRollout[];
}

function withLandings(rollout: PastRollout, { message, rolloutOf, older }: Late): PastRollout {
  const { title, author, mayLackPullRequests, listedAfter } = detailsOf(message);
  const landings = [...rolloutOf.keys()];
  const isBrought = (it: NamedPullRequest) =>
    rolloutOf.get(it) === rollout ? takenBy(it, message) === undefined : it.mergeCommit === rollout.commit;
  const brought = landings.filter((it) => isBrought(it) && !runs(it, older));
  const takenAway = landings.flatMap((it) => {
    const by = rolloutOf.get(it) === rollout ? takenBy(it, message) : undefined;
    return by === undefined ? [] : [{ ...past(it), by, reason: it.state?.reason }];
  });
  const last = brought.findLast((it) => it.mergeCommit === rollout.commit) ?? brought.at(-1);
  // A stream remembers only its last commits. The landings of older commits all get their state with a later commit.
  const isFollowed = rollout.deployedMs === undefined || [...rolloutOf.values()].includes(rollout);
  const isListed = listedAfter === undefined || older.some((it) => it.commit === listedAfter);
  return {
    ...rollout,
    ...(rollout.commit === message.rollout.key.commit && title !== "" && { title, author }),
    ...(last && { lastChange: lastChangeOf(last) }),
    ...listsOf(joinMoves(movesIn(rollout), { brought: brought.map((it) => asBrought(it, message)), takenAway })),
    mayLackPullRequests: isFollowed && isListed ? mayLackPullRequests : true,
    pullRequestsPending: undefined,
  };
}

/** Replaces each push that has turned out to be the last commit of a pull request by that pull request. */
function withNamedPushes(rollout: PastRollout, landings: readonly NamedPullRequest[], message: Message): PastRollout {
  const { pushes = [], pullRequests, lastChange } = rollout;
  // If the message still lists a commit as a push, then a promotion has carried that push, and it stays a push.
  const endingWith = (commit = "") => landings.findLast((it) => it.mergeCommit === commit);
  const named = pushes.flatMap((it) => endingWith(it.commit) ?? []).filter((it) => it.number !== 0 && !names(pullRequests, it));
  if (named.length === 0) return rollout;
  const last = named.find((it) => it.mergeCommit === lastChange?.commit);
  return {
    ...rollout,
    pullRequests: [...pullRequests, ...named.map((it) => asBrought(it, message))],
    pushes: pushes.filter(({ commit }) => named.every((it) => it.mergeCommit !== commit)),
    ...(last && { lastChange: lastChangeOf(last) }),
  };
}
