import type { BundleHistory, PastRollout, RolloutHistory } from "./rollout-history.ts";

export const rolloutsMax = 100;
/** The limit for the rollouts as JSON. Even without compression, the object stays far below etcd's limit of 1.5 MB. */
export const rolloutsBytesMax = 524_288;

/** Drops the rollouts beyond `rolloutsMax`. If the rest is too large, the oldest rollouts lose their details. */
export function trimHistory(history: RolloutHistory): RolloutHistory {
  const kept = history.rollouts.slice(0, rolloutsMax);
  let excess = measureJsonBytes(kept) - rolloutsBytesMax;
  const rollouts = kept
    .toReversed()
    .map((rollout) => {
      if (excess <= 0) return rollout;
      const slim = stripDetails(rollout);
      excess -= measureJsonBytes(rollout) - measureJsonBytes(slim);
      return slim;
    })
    .toReversed();
  return { ...keepNewestRollouts(history, rolloutsMax), rollouts };
}

/** A history outlives its GitRepo, its bundle or its destination by this time. */
export const endedHistoryRetentionMs = 30 * 86_400_000;

/** Each bundle keeps its running rollout and all newer ones. Older rollouts of all bundles share one size limit, newest first. */
export function trimBundleHistories(all: readonly BundleHistory[], now: number): readonly BundleHistory[] {
  const bundles = all.filter(({ deletedMs = now }) => now - deletedMs < endedHistoryRetentionMs);
  const countNeeded = ({ rollouts }: BundleHistory) => Math.max(1, rollouts.findIndex((it) => it.deployedMs !== undefined) + 1);
  const older = bundles.flatMap((it) => it.rollouts.slice(countNeeded(it))).sort((one, other) => other.startedMs - one.startedMs);
  let bytes = 0;
  const fitting = new Set<PastRollout>();
  for (const rollout of older) {
    bytes += measureJsonBytes(rollout);
    if (bytes <= rolloutsBytesMax) fitting.add(rollout);
  }
  return bundles.map((it) =>
    keepNewestRollouts(it, Math.min(rolloutsMax, countNeeded(it) + it.rollouts.filter((one) => fitting.has(one)).length)),
  );
}

function keepNewestRollouts<History extends Pick<RolloutHistory, "rollouts" | "knownSinceMs">>(
  history: History,
  count: number,
): History {
  if (history.rollouts.length <= count) return history;
  const rollouts = history.rollouts.slice(0, count);
  // The rollout that was dropped may have run until the oldest one that is left was deployed.
  const oldestMs = rollouts.findLast((it) => it.deployedMs !== undefined)?.deployedMs ?? rollouts.at(-1)?.startedMs ?? 0;
  return { ...history, rollouts, knownSinceMs: Math.max(history.knownSinceMs, oldestMs) };
}

function stripDetails(rollout: PastRollout): PastRollout {
  const { pullRequests, takenAway, pushes, pushesTakenAway, failure, changes } = rollout;
  const losesLandings =
    pullRequests.length > 1 || takenAway.length > 0 || (pushes?.length ?? 0) > 1 || pushesTakenAway !== undefined;
  return {
    ...rollout,
    pullRequests: pullRequests.slice(-1),
    takenAway: [],
    pushes: pushes?.slice(-1),
    pushesTakenAway: undefined,
    versions: rollout.versions?.slice(0, 1),
    ...(losesLandings && { mayLackPullRequests: true }),
    ...(failure && { failure: { ...failure, error: "" } }),
    ...(changes && { changes: { ...changes, added: [], changed: [], removed: [] } }),
  };
}

function measureJsonBytes(value: unknown): number {
  return Buffer.byteLength(JSON.stringify(value));
}
