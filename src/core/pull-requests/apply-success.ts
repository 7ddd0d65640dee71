import type { TargetBundles } from "../verdict/rollout.ts";
import { hasLostClusters, markEntryLost } from "./changed-clusters.ts";
import type { EntryState, RollbackInfo, TargetSnapshot } from "./entry-state.ts";
import type { Entry } from "./entry.ts";
import {
  type Ledger,
  changesNoBundle,
  getEntryBundles,
  isEntryAbsent,
  isEntryEdited,
  isEntryOpen,
  isEntrySuccessful,
  isEntryUndone,
  mapEntries,
} from "./ledger.ts";
import { applyRevertsAndReturns, getRevertedStatus, hasReturnedOverwritten, isForOtherTargets } from "./reverts.ts";
import { type RunningContext, getRunningStatus } from "./running-status.ts";
import { markTraceUnknown } from "./trace.ts";
import { type StatusUpdate, createTargetSnapshot, setEntryState, withAllClustersReady } from "./transitions.ts";
import { mayHaveBeenDisabled } from "./unhealthy-bundles.ts";

// Runs when the target, or some of its bundles, is healthy with a commit. Each entry that waits for an outcome then gets one: for
// example, "deployed" if all its lines are in that commit, or "rolledBack" if the commit no longer contains its landing.

export interface SuccessSnapshot extends TargetSnapshot {
  /**
   * How Fleet moved from `earlierCommit` to the commit of this success. Returns undefined if Fleet has moved on again since, and
   * the rollback is then not reported.
   */
  readonly getRollbackFrom: (earlierCommit: string) => RollbackInfo | undefined;
  /** Absent if Fleet has moved on to another commit since. */
  readonly targetBundles?: TargetBundles | undefined;
  /** Set if each entry is evaluated by its own bundles, and not by the whole GitRepo. */
  readonly isByBundle?: boolean;
  /** Set if only some bundles of the GitRepo are healthy. Returns true for an entry whose bundles are all among them. */
  readonly hasSettled?: ((entry: Entry) => boolean) | undefined;
  readonly getOtherFailingApps?: ((entry: Entry) => EntryState["otherFailingApps"]) | undefined;
}

interface SuccessContext extends RunningContext {
  readonly success: SuccessSnapshot;
  /** Only the fields of `success` that are stored in an entry's state. */
  readonly snapshot: TargetSnapshot;
}

/**
 * Sets the entries' states once every cluster runs the ledger's commit, or once some bundles do (`hasSettled`). `numberPrefix` is
 * the "#" in a name such as "#14", which differs between git hosts.
 */
export function applySuccess(before: Ledger, success: SuccessSnapshot, numberPrefix: string): Ledger {
  const { commit, ms, ready, total, offline, targetBundles, hasSettled } = success;
  const snapshot = { commit, ms, ready, total, ...(offline && { offline }) };
  // Without `hasSettled`, the whole target is healthy, so the success applies to every entry.
  const isDue = (entry: Entry) => hasSettled?.(entry) !== false;

  const reopened = applyRevertsAndReturns(before, snapshot, isDue);
  const ledger = mapEntries(reopened, (it) =>
    targetBundles && isDue(it) ? markIfUnconfirmable(it, reopened, targetBundles) : it,
  );

  const arriving = ledger.entries.filter((it) => isEntryOpen(it.state) && it.impact === "own" && !isEntryAbsent(it));
  const context = { success, snapshot, entries: ledger.entries, arriving, numberPrefix };
  const updated = mapEntries(ledger, (it) => (isDue(it) ? applySuccessToEntry(it, context, ledger.version + 1) : it));

  const isWholeTargetHealthy = hasSettled === undefined;
  return isWholeTargetHealthy && updated.runs !== commit ? { ...updated, runs: commit } : updated;
}

/** Marks the trace as unknown if the target may be healthy only because the change no longer runs on it. */
function markIfUnconfirmable(entry: Entry, ledger: Ledger, targetBundles: TargetBundles): Entry {
  if (hasLostClusters(entry, targetBundles)) return markEntryLost(entry);
  const mayBeDisabled = entry.location === "inside" && mayHaveBeenDisabled(entry, ledger, targetBundles);
  return mayBeDisabled ? { ...entry, ...markTraceUnknown(entry, "switchedOff"), unhealthyBundles: undefined } : entry;
}

function applySuccessToEntry(entry: Entry, context: SuccessContext, version: number): Entry {
  const status = chooseStatus(entry, context);
  if (status === undefined) return entry;
  const firstSuccess = isEntrySuccessful(status) ? (entry.firstSuccess ?? { version, ms: context.snapshot.ms }) : undefined;
  // `status` can be the entry's previous state, whose offline clusters must not remain if the new snapshot has none.
  const state = { ...status, offline: undefined, ...getEntrySnapshot(entry, context) };
  return setEntryState({ ...entry, firstSuccess }, state, version);
}

