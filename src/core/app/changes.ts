import type { Entry } from "../pull-requests/entry.ts";
import { answersForLaterTrouble } from "../pull-requests/failures.ts";
import { type Ledger, copiedAs, hasLeft, isGreen, likeliestOf, mayHaveChanged } from "../pull-requests/ledger.ts";
import { isWellOnOwnClusters } from "../pull-requests/own-clusters.ts";
import type { TargetBundle, TargetBundles } from "../verdict/rollout.ts";

/**
 * Returns a function that finds the entries which changed a bundle, oldest first. An entry that is not matched to bundles counts
 * for all bundles, but only once Fleet has written the Bundles of its commit.
 */
export function findingChanges({ entries }: Ledger, { isWritten, byName }: TargetBundles): (bundle: string) => readonly Entry[] {
  const changing = entries.filter((it) => mayHaveChanged(it) && copiedAs(it) === undefined);
  const ofAll = changing.filter(
    (it) => it.bundles === undefined && ((isWritten && it.state.jobError === undefined) || it.matching === undefined),
  );
  const matched = new Set(changing.flatMap((it) => it.bundles ?? []));
  const hasReached = (entry: Entry, bundle: string) =>
    entry.state.jobError === undefined || (isWritten && byName.get(bundle)?.isSkipped !== true);
  const isOf = (entry: Entry, bundle: string) =>
    (entry.bundles?.includes(bundle) ?? ofAll.includes(entry)) && hasReached(entry, bundle);
  return (bundle) => (matched.has(bundle) ? changing.filter((it) => isOf(it, bundle)) : ofAll);
}

/** The entries that may have changed one of these bundles. An entry that is not matched to bundles may have changed any. */
export function changesOfAny({ entries }: Ledger, bundles: readonly string[]): readonly Entry[] {
  return entries.filter((it) => it.bundles?.some((name) => bundles.includes(name)) !== false);
}

/** The entries that are blamed for the failure of this very bundle. */
export function failedChangesOf({ entries }: Ledger, bundle: string): readonly Entry[] {
  return entries.filter((it) => it.state.word === "failed" && it.bundles?.includes(bundle));
}

/**
 * Selects the changes that a message about a failing app cites. It decides no blame: `withCulprits` has done that, for comments
 * and statuses too. A change that failed before the app last ran, or in an earlier rollout than another culprit, is left out.
 * `changes` are those of the bundle, oldest first.
 */
export function findCulprits(changes: readonly Entry[], bundle: TargetBundle): readonly Entry[] {
  const exposed = changes.filter((it) => isExposed(it, bundle));
  const ranMs = exposed.reduce((ms, { state }) => (isGreen(state) ? Math.max(ms, state.ms) : ms), 0);
  const failed = exposed.filter(({ state }) => state.word === "failed" && state.jobError === undefined && state.ms >= ranMs);
  return failed.filter((it) => it.state.commit === failed.at(-1)?.state.commit);
}

/** Selects the deployed changes that a crash loop is attributed to, in chat and comment, until it counts as a failure. */
export function findCrashSuspects(changes: readonly Entry[], bundle: TargetBundle | undefined, now: number): readonly Entry[] {
  return likeliestOf(changes.filter((it) => isExposed(it, bundle))).filter((it) => answersForLaterTrouble(it, now));
}

/** True if Fleet's commit has the change, and the change has reached a cluster on which the bundle is unhealthy. */
function isExposed(entry: Entry, bundle: TargetBundle | undefined): boolean {
  return !hasLeft(entry) && !isWellOnOwnClusters(entry, bundle);
}
