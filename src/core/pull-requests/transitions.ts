import type { ClusterCounts, TargetBundles } from "../verdict/rollout.ts";
import type { Entry } from "./entry.ts";
import type { RollbackInfo, EntryState, TargetSnapshot } from "./entry-state.ts";
import {
  type Ledger,
  getEntryBundles,
  changesNoBundle,
  getCherryPickName,
  isEntryAbsent,
  isCertainCause,
  isEntryEdited,
  isEntrySuccessful,
  isEntryOpen,
  isEntryUndone,
  formatEntryName,
  sharesBundle,
  withEntryDetails,
  mapEntries,
} from "./ledger.ts";
import { mayAffectGitRepo } from "./folders.ts";
import { isOverwritten, listTracedLines, markTraceUnknown } from "./trace.ts";
import { mayHaveBeenDisabled } from "./unhealthy-bundles.ts";
import { markEntryLost, hasLostClusters } from "./changed-clusters.ts";

export interface SuccessSnapshot extends TargetSnapshot {
  /**
   * How Fleet moved from `commit` to the successful commit; undefined if Fleet has moved on since, so that it is not reported.
   */
  readonly getRollbackFrom: (commit: string) => RollbackInfo | undefined;
  /** Absent if Fleet has moved on to another commit since. */
  readonly targetBundles?: TargetBundles | undefined;
  /** Set if each entry is evaluated by its own bundles, and not by the whole GitRepo. */
  readonly isByBundle?: boolean;
  /** Set if only some bundles of the GitRepo are healthy. Returns true for an entry whose bundles are all among them. */
  readonly hasSettled?: ((entry: Entry) => boolean) | undefined;
  readonly getOtherFailingApps?: ((entry: Entry) => EntryState["otherFailingApps"]) | undefined;
}

type StatusUpdate = Omit<EntryState, keyof TargetSnapshot>;

/**
 * Applies the transitions that need no outcome: an undone change becomes "reverted", and a change that returns is reopened.
 * `willSucceed` returns true for an entry that is about to get a success.
 */
export function applyRevertsAndReturns(
  ledger: Ledger,
  snapshot: TargetSnapshot,
  willSucceed?: (entry: Entry) => boolean,
): Ledger {
  return mapEntries(ledger, (entry) => {
    const { status, hasFailed, wasDeployed } = entry.state;
    if (isEntryAbsent(entry) || hasReturnedOverwritten(entry)) return entry;
    const version = ledger.version + 1;
    if (isReverted(entry) && !isForOtherTargets(entry, snapshot))
      return status === "reverted"
        ? entry
        : setEntryState(entry, { ...snapshot, ...getRevertedStatus(entry), isRevertPending: true }, version);
    // A later change that repeats only some lines of a reverted change is a separate change.
    const hadLostLines =
      status === "changed" || status === "unconfirmed" || status === "reverted" || entry.state.changedSince !== undefined;
    const isWholeAgain = entry.content === "whole" && hadLostLines;
    if (status !== "rolledBack" && !isWholeAgain) return entry;
    if (isRestoredByAnother(entry, ledger) && willSucceed?.(entry) !== true) return entry;
    const impact = entry.impact === "own" ? entry.impact : undefined;
    return setEntryState(
      { ...entry, impact, introducedBy: snapshot.commit },
      { ...snapshot, status: "open", hasFailed, wasDeployed },
      version,
    );
  });
}

/**
 * True if the change failed, its revert was deployed, and a newer landing without a success yet has restored its lines. That
 * landing is responsible for the rollout, so the change stays "reverted" until its lines run. A rollback of the revert has no
 * such landing.
 */
function isRestoredByAnother(entry: Entry, { entries }: Ledger): boolean {
  const { status, hasFailed, isRevertPending } = entry.state;
  if (status !== "reverted" || hasFailed !== true || isRevertPending === true || entry.impact !== "own") return false;
  const later = entries.slice(entries.indexOf(entry) + 1);
  const isOwnLine = (it: { key: string; delta: number }) =>
    listTracedLines(entry).some(({ key, delta }) => key === it.key && delta * it.delta > 0);
  return later.some((it) => !isEntryAbsent(it) && isEntryOpen(it.state) && listTracedLines(it).some(isOwnLine));
}

