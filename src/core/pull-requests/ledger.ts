import type { BundleFacts } from "../verdict/rollout.ts";
import type { EntryState } from "./entry-state.ts";
import type { Entry, EntryDetails } from "./entry.ts";
import { mayConcern } from "./folders.ts";
import { isOverwritten } from "./trace.ts";
import type { ValueTags } from "./value-tags.ts";

/*
 * What became of each pull request? Every stream keeps a ledger with one word for each, and every destination reads that.
 *
 * 1. move.ts brings the ledger to Fleet's commit. The lines of each landing that came or went say what is left of the others.
 * 2. impacts.ts says which of the new landings changed the target, by Fleet's ids and by their files.
 * 3. match-bundles.ts says which of the GitRepo's bundles each of them changed.
 * 4. words.ts gives each entry its word at a success, and failures.ts at a failure. If Fleet's Job fails, failed-job.ts goes by files.
 *
 * This room knows no kind of destination and no way of merging. A doubt becomes "unconfirmed", and never a further rule.
 */

export interface Ledger {
  /** The commit in which the entries' traces are measured; "" before the first. */
  readonly commit: string;
  /** The last commit whose success the entries have seen. */
  readonly runs: string;
  /** The last commit that changed the target. */
  readonly lastChange: string;
  /** Grows whenever an entry gets another state. News is what has a greater version than the receiver was told. */
  readonly version: number;
  /** The version with which the ledger last passed commits that it could not list. */
  readonly gapVersion?: number | undefined;
  /** Set until the first outcome if an earlier release has told a part of what the ledger is about to find. */
  readonly isResumed?: true | undefined;
  /** Set once the GitRepo has had several bundles. The last that is left of them then keeps its name. */
  readonly isDivided?: true | undefined;
  /** The folders of bundles whose names Fleet has cut, as far as the landings' files have shown them. */
  readonly cutFolders?: readonly string[] | undefined;
  /** Oldest first. */
  readonly entries: readonly Entry[];
  /** Absent if no bundle of the target has Helm values from git. */
  readonly tags?: ValueTags | undefined;
  /** The target's bundles before the entries that still have `folders`, sorted by name. Absent if they are not known. */
  readonly bundles?: readonly SeenBundle[] | undefined;
}

export interface SeenBundle extends BundleFacts {
  /** Its digest before its last change, until that change runs. */
  readonly formerDigest?: string | undefined;
}

/** The version 1 stands for the successes that an earlier release has queued, which name no version. */
export const emptyLedger: Ledger = { commit: "", runs: "", lastChange: "", version: 1, entries: [] };

export function isOpen({ word }: Pick<EntryState, "word">): boolean {
  return word === "open" || word === "failed" || word === "heldUp";
}

/** Green needs evidence: a change that has failed turns green only if its lines are still there. */
export function isGreen({ word, hasFailed }: Pick<EntryState, "word" | "hasFailed">): boolean {
  return word === "deployed" || word === "unchanged" || (word === "changed" && hasFailed !== true);
}

/** True if there is something to tell its author: an outcome, or what it waits for. */
export function hasWord({ state }: Pick<Entry, "state">): boolean {
  return state.word !== "open" || state.wait !== undefined;
}

export function isHeldUpByJob({ state }: Pick<Entry, "state">): boolean {
  return state.word === "heldUp" && state.jobError !== undefined;
}

export function hasLeft({ leftWith }: Entry): boolean {
  return leftWith !== undefined;
}

/** The name of the landing that brought a cherry-picked copy of the entry; undefined if the entry did not come as a copy. */
export function copiedAs({ carrier }: Entry): string | undefined {
  return carrier?.isCopy === true ? carrier.name : undefined;
}

/** Replaces the given details of the entry, and keeps the others. */
export function withDetails(entry: Entry, details: EntryDetails): Entry {
  return { ...entry, details: { ...entry.details, ...details } };
}

/** Until Fleet has shown whether the entry changed the target, its files say so. */
export function mayHaveChanged({ impact, place }: Entry): boolean {
  return impact === undefined ? mayConcern(place) : impact === "own";
}

/** True if Fleet's ids changed with it, but nothing that the target's clusters read was its own. */
export function changesNoBundle({ bundles }: Entry): boolean {
  return bundles?.length === 0;
}

/** Fleet's ids can call a landing a change that its bundles then show to be none. */
export function impactOf({ impact, state }: Pick<Entry, "impact" | "state">): Entry["impact"] {
  return state.word === "unchanged" ? "none" : impact;
}

export function sharesBundle(one: Entry, other: Entry): boolean {
  return one.bundles?.some((it) => other.bundles?.includes(it) !== false) ?? !changesNoBundle(other);
}

/** True if its own files explain the change. */
export function isCertain({ place, isShared }: Entry): boolean {
  return place === "inside" && isShared !== true;
}

/** The newest change is to blame. Beside a landing in the app's own folder, a shared file is the less likely cause. */
export function likeliestOf(entries: readonly Entry[]): readonly Entry[] {
  const newest = entries.filter((it) => it.cameWith === entries.at(-1)?.cameWith);
  return narrowed(newest, isCertain);
}

/** The entries that pass the test, or all of them if none does. */
export function narrowed(entries: readonly Entry[], test: (entry: Entry) => boolean): readonly Entry[] {
  return entries.some(test) ? entries.filter(test) : entries;
}

/** For people: "#2", or a short SHA. `numberPrefix` is the host's character before a number. */
export function nameOf({ number, commit }: Pick<Entry, "number" | "commit">, numberPrefix: string): string {
  return number === 0 ? commit.slice(0, 7) : `${numberPrefix}${number}`;
}

/** Equal for two entries of the same landing. */
export function idOf(entry: Pick<Entry, "number" | "commit">): string {
  return nameOf(entry, "#");
}

/** True if a later landing was seen to take lines from the entry, and did not leave this target alone. */
export function isEdited({ loss, changedBy }: Entry, { entries }: Ledger, numberPrefix: string): boolean {
  return loss !== undefined && !entries.some((it) => impactOf(it) === "none" && nameOf(it, numberPrefix) === changedBy);
}

/** True if a later change has overwritten the entry before it had any trouble, and has trouble itself. */
export function isReplacedByTroubled(entry: Entry, { entries }: Ledger): boolean {
  const isTroubled = (it: Entry) => isOpen(it.state) && it.details.cause !== undefined && sharesBundle(it, entry);
  return entry.details.cause === undefined && isOverwritten(entry) && entries.some(isTroubled);
}

/** True if later landings have undone a change that concerns this GitRepo. A change of another app's files does not count. */
export function isUndone({ content, impact, place }: Entry): boolean {
  return content === "undone" && (impact === "own" || place === "inside");
}

/** True if the entry is the inverse of an earlier one. */
export function isRevert(entry: Entry, { entries }: Ledger, numberPrefix: string): boolean {
  return entries.some((it) => it.loss === "inverse" && it.changedBy === nameOf(entry, numberPrefix));
}

/** Returns `ledger` itself if `change` returns every entry itself, so that nothing is stored again. */
export function withEntries(ledger: Ledger, change: (entry: Entry) => Entry): Ledger {
  const entries = ledger.entries.map(change);
  if (entries.every((it, index) => it === ledger.entries[index])) return ledger;
  return { ...ledger, entries, version: Math.max(ledger.version, ...entries.map((it) => it.version)) };
}
