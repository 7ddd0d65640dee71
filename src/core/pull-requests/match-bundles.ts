import { computeBundleName, isTruncatedBundleName } from "../fleet/bundle-name.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { RolloutChanges } from "../verdict/bundles/bundle-changes.ts";
import { compareBundleFacts, isBundleTouched } from "../verdict/bundles/bundle-difference.ts";
import type { BundleFacts, Rollout, TargetBundle, TargetBundles } from "../verdict/rollout.ts";
import { isPartlyApplied, mayBeOnTarget } from "../verdict/bundles/target-bundles.ts";
import { selectChangedClusters } from "../verdict/bundles/cluster-selection.ts";
import { attributeBundleChange } from "./attribution.ts";
import { createFleetYamlTest, listEnclosingFolders, locateEntryFiles } from "./bundle-folders.ts";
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
import type { StageNames } from "./stage-files.ts";
import { listBundlesInJobError, findUnwrittenBundles } from "./unwritten-bundles.ts";
import { markEntryLost, hasLostChangedClusters } from "./changed-clusters.ts";

// Matches each new entry to the bundles that it changed. Fleet shows which bundles have changed, and the landings' files show
// which landing caused each change (attribution.ts).

/** A landing that changes more bundles than this counts as a change of all bundles, because each stream stores the names. */
const matchedBundlesMax = 200;

export interface MatchContext {
  readonly rollout: Rollout;
  readonly stages: StageNames;
  /** True if the landings are from an application's own repository, whose files are unrelated to bundles. */
  readonly isApplicationRepo: boolean;
  /** Set if the entries should record what happened to their bundles. `before` lists those of the bundles that existed before. */
  readonly describe?:
    | ((change: { names: readonly string[]; before: readonly BundleFacts[] } & Pick<Entry, "places">) => RolloutChanges)
    | undefined;
}

type Match = Pick<Entry, "bundles" | "places" | "isShared">;

/** Runs in each evaluation, until Fleet's objects fully reflect the commit. */
export function matchEntriesToBundles(ledger: Ledger, { rollout, stages, isApplicationRepo, describe }: MatchContext): Ledger {
  const { targetBundles, phase } = rollout;
  if (targetBundles?.isWritten !== true) return ledger;
  const before = new Map(ledger.bundles?.map((it) => [it.name, it]));
  const revised = [...targetBundles.byName.values()].filter((it) => it.facts.revision !== before.get(it.facts.name)?.revision);
  const unmatched = ledger.entries.filter((it) => it.pendingMatch !== undefined && it.impact !== "none" && !isEntryAbsent(it));
  const matches = (isApplicationRepo ? matchByBump : matchByChanges)(unmatched, {
    rollout,
    stages,
    targetBundles,
    before,
    revised: ledger.bundles === undefined ? [] : revised,
  });
  // Without any cluster, Fleet shows no effect of a change, so it cannot count as deployed, as a removal, or as unchanged.
  const hasEvidence = rollout.clusters.total > 0 || (before.size > 0 && unmatched.length === 0);
  const isFinal =
    phase === "ready" || (targetBundles.isSettled && hasEvidence && (phase === "failed" || revised.every((it) => it.isKnown)));
  const present = { gitRepo: rollout.gitRepo.name, bundles: [...targetBundles.byName.keys()] };
  const linkedByFiles = new Map(isApplicationRepo ? [] : unmatched.map((it) => [it, findBundlesByFiles(it, ledger, present)]));
  const matched = mapEntries(ledger, (entry) => {
    if (entry.pendingMatch === undefined)
      return isFinal && hasLostChangedClusters(entry, targetBundles, before) ? markEntryLost(entry) : entry;
    const byFiles = linkedByFiles.get(entry);
    const { places, isShared, bundles: compared } = matches.get(entry) ?? {};
    const bundles = compared?.filter((it) => byFiles?.includes(it) !== false);
    const unwritten = findUnwrittenBundles(entry, rollout);
    if (unwritten !== undefined) return applyPartialMatch(entry, { unwritten, written: bundles ?? [], isFinal });
    if (isFinal && byFiles?.length === 0 && isEntryOpen(entry.state))
      return markEntryLost({ ...entry, bundles: undefined, pendingMatch: undefined }, "noBundle");
    const names = getEntryBundles({ bundles, places }) ?? [];
    const isListed = names.length > 0 && ledger.bundles !== undefined;
    const changes = isListed ? describe?.({ names, before: names.flatMap((it) => before.get(it) ?? []), places }) : undefined;
    const isSame = isSameValue(
      [bundles, places, isShared, changes],
      [entry.bundles, entry.places, entry.isShared, entry.details.changes],
    );
    if (!isFinal && isSame) return entry;
    return withEntryDetails(
      { ...entry, bundles, places, isShared, pendingMatch: isFinal ? undefined : entry.pendingMatch },
      { changes },
    );
  });
  const bundles = isFinal ? snapshotBundles(targetBundles, before) : (ledger.bundles ?? getInitialBundles(targetBundles));
  if (matched === ledger && isSameValue(bundles, ledger.bundles)) return ledger;
  // This flag is set only together with another change. Otherwise an upgrade would cause a write of every stream.
  return { ...matched, bundles, ...(Math.max(targetBundles.byName.size, before.size) > 1 && { hasHadSeveralBundles: true }) };
}

