import { isInSelection } from "../verdict/bundles/cluster-selection.ts";
import type { BundleFacts } from "../verdict/bundles/facts.ts";
import type { BundleOnCluster } from "../verdict/bundle-on-cluster.ts";
import type { TargetBundle, TargetBundles } from "../verdict/rollout.ts";
import type { Entry } from "./entry.ts";
import { getEntryBundles, isEntryOpen } from "./ledger.ts";
import { markTraceUnknown } from "./trace.ts";
import type { UnconfirmedReason } from "./unconfirmed.ts";

// A change of only some clusters is evaluated on those. An app that is unhealthy in production does not fail a change of dev's
// values.

/** The clusters on which the entry has changed a bundle. */
export function listChangedClusters({ places }: Pick<Entry, "places">, bundle: TargetBundle): readonly BundleOnCluster[] {
  const changed = places?.[bundle.facts.name];
  return changed === undefined ? bundle.clusters() : bundle.clusters().filter((it) => isInSelection(changed, it));
}

/** True if the entry has changed the bundle on only some clusters, and none of those shows a problem. */
export function areChangedClustersHealthy(entry: Entry, bundle: TargetBundle | undefined): boolean {
  if (bundle === undefined || entry.places?.[bundle.facts.name] === undefined) return false;
  return listChangedClusters(entry, bundle).every((it) => it.symptom === undefined && it.status !== "failed");
}

/**
 * Since when the change runs on all the clusters that it changed in a bundle. Infinity if it does not, or if it changed all
 * clusters.
 */
export function getEntryHealthySinceMs(entry: Entry, bundle: TargetBundle | undefined): number {
  if (bundle?.isKnown !== true || entry.places?.[bundle.facts.name] === undefined) return Infinity;
  const changed = listChangedClusters(entry, bundle);
  return changed.length === 0 ? Infinity : changed.reduce((ms, it) => Math.max(ms, it.okMs), -Infinity);
}

/** When the settle time ends for each open change of only some clusters. */
export function listEntrySettleTimesMs(
  entries: readonly Entry[],
  { byName }: TargetBundles,
  settleMs: number,
): readonly number[] {
  const open = entries.filter((it) => it.places !== undefined && isEntryOpen(it.state));
  return open.flatMap((entry) =>
    (getEntryBundles(entry) ?? []).map((it) => getEntryHealthySinceMs(entry, byName.get(it)) + settleMs),
  );
}

/**
 * True if an open change has lost all clusters of one bundle, as after a label change, before it was seen running.
 */
export function hasLostClusters(entry: Entry, { byName }: TargetBundles): boolean {
  if (!isEntryOpen(entry.state) || entry.impact !== "own") return false;
  const names = getEntryBundles(entry);
  const isDeleted = (name: string) => !byName.has(name) && entry.details.changes?.removed.some((it) => it.name === name) !== true;
  // A manually deleted Bundle disappears with its last cluster, although git still has the whole change.
  if (entry.state.wasDeployed === true && entry.content === "whole" && names?.some(isDeleted) === true) return true;
  return (names ?? [...byName.keys()]).some((name) => {
    const bundle = byName.get(name);
    return bundle?.isUntargeted === true && listChangedClusters(entry, bundle).length === 0;
  });
}

/**
 * Like `hasLostClusters` for a change of only some clusters, even if their removal was not observed. The bundle was in the
 * change's stages when it was last `seen`, and no commit has changed it since.
 */
export function hasLostChangedClusters(entry: Entry, { byName }: TargetBundles, seen: ReadonlyMap<string, BundleFacts>): boolean {
  if (!isEntryOpen(entry.state) || entry.content !== "whole") return false;
  return Object.entries(entry.places ?? {}).some(([name, places]) => {
    const bundle = byName.get(name);
    const before = seen.get(name);
    if (bundle?.isKnown !== true || !bundle.isOnTarget || bundle.facts.revision !== before?.revision) return false;
    return places?.stages.every((it) => before.stages?.includes(it)) === true && listChangedClusters(entry, bundle).length === 0;
  });
}

/**
 * Makes the trace unknown for a change that has no cluster or no bundle on which it could run. Its outcome is then "unconfirmed",
 * and a failure that disappeared with its clusters does not count as recovered.
 */
export function markEntryLost(entry: Entry, reason: UnconfirmedReason = "clustersGone"): Entry {
  return {
    ...entry,
    ...markTraceUnknown(entry, reason),
    unhealthyBundles: undefined,
    state: { ...entry.state, wasDeployed: undefined },
  };
}
