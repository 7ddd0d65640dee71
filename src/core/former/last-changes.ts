import type { LastChange, PastRollout, RolloutHistory } from "../history/rollout-history.ts";

/**
 * Adds `lastChange` to a history that an earlier version wrote. Otherwise a monorepo's app would have no title until its next
 * rollout. Such a history lists no pushes, so the newest pull request of each rollout is taken.
 */
export function withLastChanges(history: RolloutHistory): RolloutHistory {
  const { current, running, rollouts } = history;
  const named = <Named extends Pick<PastRollout, "lastChange">>(it: Named, rollout: PastRollout | undefined): Named => {
    const lastChange = it.lastChange === undefined && rollout !== undefined ? formerChangeOf(rollout) : undefined;
    return lastChange === undefined ? it : { ...it, lastChange };
  };
  const ran = rollouts.find((it) => it.deployedMs !== undefined);
  return {
    ...history,
    current: named(current, rollouts[0]),
    running: running && named(running, ran),
    rollouts: rollouts.map((it) => named(it, it)),
  };
}

function formerChangeOf({ pullRequests, pushes, mayLackPullRequests }: PastRollout): LastChange | undefined {
  const newest = pullRequests.at(-1);
  if (newest === undefined || pushes !== undefined || mayLackPullRequests === true) return undefined;
  const { number, mergeCommit: commit, title, author = "", url } = newest;
  return { number, commit, title, author, url };
}
