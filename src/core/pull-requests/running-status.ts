import type { Entry } from "./entry.ts";
import { type Ledger, changesNoBundle, isCertainCause, isEntryOpen, sharesBundle } from "./ledger.ts";
import { isEditedAfterRunning } from "./reverts.ts";
import { isOverwritten } from "./trace.ts";
import { type StatusUpdate, listOtherEntryNames } from "./transitions.ts";

export interface RunningContext extends Pick<Ledger, "entries"> {
  /** The entries whose change runs for the first time, or again after a failure. Oldest first. */
  readonly arriving: readonly Entry[];
  readonly numberPrefix: string;
}

/** The status of a change whose bundles are now healthy: "deployed", "changed" or "unconfirmed", depending on its trace. */
export function getRunningStatus(entry: Entry, { entries, arriving, numberPrefix }: RunningContext): StatusUpdate {
  if (isEditedAfterRunning(entry)) return { status: "deployed", changedSince: entry.changedBy };
  if (entry.content !== "whole") return hasRecoveredByItself(entry, entries) ? { status: "deployed" } : getLostLinesStatus(entry);
  const fix = findFix(entry, arriving);
  return {
    status: "deployed",
    sharedWith: listOtherEntryNames(entry, listOtherPossibleCauses(entry, arriving), numberPrefix),
    by: listOtherEntryNames(entry, fix === undefined ? [] : [fix], numberPrefix),
  };
}

/** If the entry has failed: the newest later change of the same bundle, preferably one whose own files explain that change. */
function findFix(entry: Entry, arriving: readonly Entry[]): Entry | undefined {
  if (entry.state.hasFailed !== true) return undefined;
  const later = arriving.slice(arriving.indexOf(entry) + 1);
  const fixes = later.filter((it) => it.state.status === "open" && sharesBundle(it, entry));
  return fixes.findLast(isCertainCause) ?? fixes.at(-1);
}

/** The entries of the same rollout that may have caused the change of the target instead of `entry`. */
function listOtherPossibleCauses(entry: Entry, arriving: readonly Entry[]): readonly Entry[] {
  const sameRollout = arriving.filter((it) => it.introducedBy === entry.introducedBy);
  // An entry that changes no bundle gets here only if the whole GitRepo is evaluated. Other entries then caused the outcome.
  if (changesNoBundle(entry)) return sameRollout.filter((it) => !changesNoBundle(it));
  return isCertainCause(entry) ? [] : sameRollout.filter((it) => sharesBundle(it, entry));
}

/** True if the change was deployed before it failed, and no other change has since arrived for the apps that were unhealthy. */
function hasRecoveredByItself(entry: Entry, entries: readonly Entry[]): boolean {
  const { state, unhealthyBundles } = entry;
  if (state.status !== "failed" || state.wasDeployed !== true) return false;
  const withUnhealthyBundles = { ...entry, bundles: unhealthyBundles?.map((it) => it.name) ?? entry.bundles };
  const fromEntryOn = entries.slice(entries.indexOf(entry));
  // The index of the landing that was Fleet's commit when the entry failed; -1 if that landing has no entry.
  const failedIndex = fromEntryOn.findLastIndex((it) => it.commit === state.commit);
  const hasArrivedSinceFailure = (it: Entry, index: number) =>
    isEntryOpen(it.state) || it.state.ms >= state.ms || (failedIndex !== -1 && index > failedIndex);
  const arrivedSince = fromEntryOn.filter((it, index) => it !== entry && hasArrivedSinceFailure(it, index));
  return !arrivedSince.some((it) => it.impact === "own" && sharesBundle(withUnhealthyBundles, it));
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
