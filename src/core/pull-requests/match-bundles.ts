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

// Records on each new entry the bundles that it changed. match-changes.ts computes that match by comparing Fleet's bundles with
// the earlier ones in `Ledger.bundles`. Once the match is final, Fleet's bundles are stored there for the next comparison.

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

/** Runs in each evaluation. A match is provisional until Fleet's objects fully reflect the commit. */
export function matchEntriesToBundles(ledger: Ledger, context: MatchContext): Ledger {
  const { rollout, stages, isApplicationRepo } = context;
  const { targetBundles } = rollout;
  if (targetBundles?.isWritten !== true) return ledger;
  const before = new Map(ledger.bundles?.map((it) => [it.name, it]));
  const revised = [...targetBundles.byName.values()].filter((it) => it.facts.revision !== before.get(it.facts.name)?.revision);
  const unmatched = ledger.entries.filter((it) => it.pendingMatch !== undefined && it.impact !== "none" && !isEntryAbsent(it));
  // If the earlier bundles are not known, every bundle looks revised. The match must not take that for a change, but
  // `isMatchFinal` still gets all those bundles, because they are about to be stored.
  const canCompare = ledger.bundles !== undefined;
  const comparison = { rollout, stages, targetBundles, before, revised: canCompare ? revised : [] };
  const matches = isApplicationRepo ? matchByBump(unmatched, comparison) : matchByChanges(unmatched, comparison);
  const isFinal = isMatchFinal({ ...comparison, revised }, unmatched);

  const present = { gitRepo: rollout.gitRepo.name, bundles: [...targetBundles.byName.keys()] };
  const linkedByFiles = new Map(isApplicationRepo ? [] : unmatched.map((it) => [it, findBundlesByFiles(it, ledger, present)]));
  const matched = mapEntries(ledger, (entry) => {
    // An entry that was matched earlier is only checked for whether the clusters that it changed have left the bundle since.
    if (entry.pendingMatch === undefined)
      return isFinal && hasLostChangedClusters(entry, targetBundles, before) ? markEntryLost(entry) : entry;
    const found = { match: matches.get(entry), byFiles: linkedByFiles.get(entry), isFinal, before };
    return applyMatch(entry, found, { rollout, describe: canCompare ? context.describe : undefined });
  });

  // An empty list records that the ledger began without clusters. The first cluster will make every bundle look new, and
  // `findBundlesByFiles` then matches the entries by their files.
  const bundles = isFinal
    ? snapshotBundles(targetBundles, before)
    : (ledger.bundles ?? (areAllBundlesOffTarget(targetBundles) ? [] : undefined));
  if (matched === ledger && isSameValue(bundles, ledger.bundles)) return ledger;
  // This flag is set only together with another change. Otherwise an upgrade would cause a write of every stream.
  return { ...matched, bundles, ...(Math.max(targetBundles.byName.size, before.size) > 1 && { hasHadSeveralBundles: true }) };
}

/** True if later evaluations of this commit cannot change the match. */
function isMatchFinal({ rollout, targetBundles, before, revised }: BundleComparison, unmatched: readonly Entry[]): boolean {
  if (rollout.phase === "ready") return true;
  // Without any cluster, Fleet shows no effect of a change, so the change cannot count as deployed, as a removal, or as
  // unchanged.
  const hasClusters = rollout.clusters.total > 0;
  // If no entry waits for a match, the stored bundles can be replaced even then, to record that they have left the target.
  const onlyUpdatesStoredBundles = before.size > 0 && unmatched.length === 0;
  if (!targetBundles.isSettled || !(hasClusters || onlyUpdatesStoredBundles)) return false;
  return rollout.phase === "failed" || revised.every((it) => it.isKnown);
}

interface FoundMatch extends Pick<BundleComparison, "before"> {
  readonly match: BundleMatch | undefined;
  /** If set, the entry can be matched only to these bundles. See `findBundlesByFiles`. */
  readonly byFiles: readonly string[] | undefined;
  readonly isFinal: boolean;
}

/** Returns the same entry if a provisional match has not changed. */
function applyMatch(
  entry: Entry,
  { match, byFiles, isFinal, before }: FoundMatch,
  { rollout, describe }: Pick<MatchContext, "rollout" | "describe">,
): Entry {
  const { places, isShared } = match ?? {};
  const bundles = match?.bundles?.filter((it) => byFiles === undefined || byFiles.includes(it));
  const unwritten = findUnwrittenBundles(entry, rollout);
  if (unwritten !== undefined) return applyPartialMatch(entry, { unwritten, written: bundles ?? [], isFinal });
  const hasFilesInNoBundle = byFiles?.length === 0;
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

/** True if Fleet has written the commit's Bundles, and no cluster of the target gets any of them. */
function areAllBundlesOffTarget({ isSettled, byName }: TargetBundles): boolean {
  return isSettled && byName.size > 0 && ![...byName.values()].some(mayBeOnTarget);
}

interface PartialMatch {
  readonly written: readonly string[];
  readonly unwritten: readonly string[];
  readonly isFinal: boolean;
}

/**
 * Matches an entry that a failed Job blocks for some bundles. Its match stays pending, so it cannot succeed, and it is matched
 * again when Fleet has written those bundles.
 */
function applyPartialMatch(entry: Entry, { written, unwritten, isFinal }: PartialMatch): Entry {
  const all = [...new Set([...written, ...unwritten])];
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

function snapshotBundles({ byName }: TargetBundles, before: ReadonlyMap<string, SeenBundle>): readonly SeenBundle[] {
  const seen = [...byName.values()].filter(mayBeOnTarget).map(({ facts, phase, isSkipped }) => {
    const previous = before.get(facts.name);
    // A skipped bundle does not show its digest, which the next comparison needs.
    if (isSkipped && previous?.revision === facts.revision) return previous;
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
