import { computeBundleName, isTruncatedBundleName } from "../fleet/bundle-name.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { RolloutChanges } from "../verdict/bundles/bundle-changes.ts";
import { mayBeOnTarget } from "../verdict/bundles/target-bundles.ts";
import type { BundleFacts } from "../verdict/bundles/facts.ts";
import type { Rollout, TargetBundles } from "../verdict/rollout.ts";
import { listEnclosingFolders } from "./bundle-folders.ts";
import { markEntryLost, hasLostChangedClusters } from "./changed-clusters.ts";
import type { Entry } from "./entry.ts";
import { findBundlesByFiles } from "./evidence.ts";
import {
  type Ledger,
  type SeenBundle,
  getEntryBundles,
  isEntryAbsent,
  isEntryOpen,
  withEntryDetails,
  mapEntries,
} from "./ledger.ts";
import { type BundleComparison, type BundleMatch, matchByBump, matchByChanges } from "./match-changes.ts";
import type { StageNames } from "./stage-files.ts";
import { findUnwrittenBundles } from "./unwritten-bundles.ts";

// Records on each new entry the bundles that it changed: its "match". If one poll brings #7 (in `shop/`) and #8 (in `blog/`), and
// both Bundles differ from the earlier ones in `Ledger.bundles`, then #7 is matched to shop and #8 to blog. While Fleet is still
// updating its objects, each evaluation computes the match again. Once it is final, `Entry.pendingMatch` is cleared, and Fleet's
// bundles are stored in `Ledger.bundles` for the next commit's comparison.

export interface MatchContext {
  readonly rollout: Rollout;
  readonly stages: StageNames;
  /** True if the landings are from an application's own repository, whose files are unrelated to bundles. */
  readonly isApplicationRepo: boolean;
  /**
   * Set if the entries should record what happened to the bundles in `names`. `before` has the earlier facts of those bundles,
   * and omits the new ones.
   */
  readonly describe?:
    | ((change: { names: readonly string[]; before: readonly BundleFacts[] } & Pick<Entry, "places">) => RolloutChanges)
    | undefined;
}

export function matchEntriesToBundles(ledger: Ledger, context: MatchContext): Ledger {
  const { rollout, stages, isApplicationRepo } = context;
  const { targetBundles } = rollout;
  if (targetBundles?.isWritten !== true) return ledger;
  const before = new Map(ledger.bundles?.map((it) => [it.name, it]));
  const revised = [...targetBundles.byName.values()].filter((it) => it.facts.revision !== before.get(it.facts.name)?.revision);
  const comparison = { rollout, stages, targetBundles, before, revised };
  const unmatched = ledger.entries.filter((it) => it.pendingMatch !== undefined && it.impact !== "none" && !isEntryAbsent(it));
  const matches = isApplicationRepo ? matchByBump(unmatched, comparison) : matchOwnLandings(unmatched, comparison, ledger);
  const isFinal = isMatchFinal(comparison, unmatched);

  // A change can be described only if the earlier bundles are known.
  const describe = ledger.bundles === undefined ? undefined : context.describe;
  const matched = mapEntries(ledger, (entry) => {
    if (entry.pendingMatch !== undefined) return applyMatch(entry, matches.get(entry), { rollout, describe, before, isFinal });
    // The entry was matched earlier. If the clusters that it changed have left the bundle since, it can never be confirmed.
    return isFinal && hasLostChangedClusters(entry, targetBundles, before) ? markEntryLost(entry) : entry;
  });

  const bundles = isFinal ? snapshotBundles(targetBundles, before) : keepEarlierBundles(ledger, targetBundles);
  if (matched === ledger && isSameValue(bundles, ledger.bundles)) return ledger;
  // The flag lets an app keep its name if its bundle is later the only one left. It is set only here, when the ledger has to be
  // stored anyway. Otherwise an upgrade would cause a write of every stream.
  const hasSeveralBundles = targetBundles.byName.size > 1 || before.size > 1;
  return { ...matched, bundles, ...(hasSeveralBundles && { hasHadSeveralBundles: true }) };
}