/**
 * True if the change ran, was rolled back, and has returned with its lines overwritten. It cannot affect this rollout, so it is
 * not reopened, and only waits for a success.
 */
function hasReturnedOverwritten(entry: Entry): boolean {
  return entry.state.status === "rolledBack" && isEditedAfterRunning(entry) && isOverwritten(entry);
}

function isEditedAfterRunning({ state, content, loss }: Entry): boolean {
  return state.wasDeployed === true && state.hasFailed !== true && (content === "partial" || loss === "overwrite");
}

/** Sets the entries' states once every cluster runs the ledger's commit, or once some bundles do (`hasSettled`). */
export function applySuccess(before: Ledger, success: SuccessSnapshot, numberPrefix: string): Ledger {
  const { getRollbackFrom, targetBundles, isByBundle = false, hasSettled, getOtherFailingApps, ...snapshot } = success;
  const isDue = (entry: Entry) => hasSettled?.(entry) !== false;
  const ledger = mapEntries(applyRevertsAndReturns(before, snapshot, isDue), (it) => {
    if (targetBundles === undefined || !isDue(it)) return it;
    if (hasLostClusters(it, targetBundles)) return markEntryLost(it);
    const mayBeDisabled = it.location === "inside" && mayHaveBeenDisabled(it, before, targetBundles);
    return mayBeDisabled ? { ...it, ...markTraceUnknown(it, "switchedOff"), unhealthyBundles: undefined } : it;
  });
  const version = ledger.version + 1;
  const arriving = ledger.entries.filter((it) => isEntryOpen(it.state) && it.impact === "own" && !isEntryAbsent(it));
  const getEntrySnapshot = (entry: Entry) => {
    const bundles = getEntryBundles(entry);
    const counts = isByBundle && bundles !== undefined ? targetBundles?.countClusters(bundles, entry.places) : undefined;
    if (counts === undefined) return snapshot;
    // The counts refer to Fleet's commit, which has not reached the clusters because its Job failed.
    if (bundles?.some((it) => targetBundles?.byName.get(it)?.isHealthyAfterJobFailure))
      return withAllClustersReady(createTargetSnapshot(counts, snapshot));
    // A removed app has no clusters to count, and the problems of other apps must not count against its removal.
    return counts.total === 0 ? withAllClustersReady(snapshot) : createTargetSnapshot(counts, snapshot);
  };
  const computeUpdate = (entry: Entry): StatusUpdate | undefined => {
    const { state, lastPresentIn } = entry;
    const { status } = state;
    if ((lastPresentIn !== undefined || entry.content === "undone") && isForOtherTargets(entry, snapshot))
      return isEntryOpen(state) ? { status: "unchanged" } : undefined;
    if (status === "reverted")
      return (
        state.isRevertPending &&
        (isEntryAbsent(entry) ? { status, hasFailed: state.hasFailed, by: state.by } : getRevertedStatus(entry))
      );
    if (lastPresentIn !== undefined)
      return status === "rolledBack" ? undefined : getRolledBackStatus(state, getRollbackFrom(lastPresentIn));
    const isUnchanged = hasChangedNothing(entry, isByBundle);
    if (isEntryOpen(state) || hasReturnedOverwritten(entry))
      return isUnchanged
        ? { status: "unchanged" }
        : {
            ...getRunningStatus(entry, { entries: ledger.entries, arriving, numberPrefix }),
            otherFailingApps: getOtherFailingApps?.(entry),
          };
    return !isUnchanged && isIncompleteSuccess(state) && hasClusterReturned(state, getEntrySnapshot(entry)) ? state : undefined;
  };
  const updated = mapEntries(ledger, (entry) => {
    const next = isDue(entry) ? computeUpdate(entry) : undefined;
    if (next === undefined) return entry;
    const firstSuccess = isEntrySuccessful(next) ? (entry.firstSuccess ?? { version, ms: snapshot.ms }) : undefined;
    return setEntryState({ ...entry, firstSuccess }, { ...next, offline: undefined, ...getEntrySnapshot(entry) }, version);
  });
  return updated.runs === snapshot.commit || hasSettled !== undefined ? updated : { ...updated, runs: snapshot.commit };
}