/** The first case that matches decides. undefined if the entry has nothing new to report. */
function chooseStatus(entry: Entry, context: SuccessContext): StatusUpdate | undefined {
  const { success, snapshot } = context;
  const { state, lastPresentIn } = entry;
  const isGone = isEntryAbsent(entry) || entry.content === "undone";
  if (isGone && isForOtherTargets(entry, snapshot)) return isEntryOpen(state) ? { status: "unchanged" } : undefined;
  if (state.status === "reverted") return completeRevert(entry);
  if (lastPresentIn !== undefined)
    return state.status === "rolledBack" ? undefined : getRolledBackStatus(state, success.getRollbackFrom(lastPresentIn));

  // An entry that is back after a rollback is open again, unless later landings have overwritten its lines. Both need an outcome.
  const awaitsOutcome = isEntryOpen(state) || hasReturnedOverwritten(entry);
  if (hasChangedNothing(entry, success)) return awaitsOutcome ? { status: "unchanged" } : undefined;
  if (awaitsOutcome) return { ...getRunningStatus(entry, context), otherFailingApps: success.getOtherFailingApps?.(entry) };

  // The entry has its outcome. If that success excluded a cluster which is back now, it is reported again with the new counts.
  const hasNewCounts = isIncompleteSuccess(state) && hasClusterReturned(state, getEntrySnapshot(entry, context));
  return hasNewCounts ? state : undefined;
}

/** The revert is deployed now, so the status is reported once more, without `isRevertPending`. */
function completeRevert(entry: Entry): StatusUpdate | undefined {
  const { isRevertPending, hasFailed, by } = entry.state;
  if (isRevertPending !== true) return undefined;
  // After a rollback, `changedBy` may name the rollback instead of the revert.
  return isEntryAbsent(entry) ? { status: "reverted", hasFailed, by } : getRevertedStatus(entry);
}

function getRolledBackStatus(
  { status, hasFailed, wasDeployed }: EntryState,
  rollback: RollbackInfo | undefined,
): StatusUpdate | undefined {
  return rollback && { status: "rolledBack", hasFailed, rollback, wasDeployed: status === "deployed" || wasDeployed };
}

/** True if the landing had no effect on the target. One that was undone before it ran has none either, but is not "unchanged". */
function hasChangedNothing(entry: Entry, { isByBundle = false }: SuccessSnapshot): boolean {
  if (isEntryUndone(entry)) return false;
  return entry.impact !== "own" || (isByBundle && changesNoBundle(entry));
}

/** The cluster counts for an entry's state: those of its own bundles if they are known, or else those of the whole target. */
function getEntrySnapshot(entry: Entry, { success: { isByBundle, targetBundles }, snapshot }: SuccessContext): TargetSnapshot {
  const bundles = getEntryBundles(entry);
  if (isByBundle !== true || bundles === undefined || targetBundles === undefined) return snapshot;
  const counts = targetBundles.countClusters(bundles, entry.places);
  // The Job of Fleet's commit has failed, so the counts for that commit do not show the clusters as ready. But they all run this
  // bundle as an earlier Job wrote it, and are healthy, which is what the entry's success is about.
  if (bundles.some((it) => targetBundles.byName.get(it)?.isHealthyAfterJobFailure))
    return withAllClustersReady(createTargetSnapshot(counts, snapshot));
  // A removed app has no clusters to count, and the problems of other apps must not count against its removal.
  return counts.total === 0 ? withAllClustersReady(snapshot) : createTargetSnapshot(counts, snapshot);
}

/** True for a success that excluded offline clusters, or that had no cluster at all. */
function isIncompleteSuccess(state: EntryState): boolean {
  return isEntrySuccessful(state) && (state.offline !== undefined || state.total === 0);
}

/**
 * True if a cluster that the `earlier` success excluded is back. The list of offline clusters may be truncated, so a cluster
 * whose name sorts after the list's end is not known to be back.
 */
function hasClusterReturned(
  earlier: TargetSnapshot,
  { commit, total, offline: offlineNow = { count: 0, names: [] } }: TargetSnapshot,
): boolean {
  // The earlier success had no cluster, so it looked like a removal of the app. Clusters that get the same commit disprove that.
  if (earlier.total === 0) return total > 0 && commit === earlier.commit;
  const mayStillBeOffline = (name: string) =>
    offlineNow.names.includes(name) || (offlineNow.count > offlineNow.names.length && name > (offlineNow.names.at(-1) ?? ""));
  return earlier.offline?.names.some((it) => !mayStillBeOffline(it)) === true;
}

/**
 * Records once on a deployed pull request that a later landing has changed its lines. It stays "deployed". A version bump is not
 * recorded: one follows nearly every release, and each would cost a comment edit.
 */
export function recordLaterEdits(ledger: Ledger, hasSettled: SuccessSnapshot["hasSettled"], numberPrefix: string): Ledger {
  return mapEntries(ledger, (entry) => {
    const { state, loss, changedBy, number, version } = entry;
    // A push has the number 0, and an entry that must not be reported has the version 0.
    const isReportedPullRequest = number !== 0 && version !== 0;
    const showsDeployed = isReportedPullRequest && state.status === "deployed" && state.changedSince === undefined;
    const isDue =
      showsDeployed &&
      loss !== "bump" &&
      !isEntryAbsent(entry) &&
      hasSettled?.(entry) !== false &&
      isEntryEdited(entry, ledger, numberPrefix);
    return isDue ? setEntryState(entry, { ...state, changedSince: changedBy }, ledger.version + 1) : entry;
  });
}
