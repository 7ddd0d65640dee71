import type { TargetSnapshot } from "./entry-state.ts";
import type { Entry } from "./entry.ts";
import { mayAffectGitRepo } from "./folders.ts";
import { type Ledger, changesNoBundle, isEntryAbsent, isEntryOpen, isEntryUndone, mapEntries } from "./ledger.ts";
import { isOverwritten, listTracedLines } from "./trace.ts";
import { type StatusUpdate, setEntryState } from "./transitions.ts";

/**
 * Applies the transitions that need no outcome: an undone change becomes "reverted", and a change that returns is reopened.
 * `willSucceed` returns true for an entry that is about to get a success.
 */
export function applyRevertsAndReturns(
  ledger: Ledger,
  snapshot: TargetSnapshot,
  willSucceed?: (entry: Entry) => boolean,
): Ledger {
  const version = ledger.version + 1;
  return mapEntries(ledger, (entry) => {
    if (isEntryAbsent(entry) || hasReturnedOverwritten(entry)) return entry;
    if (isReverted(entry) && !isForOtherTargets(entry, snapshot)) return markReverted(entry, snapshot, version);
    if (!hasReturned(entry)) return entry;
    const waitsForSuccess = isRestoredByAnother(entry, ledger) && willSucceed?.(entry) !== true;
    return waitsForSuccess ? entry : reopenEntry(entry, snapshot, version);
  });
}

/**
 * A revert must be the exact inverse, unless the change has failed: line counts cannot distinguish a revert from an edit or a
 * move.
 */
function isReverted(entry: Entry): boolean {
  const { loss, state, location } = entry;
  // A landing in another app's folder stays open, so that `assignImpacts` can still rule it out when a later commit explains
  // Fleet's new deployment ids.
  if (state.status === "open" && !mayAffectGitRepo(location)) return false;
  if (!isEntryUndone(entry)) return false;
  return loss === "inverse" || (state.hasFailed === true && loss !== "overwrite");
}

function markReverted(entry: Entry, snapshot: TargetSnapshot, version: number): Entry {
  if (entry.state.status === "reverted") return entry;
  return setEntryState(entry, { ...snapshot, ...getRevertedStatus(entry), isRevertPending: true }, version);
}

export function getRevertedStatus({ changedBy, state }: Entry): StatusUpdate {
  return { status: "reverted", hasFailed: state.hasFailed, by: changedBy === undefined ? undefined : [changedBy] };
}

/**
 * For an entry that Fleet's commit contains: true if it is back after a rollback, or has all its lost lines again. A later change
 * that repeats only some of those lines is a separate change.
 */
function hasReturned({ state: { status, changedSince }, content }: Entry): boolean {
  if (status === "rolledBack") return true;
  const hadLostLines = status === "changed" || status === "unconfirmed" || status === "reverted" || changedSince !== undefined;
  return hadLostLines && content === "whole";
}

function reopenEntry(entry: Entry, snapshot: TargetSnapshot, version: number): Entry {
  const { hasFailed, wasDeployed } = entry.state;
  // An impact of "none" is evaluated again, because the change may affect the target this time.
  const impact = entry.impact === "own" ? entry.impact : undefined;
  const reintroduced = { ...entry, impact, introducedBy: snapshot.commit };
  return setEntryState(reintroduced, { ...snapshot, status: "open", hasFailed, wasDeployed }, version);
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
export function hasReturnedOverwritten(entry: Entry): boolean {
  return entry.state.status === "rolledBack" && isEditedAfterRunning(entry) && isOverwritten(entry);
}

/** True if the change was deployed before a rollback, has never failed, and has lost lines to a later edit. */
export function isEditedAfterRunning({ state, content, loss }: Entry): boolean {
  return state.wasDeployed === true && state.hasFailed !== true && (content === "partial" || loss === "overwrite");
}

/**
 * True if the entry is known not to affect this target, so its revert or rollback does not matter here. That is never known for
 * an entry that was added and removed within the same commit of Fleet.
 */
export function isForOtherTargets(entry: Entry, { commit }: TargetSnapshot): boolean {
  const { state, impact, introducedBy, isEvaluatedInGroup } = entry;
  if (isEvaluatedInGroup === true) return false;
  if (state.status === "unchanged") return true;
  const isWaiting = state.status === "open" || state.status === "heldUp";
  return isWaiting && introducedBy !== commit && (impact === "none" || changesNoBundle(entry));
}
