import type { Entry } from "../pull-requests/entry.ts";
import { canBlameAfterSuccess } from "../pull-requests/failures.ts";
import {
  type Ledger,
  getCherryPickName,
  isEntryAbsent,
  isEntrySuccessful,
  selectLikeliestCulprits,
  mayHaveChanged,
} from "../pull-requests/ledger.ts";
import { areChangedClustersHealthy } from "../pull-requests/changed-clusters.ts";
import type { TargetBundle, TargetBundles } from "../verdict/rollout.ts";

/**
 * Returns a function that finds the ledger entries which changed a bundle, oldest first. An entry is "matched" if `Entry.bundles`
 * lists the bundles that it changed.
 */
export function createChangeFinder(
  { entries }: Ledger,
  { isWritten, byName }: TargetBundles,
): (bundle: string) => readonly Entry[] {
  const changing = entries.filter((it) => mayHaveChanged(it) && getCherryPickName(it) === undefined);
  const countsForAllBundles = ({ bundles, pendingMatch, state }: Entry) => {
    if (bundles !== undefined) return false;
    // The match is final, and has not narrowed the entry to some bundles.
    if (pendingMatch === undefined) return true;
    // The match is still pending, so the entry counts only if Fleet has written the Bundles and its Job has not failed.
    return isWritten && state.jobError === undefined;
  };
  const unmatched = changing.filter(countsForAllBundles);
  const matched = new Set(changing.flatMap((it) => it.bundles ?? []));
  // An entry for which Fleet's Job has failed reaches a bundle only if the Job has written that Bundle anyway.
  const hasReached = (entry: Entry, bundle: string) =>
    entry.state.jobError === undefined || (isWritten && byName.get(bundle)?.isSkipped !== true);
  const affectsBundle = (entry: Entry, bundle: string) =>
    (entry.bundles?.includes(bundle) ?? unmatched.includes(entry)) && hasReached(entry, bundle);
  return (bundle) => (matched.has(bundle) ? changing.filter((it) => affectsBundle(it, bundle)) : unmatched);
}

/** The entries that may have changed one of these bundles. An entry that is not matched to bundles may have changed any. */
export function findChangesToBundles({ entries }: Ledger, bundles: readonly string[]): readonly Entry[] {
  return entries.filter((it) => it.bundles?.some((name) => bundles.includes(name)) !== false);
}

/** The entries that are blamed for the failure of this specific bundle. */
export function findFailedChanges({ entries }: Ledger, bundle: string): readonly Entry[] {
  return entries.filter((it) => it.state.status === "failed" && it.bundles?.includes(bundle));
}

/**
 * Selects the changes that a message about a failing app cites. It does not assign blame: `markCulpritsFailed` has done that,
 * also for comments and statuses. A change is omitted if it failed before the app last ran, or in an earlier rollout than another
 * culprit. `changes` are those of the bundle, oldest first.
 */
export function findCulprits(changes: readonly Entry[], bundle: TargetBundle): readonly Entry[] {
  const exposed = changes.filter((it) => isExposed(it, bundle));
  // The time of the latest success among these changes; 0 if none has succeeded.
  const lastSuccessMs = exposed.reduce((ms, { state }) => (isEntrySuccessful(state) ? Math.max(ms, state.ms) : ms), 0);
  const failedInApp = exposed.filter(({ state }) => state.status === "failed" && state.jobError === undefined);
  const failed = failedInApp.filter(({ state }) => state.ms >= lastSuccessMs);
  return failed.filter((it) => it.state.commit === failed.at(-1)?.state.commit);
}

/** Selects the deployed changes that a crash loop is attributed to, in chat and comment, until it counts as a failure. */
export function findCrashSuspects(changes: readonly Entry[], bundle: TargetBundle | undefined, now: number): readonly Entry[] {
  return selectLikeliestCulprits(changes.filter((it) => isExposed(it, bundle))).filter((it) => canBlameAfterSuccess(it, now));
}

/** True if Fleet's commit has the change, and the change has reached a cluster on which the bundle is unhealthy. */
function isExposed(entry: Entry, bundle: TargetBundle | undefined): boolean {
  return !isEntryAbsent(entry) && !areChangedClustersHealthy(entry, bundle);
}
