import type { BundleFacts } from "../verdict/bundles/facts.ts";
import type { EntryState } from "./entry-state.ts";
import type { Entry, EntryDetails } from "./entry.ts";
import { mayAffectGitRepo } from "./folders.ts";
import { isOverwritten } from "./trace.ts";
import type { ValueTags } from "./value-tags.ts";
import { maySelectionsOverlap } from "../verdict/bundles/cluster-selection.ts";

/**
 * Records what happened to each pull request. Every stream keeps a ledger with one entry for each landing (a merged pull request
 * or a push), and every destination reads that ledger. README.md in this folder lists the steps that update it.
 */
export interface Ledger {
  /** The commit that the entries' traces refer to; "" before the first. */
  readonly commit: string;
  /** The last commit whose success was applied to the entries. */
  readonly runs: string;
  /** The last commit that changed the target. */
  readonly lastChange: string;
  /** Increases whenever an entry's state changes. An entry is an update if its version is greater than the acknowledged one. */
  readonly version: number;
  /** The version at which the ledger last skipped commits whose landings it could not list. */
  readonly gapVersion?: number | undefined;
  /** Set from an upgrade until the first outcome, if a release without a ledger may have reported some entries already. */
  readonly isResumed?: true | undefined;
  /** Set once the GitRepo has had several bundles. If only one bundle is left later, its app keeps its name. */
  readonly hasHadSeveralBundles?: true | undefined;
  /** The folders of the Bundles whose names Fleet has truncated, as far as the landings' files have revealed them. */
  readonly truncatedFolders?: readonly string[] | undefined;
  /** Oldest first. */
  readonly entries: readonly Entry[];
  /** Absent if no bundle of the target has Helm values from git. */
  readonly tags?: ValueTags | undefined;
  /**
   * The target's bundles as they were before the entries whose match is pending, sorted by name. Empty if no cluster of the
   * target had a bundle. Absent if not known.
   */
  readonly bundles?: readonly SeenBundle[] | undefined;
}

export interface SeenBundle extends BundleFacts {
  /** The bundle's digest before its last change. It is kept until that change runs. */
  readonly formerDigest?: string | undefined;
}

/** The version begins at 1, which is reserved for the successes that a release without a ledger has queued. */
export const emptyLedger: Ledger = { commit: "", runs: "", lastChange: "", version: 1, entries: [] };

export function isEntryOpen({ status }: Pick<EntryState, "status">): boolean {
  return status === "open" || status === "failed" || status === "heldUp";
}

/** True if the state counts as a success. A change that has failed succeeds only if all its lines are still there. */
export function isEntrySuccessful({ status, hasFailed }: Pick<EntryState, "status" | "hasFailed">): boolean {
  return status === "deployed" || status === "unchanged" || (status === "changed" && hasFailed !== true);
}

/** True if there is something to report to the entry's author: an outcome, or what the change waits for. */
export function isEntryReportable({ state }: Pick<Entry, "state">): boolean {
  return state.status !== "open" || state.wait !== undefined;
}

export function isBlockedByJob({ state }: Pick<Entry, "state">): boolean {
  return state.status === "heldUp" && state.jobError !== undefined;
}

/** True if Fleet has moved to a commit that does not contain the entry's landing, as in a rollback. */
export function isEntryAbsent({ lastPresentIn }: Entry): boolean {
  return lastPresentIn !== undefined;
}

/**
 * True if Fleet's commit no longer contains the entry, and its state does not show that yet. A rollback does not affect a change
 * whose revert is deployed.
 */
export function isRollbackPending({ state, lastPresentIn }: Entry): boolean {
  return (
    lastPresentIn !== undefined &&
    state.status !== "rolledBack" &&
    (state.status !== "reverted" || state.isRevertPending === true)
  );
}

/** The name of the landing that brought a cherry-picked copy of the entry; undefined if the entry was not cherry-picked. */
export function getCherryPickName({ carrier }: Entry): string | undefined {
  return carrier?.isCopy === true ? carrier.name : undefined;
}

/** Replaces the given details of the entry, and keeps the others. */
export function withEntryDetails(entry: Entry, details: EntryDetails): Entry {
  return { ...entry, details: { ...entry.details, ...details } };
}

