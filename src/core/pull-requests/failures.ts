import { stripPodCounts } from "../released/pod-cause.ts";
import type { Entry } from "./entry.ts";
import type { TargetSnapshot, EntryFailure } from "./entry-state.ts";
import {
  type Ledger,
  changesNoBundle,
  isEntryAbsent,
  isCertainCause,
  isEntrySuccessful,
  isEntryOpen,
  mayHaveChanged,
  filterOrAll,
  sharesBundle,
  mapEntries,
} from "./ledger.ts";
import { isOverwritten } from "./trace.ts";
import { mayLoseFixInRollback } from "./unhealthy-bundles.ts";
import { listOtherEntryNames, setEntryState } from "./transitions.ts";
import { parseFailureMessage } from "../released/cause.ts";
import { noCauseCommit } from "../verdict/empty-values.ts";
import { unhealthyAfterSuccessMs } from "./outages.ts";

// Runs while a rollout fails. If #7 breaks the shop's Pods, it is the culprit and becomes "failed". If #8 then changes the shop
// without fixing it, #8 cannot succeed either, and becomes "heldUp" (blocked) by #7. failed-job.ts handles a failure of the Job.

/**
 * True if a deployed entry may be blamed for a problem that begins now: its success is recent, and no wider outage explains it.
 */
export function canBlameAfterSuccess({ state, firstSuccess, outage }: Entry, now: number): boolean {
  return (
    state.status === "deployed" &&
    outage === undefined &&
    firstSuccess !== undefined &&
    now - firstSuccess.ms <= unhealthyAfterSuccessMs
  );
}

/** A failure of a rollout or of one bundle, with the data that decides which entries are blamed for it. */
export interface FailureSnapshot extends TargetSnapshot {
  /** Set if Fleet's commit did not cause the failure: the time at which the failure began. */
  readonly preexistingSinceMs: number | undefined;
  /** The commit that last changed the failing resources, if Fleet's objects show it. */
  readonly causeCommit: string | undefined;
  /** True if the commit has also changed the bundles that fail, so that its own change may be broken too. */
  readonly hasOpenChange: boolean;
  /** If set, the failure affects only the changes that these commits introduced. */
  readonly onlyCommits: ReadonlySet<string> | undefined;
  readonly failedNames: readonly string[];
  /** Returns true for an entry that has changed only bundles or clusters which do not have the failure. */
  readonly isUnaffected?: ((entry: Entry) => boolean) | undefined;
  /** Set if this is the failure of one bundle among several. `isChanged`: its ids have changed with the commit. */
  readonly bundle?: { readonly name: string; readonly isChanged: boolean; readonly failure?: EntryFailure | undefined };
}

/** Sets the blamed entries to "failed". `snapshots` has the failure of each failing bundle, or else of the whole rollout. */
export function markCulpritsFailed(ledger: Ledger, snapshots: readonly FailureSnapshot[], numberPrefix: string): Ledger {
  return snapshots.reduce((before, snapshot) => {
    const { commit, ms, ready, total, offline, bundle } = snapshot;
    const culprits = findFailureCulprits(before, snapshot);
    return mapEntries(before, (entry) => {
      const { state, firstSuccess } = entry;
      if (!culprits.includes(entry)) return entry;
      // Only a change that has run can have drifted.
      const failure = bundle?.failure && { ...bundle.failure, isDrift: firstSuccess && bundle.failure.isDrift };
      if (state.status === "failed") {
        // A failure that spreads or changes its cause gets no new version. It is sent with the next update of the rollout's text.
        const hasSpread = failure !== undefined && failure.failed > (state.failure?.failed ?? Infinity);
        const isOutdated = hasSpread || hasOtherCause(entry, before, snapshot);
        return isOutdated ? { ...entry, state: { ...state, ready, total, failure } } : entry;
      }
      const failedFields = {
        status: "failed",
        hasFailed: true,
        wasDeployed: state.status === "deployed" || undefined,
        sharedWith: listOtherCulprits(entry, culprits, numberPrefix),
        failure,
      } as const;
      return setEntryState(entry, { commit, ms, ready, total, offline, ...failedFields }, ledger.version + 1);
    });
  }, ledger);
}

/** The value of `EntryState.sharedWith` for a failure. Culprits that had already failed in an earlier rollout are excluded. */
export function listOtherCulprits(entry: Entry, culprits: readonly Entry[], numberPrefix: string): readonly string[] | undefined {
  const together = culprits.filter((it) => it.state.status !== "failed" || it.introducedBy === entry.introducedBy);
  return listOtherEntryNames(entry, together, numberPrefix);
}

