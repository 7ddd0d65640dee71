import { limits } from "../limits.ts";
import type { Entry } from "./entry.ts";
import { type Ledger, isRollbackPending, isEntryOpen } from "./ledger.ts";
import { countTraceHashes, dropTraceHashes } from "./trace.ts";

/** A revert is detected only for this many of the newest landings, and only for `tracedMs` after a change ran. */
export const tracedEntriesMax = 30;
export const tracedMs = 7 * 86_400_000;
/** The limit for all entries of a ledger together. A hash takes about 11 bytes. */
const ledgerHashesMax = 600;
/**
 * The limit for landings that changed neither the target nor its folders. Their entries only fill the collapsed section of a
 * comment, and a rollback does not affect them.
 */
const unrelatedEntriesMax = 10;

interface TrimOptions {
  readonly now: number;
  /** The ledger's version that the receiver has acknowledged. */
  readonly reportedVersion: number;
  /** True if entries are still needed after they were reported, because the comments of other streams show their rows. */
  readonly keepsReported: boolean;
}

/** Drops the oldest hashes and entries, so that the size of a ledger stays bounded. */
export function trimLedger(ledger: Ledger, { now, reportedVersion, keepsReported }: TrimOptions): Ledger {
  const kept: Entry[] = [];
  const counts = { related: 0, hashes: 0, unrelated: 0, pushes: 0, pullRequests: 0 };
  for (const entry of ledger.entries.toReversed()) {
    const { state, number, location } = entry;
    const isUnreported = needsReport(entry, reportedVersion);
    const isUnrelated = state.status === "unchanged" && location !== "inside";
    // Each limit counts from the newest entry.
    if (isUnrelated) counts.unrelated += 1;
    else counts.related += 1;
    const isTraced = !isUnrelated && counts.related <= tracedEntriesMax && now - state.ms <= tracedMs;
    const isDisplayed = isUnrelated ? counts.unrelated <= unrelatedEntriesMax : keepsReported && number !== 0;
    const awaitsOfflineClusters = state.offline !== undefined;
    if (!isUnreported && !isTraced && !isDisplayed && !awaitsOfflineClusters) continue;

    const kind = number === 0 ? "pushes" : "pullRequests";
    counts[kind] += 1;
    if (counts[kind] > limits.pullRequestsMax) continue;

    const needsHashes = isTraced || isEntryOpen(state);
    if (needsHashes) counts.hashes += countTraceHashes(entry);
    const keepsHashes = needsHashes && counts.hashes <= ledgerHashesMax;
    kept.push(keepsHashes ? entry : compactEntry(entry, { needsBundles: isTraced || isUnreported }));
  }
  return { ...ledger, entries: kept.reverse() };
}

function needsReport(entry: Entry, reportedVersion: number): boolean {
  const { state, version } = entry;
  // A landing that is no longer in Fleet's commit becomes "rolledBack" only with the next success.
  const awaitsRollback = isRollbackPending(entry) && state.status !== "unchanged";
  return isEntryOpen(state) || version > reportedVersion || awaitsRollback;
}

/** Drops the entry's hashes. A list of several bundles is dropped too, unless it is still needed. */
function compactEntry(entry: Entry, { needsBundles }: { readonly needsBundles: boolean }): Entry {
  const keepsBundles = needsBundles || (entry.bundles?.length ?? 0) <= 1;
  return {
    ...entry,
    ...dropTraceHashes(entry),
    ...(!keepsBundles && { bundles: undefined, places: undefined, details: { ...entry.details, changes: undefined } }),
  };
}