interface EntryMatch extends BundleMatch {
  /** True if only the entry's files can link it to a bundle, and no bundle's folder contains them. */
  readonly hasFilesInNoBundle?: boolean;
}

/** Matches the landings of the GitRepo's own repository. */
function matchOwnLandings(
  unmatched: readonly Entry[],
  comparison: BundleComparison,
  ledger: Ledger,
): ReadonlyMap<Entry, EntryMatch> {
  // If the earlier bundles are not known, every bundle looks revised, which is no evidence of a change.
  const revised = ledger.bundles === undefined ? [] : comparison.revised;
  const matches = matchByChanges(unmatched, { ...comparison, revised });

  // If the target had no clusters before, every bundle looks new. An entry then keeps only the bundles that contain its files.
  const present = { gitRepo: comparison.rollout.gitRepo.name, bundles: [...comparison.targetBundles.byName.keys()] };
  const narrowByFiles = (entry: Entry, match: BundleMatch): EntryMatch => {
    const containing = findBundlesByFiles(entry, ledger, present);
    if (containing === undefined) return match;
    const bundles = match.bundles?.filter((it) => containing.includes(it));
    return { ...match, bundles, hasFilesInNoBundle: containing.length === 0 };
  };
  return new Map([...matches].map(([entry, match]) => [entry, narrowByFiles(entry, match)]));
}

/** True if the match is not to be computed again, and Fleet's bundles may replace the stored ones. */
function isMatchFinal({ rollout, targetBundles, before, revised }: BundleComparison, unmatched: readonly Entry[]): boolean {
  if (rollout.phase === "ready") return true;
  // During the settle time, the Bundles may still turn out to be those of a later commit.
  if (!targetBundles.isSettled) return false;
  if (rollout.clusters.total === 0) {
    // Without a cluster, Fleet shows no effect of any change, so the entries keep waiting.
    if (unmatched.length > 0) return false;
    // No entry waits. All that is left to record is that the stored bundles, if there are any, have left the target.
    if (before.size === 0) return false;
  }
  // A failure is already an outcome. A rollout in progress waits until Fleet shows what each cluster gets of the revised bundles.
  return rollout.phase === "failed" || revised.every((it) => it.isKnown);
}

/** The value of `Ledger.bundles` while the match is not final. */
function keepEarlierBundles({ bundles }: Ledger, { isSettled, byName }: TargetBundles): Ledger["bundles"] {
  if (bundles !== undefined) return bundles;
  // The earlier bundles are not known (undefined). But if no cluster of the target gets any bundle, it is known that there are
  // none (an empty list). When the first cluster joins, that list makes `findBundlesByFiles` match the entries by their files.
  const isTargetEmpty = isSettled && byName.size > 0 && ![...byName.values()].some(mayBeOnTarget);
  return isTargetEmpty ? [] : undefined;
}

interface ApplyMatchContext extends Pick<MatchContext, "rollout" | "describe">, Pick<BundleComparison, "before"> {
  readonly isFinal: boolean;
}

/** Records the match on the entry. `match` is undefined for an entry that is rolled back or has no impact on the target. */
function applyMatch(entry: Entry, match: EntryMatch | undefined, context: ApplyMatchContext): Entry {
  const { rollout, describe, before, isFinal } = context;
  const { bundles, places, isShared, hasFilesInNoBundle = false } = match ?? {};
  const unwritten = findUnwrittenBundles(entry, rollout);
  if (unwritten !== undefined) return applyPartialMatch(entry, { unwritten, written: bundles ?? [], isFinal });
  // No bundle can confirm this change, so its outcome will be "unconfirmed".
  if (isFinal && hasFilesInNoBundle && isEntryOpen(entry.state))
    return markEntryLost({ ...entry, bundles: undefined, pendingMatch: undefined }, "noBundle");

  const names = getEntryBundles({ bundles, places }) ?? [];
  const changes =
    names.length > 0 ? describe?.({ names, before: names.flatMap((it) => before.get(it) ?? []), places }) : undefined;
  const isSame = isSameValue(
    [bundles, places, isShared, changes],
    [entry.bundles, entry.places, entry.isShared, entry.details.changes],
  );
  if (!isFinal && isSame) return entry;
  const pendingMatch = isFinal ? undefined : entry.pendingMatch;
  return withEntryDetails({ ...entry, bundles, places, isShared, pendingMatch }, { changes });
}

