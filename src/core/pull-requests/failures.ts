import { withoutCounts } from "../released/pod-cause.ts";
import type { Entry } from "./entry.ts";
import type { Moment, OwnFailure } from "./entry-state.ts";
import {
  type Ledger,
  changesNoBundle,
  hasLeft,
  isCertain,
  isGreen,
  isOpen,
  mayHaveChanged,
  narrowed,
  sharesBundle,
  withEntries,
} from "./ledger.ts";
import { isOverwritten } from "./trace.ts";
import { mayLoseItsFix } from "./trouble.ts";
import { namesBeside, said } from "./words.ts";
import { readFailureMessage } from "../released/cause.ts";
import { noCauseCommit } from "../verdict/blanks.ts";
import { unhealthyAfterSuccessMs } from "./outages.ts";

/** True if a deployed entry may be blamed for trouble that begins now: its success is recent, and no outage excuses it. */
export function answersForLaterTrouble({ state, ran, outage }: Entry, now: number): boolean {
  return state.word === "deployed" && outage === undefined && ran !== undefined && now - ran.ms <= unhealthyAfterSuccessMs;
}

export interface Trouble extends Moment {
  /** Set if Fleet's commit did not cause the trouble: the time at which the trouble began. */
  readonly standingSinceMs: number | undefined;
  /** The commit that had last changed what fails, if Fleet's objects show it. */
  readonly causeCommit: string | undefined;
  /** True if the commit has also changed the bundles that fail, so that its own change may be broken too. */
  readonly hasOpenChange: boolean;
  /** If set, the trouble concerns only the changes that came with these commits. */
  readonly onlyOf: ReadonlySet<string> | undefined;
  readonly failedNames: readonly string[];
  /** Returns true for an entry that has changed only bundles or clusters which do not have the trouble. */
  readonly spares?: ((entry: Entry) => boolean) | undefined;
  /** Set if this is the failure of one bundle among several. `isChanged`: its ids have changed with the commit. */
  readonly bundle?: { readonly name: string; readonly isChanged: boolean; readonly failure?: OwnFailure | undefined };
}

/** Sets the blamed entries to "failed". `troubles` has the failure of each failing bundle, or else of the whole rollout. */
export function withCulprits(ledger: Ledger, troubles: readonly Trouble[], numberPrefix: string): Ledger {
  return troubles.reduce((before, trouble) => {
    const { commit, ms, ready, total, offline, bundle } = trouble;
    const culprits = culpritsOf(before, trouble);
    return withEntries(before, (entry) => {
      const { state, ran } = entry;
      if (!culprits.includes(entry)) return entry;
      const failure = bundle?.failure && { ...bundle.failure, isDrift: ran && bundle.failure.isDrift };
      // A failure that spreads or gets another cause gets no new version. It is sent with the next update of the rollout's text.
      const hasSpread = failure !== undefined && failure.failed > (state.failure?.failed ?? Infinity);
      if (state.word === "failed")
        return hasSpread || hasOtherCause(entry, before, trouble)
          ? { ...entry, state: { ...state, ready, total, failure } }
          : entry;
      const words = {
        word: "failed",
        hasFailed: true,
        wasDeployed: state.word === "deployed" || undefined,
        sharedWith: sharingFailure(entry, culprits, numberPrefix),
        failure,
      } as const;
      return said(entry, { commit, ms, ready, total, offline, ...words }, ledger.version + 1);
    });
  }, ledger);
}

/** The value of `EntryState.sharedWith` for a failure. Culprits that had already failed in an earlier rollout are left out. */
export function sharingFailure(entry: Entry, culprits: readonly Entry[], numberPrefix: string): readonly string[] | undefined {
  const together = culprits.filter((it) => it.state.word !== "failed" || it.cameWith === entry.cameWith);
  return namesBeside(entry, together, numberPrefix);
}

/**
 * True if the bundle whose error a failed entry quotes has another cause now. False if a later landing has changed that bundle,
 * because the new cause then belongs to that landing.
 */
function hasOtherCause({ state, cameWith }: Entry, { entries }: Ledger, { bundle }: Trouble): boolean {
  if (bundle?.failure === undefined || state.failure === undefined) return false;
  if (readFailureMessage(state.failure.failureMessage).bundle !== bundle.name) return false;
  const lastChange = entries.findLast((it) => it.bundles?.includes(bundle.name) === true && !hasLeft(it));
  return (
    lastChange?.cameWith === cameWith &&
    withoutCounts(state.failure.failureMessage) !== withoutCounts(bundle.failure.failureMessage)
  );
}

/**
 * Sets the entries that are still open after `withCulprits` to "heldUp", because the rollout of the ledger's commit fails. If
 * `ofBundles` has the failure of each bundle, an entry is held up only by its own bundles. `isPartial`: see `isPartlyApplied`.
 */
