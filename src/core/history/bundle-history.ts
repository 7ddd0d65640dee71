import type { BundleHistory, RolloutHistory } from "./rollout-history.ts";

/** The history of one bundle in the form of a GitRepo's, so that every question can be asked of it. Nothing is unpacked here. */
export function historyOfBundle(own: BundleHistory, whole: RolloutHistory): RolloutHistory {
  const { namespace, gitRepo, target, targetIndex, repo, branch, isPinned, labels, app, lease, paths, isGranted, gate } = whole;
  const { bundle, stamp, hasOwnValues, clusters = allWell(whole), knownSinceMs, current, running, deletedMs, unreadyCause } = own;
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

/** Hundreds of bundles share one list. */
const wellClusters = new WeakMap<RolloutHistory, RolloutHistory["clusters"]>();

function allWell(whole: RolloutHistory): RolloutHistory["clusters"] {
  if (!wellClusters.has(whole))
    wellClusters.set(
      whole,
      whole.clusters?.map(({ isBehind: _isBehind, ...it }) => it),
    );
  return wellClusters.get(whole);
}