interface PartialMatch {
  /** The entry's bundles that the Job wrote before it failed. */
  readonly written: readonly string[];
  /** The entry's bundles that the Job did not write. */
  readonly unwritten: readonly string[];
  readonly isFinal: boolean;
}

/**
 * Matches an entry that a failed Job blocks for some bundles: say, it changes shop and blog, and the Job wrote only shop. Its
 * match stays pending, so it cannot succeed, and it is matched again when Fleet has written blog. By then shop no longer differs
 * from the stored bundles, so it is saved in `appliedTo`, which `matchByChanges` adds to that later match.
 */
function applyPartialMatch(entry: Entry, { written, unwritten, isFinal }: PartialMatch): Entry {
  const all = [...new Set([...written, ...unwritten])];
  // An empty list would mean that the entry changes no bundle, whereas undefined means that it is not matched yet.
  const bundles = all.length > 0 ? all : undefined;
  const appliedTo = isFinal && written.length > 0 ? written : entry.pendingMatch?.appliedTo;
  return isSameValue([bundles, appliedTo], [entry.bundles, entry.pendingMatch?.appliedTo])
    ? entry
    : { ...entry, bundles, places: undefined, pendingMatch: entry.pendingMatch && { ...entry.pendingMatch, appliedTo } };
}

/** The list is limited because each stream stores it. */
const truncatedFoldersMax = 200;

/**
 * Fleet truncates long Bundle names. This records the folders of such Bundles, because only the landings' paths show the full
 * name.
 */
export function recordTruncatedFolders(ledger: Ledger, { gitRepo, targetBundles }: Rollout): Ledger {
  const { entries, truncatedFolders: known = [], bundles = [] } = ledger;
  if (entries.every((it) => it.pendingMatch === undefined)) return ledger;
  const truncatedNames = new Set(
    [...(targetBundles?.byName.keys() ?? []), ...bundles.map((it) => it.name)].filter(isTruncatedBundleName),
  );
  if (truncatedNames.size === 0) return ledger;
  const seen = new Set(entries.flatMap((it) => it.pendingMatch?.folders.flatMap(listEnclosingFolders) ?? []));
  const found = [...seen].filter((it) => !known.includes(it) && truncatedNames.has(computeBundleName(gitRepo.name, it)));
  return found.length === 0 ? ledger : { ...ledger, truncatedFolders: [...known, ...found].slice(-truncatedFoldersMax) };
}

/** The value of `Ledger.bundles` once the match is final: Fleet's current bundles on the target. */
function snapshotBundles({ byName }: TargetBundles, before: ReadonlyMap<string, SeenBundle>): readonly SeenBundle[] {
  const seen = [...byName.values()].filter(mayBeOnTarget).map(({ facts, phase, isSkipped }) => {
    const previous = before.get(facts.name);
    // A bundle that a failed Job has skipped does not show its digest, which the next comparison needs.
    if (isSkipped && previous?.revision === facts.revision) return previous;
    // Until the bundle is ready, its digest from before the change is kept. If the bundle fails, and later recovers with that
    // old digest, `mayHaveBeenDisabled` concludes that the change may have been switched off instead of fixed.
    const formerDigest = phase === "ready" ? undefined : getPreviousDigest(facts, previous);
    return formerDigest === undefined ? facts : { ...facts, formerDigest };
  });
  return seen.sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** The bundle's digest before its last change; undefined unless the current digest is known to differ. */
export function getPreviousDigest({ revision, digest }: BundleFacts, seen: SeenBundle | undefined): string | undefined {
  const previous = seen?.revision === revision ? seen.formerDigest : seen?.digest;
  return digest === undefined || digest === previous ? undefined : previous;
}
