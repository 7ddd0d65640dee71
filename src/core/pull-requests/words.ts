import type { ClusterCounts, TargetBundles } from "../verdict/rollout.ts";
import type { Entry } from "./entry.ts";
import type { Departure, EntryState, Moment } from "./entry-state.ts";
import {
  type Ledger,
  bundlesOf,
  changesNoBundle,
  copiedAs,
  hasLeft,
  isCertain,
  isEdited,
  isGreen,
  isOpen,
  isUndone,
  nameOf,
  sharesBundle,
  withDetails,
  withEntries,
} from "./ledger.ts";
import { mayConcern } from "./folders.ts";
import { isOverwritten, linesOf, markUnknown } from "./trace.ts";
import { maySwitchOff } from "./trouble.ts";
import { asLost, hasLostItsClusters } from "./own-clusters.ts";

export interface Success extends Moment {
  /** How Fleet came from `commit` to the successful commit; undefined if Fleet has moved on since, so that this is no news. */
  readonly departureFrom: (commit: string) => Departure | undefined;
  /** Absent if Fleet has moved on to another commit since. */
  readonly targetBundles?: TargetBundles | undefined;
  /** Set if each entry is judged by its own bundles, and not by the whole GitRepo. */
  readonly isByBundle?: boolean;
  /** Set if only some bundles of the GitRepo are healthy. Returns true for an entry whose bundles are all among them. */
  readonly hasSettled?: ((entry: Entry) => boolean) | undefined;
  readonly failingBeside?: ((entry: Entry) => EntryState["failingBeside"]) | undefined;
}

type Said = Omit<EntryState, keyof Moment>;

/**
 * Updates the states that need no outcome: an undone change becomes "reverted", and a change that returns is open again. `runs`
 * returns true for an entry that is about to get a success.
 */
export function whileUnderWay(ledger: Ledger, moment: Moment, runs?: (entry: Entry) => boolean): Ledger {
  return withEntries(ledger, (entry) => {
    const { word, hasFailed, wasDeployed } = entry.state;
    if (hasLeft(entry) || hasReturnedOverwritten(entry)) return entry;
    const version = ledger.version + 1;
    if (isReverted(entry) && !isForOtherTargets(entry, moment))
      return word === "reverted" ? entry : said(entry, { ...moment, ...revertedBy(entry), isUnderWay: true }, version);
    // A later change that repeats only some lines of a reverted one is a change of its own.
    const hadLost = word === "changed" || word === "unconfirmed" || word === "reverted" || entry.state.changedSince !== undefined;
    const isWholeAgain = entry.content === "whole" && hadLost;
    if (word !== "rolledBack" && !isWholeAgain) return entry;
    if (isRestoredByAnother(entry, ledger) && runs?.(entry) !== true) return entry;
    const impact = entry.impact === "own" ? entry.impact : undefined;
    return said({ ...entry, impact, cameWith: moment.commit }, { ...moment, word: "open", hasFailed, wasDeployed }, version);
  });
}

/**
 * True if the change has failed, its revert was deployed, and a newer landing that has no success yet has brought its lines back. That landing
 * is responsible for the rollout, so the change stays "reverted" until its lines run. A rollback of the revert has no such landing.
 */
function isRestoredByAnother(entry: Entry, { entries }: Ledger): boolean {
  const { word, hasFailed, isUnderWay } = entry.state;
  if (word !== "reverted" || hasFailed !== true || isUnderWay === true || entry.impact !== "own") return false;
  const later = entries.slice(entries.indexOf(entry) + 1);
  const isOwnLine = (it: { key: string; made: number }) =>
    linesOf(entry).some(({ key, made }) => key === it.key && made * it.made > 0);
  return later.some((it) => !hasLeft(it) && isOpen(it.state) && linesOf(it).some(isOwnLine));
}

/**
 * True if the change ran, was rolled back, and has returned with its lines overwritten. It cannot affect this rollout, so it is
 * not opened again, and only waits for a success.
 */
