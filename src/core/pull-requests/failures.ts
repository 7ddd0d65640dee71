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
      const failure = bundle?.failure && { ...bundle.failure, isDrift: firstSuccess && bundle.failure.isDrift };
      // A failure that spreads or changes its cause gets no new version. It is sent with the next update of the rollout's text.
      const hasSpread = failure !== undefined && failure.failed > (state.failure?.failed ?? Infinity);
      if (state.status === "failed")
        return hasSpread || hasOtherCause(entry, before, snapshot)
          ? { ...entry, state: { ...state, ready, total, failure } }
          : entry;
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

/**
 * Sets the entries that are still open after `markCulpritsFailed` to "heldUp", because the rollout of the ledger's commit fails.
 * If `bundleFailures` is not empty, an entry is blocked only by its own bundles. `isPartial`: see `isPartlyApplied`.
 */
export function markEntriesBlocked(
  ledger: Ledger,
  {
    rolloutFailure,
    bundleFailures,
    isPartial,
  }: {
    readonly rolloutFailure: FailureSnapshot;
    readonly isPartial: boolean;
    readonly bundleFailures: readonly FailureSnapshot[];
  },
  numberPrefix: string,
): Ledger {
  const present = listEntriesInScope(ledger, isPartial ? { ...rolloutFailure, onlyCommits: undefined } : rolloutFailure);
  const failed = present.filter(
    ({ state, bundles }) => state.status === "failed" && (bundles === undefined || state.commit === rolloutFailure.commit),
  );
  return mapEntries(ledger, (entry) => {
    const { state, bundles } = entry;
    const isPerBundle = (isPartial || bundleFailures.length > 0) && bundles !== undefined;
    const snapshot = isPerBundle
      ? bundleFailures.find((it) => bundles.includes(it.bundle?.name ?? "") && it.isUnaffected?.(entry) !== true)
      : rolloutFailure;
    if (snapshot === undefined || snapshot.isUnaffected?.(entry) === true || state.status !== "open" || !present.includes(entry))
      return entry;
    const { commit, ms, ready, total, offline, preexistingSinceMs, hasOpenChange, bundle } = snapshot;
    const isPreexisting = preexistingSinceMs !== undefined;
    if (!isPreexisting && !mayHaveChanged(entry)) return entry;
    const cause = isPreexisting
      ? { hasFailed: (hasOpenChange && bundles === undefined) || state.hasFailed }
      : {
          hasFailed: state.hasFailed,
          by: listOtherEntryNames(
            entry,
            failed.filter((it) => !isPerBundle || sharesBundle(it, entry)),
            numberPrefix,
          ),
        };
    // If only one bundle fails, the rollout's text describes that failure already, so the entry needs no copy.
    const failure =
      isPartial || bundleFailures.length > 1 ? bundle?.failure && { ...bundle.failure, isDrift: undefined } : undefined;
    return setEntryState(entry, { commit, ms, ready, total, offline, status: "heldUp", ...cause, failure }, ledger.version + 1);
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
  const { bundle, commit, preexistingSinceMs } = snapshot;
  const present = listEntriesInScope(ledger, snapshot);
  const isMatched = ({ bundles, state }: Entry) =>
    bundle === undefined || (bundles?.includes(bundle.name) ?? state.jobError === undefined);
  const affected = present.filter((it) => snapshot.isUnaffected?.(it) !== true);
  // Fleet also redeploys a bundle when only another variant's files have changed, and that deployment can fail too.
  const isExplained = affected.some((it) => it.introducedBy === commit && isMatched(it) && mayHaveChanged(it));
  const isRedeployed = preexistingSinceMs === undefined && bundle?.isChanged === true && !isExplained;
  const matched = affected.filter((it) => isMatched(it) || (isRedeployed && changesNoBundle(it) && it.introducedBy === commit));
  const lastChange = matched.findLast((it) => it.impact === "own")?.introducedBy ?? "";
  const isWholeRollout = bundle === undefined && matched.length === present.length;
  const isSuspect = createSuspectTest(isWholeRollout ? ledger : { entries: matched, lastChange }, snapshot);
  const suspects = matched.filter(
    (it) => isSuspect(it) || (preexistingSinceMs === undefined && mayLoseFixInRollback(it, ledger)),
  );
  // An overwritten change is a suspect only if all suspects are overwritten. Even then, changes that were blocked come last.
  const effective = suspects.filter((it) => !changesNoBundle(it));
  const notOverwritten = filterOrAll(
    filterOrAll(effective, (it) => !isOverwritten(it) || it.state.status !== "heldUp"),
    (it) => !isOverwritten(it),
  );
  // A file outside all apps may be shared by them. But a change in the bundle's own folder is the more likely cause.
  const byLikelihood = [
    notOverwritten.filter(isCertainCause),
    notOverwritten.filter((it) => it.location === "inside"),
    notOverwritten,
  ];
  return byLikelihood.find((it) => it.length > 0) ?? suspects;
}

/** Returns a predicate for the entries that may have caused the failure. */
function createSuspectTest(
  { entries, lastChange }: Pick<Ledger, "entries" | "lastChange">,
  snapshot: FailureSnapshot,
): (entry: Entry) => boolean {
  const { commit, preexistingSinceMs, causeCommit, failedNames } = snapshot;
  const isPreexisting = preexistingSinceMs !== undefined;
  const cause = causeCommit ?? (isPreexisting ? noCauseCommit : lastChange);
  // Changes that first ran together cannot be distinguished by what happens afterwards.
  const ranMs = entries.findLast((it) => it.introducedBy === cause && it.impact === "own")?.firstSuccess?.ms ?? -Infinity;
  const isSoonAfterSuccess = (preexistingSinceMs ?? snapshot.ms) - ranMs <= unhealthyAfterSuccessMs;
  return (entry) => {
    if (!mayHaveChanged(entry) || entry.outage !== undefined) return false;
    const { state, introducedBy, firstSuccess } = entry;
    const hasRun = isEntrySuccessful(state) || (state.status === "failed" && firstSuccess !== undefined);
    if (hasRun)
      return (isSoonAfterSuccess && firstSuccess?.ms === ranMs) || failedNames.some((it) => state.offline?.names.includes(it));
    if (!isEntryOpen(state)) return false;
    // If a failed Job has blocked a change for some bundles, the change reaches them with a later commit, `state.commit`.
    if (isPreexisting) return introducedBy === cause || (state.status === "open" && state.commit === cause);
    return state.status !== "heldUp" || introducedBy === commit;
  };
}
