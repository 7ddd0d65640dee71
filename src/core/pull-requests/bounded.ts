import { limits } from "../limits.ts";
import type { Entry } from "./entry.ts";
import { type Ledger, isLeaving, isOpen } from "./ledger.ts";
import { countHashes, withoutHashes } from "./trace.ts";

/** A revert is noticed only for this many of the newest landings, and only for `tracedMs` after a change ran. */
export const tracedEntriesMax = 30;
export const tracedMs = 7 * 86_400_000;
/** The limit for all entries of a ledger together. A hash takes about 11 bytes. */
const ledgerHashesMax = 600;
/**
 * The limit for landings that changed neither the target nor its folders. Their entries only fill the folded section of a
 * comment, and a rollback does not affect them.
 */
const idleEntriesMax = 10;

interface Bounds {
  readonly now: number;
  /** The ledger's version that the receiver has acknowledged. */
  readonly told: number;
  /** True if entries are still needed after they were reported, because the comments of other streams show their rows. */
  readonly keepsTold: boolean;
}

/** Forgets the oldest hashes and entries, so that a ledger has the same size after years. */
export function bounded(ledger: Ledger, { now, told, keepsTold }: Bounds): Ledger {
  const kept: Entry[] = [];
  const counts = { traced: 0, hashes: 0, idle: 0, pushes: 0, pullRequests: 0 };
  for (const entry of ledger.entries.toReversed()) {
    const { state, number, place } = entry;
    const isOwed = isReportOwed(entry, told);
    const isIdle = state.word === "unchanged" && place !== "inside";
    const isTraced = !isIdle && (counts.traced += 1) <= tracedEntriesMax && now - state.ms <= tracedMs;
    const isRead = isIdle ? (counts.idle += 1) <= idleEntriesMax : keepsTold && number !== 0;
    if (!isOwed && !isTraced && !isRead && state.offline === undefined) continue;
    if ((counts[number === 0 ? "pushes" : "pullRequests"] += 1) > limits.pullRequestsMax) continue;
    const keepsHashes = (isTraced || isOpen(state)) && (counts.hashes += countHashes(entry)) <= ledgerHashesMax;
    kept.push(keepsHashes ? entry : compacted(entry, { needsBundles: isTraced || isOwed }));
  }
  return { ...ledger, entries: kept.reverse() };
}

/** True if the receiver still has to get a report about the entry. */
function isReportOwed(entry: Entry, told: number): boolean {
  const { state, version } = entry;
  // A landing that Fleet has left becomes "rolledBack" only with the next success.
  const awaitsRollback = isLeaving(entry) && state.word !== "unchanged";
  return isOpen(state) || version > told || awaitsRollback;
}

/** The entry without its hashes. A list of several bundles is dropped too, unless it is still needed. */
function compacted(entry: Entry, { needsBundles }: { readonly needsBundles: boolean }): Entry {
  const keepsBundles = needsBundles || (entry.bundles?.length ?? 0) <= 1;
  return {
    ...entry,
    ...withoutHashes(entry),
    ...(!keepsBundles && { bundles: undefined, places: undefined, details: { ...entry.details, changes: undefined } }),
  };
}