function hasReturnedOverwritten(entry: Entry): boolean {
  return entry.state.word === "rolledBack" && isEditedAfterRunning(entry) && isOverwritten(entry);
}

function isEditedAfterRunning({ state, content, loss }: Entry): boolean {
  return state.wasDeployed === true && state.hasFailed !== true && (content === "partial" || loss === "overwrite");
}

/** Sets the entries' states once every cluster runs the ledger's commit, or once some bundles do (`hasSettled`). */
export function afterSuccess(before: Ledger, success: Success, numberPrefix: string): Ledger {
  const { departureFrom, targetBundles, isByBundle = false, hasSettled, failingBeside, ...moment } = success;
  const isDue = (entry: Entry) => hasSettled?.(entry) !== false;
  const ledger = withEntries(whileUnderWay(before, moment, isDue), (it) => {
    if (targetBundles === undefined || !isDue(it)) return it;
    if (hasLostItsClusters(it, targetBundles)) return asLost(it);
    const isInDoubt = it.place === "inside" && maySwitchOff(it, before, targetBundles);
    return isInDoubt ? { ...it, ...markUnknown(it, "switchedOff"), troubled: undefined } : it;
  });
  const version = ledger.version + 1;
  const arriving = ledger.entries.filter((it) => isOpen(it.state) && it.impact === "own" && !hasLeft(it));
  const momentFor = (entry: Entry) => {
    const bundles = bundlesOf(entry);
    const counts = isByBundle && bundles !== undefined ? targetBundles?.countsOf(bundles, entry.places) : undefined;
    if (counts === undefined) return moment;
    // The counts are about Fleet's commit, which a failed Job has kept from the clusters.
    if (bundles?.some((it) => targetBundles?.byName.get(it)?.runsBehindJob)) return asAllReady(momentOf(counts, moment));
    // A removed app has no clusters to count, and the trouble of other apps must not count against its removal.
    return counts.total === 0 ? asAllReady(moment) : momentOf(counts, moment);
  };
  const wordFor = (entry: Entry): Said | undefined => {
    const { state, leftWith } = entry;
    const { word } = state;
    if ((leftWith !== undefined || entry.content === "undone") && isForOtherTargets(entry, moment))
      return isOpen(state) ? { word: "unchanged" } : undefined;
    if (word === "reverted")
      return state.isUnderWay && (hasLeft(entry) ? { word, hasFailed: state.hasFailed, by: state.by } : revertedBy(entry));
    if (leftWith !== undefined) return word === "rolledBack" ? undefined : rolledBack(state, departureFrom(leftWith));
    const isIdle = hasChangedNothing(entry, isByBundle);
    if (isOpen(state) || hasReturnedOverwritten(entry))
      return isIdle
        ? { word: "unchanged" }
        : { ...onceRunning(entry, { entries: ledger.entries, arriving, numberPrefix }), failingBeside: failingBeside?.(entry) };
    return !isIdle && isIncompleteSuccess(state) && hasClusterReturned(state, momentFor(entry)) ? state : undefined;
  };
  const judged = withEntries(ledger, (entry) => {
    const next = isDue(entry) ? wordFor(entry) : undefined;
    if (next === undefined) return entry;
    const ran = isGreen(next) ? (entry.ran ?? { version, ms: moment.ms }) : undefined;
    return said({ ...entry, ran }, { ...next, offline: undefined, ...momentFor(entry) }, version);
  });
  return judged.runs === moment.commit || hasSettled !== undefined ? judged : { ...judged, runs: moment.commit };
}

function hasChangedNothing(entry: Entry, isByBundle: boolean): boolean {
  return (entry.impact !== "own" || (isByBundle && changesNoBundle(entry))) && !isUndone(entry);
}

/** True for a success that left out offline clusters, or that had no cluster at all. */
function isIncompleteSuccess(state: EntryState): boolean {
  return isGreen(state) && (state.offline !== undefined || state.total === 0);
}