/** An empty list records that the ledger began without clusters, because the first cluster makes every bundle look changed. */
function getInitialBundles({ isSettled, byName }: TargetBundles): readonly SeenBundle[] | undefined {
  return isSettled && byName.size > 0 && ![...byName.values()].some(mayBeOnTarget) ? [] : undefined;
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

interface Comparison extends Pick<MatchContext, "rollout" | "stages"> {
  readonly targetBundles: TargetBundles;
  readonly before: ReadonlyMap<string, SeenBundle>;
  /** The Bundles that have a new revision. A cluster that joins or leaves causes none, and so changes no bundle. */
  readonly revised: readonly TargetBundle[];
}

/** All landings of an application arrive with its version bump, and so on the clusters that the bump has changed. */
function matchByBump(entries: readonly Entry[], { targetBundles: { byName }, before }: Comparison): ReadonlyMap<Entry, Match> {
  if (entries.length === 0) return new Map();
  const clustersByBundle = [...byName].map(([name, it]) => [name, selectChangedClusters(before.get(name), it)] as const);
  const places = clustersByBundle.some(([, it]) => it !== undefined)
    ? Object.fromEntries(clustersByBundle.filter(([, it]) => it !== undefined))
    : undefined;
  return new Map(entries.map((it) => [it, { bundles: byName.size > 1 ? [...byName.keys()] : undefined, places }]));
}

function matchByChanges(entries: readonly Entry[], comparison: Comparison): ReadonlyMap<Entry, Match> {
  if (entries.length === 0) return new Map();
  const { rollout, stages, targetBundles, before, revised } = comparison;
  const { byName } = targetBundles;
  const matchedEarlier = new Set(entries.flatMap((it) => (it.introducedBy === rollout.key.commit ? [] : (it.bundles ?? []))));
  const gitRepo = rollout.gitRepo.name;
  // A new folder that Fleet cannot read has no Bundle. It is counted as a bundle here, or its files would look like shared files.
  const names = new Set([...byName.keys(), ...before.keys(), ...listBundlesInJobError(rollout)]);
  // An unhealthy bundle still shows the new deployment ids of an older change that never ran. Such ids count only if its fleet.yaml
  // may have changed, because no digest covers its `dependsOn`.
  const mayHaveNewFleetYaml = createFleetYamlTest(entries, { gitRepo, names });
  // An entry stays unmatched while it has a Job error, but the other changes of its commit were matched long ago.
  const commits = new Set([
    rollout.key.commit,
    ...entries.flatMap((it) => (it.state.jobError === undefined ? it.introducedBy : [])),
  ]);
  const hasNewIds = (it: TargetBundle) =>
    (it.isChanged && (mayHaveNewFleetYaml(it.facts.name) || commits.has(it.changedBy))) || matchedEarlier.has(it.facts.name);
  const changed = [
    ...revised.filter((it) => hasChanged(it, before.get(it.facts.name), hasNewIds(it))).map((it) => it.facts.name),
    ...[...before.keys()].filter((it) => !byName.has(it)),
  ];
  const seenFolders = new Set(entries.flatMap((it) => it.pendingMatch?.folders.flatMap(listEnclosingFolders) ?? []));
  const foldersByName = Map.groupBy(seenFolders, (it) => computeBundleName(gitRepo, it));
  const files = entries.map((entry) => ({ entry, ...locateEntryFiles(entry, { gitRepo, names, foldersByName }) }));
  const isParent = (name: string) => byName.get(name)?.record.below !== undefined;
  const attributions = changed.map((name) => {
    const candidates = files.map(({ entry, locateForBundle, innermost }) => ({
      entry,
      location: locateForBundle(name),
      isInParent: innermost.some(isParent),
    }));
    return {
      name,
      ...attributeBundleChange({ gitRepo, name, bundle: byName.get(name), before: before.get(name), stages }, candidates),
    };
  });
  // An entry may be matched to no bundle only if some Bundle has changed, even if only for other targets. The exception is the
  // fix of a failed Job: it may change no bundle, and its author still waits for the outcome.
  const mayMatchNone =
    (changed.length > 0 || revised.length > 0) && entries.every((it) => it.state.hasFailed !== true || it.bundles !== undefined);
  // If there is a new folder that Fleet cannot read, the only Bundle is not the whole GitRepo.
  const isOnlyBundle = names.size === 1 && !isPartlyApplied(rollout);
  const buildMatch = ({ entry, containing }: (typeof files)[number]): Match => {
    const attributed = attributions.filter((it) => it.attribution.has(entry));
    const own = [...new Set([...(entry.pendingMatch?.appliedTo ?? []), ...attributed.map((it) => it.name)])];
    const isForOtherTargets = revised.some((it) => containing?.includes(it.facts.name));
    if (own.length === 0 && (mayMatchNone || isForOtherTargets)) return { bundles: [] };
    const isOnlyPossible = attributed.length > 0 && attributed.every((it) => it.attribution.get(entry) === "possible");
    const isShared = (entries.length > 1 && isOnlyPossible) || undefined;
    if (own.length > matchedBundlesMax) return { isShared };
    const clustersByBundle = attributed
      .map((it) => [it.name, it.getChangedClusters(entry)] as const)
      .filter(([, it]) => it !== undefined);
    const places = clustersByBundle.length > 0 ? Object.fromEntries(clustersByBundle) : undefined;
    return { bundles: isOnlyBundle ? undefined : own.length > 0 ? own : containing, places, isShared };
  };
  return new Map(files.map((it) => [it.entry, buildMatch(it)]));
}

/** A bundle with a new revision counts as changed until its digest shows otherwise. */
function hasChanged(bundle: TargetBundle, before: SeenBundle | undefined, hasNewIds: boolean): boolean {
  if (before === undefined) return mayBeOnTarget(bundle);
  return compareBundleFacts(before, bundle.facts) === "unknown" || isBundleTouched(before, bundle, hasNewIds);
}
