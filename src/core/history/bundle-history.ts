import type { BundleHistory, RolloutHistory } from "./rollout-history.ts";

/**
 * One bundle's history in the form of a GitRepo's history, so that the same code reads both. Rollouts are unpacked only on use.
 */
export function expandBundleHistory(own: BundleHistory, parent: RolloutHistory): RolloutHistory {
  const { namespace, gitRepo, target, targetIndex, repo, branch, isPinned, labels, app, lease, paths, isGranted, gate } = parent;
  const {
    bundle,
    stamp,
    hasOwnValues,
    clusters = listClustersAsHealthy(parent),
    knownSinceMs,
    current,
    running,
    deletedMs,
    unreadyCause,
  } = own;
  const inherited = {
    namespace,
    gitRepo,
    target,
    targetIndex,
    repo,
    branch,
    isPinned,
    labels,
    app,
    lease,
    paths,
    isGranted,
    gate,
  };
  const state = { bundle, stamp, hasOwnValues, clusters, knownSinceMs, current, running, deletedMs, unreadyCause };
  return {
    ...inherited,
    ...state,
    isSkipped: own.isSkipped,
    parent,
    get rollouts() {
      return own.rollouts;
    },
  };
}

/** The list is cached because hundreds of bundles share it. */
const healthyClusters = new WeakMap<RolloutHistory, RolloutHistory["clusters"]>();

function listClustersAsHealthy(parent: RolloutHistory): RolloutHistory["clusters"] {
  if (!healthyClusters.has(parent))
    healthyClusters.set(
      parent,
      parent.clusters?.map(({ isBehind: _isBehind, ...it }) => it),
    );
  return healthyClusters.get(parent);
}