/**
 * Notes once on a deployed pull request that a later landing has changed its lines. It stays "deployed". A version bump is not
 * noted: one follows nearly every release, and each would cost an edit of a comment.
 */
export function withLaterEdits(ledger: Ledger, hasSettled: Success["hasSettled"], numberPrefix: string): Ledger {
  return withEntries(ledger, (entry) => {
    const { state, loss, changedBy, number, version } = entry;
    const showsDeployed = state.word === "deployed" && state.changedSince === undefined && number !== 0 && version !== 0;
    const isDue =
      showsDeployed &&
      loss !== "bump" &&
      !hasLeft(entry) &&
      hasSettled?.(entry) !== false &&
      isEdited(entry, ledger, numberPrefix);
    return isDue ? said(entry, { ...state, changedSince: changedBy }, ledger.version + 1) : entry;
  });
}

export function momentOf(clusters: ClusterCounts, { commit, ms }: Pick<Moment, "commit" | "ms">): Moment {
  const { ready, total, offline: count, offlineNames: names } = clusters;
  return { commit, ms, ready, total, ...(count > 0 && { offline: { count, names } }) };
}

/** The moment as if every cluster that is not offline were ready. */
export function asAllReady(moment: Moment): Moment {
  return { ...moment, ready: moment.total - (moment.offline?.count ?? 0) };
}

/** Keeps the states that entries got with this commit from being reported: the receiver has them, or did not ask for them. */
export function withoutNews(ledger: Ledger, { commit, isLeftOut }: Pick<Entry, "commit" | "isLeftOut">): Ledger {
  return withEntries(ledger, (it) => {
    if (it.state.commit !== commit || it.state.word === "open" || it.version === 0) return it;
    return { ...it, version: 0, ran: it.ran && { ...it.ran, version: 0 }, isLeftOut };
  });
}

interface Arrival extends Pick<Ledger, "entries"> {
  /** The entries whose change runs for the first time, or again after a failure. */
  readonly arriving: readonly Entry[];
  readonly numberPrefix: string;
}

function onceRunning(entry: Entry, { entries, arriving, numberPrefix }: Arrival): Said {
  if (isEditedAfterRunning(entry)) return { word: "deployed", changedSince: entry.changedBy };
  if (entry.content !== "whole") return hasRecoveredByItself(entry, entries) ? { word: "deployed" } : withLostLines(entry);
  const later = entry.state.hasFailed === true ? arriving.slice(arriving.indexOf(entry) + 1) : [];
  const fixes = later.filter((it) => it.state.word === "open" && sharesBundle(it, entry));
  const fix = fixes.findLast(isCertain) ?? fixes.at(-1);
  // An entry that changes no bundle gets here only if the whole GitRepo is judged. Other entries then caused the outcome.
  const isSharing = (it: Entry) => (changesNoBundle(entry) ? !changesNoBundle(it) : !isCertain(entry) && sharesBundle(it, entry));
  const together = arriving.filter((it) => it.cameWith === entry.cameWith && isSharing(it));
  return {
    word: "deployed",
    sharedWith: namesBeside(entry, together, numberPrefix),
    by: namesBeside(entry, fix === undefined ? [] : [fix], numberPrefix),
  };
}

/** True if the change was deployed before it failed, and no other change has since come for the apps that were in trouble. */
function hasRecoveredByItself(entry: Entry, entries: readonly Entry[]): boolean {
  const { state, troubled } = entry;
  if (state.word !== "failed" || state.wasDeployed !== true) return false;
  const ill = { ...entry, bundles: troubled?.map((it) => it.name) ?? entry.bundles };
  const later = entries.slice(entries.indexOf(entry));
  const failedAt = later.findLastIndex((it) => it.commit === state.commit);
  const hasComeSince = (it: Entry, index: number) =>
    isOpen(it.state) || it.state.ms >= state.ms || (failedAt !== -1 && index > failedAt);
  return !later.some((it, index) => it !== entry && it.impact === "own" && hasComeSince(it, index) && sharesBundle(ill, it));
}

