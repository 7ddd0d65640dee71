import type { PastRollout, RolloutHistory } from "./rollout-history.ts";

export const rolloutsMax = 100;
/** The rollouts as JSON. Even if that did not compress, the object would be far below etcd's limit of 1.5 MB. */
export const rolloutsBytesMax = 524_288;

/** Drops the oldest rollouts beyond the count. If the rest is too large, the oldest lose their details, but keep their place. */
export function bounded(history: RolloutHistory): RolloutHistory {
  const kept = history.rollouts.slice(0, rolloutsMax);
  let excess = bytesOf(kept) - rolloutsBytesMax;
  const rollouts = kept
    .toReversed()
    .map((rollout) => {
      if (excess <= 0) return rollout;
      const slim = withoutDetails(rollout);
      excess -= bytesOf(rollout) - bytesOf(slim);
      return slim;
    })
    .toReversed();
  // The rollout that was dropped may have run until the oldest one that is left was deployed.
  const oldestMs = kept.findLast((it) => it.deployedMs !== undefined)?.deployedMs ?? kept.at(-1)?.startedMs ?? 0;
  const isTrimmed = kept.length < history.rollouts.length;
  return { ...history, rollouts, knownSinceMs: isTrimmed ? Math.max(history.knownSinceMs, oldestMs) : history.knownSinceMs };
}

function withoutDetails(rollout: PastRollout): PastRollout {
  const { pullRequests, takenAway, pushes, pushesTakenAway, failure, changes } = rollout;
  const isCut = pullRequests.length > 1 || takenAway.length > 0 || (pushes?.length ?? 0) > 1 || pushesTakenAway !== undefined;
  return {
    ...rollout,
    pullRequests: pullRequests.slice(-1),
    takenAway: [],
    pushes: pushes?.slice(-1),
    pushesTakenAway: undefined,
    versions: rollout.versions?.slice(0, 1),
    ...(isCut && { mayLackPullRequests: true }),
    ...(failure && { failure: { ...failure, error: "" } }),
    ...(changes && { changes: { ...changes, added: [], changed: [], removed: [] } }),
  };
}

function bytesOf(value: unknown): number {
  return Buffer.byteLength(JSON.stringify(value));
}
