import type { ClusterCounts } from "../verdict/rollout.ts";
import type { EntryState, TargetSnapshot } from "./entry-state.ts";
import type { Entry } from "./entry.ts";
import {
  type Ledger,
  formatEntryName,
  getCherryPickName,
  isEntryOpen,
  isEntrySuccessful,
  mapEntries,
  withEntryDetails,
} from "./ledger.ts";

// What all transitions of an entry's state share. reverts.ts, apply-success.ts, failures.ts and failed-job.ts choose the state.

/** A state without the fields that describe the target. */
export type StatusUpdate = Omit<EntryState, keyof TargetSnapshot>;

/** Gives the entry a state that is to be reported, and clears the problem records that this state resolves. */
export function setEntryState(entry: Entry, state: EntryState, version: number): Entry {
  const next = {
    ...entry,
    state,
    version,
    isFilteredOut: undefined,
    unhealthyBundles: isEntryOpen(state) ? entry.unhealthyBundles : undefined,
  };
  return isEntrySuccessful(state) ? withEntryDetails(next, { cause: undefined }) : next;
}

/** The names of `others` without the entry; undefined if none is left. A cherry-pick and its original count as one change. */
export function listOtherEntryNames(entry: Entry, others: readonly Entry[], numberPrefix: string): readonly string[] | undefined {
  const names = others
    .filter((it) => it !== entry && getCherryPickName(it) === undefined)
    .map((it) => formatEntryName(it, numberPrefix));
  const otherNames = names.filter((it) => it !== getCherryPickName(entry));
  return otherNames.length === 0 ? undefined : otherNames;
}

export function createTargetSnapshot(
  clusters: ClusterCounts,
  { commit, ms }: Pick<TargetSnapshot, "commit" | "ms">,
): TargetSnapshot {
  const { ready, total, offline: count, offlineNames: names } = clusters;
  return { commit, ms, ready, total, ...(count > 0 && { offline: { count, names } }) };
}

/** Counts every cluster that is not offline as ready. */
export function withAllClustersReady(snapshot: TargetSnapshot): TargetSnapshot {
  return { ...snapshot, ready: snapshot.total - (snapshot.offline?.count ?? 0) };
}

/**
 * Prevents reports of the states that entries got with this commit: the receiver already has them, or is not subscribed to them.
 */
export function suppressEntryUpdates(ledger: Ledger, { commit, isFilteredOut }: Pick<Entry, "commit" | "isFilteredOut">): Ledger {
  return mapEntries(ledger, (it) => {
    if (it.state.commit !== commit || it.state.status === "open" || it.version === 0) return it;
    return { ...it, version: 0, firstSuccess: it.firstSuccess && { ...it.firstSuccess, version: 0 }, isFilteredOut };
  });
}
