import { computeBundleName, toSlug } from "../fleet/bundle-name.ts";
import type { Rollout } from "../verdict/rollout.ts";
import { isPartlyApplied } from "../verdict/bundles/target-bundles.ts";
import { type FailureSnapshot, listEntriesInScope, listOtherCulprits } from "./failures.ts";
import type { Entry } from "./entry.ts";
import type { TargetSnapshot } from "./entry-state.ts";
import { findJobCulprits } from "./job-culprits.ts";
import { type Ledger, isEntryAbsent, isEntryOpen, mayHaveChanged, mapEntries } from "./ledger.ts";
import { listBundlesInJobError, listEntryFoldersInJobError, findUnwrittenBundles } from "./unwritten-bundles.ts";
import { listOtherEntryNames, setEntryState } from "./transitions.ts";

export interface FailedJob {
  readonly rollout: Rollout;
  readonly failure: FailureSnapshot;
  /** One line, untrusted. */
  readonly error: string;
  readonly getAppName: (bundle: string) => string;
}

/** Marks the entries that are blamed for the Job as failed. Every other change that the Job has not applied is blocked. */
export function applyJobFailure(ledger: Ledger, job: FailedJob, numberPrefix: string): Ledger {
  const { rollout, failure, error: jobError } = job;
  const { commit, ms, ready, total, offline } = failure;
  const blocked = isPartlyApplied(rollout)
    ? ledger.entries.filter((it) => !isEntryAbsent(it) && findUnwrittenBundles(it, rollout) !== undefined)
    : listEntriesInScope(ledger, failure);
  const unapplied = new Set(blocked.filter(isUnapplied));
  const blamed = findJobCulprits(ledger, { rollout, unapplied: [...unapplied], numberPrefix });
  const culprits = [...new Set(blamed.flat())];
  const jobState = { commit, ms, ready, total, offline, jobError };
  return mapEntries(ledger, (entry) => {
    const { state } = entry;
    if (state.status === "failed" || !unapplied.has(entry)) return entry;
    const group = blamed.find((it) => it.includes(entry));
    if (group !== undefined) {
      const sharedWith = listOtherCulprits(entry, group, numberPrefix);
      return setEntryState(entry, { ...jobState, status: "failed", hasFailed: true, sharedWith }, ledger.version + 1);
    }
    const by = listOtherEntryNames(entry, culprits, numberPrefix) ?? listOtherUnreadableApps(entry, job);
    // A blocked entry is reported again only if none of its current blockers (`by`) was recorded before.
    const isAlreadyRecorded = state.jobError !== undefined && (by?.some((it) => state.by?.includes(it)) ?? true);
    return isAlreadyRecorded
      ? entry
      : setEntryState(entry, { ...jobState, status: "heldUp", hasFailed: state.hasFailed, by }, ledger.version + 1);
  });
}

/** undefined if there are none. The names are reduced to plain text, because no output escapes `by`. */
function listOtherUnreadableApps(entry: Entry, { rollout, getAppName }: FailedJob): readonly string[] | undefined {
  const own = new Set(listEntryFoldersInJobError(entry, rollout).map((it) => computeBundleName(rollout.gitRepo.name, it)));
  const names = listBundlesInJobError(rollout).flatMap((it) => (own.has(it) ? [] : toSlug(getAppName(it))));
  return names.length === 0 ? undefined : [...new Set(names)];
}

function isUnapplied(entry: Entry): boolean {
  return isEntryOpen(entry.state) && mayHaveChanged(entry) && entry.pendingMatch !== undefined;
}

/**
 * Removes the Job's error from each entry whose Bundles Fleet has written by now. A blocked entry is reopened, and is blamed if
 * its Bundles fail with this commit.
 */
export function clearJobFailure(ledger: Ledger, snapshot: TargetSnapshot, rollout: Rollout): Ledger {
  return mapEntries(ledger, (entry) => {
    const { status, jobError, hasFailed } = entry.state;
    if (jobError === undefined || isEntryAbsent(entry) || findUnwrittenBundles(entry, rollout) !== undefined) return entry;
    if (status === "failed") return { ...entry, state: { ...entry.state, jobError: undefined } };
    // A change that had reached no bundle arrives with this commit. One that had reached some bundles keeps its original commit.
    const introducedBy = entry.pendingMatch?.appliedTo === undefined ? snapshot.commit : entry.introducedBy;
    return setEntryState({ ...entry, introducedBy }, { ...snapshot, status: "open", hasFailed }, ledger.version + 1);
  });
}

/**
 * Blocks the changes that wait for Fleet's controller. They are reopened once it works again, and then get their own outcomes.
 */
export function applyControllerStall(ledger: Ledger, snapshot: TargetSnapshot, { failure, targetBundles }: Rollout): Ledger {
  const isStallOver = targetBundles?.isWritten === true && !targetBundles.awaitsController;
  return mapEntries(ledger, (entry) => {
    const { status, hasFailed, isStalled = false } = entry.state;
    if (failure?.isStall === true && status === "open" && mayHaveChanged(entry) && !isEntryAbsent(entry))
      return setEntryState(entry, { ...snapshot, status: "heldUp", hasFailed, isStalled: true }, ledger.version + 1);
    const isUnblocked = isStalled && status === "heldUp" && isStallOver && failure?.isStall !== true;
    return isUnblocked ? setEntryState(entry, { ...snapshot, status: "open", hasFailed }, ledger.version + 1) : entry;
  });
}
