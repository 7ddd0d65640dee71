import { withoutCounts } from "../verdict/reasons/pod-cause-text.ts";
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
import { namesBeside, said } from "./words.ts";

/** A change that becomes unhealthy within this time after its success turns red. A later failure is blamed on the cluster. */
export const unhealthyAfterSuccessMs = 3_600_000;

/** True if the entry is deployed, and trouble that begins now may still be its doing. */
export function isSoonAfterSuccess({ state, ran }: Entry, now: number): boolean {
  return state.word === "deployed" && ran !== undefined && now - ran.ms <= unhealthyAfterSuccessMs;
}

export interface Trouble extends Moment {
  /** Set if the trouble is not the doing of Fleet's commit: when it began. */
  readonly standingSinceMs: number | undefined;
  /** The commit that had last changed what fails, if Fleet's objects show it. */
  readonly causeCommit: string | undefined;
  /** True if the commit's own change is in what fails, and so may be broken too. */
  readonly hasOpenChange: boolean;
  /** Set if the trouble says nothing of the changes that came with other commits than these. */
  readonly onlyOf: ReadonlySet<string> | undefined;
  readonly failedNames: readonly string[];
  /** Set if this is the failure of one bundle among several. `isChanged`: its ids have changed with the commit. */
  readonly bundle?: { readonly name: string; readonly isChanged: boolean; readonly failure?: OwnFailure | undefined };
}

/** Finds the entries that have failed. `troubles` has the failure of each bundle that fails, or else that of the whole rollout. */
export function withCulprits(ledger: Ledger, troubles: readonly Trouble[], numberPrefix: string): Ledger {
  return troubles.reduce((before, trouble) => {
    const { commit, ms, ready, total, offline, bundle } = trouble;
    const culprits = culpritsOf(before, trouble);
    return withEntries(before, (entry) => {
      const { state, ran } = entry;
      if (!culprits.includes(entry)) return entry;
      const failure = bundle?.failure && { ...bundle.failure, isDrift: ran && bundle.failure.isDrift };
      // A failure that spreads or gets another cause is no news of its own. It goes out with the next update of the rollout's text.
      const hasSpread = failure !== undefined && failure.failed > (state.failure?.failed ?? Infinity);
      if (state.word === "failed")
        return hasSpread || hasOtherCause(entry, before, trouble)
          ? { ...entry, state: { ...state, ready, total, failure } }
          : entry;
      const words = {
        word: "failed",
        hasFailed: true,
        sharedWith: sharingFailure(entry, culprits, numberPrefix),
        failure,
      } as const;
      return said(entry, { commit, ms, ready, total, offline, ...words }, ledger.version + 1);
    });
  }, ledger);
}

/** The value of `EntryState.sharedWith`. A change that has failed in an earlier rollout was not in one rollout with this one. */
export function sharingFailure(entry: Entry, culprits: readonly Entry[], numberPrefix: string): readonly string[] | undefined {
  const together = culprits.filter((it) => it.state.word !== "failed" || it.cameWith === entry.cameWith);
  return namesBeside(entry, together, numberPrefix);
}

/** True if the bundle that a failed entry quotes has another cause now. After a later change of that bundle, the cause is that change's. */
function hasOtherCause({ state, cameWith }: Entry, { entries }: Ledger, { bundle }: Trouble): boolean {
  if (bundle?.failure === undefined || state.failure?.failureMessage.startsWith(`${bundle.name}: `) !== true) return false;
  const lastChange = entries.findLast((it) => it.bundles?.includes(bundle.name) === true && !hasLeft(it));
  return (
    lastChange?.cameWith === cameWith &&
    withoutCounts(state.failure.failureMessage) !== withoutCounts(bundle.failure.failureMessage)
  );
}

/**
 * The rollout of the ledger's commit fails. The entries that are still open after `withCulprits` are held up by that.
 * If `ofBundles` has the failure of each bundle, an entry is held up only by one of its own. `isPartial`: see `isPartlyApplied`.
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
    const trouble = isApart ? ofBundles.find((it) => bundles.includes(it.bundle?.name ?? "")) : ofWhole;
    if (trouble === undefined || state.word !== "open" || !present.includes(entry)) return entry;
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
    // If only one bundle fails, the rollout's own text is about that one.
    const failure = isPartial || ofBundles.length > 1 ? bundle?.failure && { ...bundle.failure, isDrift: undefined } : undefined;
    return said(entry, { commit, ms, ready, total, offline, word: "heldUp", ...cause, failure }, ledger.version + 1);
  });
}

/** `onlyOf` comes from the journal, which forgets commits while a Job fails for many. */
export function presentIn({ entries }: Ledger, { onlyOf }: Trouble): readonly Entry[] {
  return entries.filter((it) => !hasLeft(it) && (it.state.jobError !== undefined || onlyOf?.has(it.cameWith) !== false));
}

export function culpritsOf(ledger: Ledger, trouble: Trouble): readonly Entry[] {
  const { bundle, commit, standingSinceMs } = trouble;
  const present = presentIn(ledger, trouble);
  // Fleet deploys a bundle again for another variant's files, and that can fail too.
  const isRedeployed = standingSinceMs === undefined && bundle?.isChanged === true;
  const isMatched = ({ bundles, state }: Entry) =>
    bundle === undefined || (bundles?.includes(bundle.name) ?? state.jobError === undefined);
  const matched = present.filter((it) => isMatched(it) || (isRedeployed && changesNoBundle(it) && it.cameWith === commit));
  const lastChange = matched.findLast((it) => it.impact === "own")?.cameWith ?? "";
  const suspects = matched.filter(suspicion(bundle === undefined ? ledger : { entries: matched, lastChange }, trouble));
  // A file outside all apps may be shared. Beside a change in the bundle's own folder, it is the less likely cause.
  const changing = narrowed(
    suspects.filter((it) => !changesNoBundle(it)),
    (it) => !isOverwritten(it),
  );
  const likeliestFirst = [changing.filter(isCertain), changing.filter((it) => it.place === "inside"), changing];
  return likeliestFirst.find((it) => it.length > 0) ?? suspects;
}

/** Returns a test for the entries that may have caused the trouble. */
function suspicion({ entries, lastChange }: Pick<Ledger, "entries" | "lastChange">, trouble: Trouble): (entry: Entry) => boolean {
  const { commit, standingSinceMs, causeCommit, failedNames } = trouble;
  const isStanding = standingSinceMs !== undefined;
  const cause = causeCommit ?? (isStanding ? "" : lastChange);
  // Changes that first ran together cannot be told apart by what happens afterwards.
  const ranMs = entries.findLast((it) => it.cameWith === cause && it.impact === "own")?.ran?.ms ?? -Infinity;
  const isSoon = (standingSinceMs ?? trouble.ms) - ranMs <= unhealthyAfterSuccessMs;
  return (entry) => {
    if (!mayHaveChanged(entry)) return false;
    const { state, cameWith, ran } = entry;
    const hasRun = isGreen(state) || (state.word === "failed" && ran !== undefined);
    if (hasRun) return (isSoon && ran?.ms === ranMs) || failedNames.some((it) => state.offline?.names.includes(it));
    if (!isOpen(state)) return false;
    // A change that a failed Job has kept from some bundles reaches those with a later commit.
    if (isStanding) return cameWith === cause || (state.word === "open" && state.commit === cause);
    return state.word !== "heldUp" || cameWith === commit;
  };
}