/**
 * The state of a change that is not whole at the success. If all its lines are gone but it never failed, it is "unconfirmed": the
 * lines may have been moved or tuned, or the removed lines may be equal lines of another YAML key.
 */
function withLostLines(entry: Entry): Said {
  const { content, changedBy } = entry;
  const { hasFailed } = entry.state;
  const by = changedBy === undefined ? undefined : [changedBy];
  if (content === "unknown") return { word: "unconfirmed", reason: entry.unknownReason, hasFailed, by };
  if (content === "undone" && hasFailed !== true) return { word: "unconfirmed", reason: "linesChanged", by };
  return { word: "changed", hasFailed, by, ...(isOverwritten(entry) && { isSuperseded: true }) };
}

function rolledBack({ word, hasFailed, wasDeployed }: EntryState, departure: Departure | undefined): Said | undefined {
  return departure && { word: "rolledBack", hasFailed, departure, wasDeployed: word === "deployed" || wasDeployed };
}

function revertedBy({ changedBy, state }: Entry): Said {
  return { word: "reverted", hasFailed: state.hasFailed, by: changedBy === undefined ? undefined : [changedBy] };
}

/**
 * True if the entry was seen to leave this target alone, so that its revert or rollback does not matter here. That was never seen
 * of an entry that came and went with the same commit.
 */
function isForOtherTargets(entry: Entry, { commit }: Moment): boolean {
  const { state, impact, cameWith, isJudgedInGroup } = entry;
  if (isJudgedInGroup === true) return false;
  if (state.word === "unchanged") return true;
  const isWaiting = state.word === "open" || state.word === "heldUp";
  return isWaiting && cameWith !== commit && (impact === "none" || changesNoBundle(entry));
}

/** A revert must be the exact inverse, unless the change has failed: line counts cannot tell a revert from an edit or a move. */
function isReverted(entry: Entry): boolean {
  const { loss, state, place } = entry;
  // A landing in another app's folder stays open, so that `withImpacts` can still clear it when a later commit explains the ids.
  if (state.word === "open" && !mayConcern(place)) return false;
  return isUndone(entry) && (loss === "inverse" || (state.hasFailed === true && loss !== "overwrite"));
}

/**
 * True if a cluster that the success `then` left out is back. The list of offline clusters may be cut, so a cluster whose name
 * sorts after the list's end is not known to be back.
 */
function hasClusterReturned(then: Moment, { commit, total, offline: now = { count: 0, names: [] } }: Moment): boolean {
  // If an empty target gets clusters under the same commit, then that commit had not removed the app from the target.
  if (then.total === 0) return total > 0 && commit === then.commit;
  const mayBeAway = (name: string) =>
    now.names.includes(name) || (now.count > now.names.length && name > (now.names.at(-1) ?? ""));
  return then.offline?.names.some((it) => !mayBeAway(it)) === true;
}

/** The names of `others` without the entry; undefined if none is left. A cherry-pick and its original count as one change. */
export function namesBeside(entry: Entry, others: readonly Entry[], numberPrefix: string): readonly string[] | undefined {
  const names = others.filter((it) => it !== entry && copiedAs(it) === undefined).map((it) => nameOf(it, numberPrefix));
  const beside = names.filter((it) => it !== copiedAs(entry));
  return beside.length === 0 ? undefined : beside;
}

/** Gives the entry a state that is to be reported, and drops the notes on trouble that this state ends. */
export function said(entry: Entry, state: EntryState, version: number): Entry {
  const next = { ...entry, state, version, isLeftOut: undefined, troubled: isOpen(state) ? entry.troubled : undefined };
  return isGreen(state) ? withDetails(next, { cause: undefined }) : next;
}