/** Whether the entry changed the target. Until Fleet has shown that, the location of the entry's files decides. */
export function mayHaveChanged({ impact, location }: Entry): boolean {
  return impact === undefined ? mayAffectGitRepo(location) : impact === "own";
}

/** True if Fleet's deployment ids changed with the entry, but the entry changed nothing that the target's clusters read. */
export function changesNoBundle({ bundles }: Entry): boolean {
  return bundles?.length === 0;
}

/** The impact to report. Fleet's deployment ids can suggest a change although the entry's bundles then show none. */
export function getReportedImpact({ impact, state }: Pick<Entry, "impact" | "state">): Entry["impact"] {
  return state.status === "unchanged" ? "none" : impact;
}

/** True if both entries may have changed the same bundle on the same cluster. */
export function sharesBundle(one: Entry, other: Entry): boolean {
  // An entry without a list of bundles may have changed any bundle.
  const isShared = (name: string) =>
    other.bundles?.includes(name) !== false && maySelectionsOverlap(one.places?.[name], other.places?.[name]);
  return getEntryBundles(one)?.some(isShared) ?? !changesNoBundle(other);
}

/** `Entry.bundles`, or the only bundle of a GitRepo if the entry changed it on only some of its clusters. */
export function getEntryBundles({ bundles, places }: Pick<Entry, "bundles" | "places">): readonly string[] | undefined {
  return bundles ?? (places && Object.keys(places));
}

/** True if the entry's own files explain the change of the target. */
export function isCertainCause({ location, isShared }: Entry): boolean {
  return location === "inside" && isShared !== true;
}

/** Selects the entries of the newest rollout, and among them those with files in the app's own folder. */
export function selectLikeliestCulprits(entries: readonly Entry[]): readonly Entry[] {
  const newest = entries.filter((it) => it.introducedBy === entries.at(-1)?.introducedBy);
  return filterOrAll(newest, isCertainCause);
}

/** The entries that pass the test, or all of them if none does. */
export function filterOrAll(entries: readonly Entry[], test: (entry: Entry) => boolean): readonly Entry[] {
  return entries.some(test) ? entries.filter(test) : entries;
}

/** "#2", or a short SHA for a push. `numberPrefix` is the character that the host puts before a pull request's number. */
export function formatEntryName({ number, commit }: Pick<Entry, "number" | "commit">, numberPrefix: string): string {
  return number === 0 ? commit.slice(0, 7) : `${numberPrefix}${number}`;
}

/** Equal for two entries of the same landing. */
export function getEntryId(entry: Pick<Entry, "number" | "commit">): string {
  return formatEntryName(entry, "#");
}

/** True if a later landing is known to have changed the entry's lines, unless that landing had no impact on this target. */
export function isEntryEdited({ loss, changedBy }: Entry, { entries }: Ledger, numberPrefix: string): boolean {
  return (
    loss !== undefined &&
    !entries.some((it) => getReportedImpact(it) === "none" && formatEntryName(it, numberPrefix) === changedBy)
  );
}

/** True if the entry was overwritten before it had any problem, and another change of the same bundles has a problem. */
export function isReplacedByUnhealthy(entry: Entry, { entries }: Ledger): boolean {
  const isUnhealthy = (it: Entry) => isEntryOpen(it.state) && it.details.cause !== undefined && sharesBundle(it, entry);
  return entry.details.cause === undefined && isOverwritten(entry) && entries.some(isUnhealthy);
}

/** True if later landings have undone a change that affects this GitRepo. A change of another app's files does not count. */
export function isEntryUndone({ content, impact, location }: Entry): boolean {
  return content === "undone" && (impact === "own" || location === "inside");
}

/** True if the entry is the inverse of an earlier one. */
export function isRevertEntry(entry: Entry, { entries }: Ledger, numberPrefix: string): boolean {
  return entries.some((it) => it.loss === "inverse" && it.changedBy === formatEntryName(entry, numberPrefix));
}

/** Returns the same ledger if `update` changes no entry, so that it is not stored again. */
export function mapEntries(ledger: Ledger, update: (entry: Entry) => Entry): Ledger {
  const entries = ledger.entries.map(update);
  if (entries.every((it, index) => it === ledger.entries[index])) return ledger;
  return { ...ledger, entries, version: Math.max(ledger.version, ...entries.map((it) => it.version)) };
}