export function withHeldUp(
  ledger: Ledger,
  {
    ofWhole,
    ofBundles,
    isPartial,
  }: { readonly ofWhole: Trouble; readonly isPartial: boolean; readonly ofBundles: readonly Trouble[] },
  numberPrefix: string,
): Ledger {
  const present = presentIn(ledger, isPartial ? { ...ofWhole, onlyOf: undefined } : ofWhole);
  const failed = present.filter(
    ({ state, bundles }) => state.word === "failed" && (bundles === undefined || state.commit === ofWhole.commit),
  );
  return withEntries(ledger, (entry) => {
    const { state, bundles } = entry;
    const isApart = (isPartial || ofBundles.length > 0) && bundles !== undefined;
    const trouble = isApart
      ? ofBundles.find((it) => bundles.includes(it.bundle?.name ?? "") && it.spares?.(entry) !== true)
      : ofWhole;
    if (trouble === undefined || trouble.spares?.(entry) === true || state.word !== "open" || !present.includes(entry))
      return entry;
    const { commit, ms, ready, total, offline, standingSinceMs, hasOpenChange, bundle } = trouble;
    const isStanding = standingSinceMs !== undefined;
    if (!isStanding && !mayHaveChanged(entry)) return entry;
    const cause = isStanding
      ? { hasFailed: (hasOpenChange && bundles === undefined) || state.hasFailed }
      : {
          hasFailed: state.hasFailed,
          by: namesBeside(
            entry,
            failed.filter((it) => !isApart || sharesBundle(it, entry)),
            numberPrefix,
          ),
        };
    // If only one bundle fails, the rollout's text describes that failure already, so the entry needs no copy.
    const failure = isPartial || ofBundles.length > 1 ? bundle?.failure && { ...bundle.failure, isDrift: undefined } : undefined;
    return said(entry, { commit, ms, ready, total, offline, word: "heldUp", ...cause, failure }, ledger.version + 1);
  });
}

/**
 * The entries of the ledger's commit that the trouble can concern. An entry with a Job's error always counts: `onlyOf` comes from
 * the journal, which forgets the oldest commits if the Job fails for many commits in a row.
 */
export function presentIn({ entries }: Ledger, { onlyOf }: Trouble): readonly Entry[] {
  return entries.filter((it) => !hasLeft(it) && (it.state.jobError !== undefined || onlyOf?.has(it.cameWith) !== false));
}

export function culpritsOf(ledger: Ledger, trouble: Trouble): readonly Entry[] {
  const { bundle, commit, standingSinceMs } = trouble;
  const present = presentIn(ledger, trouble);
  const isMatched = ({ bundles, state }: Entry) =>
    bundle === undefined || (bundles?.includes(bundle.name) ?? state.jobError === undefined);
  const exposed = present.filter((it) => trouble.spares?.(it) !== true);
  // Fleet also redeploys a bundle when only another variant's files have changed, and that deployment can fail too.
  const isExplained = exposed.some((it) => it.cameWith === commit && isMatched(it) && mayHaveChanged(it));
  const isRedeployed = standingSinceMs === undefined && bundle?.isChanged === true && !isExplained;
  const matched = exposed.filter((it) => isMatched(it) || (isRedeployed && changesNoBundle(it) && it.cameWith === commit));
  const lastChange = matched.findLast((it) => it.impact === "own")?.cameWith ?? "";
  const isOfWhole = bundle === undefined && matched.length === present.length;
  const isSuspect = suspicion(isOfWhole ? ledger : { entries: matched, lastChange }, trouble);
  const suspects = matched.filter((it) => isSuspect(it) || (standingSinceMs === undefined && mayLoseItsFix(it, ledger)));
  // An overwritten change is a suspect only if all are. One that was held up by another stays so when that is overwritten too.
  const effective = suspects.filter((it) => !changesNoBundle(it));
  const changing = narrowed(
    narrowed(effective, (it) => !isOverwritten(it) || it.state.word !== "heldUp"),
    (it) => !isOverwritten(it),
  );
  // A file outside all apps may be shared by them. But a change in the bundle's own folder is the more likely cause.
  const likeliestFirst = [changing.filter(isCertain), changing.filter((it) => it.place === "inside"), changing];
  return likeliestFirst.find((it) => it.length > 0) ?? suspects;
}

/** Returns a test for the entries that may have caused the trouble. */
function suspicion({ entries, lastChange }: Pick<Ledger, "entries" | "lastChange">, trouble: Trouble): (entry: Entry) => boolean {
  const { commit, standingSinceMs, causeCommit, failedNames } = trouble;
  const isStanding = standingSinceMs !== undefined;
  const cause = causeCommit ?? (isStanding ? noCauseCommit : lastChange);
  // Changes that first ran together cannot be told apart by what happens afterwards.
  const ranMs = entries.findLast((it) => it.cameWith === cause && it.impact === "own")?.ran?.ms ?? -Infinity;
  const isSoon = (standingSinceMs ?? trouble.ms) - ranMs <= unhealthyAfterSuccessMs;
  return (entry) => {
    if (!mayHaveChanged(entry) || entry.outage !== undefined) return false;
    const { state, cameWith, ran } = entry;
    const hasRun = isGreen(state) || (state.word === "failed" && ran !== undefined);
    if (hasRun) return (isSoon && ran?.ms === ranMs) || failedNames.some((it) => state.offline?.names.includes(it));
    if (!isOpen(state)) return false;
    // If a failed Job has kept a change from some bundles, the change reaches them with a later commit, `state.commit`.
    if (isStanding) return cameWith === cause || (state.word === "open" && state.commit === cause);
    return state.word !== "heldUp" || cameWith === commit;
  };
}
