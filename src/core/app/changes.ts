import type { Entry } from "../pull-requests/entry.ts";
import { type Ledger, copiedAs, mayHaveChanged } from "../pull-requests/ledger.ts";
import type { TargetBundles } from "../verdict/rollout.ts";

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