function hasChangedNothing(entry: Entry, isByBundle: boolean): boolean {
  return (entry.impact !== "own" || (isByBundle && changesNoBundle(entry))) && !isEntryUndone(entry);
}

/** True for a success that excluded offline clusters, or that had no cluster at all. */
function isIncompleteSuccess(state: EntryState): boolean {
  return isEntrySuccessful(state) && (state.offline !== undefined || state.total === 0);
}

/**
 * Records once on a deployed pull request that a later landing has changed its lines. It stays "deployed". A version bump is not
 * recorded: one follows nearly every release, and each would cost a comment edit.
 */
export function recordLaterEdits(ledger: Ledger, hasSettled: SuccessSnapshot["hasSettled"], numberPrefix: string): Ledger {
  return mapEntries(ledger, (entry) => {
    const { state, loss, changedBy, number, version } = entry;
    const showsDeployed = state.status === "deployed" && state.changedSince === undefined && number !== 0 && version !== 0;
    const isDue =
      showsDeployed &&
      loss !== "bump" &&
      !isEntryAbsent(entry) &&
      hasSettled?.(entry) !== false &&
      isEntryEdited(entry, ledger, numberPrefix);
    return isDue ? setEntryState(entry, { ...state, changedSince: changedBy }, ledger.version + 1) : entry;
  });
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

interface SuccessContext extends Pick<Ledger, "entries"> {
  /** The entries whose change runs for the first time, or again after a failure. */
  readonly arriving: readonly Entry[];
  readonly numberPrefix: string;
}

function getRunningStatus(entry: Entry, { entries, arriving, numberPrefix }: SuccessContext): StatusUpdate {
  if (isEditedAfterRunning(entry)) return { status: "deployed", changedSince: entry.changedBy };
  if (entry.content !== "whole") return hasRecoveredByItself(entry, entries) ? { status: "deployed" } : getLostLinesStatus(entry);
  const laterEntries = entry.state.hasFailed === true ? arriving.slice(arriving.indexOf(entry) + 1) : [];
  const fixes = laterEntries.filter((it) => it.state.status === "open" && sharesBundle(it, entry));
  const fix = fixes.findLast(isCertainCause) ?? fixes.at(-1);
  // An entry that changes no bundle gets here only if the whole GitRepo is evaluated. Other entries then caused the outcome.
  const isSharing = (it: Entry) =>
    changesNoBundle(entry) ? !changesNoBundle(it) : !isCertainCause(entry) && sharesBundle(it, entry);
  const together = arriving.filter((it) => it.introducedBy === entry.introducedBy && isSharing(it));
  return {
    status: "deployed",
    sharedWith: listOtherEntryNames(entry, together, numberPrefix),
    by: listOtherEntryNames(entry, fix === undefined ? [] : [fix], numberPrefix),
  };
}

/** True if the change was deployed before it failed, and no other change has since arrived for the apps that were unhealthy. */
function hasRecoveredByItself(entry: Entry, entries: readonly Entry[]): boolean {
  const { state, unhealthyBundles } = entry;
  if (state.status !== "failed" || state.wasDeployed !== true) return false;
  const unhealthyPart = { ...entry, bundles: unhealthyBundles?.map((it) => it.name) ?? entry.bundles };
  const later = entries.slice(entries.indexOf(entry));
  const failedIndex = later.findLastIndex((it) => it.commit === state.commit);
  const hasArrivedSince = (it: Entry, index: number) =>
    isEntryOpen(it.state) || it.state.ms >= state.ms || (failedIndex !== -1 && index > failedIndex);
  return !later.some(
    (it, index) => it !== entry && it.impact === "own" && hasArrivedSince(it, index) && sharesBundle(unhealthyPart, it),
  );
}

/**
 * The status of a change that has lost lines by the time of the success. If all its lines are gone but it never failed, it is
 * "unconfirmed": the lines may have been moved or adjusted, or the removed lines may be equal lines of another YAML key.
 */
function getLostLinesStatus(entry: Entry): StatusUpdate {
  const { content, changedBy } = entry;
  const { hasFailed } = entry.state;
  const by = changedBy === undefined ? undefined : [changedBy];
  if (content === "unknown") return { status: "unconfirmed", reason: entry.unknownReason, hasFailed, by };
  if (content === "undone" && hasFailed !== true) return { status: "unconfirmed", reason: "linesChanged", by };
  return { status: "changed", hasFailed, by, ...(isOverwritten(entry) && { isSuperseded: true }) };
}

function getRolledBackStatus(
  { status, hasFailed, wasDeployed }: EntryState,
  rollback: RollbackInfo | undefined,
): StatusUpdate | undefined {
  return rollback && { status: "rolledBack", hasFailed, rollback, wasDeployed: status === "deployed" || wasDeployed };
}

function getRevertedStatus({ changedBy, state }: Entry): StatusUpdate {
  return { status: "reverted", hasFailed: state.hasFailed, by: changedBy === undefined ? undefined : [changedBy] };
}

/**
 * True if the entry is known not to affect this target, so its revert or rollback does not matter here. That is never known for
 * an entry that was added and removed within the same commit of Fleet.
 */
function isForOtherTargets(entry: Entry, { commit }: TargetSnapshot): boolean {
  const { state, impact, introducedBy, isEvaluatedInGroup } = entry;
  if (isEvaluatedInGroup === true) return false;
  if (state.status === "unchanged") return true;
  const isWaiting = state.status === "open" || state.status === "heldUp";
  return isWaiting && introducedBy !== commit && (impact === "none" || changesNoBundle(entry));
}

/**
 * A revert must be the exact inverse, unless the change has failed: line counts cannot distinguish a revert from an edit or a
 * move.
 */
function isReverted(entry: Entry): boolean {
  const { loss, state, location } = entry;
  // A landing in another app's folder stays open, so that `assignImpacts` can still rule it out when a later commit explains the
  // ids.
  if (state.status === "open" && !mayAffectGitRepo(location)) return false;
  return isEntryUndone(entry) && (loss === "inverse" || (state.hasFailed === true && loss !== "overwrite"));
}

/**
 * True if a cluster that the `earlier` success excluded is back. The list of offline clusters may be truncated, so a cluster
 * whose name sorts after the list's end is not known to be back.
 */
function hasClusterReturned(
  earlier: TargetSnapshot,
  { commit, total, offline: offlineNow = { count: 0, names: [] } }: TargetSnapshot,
): boolean {
  // If an empty target gets clusters under the same commit, then that commit had not removed the app from the target.
  if (earlier.total === 0) return total > 0 && commit === earlier.commit;
  const mayStillBeOffline = (name: string) =>
    offlineNow.names.includes(name) || (offlineNow.count > offlineNow.names.length && name > (offlineNow.names.at(-1) ?? ""));
  return earlier.offline?.names.some((it) => !mayStillBeOffline(it)) === true;
}

/** The names of `others` without the entry; undefined if none is left. A cherry-pick and its original count as one change. */
export function listOtherEntryNames(entry: Entry, others: readonly Entry[], numberPrefix: string): readonly string[] | undefined {
  const names = others
    .filter((it) => it !== entry && getCherryPickName(it) === undefined)
    .map((it) => formatEntryName(it, numberPrefix));
  const otherNames = names.filter((it) => it !== getCherryPickName(entry));
  return otherNames.length === 0 ? undefined : otherNames;
}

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
