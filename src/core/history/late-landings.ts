import type { Message, NamedPullRequest } from "../message/message.ts";
import { isEntryOpen } from "../pull-requests/ledger.ts";
import {
  toAddedLanding,
  mergeLandingChanges,
  listMessageLandings,
  toLastChange,
  toLandingLists,
  getRolloutLandings,
  includesLanding,
  toPastPullRequest,
  isLandingRunning,
  getRemovalReason,
} from "./landing-changes.ts";
import type { PastRollout, CommitDescription, RolloutHistory } from "./rollout-history.ts";
import { getHistoryDetails } from "./update-rollouts.ts";

// A rollout waits only briefly for a slow git host: it is stored with `pullRequestsPending` and incomplete lists of landings.
// Once the host has responded, a later message lists the landings of all such rollouts together. This file distributes them: if
// #12 was deployed with commit A and #14 with commit B, each goes to the rollout of its commit.

/** Adds the pull requests that the git host identified late to the rollouts that added or removed them. */
export function addLateLandings(history: RolloutHistory, message: Message): RolloutHistory {
  if (message.pullRequestsPending === true || message.forHistory === undefined) return history;
  const landings = listMessageLandings(message).filter((it) => it.impact !== "none");
  const rolloutByLanding = new Map(landings.map((it) => [it, findLandingRollout(it, history, message)]));
  const rollouts: PastRollout[] = [];
  for (const it of history.rollouts.toReversed()) {
    const completed = it.pullRequestsPending === true ? completeLandings(it, { message, rolloutByLanding, older: rollouts }) : it;
    rollouts.unshift(replacePushesWithPullRequests(completed, landings, message));
  }
  if (rollouts.every((it, index) => it === history.rollouts[index])) return history;
  const { current, running } = history;
  const copyDescription = <Item extends CommitDescription & Pick<PastRollout, "commit" | "title">>(
    it: Item,
    source: PastRollout | undefined,
  ) => ({
    ...it,
    title: it.title || (source?.commit === it.commit ? source.title : ""),
    lastChange: source?.lastChange,
  });
  const ran = rollouts.find((it) => it.deployedMs !== undefined);
  return {
    ...history,
    rollouts,
    current: copyDescription(current, rollouts[0]),
    running: running && copyDescription(running, ran),
  };
}

/**
 * The rollout in which a landing got its state, such as deployed or reverted. Normally that is the rollout of `state.commit`. But
 * a commit that changed nothing has no rollout of its own, and may have finished the rollout before it.
 */
function findLandingRollout(
  { state, mergeCommit }: NamedPullRequest,
  { rollouts, running }: RolloutHistory,
  message: Message,
): PastRollout | undefined {
  const atStateCommit = rollouts.find((it) => it.commit === state?.commit);
  if (atStateCommit !== undefined || state === undefined || isEntryOpen(state)) return atStateCommit;
  // The landing got its state with the message's own commit, whose success the history has not recorded yet.
  if (state.commit === message.rollout.key.commit && running?.commit !== state.commit) return undefined;
  // Among the deployed rollouts that still wait for their lists, prefer that of the landing's own commit, and else the newest.
  const deployed = rollouts.filter((it) => it.pullRequestsPending === true && it.deployedMs !== undefined);
  return deployed.find((it) => it.commit === mergeCommit && getRemovalReason({ state }, message) === undefined) ?? deployed[0];
}

interface LateLandings {
  readonly message: Message;
  readonly rolloutByLanding: ReadonlyMap<NamedPullRequest, PastRollout | undefined>;
  readonly older: readonly PastRollout[];
}

/** Fills in the lists of a rollout that was recorded while the git host was still being queried. */
function completeLandings(rollout: PastRollout, { message, rolloutByLanding, older }: LateLandings): PastRollout {
  const { title, author, mayLackPullRequests, listedAfter } = getHistoryDetails(message);
  const landings = [...rolloutByLanding.keys()];
  // A landing that got its state elsewhere, as by a later revert, was still added by the rollout of its own merge commit.
  const isAdded = (it: NamedPullRequest) =>
    rolloutByLanding.get(it) === rollout ? getRemovalReason(it, message) === undefined : it.mergeCommit === rollout.commit;
  const added = landings.filter((it) => isAdded(it) && !isLandingRunning(it, older));
  const removed = landings.flatMap((it) => {
    const by = rolloutByLanding.get(it) === rollout ? getRemovalReason(it, message) : undefined;
    return by === undefined ? [] : [{ ...toPastPullRequest(it), by, reason: it.state?.reason }];
  });
  const last = added.findLast((it) => it.mergeCommit === rollout.commit) ?? added.at(-1);
  // A stream keeps only its last commits. If it has dropped this one, its landings got their state with a later commit, so none
  // maps to this rollout.
  const mayHaveLostLandings = rollout.deployedMs !== undefined && ![...rolloutByLanding.values()].includes(rollout);
  // The ledger has the landings only of the commits after `listedAfter`.
  const isAfterLedgerStart = listedAfter === undefined || older.some((it) => it.commit === listedAfter);
  return {
    ...rollout,
    ...(rollout.commit === message.rollout.key.commit && title !== "" && { title, author }),
    ...(last && { lastChange: toLastChange(last) }),
    ...toLandingLists(
      mergeLandingChanges(getRolloutLandings(rollout), { added: added.map((it) => toAddedLanding(it, message)), removed }),
    ),
    mayLackPullRequests: mayHaveLostLandings || !isAfterLedgerStart || mayLackPullRequests,
    pullRequestsPending: undefined,
  };
}

/** Replaces each push that has turned out to be the last commit of a pull request by that pull request. */
function replacePushesWithPullRequests(
  rollout: PastRollout,
  landings: readonly NamedPullRequest[],
  message: Message,
): PastRollout {
  const { pushes = [], pullRequests, lastChange } = rollout;
  // If the message lists the commit as a push too, that push came inside a promotion's pull request, and stays a push.
  const findLandingAt = (commit = "") => landings.findLast((it) => it.mergeCommit === commit);
  const named = pushes
    .flatMap((it) => findLandingAt(it.commit) ?? [])
    .filter((it) => it.number !== 0 && !includesLanding(pullRequests, it));
  if (named.length === 0) return rollout;
  const last = named.find((it) => it.mergeCommit === lastChange?.commit);
  return {
    ...rollout,
    pullRequests: [...pullRequests, ...named.map((it) => toAddedLanding(it, message))],
    pushes: pushes.filter(({ commit }) => named.every((it) => it.mergeCommit !== commit)),
    ...(last && { lastChange: toLastChange(last) }),
  };
}