/**
 * True if the bundle whose error a failed entry quotes has another cause now. False if a later landing has changed that bundle,
 * because the new cause then belongs to that landing.
 */
function hasOtherCause({ state, introducedBy }: Entry, { entries }: Ledger, { bundle }: FailureSnapshot): boolean {
  if (bundle?.failure === undefined || state.failure === undefined) return false;
  if (parseFailureMessage(state.failure.failureMessage).bundle !== bundle.name) return false;
  const lastChange = entries.findLast((it) => it.bundles?.includes(bundle.name) === true && !isEntryAbsent(it));
  return (
    lastChange?.introducedBy === introducedBy &&
    stripPodCounts(state.failure.failureMessage) !== stripPodCounts(bundle.failure.failureMessage)
  );
}

interface BlockingFailures {
  readonly rolloutFailure: FailureSnapshot;
  /** If there are any, an entry is blocked only by the failures of its own bundles. */
  readonly bundleFailures: readonly FailureSnapshot[];
  /** True if Fleet's Job wrote some Bundles of the commit before it failed (`isPartlyApplied`). */
  readonly isPartial: boolean;
}

/** Sets the entries that are still open after `markCulpritsFailed` to "heldUp", because the rollout fails. */
export function markEntriesBlocked(ledger: Ledger, failures: BlockingFailures, numberPrefix: string): Ledger {
  const { rolloutFailure, bundleFailures, isPartial } = failures;
  const inScope = listEntriesInScope(ledger, isPartial ? { ...rolloutFailure, onlyCommits: undefined } : rolloutFailure);
  // A failed entry with known bundles counts as a blocker only if it failed with this commit.
  const failed = inScope.filter(
    ({ state, bundles }) => state.status === "failed" && (bundles === undefined || state.commit === rolloutFailure.commit),
  );
  // If only one bundle fails, the rollout's text describes that failure already, so the entries need no copy.
  const needsOwnFailure = isPartial || bundleFailures.length > 1;
  return mapEntries(ledger, (entry) => {
    const { state, bundles } = entry;
    if (state.status !== "open" || !inScope.includes(entry)) return entry;
    const isPerBundle = (isPartial || bundleFailures.length > 0) && bundles !== undefined;
    const candidates = isPerBundle ? bundleFailures.filter((it) => bundles.includes(it.bundle?.name ?? "")) : [rolloutFailure];
    const blocking = candidates.find((it) => it.isUnaffected?.(entry) !== true);
    if (blocking === undefined) return entry;

    const { commit, ms, ready, total, offline, preexistingSinceMs, hasOpenChange, bundle } = blocking;
    const failure = needsOwnFailure ? bundle?.failure && { ...bundle.failure, isDrift: undefined } : undefined;
    const blocked = { commit, ms, ready, total, offline, status: "heldUp" } as const;
    // The failure is older than Fleet's commit, so no landing is named as the blocker.
    if (preexistingSinceMs !== undefined) {
      const mayBeBrokenToo = hasOpenChange && bundles === undefined;
      return setEntryState(entry, { ...blocked, hasFailed: mayBeBrokenToo || state.hasFailed, failure }, ledger.version + 1);
    }
    // The failure is new. It blocks only the entries that may have changed the target, and they name the failed entries.
    if (!mayHaveChanged(entry)) return entry;
    const blockers = failed.filter((it) => !isPerBundle || sharesBundle(it, entry));
    const by = listOtherEntryNames(entry, blockers, numberPrefix);
    return setEntryState(entry, { ...blocked, hasFailed: state.hasFailed, by, failure }, ledger.version + 1);
  });
}

/**
 * The entries of the ledger's commit that the failure can affect. An entry with a Job error is always included: `onlyCommits`
 * comes from the journal, which drops the oldest commits if the Job fails for many commits in a row.
 */
export function listEntriesInScope({ entries }: Ledger, { onlyCommits }: FailureSnapshot): readonly Entry[] {
  return entries.filter(
    (it) => !isEntryAbsent(it) && (it.state.jobError !== undefined || onlyCommits?.has(it.introducedBy) !== false),
  );
}

