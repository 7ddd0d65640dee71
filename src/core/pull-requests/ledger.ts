import type { PullRequest } from "../git/relation.ts";
import type { Changes } from "../verdict/bundles/bundle-changes.ts";
import type { NamedApps } from "../verdict/bundles/named-apps.ts";
import type { BundleFacts, Remedy, PodFault } from "../verdict/rollout.ts";
import { type FilePlace, mayConcern, type MovedFolder } from "./folders.ts";
import { type Trace, isOverwritten } from "./trace.ts";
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

/** A bundle as it was when a change of it was in trouble. It shows later whether the change was fixed, or only switched off. */
export interface TroubledBundle extends Pick<SeenBundle, "name" | "formerDigest"> {
  readonly cluster: string;
  /** 0 if it is not known, or the trouble is older than the change. */
  readonly resourceCount: number;
}

/** The version 1 stands for the successes that an earlier release has queued, which name no version. */
export const emptyLedger: Ledger = { commit: "", runs: "", lastChange: "", version: 1, entries: [] };

/** One landing on one target. */
export interface Entry extends Trace {
  /** 0 for a push. */
  readonly number: number;
  /** See `Landing.commit`. */
  readonly commit: string;
  /** Not stored: the host is asked again if an entry has news after a restart. */
  readonly pullRequest?: PullRequest | undefined;
  /** Set if it came as a cherry-pick: the name of the landing that brought the copy. */
  readonly copiedAs?: string | undefined;
  /** The name of the landing that brought it from another branch, if that is not `copiedAs`. */
  readonly carrier?: string | undefined;
  readonly place: FilePlace;
  /** Whether it changed the target. Absent until Fleet has shown that. */
  readonly impact?: "own" | "none" | undefined;
  /** The folders of its files, for as long as `bundles` may still change. */
  readonly folders?: readonly string[] | undefined;
  /** See `filesOf`. Kept for as long as `folders`. */
  readonly files?: readonly string[] | undefined;
  /** The bundles that have got its change, while a failed Job keeps it from others. Kept for as long as `folders`. */
  readonly appliedTo?: readonly string[] | undefined;
  /** The first few folders whose files it moved out of the GitRepo's own folders, and where they went. */
  readonly movedOut?: readonly MovedFolder[] | undefined;
  /** The bundles that it changed on the target. Absent if it counts for all, as in a GitRepo of one bundle. */
  readonly bundles?: readonly string[] | undefined;
  /** Set if the change of its bundles may be that of another landing alone. */
  readonly isShared?: true | undefined;
  /** What happened to its `bundles`. Only a comment keeps this. */
  readonly changes?: Changes | undefined;
  /** Its apps as they were at its outcome. Only a comment keeps this. */
  readonly apps?: NamedApps | undefined;
  /** What was last known to be wrong with its own change, until that runs. Only a comment keeps this. */
  readonly cause?: OwnCause | undefined;
  /** Until it has its outcome. */
  readonly troubled?: readonly TroubledBundle[] | undefined;
  /** Fleet's commit that brought its change. */
  readonly cameWith: string;
  /** Set while Fleet's commit lacks it: the last commit that had it. */
  readonly leftWith?: string | undefined;
  /** Its first success. A later failure keeps it; a success without it ends it. */
  readonly ran?: { readonly version: number; readonly ms: number } | undefined;
  readonly state: EntryState;
  /** The ledger's version that gave it its state; 0 if nobody is to be told. */
  readonly version: number;
  /** Set if the receiver did not ask for its state. */
  readonly isLeftOut?: true | undefined;
}

/**
 * - open: it has no outcome yet.
 * - unchanged: it changed nothing here.
 * - failed: its rollout fails · heldUp: the rollout fails for an older cause, or for the files of others.
 * - deployed: the target ran healthy with all its lines. That is a past fact, which later edits do not revise.
 * - changed: the target ran healthy with a part of it, or with newer values. It may have run whole before a rollback.
 * - unconfirmed: a later change may have removed it, or switched it off.
 * - reverted: a landing is its inverse, or it failed and none of its lines is left · rolledBack: Fleet has left its commit.
 */
export const words = [
  "open",
  "unchanged",
  "failed",
  "heldUp",
  "deployed",
  "changed",
  "unconfirmed",
  "reverted",
  "rolledBack",
] as const;

/** An entry's word, with all that a text about it needs. */
export interface EntryState extends Moment {
  readonly word: (typeof words)[number];
  /** The landings that reverted it, changed it, hold it up, or fixed its failure: "#14", or a short SHA. */
  readonly by?: readonly string[] | undefined;
  /** The other landings that the change, or the failure, may belong to. */
  readonly sharedWith?: readonly string[] | undefined;
  /** Set from a failure, or from a sign of one, until it runs whole. */
  readonly hasFailed?: true | undefined;
  /** Only with "failed" and "heldUp": the error of Fleet's Job, for as long as that keeps the change back. One line, untrusted. */
  readonly jobError?: string | undefined;
  /** Only with "open", in a comment or a status by app: set once its author is to hear what it waits for. */
  readonly wait?: OwnWait | undefined;
  /** Set from a rollback until its next outcome, if it was deployed before. */
  readonly wasDeployed?: true | undefined;
  /** Only with "changed": set if none of the lines that it added is left. */
  readonly isSuperseded?: true | undefined;
  /** The landing that took lines from it after it ran. A status has it only after a rollback. */
  readonly changedSince?: string | undefined;
  /** Only in a comment: other bundles that were failing when it ran. */
  readonly failingBeside?: { readonly count: number; readonly names: readonly string[] } | undefined;
  /** Only in a comment: the failure of its own bundle, among several. */
  readonly failure?: OwnFailure | undefined;
  /** Only in a comment, with "deployed": set while one of its bundles is in a crash loop that has not become a failure. */
  readonly crash?: { readonly bundle: string; readonly fault: PodFault; readonly text: string } | undefined;
  /** Only with "reverted": set until that has had a success. */
  readonly isUnderWay?: true | undefined;
  /** Only with "rolledBack". */
  readonly departure?: Departure | undefined;
}

/** A `Sentence`, and the time at which it was true. Untrusted. */
export interface OwnWait {
  readonly ms: number;
  readonly opening: string;
  readonly names: readonly string[];
  readonly count: number;
  readonly reason: string;
}

export interface OwnCause {
  /** One line, untrusted. */
  readonly text: string;
  /** Set while Pods show this. */
  readonly podFault?: PodFault | undefined;
}

/** As in `CommentRow`. */
export interface OwnFailure {
  readonly failed: number;
  readonly failedNames: readonly string[];
  readonly failureMessage: string;
  readonly workloadUrl?: string | undefined;
  readonly remedies?: readonly Remedy[] | undefined;
  readonly isDrift?: true | undefined;
}

/** The target as it was when a word was given. */
export interface Moment {
  /** Fleet's commit. */
  readonly commit: string;
  readonly ms: number;
  readonly ready: number;
  readonly total: number;
  /** The clusters that a success left out. The names are sorted, and may be fewer than `count`. */
  readonly offline?: { readonly count: number; readonly names: readonly string[] } | undefined;
}

export interface Departure {
  /** The last commit that had the entry. */
  readonly from: string;
  /** rewrite: a force-push, or a moved tag · switch: another branch or pin. */
  readonly how: "rollback" | "rewrite" | "switch";
}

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
  const isTroubled = (it: Entry) => isOpen(it.state) && it.cause !== undefined && sharesBundle(it, entry);
  return entry.cause === undefined && isOverwritten(entry) && entries.some(isTroubled);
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
