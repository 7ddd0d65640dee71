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

// A change that was unhealthy needs evidence to succeed: its lines must be present, and must not have been disabled.

/** The limit for each entry. */
const unhealthyBundlesMax = 10;

/** Records each unhealthy bundle on the open entries that changed it. The entries keep their versions, so nothing is reported. */
export function recordUnhealthyBundles(ledger: Ledger, { byName }: TargetBundles, numberPrefix: string): Ledger {
  const unhealthy = [...byName.values()].filter((it) => it.problem !== undefined);
  if (unhealthy.length === 0) return ledger;
  const toRecord = (bundle: TargetBundle): UnhealthyBundle => {
    const { facts, problem: { cluster = "", isPreexisting = false } = {} } = bundle;
    const seen = ledger.bundles?.find((it) => it.name === facts.name);
    const formerDigest = getPreviousDigest(facts, seen);
    return { name: facts.name, cluster, resourceCount: isPreexisting ? 0 : (countResources(cluster, bundle) ?? 0), formerDigest };
  };
  return mapEntries(ledger, (entry) => {
    const { state, bundles, impact, unhealthyBundles: recorded = [] } = entry;
    if (!isEntryOpen(state) || impact !== "own" || isEntryAbsent(entry)) return entry;
    // The clusters do not have the lines of a change that is overwritten, or that a failed Job blocks and that has no list of
    // bundles, so it is not the cause.
    if (isOverwritten(entry) || (state.jobError !== undefined && bundles === undefined)) return entry;
    // An entry without a list of bundles counts for the GitRepo's only bundle, or else for each bundle with a new problem.
    const isChangedByEntry = (it: TargetBundle) =>
      bundles?.includes(it.facts.name) ?? (byName.size === 1 || it.problem?.isPreexisting === false);
    const found = unhealthy.filter(
      (it) =>
        isChangedByEntry(it) && !areChangedClustersHealthy(entry, it) && recorded.every(({ name }) => name !== it.facts.name),
    );
    // A revert is meant to restore the bundle's previous digest, so that digest does not indicate that the revert was disabled.
    // The same applies to the digest from before a rollback, with which the entry has run.
    const isUndoing = () => isRevertEntry(entry, ledger, numberPrefix) || mayLoseFixInRollback(entry, ledger);
    const added = found
      .slice(0, unhealthyBundlesMax - recorded.length)
      .map((it) => ({ ...toRecord(it), ...(isUndoing() && { formerDigest: undefined }) }));
    return added.length === 0
      ? entry
      : { ...entry, unhealthyBundles: [...recorded, ...added], state: { ...state, hasFailed: true } };
  });
}

/** True if the change first ran together with a later change of the same app, which Fleet is now rolling back. */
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

/** True if the entry's lines would make it a success, although a later change may have prevented it from running. */
export function mayHaveBeenDisabled(entry: Entry, ledger: Ledger, targetBundles: TargetBundles): boolean {
  const { content, state } = entry;
  const wouldSucceed = content === "whole" || (content === "partial" && state.hasFailed !== true);
  return (
    wouldSucceed &&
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

/** True if a bundle that was unhealthy with the change is gone, has lost resources, or has its previous digest again. */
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
 * Sets `hasFailed` on the suspects of a rollout that was unhealthy while the git host was unavailable. Fleet has a newer commit
 * by now, so nothing is reported, but the entries need evidence to succeed. `onlyCommits` is as in `FailureSnapshot`.
 */
export function markUnreportedFailure(ledger: Ledger, onlyCommits: ReadonlySet<string> | undefined): Ledger {
  return mapEntries(ledger, (it) => {
    if (onlyCommits?.has(it.introducedBy) === false) return it;
    const isSuspect =
      it.state.status === "open" && it.impact === "own" && it.bundles === undefined && it.state.hasFailed !== true;
    return isSuspect ? { ...it, state: { ...it.state, hasFailed: true } } : it;
  });
}