/** The entries to blame for a failure: the suspects that match the failing bundle, narrowed to the most likely ones. */
export function findFailureCulprits(ledger: Ledger, snapshot: FailureSnapshot): readonly Entry[] {
  const inScope = listEntriesInScope(ledger, snapshot);
  const matched = filterByFailingBundle(inScope, snapshot);
  // If the failure concerns only some entries, "the last change" is the last among those, and not the last of the whole target.
  const isWholeRollout = snapshot.bundle === undefined && matched.length === inScope.length;
  const lastChange = matched.findLast((it) => it.impact === "own")?.introducedBy ?? "";
  const isSuspect = createSuspectTest(isWholeRollout ? ledger : { entries: matched, lastChange }, snapshot);
  const isNewFailure = snapshot.preexistingSinceMs === undefined;
  return selectLikeliestSuspects(matched.filter((it) => isSuspect(it) || (isNewFailure && mayLoseFixInRollback(it, ledger))));
}

/** The entries that may have changed what fails. */
function filterByFailingBundle(entries: readonly Entry[], snapshot: FailureSnapshot): readonly Entry[] {
  const { bundle, commit, preexistingSinceMs } = snapshot;
  const affected = entries.filter((it) => snapshot.isUnaffected?.(it) !== true);
  if (bundle === undefined) return affected;
  // An entry without a list of bundles may have changed any bundle, unless a failed Job blocks it.
  const isMatched = ({ bundles, state }: Entry) => bundles?.includes(bundle.name) ?? state.jobError === undefined;
  // Fleet also redeploys a bundle when only another variant's files have changed, and that deployment can fail too.
  const isExplained = affected.some((it) => it.introducedBy === commit && isMatched(it) && mayHaveChanged(it));
  const isRedeployed = preexistingSinceMs === undefined && bundle.isChanged && !isExplained;
  return affected.filter((it) => isMatched(it) || (isRedeployed && changesNoBundle(it) && it.introducedBy === commit));
}

/** Each filter applies only if it leaves at least one suspect. */
function selectLikeliestSuspects(suspects: readonly Entry[]): readonly Entry[] {
  const effective = suspects.filter((it) => !changesNoBundle(it));
  if (effective.length === 0) return suspects;
  // An overwritten change is a suspect only if all suspects are overwritten. Even then, changes that were blocked come last.
  const notBlocked = filterOrAll(effective, (it) => !isOverwritten(it) || it.state.status !== "heldUp");
  const notOverwritten = filterOrAll(notBlocked, (it) => !isOverwritten(it));
  // A file outside all apps may be shared by them. But a change in the bundle's own folder is the more likely cause.
  const inOwnFolder = filterOrAll(notOverwritten, (it) => it.location === "inside");
  return filterOrAll(inOwnFolder, isCertainCause);
}

/** Returns a predicate for the entries that may have caused the failure. */
function createSuspectTest(
  { entries, lastChange }: Pick<Ledger, "entries" | "lastChange">,
  snapshot: FailureSnapshot,
): (entry: Entry) => boolean {
  const { commit, preexistingSinceMs, causeCommit, failedNames } = snapshot;
  const isPreexisting = preexistingSinceMs !== undefined;
  // If Fleet's objects do not show the commit at fault, a new failure is blamed on the last change, and an older one on none.
  const cause = causeCommit ?? (isPreexisting ? noCauseCommit : lastChange);
  // The time at which the change of `cause` first ran. All changes that first ran at that time are equally suspect.
  const ranMs = entries.findLast((it) => it.introducedBy === cause && it.impact === "own")?.firstSuccess?.ms ?? -Infinity;
  const isSoonAfterSuccess = (preexistingSinceMs ?? snapshot.ms) - ranMs <= unhealthyAfterSuccessMs;

  const isSuspectAfterRunning = ({ state, firstSuccess }: Entry) => {
    if (isSoonAfterSuccess && firstSuccess?.ms === ranMs) return true;
    // The entry's success proves nothing about a cluster that was offline at that time.
    return failedNames.some((it) => state.offline?.names.includes(it));
  };
  const isSuspectWhileOpen = ({ state, introducedBy }: Entry) => {
    // If a failed Job has blocked a change for some bundles, the change reaches them with a later commit, `state.commit`.
    if (isPreexisting) return introducedBy === cause || (state.status === "open" && state.commit === cause);
    // Every open change is a suspect for a new failure, except a blocked change from an earlier commit.
    return state.status !== "heldUp" || introducedBy === commit;
  };
  return (entry) => {
    const { state, firstSuccess, outage } = entry;
    if (!mayHaveChanged(entry) || outage !== undefined) return false;
    const hasRun = isEntrySuccessful(state) || (state.status === "failed" && firstSuccess !== undefined);
    return hasRun ? isSuspectAfterRunning(entry) : isEntryOpen(state) && isSuspectWhileOpen(entry);
  };
}
