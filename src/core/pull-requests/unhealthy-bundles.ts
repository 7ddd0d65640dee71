import type { TargetBundle, TargetBundles } from "../verdict/rollout.ts";
import type { Entry, UnhealthyBundle } from "./entry.ts";
import {
  type Ledger,
  isEntryAbsent,
  getEntryId,
  isCertainCause,
  isEntryOpen,
  isRevertEntry,
  sharesBundle,
  mapEntries,
} from "./ledger.ts";
import { getPreviousDigest } from "./match-bundles.ts";
import { isOverwritten } from "./trace.ts";
import { areChangedClustersHealthy } from "./changed-clusters.ts";

// A change that was in trouble needs evidence to turn green: its lines must be there, and must not have been switched off.

/** An entry keeps at most this many troubled bundles. */
const unhealthyBundlesMax = 10;

/** Notes each unhealthy bundle on the open entries that changed it. The entries keep their versions, so this is no news. */
export function recordUnhealthyBundles(ledger: Ledger, { byName }: TargetBundles, numberPrefix: string): Ledger {
  const unhealthy = [...byName.values()].filter((it) => it.problem !== undefined);
  if (unhealthy.length === 0) return ledger;
  const toRecord = (bundle: TargetBundle): UnhealthyBundle => {
    const { facts, problem: { cluster = "", isPreexisting = false } = {} } = bundle;
    const formerDigest = getPreviousDigest(
      facts,
      ledger.bundles?.find((it) => it.name === facts.name),
    );
    return { name: facts.name, cluster, resourceCount: isPreexisting ? 0 : (countResources(cluster, bundle) ?? 0), formerDigest };
  };
  return mapEntries(ledger, (entry) => {
    const { state, bundles, impact, unhealthyBundles: recorded = [] } = entry;
    if (!isEntryOpen(state) || impact !== "own" || isEntryAbsent(entry)) return entry;
    // The clusters do not have the lines of such a change, so it cannot be the cause of their trouble.
    if (isOverwritten(entry) || (state.jobError !== undefined && bundles === undefined)) return entry;
    const isOwn = (it: TargetBundle) =>
      bundles?.includes(it.facts.name) ?? (byName.size === 1 || it.problem?.isPreexisting === false);
    const found = unhealthy.filter(
      (it) => isOwn(it) && !areChangedClustersHealthy(entry, it) && recorded.every(({ name }) => name !== it.facts.name),
    );
    // A revert is meant to restore the bundle's former digest, so that digest is no sign that the revert was switched off. Nor is
    // the digest from before a rollback, with which the entry has run.
    const isUndoing = () => isRevertEntry(entry, ledger, numberPrefix) || mayLoseFixInRollback(entry, ledger);
    const added = found
      .slice(0, unhealthyBundlesMax - recorded.length)
      .map((it) => ({ ...toRecord(it), ...(isUndoing() && { formerDigest: undefined }) }));
    return added.length === 0
      ? entry
      : { ...entry, unhealthyBundles: [...recorded, ...added], state: { ...state, hasFailed: true } };
  });
}

/** True if the change first ran with a later one of the same app, which Fleet now takes back. */
export function mayLoseFixInRollback(entry: Entry, { entries }: Ledger): boolean {
  // The time is 0 for a change that ran before the ledger began.
  const { ms = 0 } = entry.firstSuccess ?? {};
  const isBeingRolledBack = (it: Entry) => isEntryAbsent(it) && it.state.status === "deployed";
  return (
    entry.impact === "own" &&
    ms !== 0 &&
    entries.some((it) => isBeingRolledBack(it) && it.firstSuccess?.ms === ms && sharesBundle(entry, it))
  );
}

/** True if the entry's lines would make it a success, although a later change may have kept it from running. */
export function mayHaveBeenDisabled(entry: Entry, ledger: Ledger, targetBundles: TargetBundles): boolean {
  const { content, state } = entry;
  const wouldPass = content === "whole" || (content === "partial" && state.hasFailed !== true);
  return (
    wouldPass &&
    (mayHideProblem(entry, targetBundles) || (isEntryOpen(state) && isBundleRemovedLater(entry, ledger, targetBundles)))
  );
}

/** True if a later change has removed one of the entry's bundles from the target, before the entry was seen running. */
function isBundleRemovedLater(entry: Entry, { entries }: Ledger, { byName }: TargetBundles): boolean {
  const gone = entry.bundles?.filter((it) => byName.get(it)?.isOnTarget !== true) ?? [];
  const removesBundle = (it: Entry) =>
    !isEntryAbsent(it) && isCertainCause(it) && gone.some((name) => it.bundles?.includes(name));
  return (
    gone.length > 0 && entries.slice(entries.findIndex((it) => getEntryId(it) === getEntryId(entry)) + 1).some(removesBundle)
  );
}

/** True if a bundle that was in trouble with the change is gone, has lost resources, or is as it was before. */
function mayHideProblem({ unhealthyBundles = [] }: Entry, { byName }: TargetBundles): boolean {
  return unhealthyBundles.some(({ name, cluster, resourceCount, formerDigest }) => {
    const bundle = byName.get(name);
    if (bundle?.isOnTarget !== true) return true;
    return (
      (countResources(cluster, bundle) ?? Infinity) < resourceCount ||
      (formerDigest !== undefined && bundle.facts.digest === formerDigest)
    );
  });
}

function countResources(cluster: string, bundle: TargetBundle): number | undefined {
  return bundle.clusters().find((it) => it.key === cluster)?.resourceCount;
}

/**
 * Sets `hasFailed` on the suspects of a rollout that was in trouble while the git host could not be asked. Fleet has a newer
 * commit by now, so nothing is reported, but the entries need evidence to turn green. `onlyCommits` is as in `Trouble`.
 */
export function markUnreportedFailure(ledger: Ledger, onlyCommits: ReadonlySet<string> | undefined): Ledger {
  return mapEntries(ledger, (it) => {
    if (onlyCommits?.has(it.introducedBy) === false) return it;
    const isSuspect =
      it.state.status === "open" && it.impact === "own" && it.bundles === undefined && it.state.hasFailed !== true;
    return isSuspect ? { ...it, state: { ...it.state, hasFailed: true } } : it;
  });
}
