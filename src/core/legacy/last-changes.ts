import type { LastChange, PastRollout, RolloutHistory } from "../history/rollout-history.ts";

/**
 * Adds `lastChange` to a history that an earlier version wrote. Otherwise a monorepo's app would have no title until its next
 * rollout. Such a history lists no pushes, so the newest pull request of each rollout is taken.
 */
export function backfillLastChanges(history: RolloutHistory): RolloutHistory {
  const { current, running, rollouts } = history;
  const backfill = <Item extends Pick<PastRollout, "lastChange">>(it: Item, rollout: PastRollout | undefined): Item => {
    const lastChange = it.lastChange === undefined && rollout !== undefined ? inferLastChange(rollout) : undefined;
    return lastChange === undefined ? it : { ...it, lastChange };
  };
  const ran = rollouts.find((it) => it.deployedMs !== undefined);
  return {
    ...history,
    current: backfill(current, rollouts[0]),
    running: running && backfill(running, ran),
    rollouts: rollouts.map((it) => backfill(it, it)),
  };
}

function inferLastChange({ pullRequests, pushes, mayLackPullRequests }: PastRollout): LastChange | undefined {
  const newest = pullRequests.at(-1);
  if (newest === undefined || pushes !== undefined || mayLackPullRequests === true) return undefined;
  const { number, mergeCommit: commit, title, author = "", url } = newest;
  return { number, commit, title, author, url };
}
