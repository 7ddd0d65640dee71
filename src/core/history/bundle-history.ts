import type { BundleHistory, RolloutHistory } from "./rollout-history.ts";

/**
 * One bundle's history in the form of a GitRepo's history, so that the same code reads both. Rollouts are unpacked only on use.
 */
export function historyOfBundle(own: BundleHistory, whole: RolloutHistory): RolloutHistory {
  const { namespace, gitRepo, target, targetIndex, repo, branch, isPinned, labels, app, lease, paths, isGranted, gate } = whole;
  const {
    bundle,
    stamp,
    hasOwnValues,
    clusters = allHealthy(whole),
    knownSinceMs,
    current,
    running,
    deletedMs,
    unreadyCause,
  } = own;
  const place = { namespace, gitRepo, target, targetIndex, repo, branch, isPinned, labels, app, lease, paths, isGranted, gate };
  const state = { bundle, stamp, hasOwnValues, clusters, knownSinceMs, current, running, deletedMs, unreadyCause };
  return {
    ...place,
    ...state,
    isSkipped: own.isSkipped,
    whole,
    get rollouts() {
      return own.rollouts;
    },
  };
}

/** The list is cached because hundreds of bundles share it. */
const healthyClusters = new WeakMap<RolloutHistory, RolloutHistory["clusters"]>();

function allHealthy(whole: RolloutHistory): RolloutHistory["clusters"] {
  if (!healthyClusters.has(whole))
    healthyClusters.set(
      whole,
      whole.clusters?.map(({ isBehind: _isBehind, ...it }) => it),
    );
  return healthyClusters.get(whole);
}
