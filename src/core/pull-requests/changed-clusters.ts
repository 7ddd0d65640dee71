import { isInSelection } from "../verdict/bundles/cluster-selection.ts";
import type { BundleFacts, BundleOnCluster, TargetBundle, TargetBundles } from "../verdict/rollout.ts";
import type { Entry } from "./entry.ts";
import { getEntryBundles, isEntryOpen } from "./ledger.ts";
import { markTraceUnknown } from "./trace.ts";
import type { UnconfirmedReason } from "./unconfirmed.ts";

// A change of only some clusters is judged on those. An app that is ill in production does not fail a change of dev's values.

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

/** Since when the entry's change runs on all the clusters that it has changed in a bundle; Infinity if not, or if those are all. */
export function getEntryHealthySinceMs(entry: Entry, bundle: TargetBundle | undefined): number {
  if (bundle?.isKnown !== true || entry.places?.[bundle.facts.name] === undefined) return Infinity;
  const changed = listChangedClusters(entry, bundle);
  return changed.length === 0 ? Infinity : changed.reduce((ms, it) => Math.max(ms, it.okMs), -Infinity);
}

/** The times at which the settle time of a change on its own clusters ends. */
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
 * True if an open change has lost all its clusters for a bundle, as through their labels. It has not been seen to run. A Bundle
 * that was deleted by hand goes with its last cluster, although git still has the whole change.
 */
export function hasLostClusters(entry: Entry, { byName }: TargetBundles): boolean {
  const isLost = (bundle: TargetBundle | undefined) =>
    bundle?.isUntargeted === true && listChangedClusters(entry, bundle).length === 0;
  if (!isEntryOpen(entry.state) || entry.impact !== "own") return false;
  const isMissing = (name: string) => !byName.has(name) && entry.details.changes?.removed.some((it) => it.name === name) !== true;
  const isGone = entry.state.wasDeployed === true && entry.content === "whole" && getEntryBundles(entry)?.some(isMissing);
  return isGone === true || (getEntryBundles(entry) ?? [...byName.keys()]).some((it) => isLost(byName.get(it)));
}

/**
 * The same for a change of only some clusters, even if nobody has watched them go. The bundle was in the change's places when it
 * was last `seen`, and no commit has touched it since.
 */
export function hasLostChangedClusters(entry: Entry, { byName }: TargetBundles, seen: ReadonlyMap<string, BundleFacts>): boolean {
  if (!isEntryOpen(entry.state) || entry.content !== "whole") return false;
  return Object.entries(entry.places ?? {}).some(([name, places]) => {
    const [bundle, before] = [byName.get(name), seen.get(name)];
    if (bundle?.isKnown !== true || !bundle.isOnTarget || bundle.facts.revision !== before?.revision) return false;
    return places?.stages.every((it) => before.stages?.includes(it)) === true && listChangedClusters(entry, bundle).length === 0;
  });
}

/** A change without its clusters cannot be confirmed. A failure that has gone with them is no recovery. */
export function markEntryLost(entry: Entry, reason: UnconfirmedReason = "clustersGone"): Entry {
  return {
    ...entry,
    ...markTraceUnknown(entry, reason),
    unhealthyBundles: undefined,
    state: { ...entry.state, wasDeployed: undefined },
  };
}
