import { computeBundleName } from "../fleet/bundle-name.ts";
import { compareBundleFacts, isBundleTouched } from "../verdict/bundles/bundle-difference.ts";
import { selectChangedClusters } from "../verdict/bundles/cluster-selection.ts";
import { isPartlyApplied, mayBeOnTarget } from "../verdict/bundles/target-bundles.ts";
import type { Rollout, TargetBundle, TargetBundles } from "../verdict/rollout.ts";
import type { ClusterSelection } from "../verdict/stage.ts";
import { attributeBundleChange } from "./attribution.ts";
import { createFleetYamlTest, listEnclosingFolders, locateEntryFiles } from "./bundle-folders.ts";
import type { Entry } from "./entry.ts";
import type { SeenBundle } from "./ledger.ts";
import type { StageNames } from "./stage-files.ts";
import { listBundlesInJobError } from "./unwritten-bundles.ts";

// Fleet shows which bundles have changed, and the landings' files show which landing caused each change (attribution.ts).

/** A landing that changes more bundles than this counts as a change of all bundles, because each stream stores the names. */
const matchedBundlesMax = 200;

export type BundleMatch = Pick<Entry, "bundles" | "places" | "isShared">;

/** The target's bundles before and after the entries that are being matched. */
export interface BundleComparison {
  readonly rollout: Rollout;
  readonly stages: StageNames;
  readonly targetBundles: TargetBundles;
  readonly before: ReadonlyMap<string, SeenBundle>;
  /** The Bundles that have a new revision. A cluster that joins or leaves causes none, and so changes no bundle. */
  readonly revised: readonly TargetBundle[];
}

/** All landings of an application arrive with its version bump, and so on the clusters that the bump has changed. */
export function matchByBump(
  entries: readonly Entry[],
  { targetBundles: { byName }, before }: BundleComparison,
): ReadonlyMap<Entry, BundleMatch> {
  if (entries.length === 0) return new Map();
  const places = toPlaces([...byName].map(([name, it]) => [name, selectChangedClusters(before.get(name), it)]));
  return new Map(entries.map((it) => [it, { bundles: byName.size > 1 ? [...byName.keys()] : undefined, places }]));
}

/** For the landings of the GitRepo's own repository: finds the changed bundles, and attributes each to some of the entries. */
export function matchByChanges(entries: readonly Entry[], comparison: BundleComparison): ReadonlyMap<Entry, BundleMatch> {
  if (entries.length === 0) return new Map();
  const { rollout, stages, targetBundles, before, revised } = comparison;
  const { byName } = targetBundles;
  const gitRepo = rollout.gitRepo.name;
  // A new folder that Fleet cannot read has no Bundle. It is counted as a bundle here, or its files would look like shared files.
  const names = new Set([...byName.keys(), ...before.keys(), ...listBundlesInJobError(rollout)]);
  const changed = listChangedBundles(entries, comparison, names);

  const seenFolders = new Set(entries.flatMap((it) => it.pendingMatch?.folders.flatMap(listEnclosingFolders) ?? []));
  const foldersByName = Map.groupBy(seenFolders, (it) => computeBundleName(gitRepo, it));
  const located = entries.map((entry) => ({ entry, ...locateEntryFiles(entry, { gitRepo, names, foldersByName }) }));
  const isParent = (name: string) => byName.get(name)?.record.below !== undefined;
  const attributions = changed.map((name) => {
    const candidates = located.map(({ entry, locateForBundle, innermost }) => ({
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
  const buildMatch = ({ entry, containing }: (typeof located)[number]): BundleMatch => {
    const attributed = attributions.filter((it) => it.attribution.has(entry));
    // `appliedTo` has the bundles that the entry changed with an earlier commit, whose Job failed for its other bundles.
    const own = [...new Set([...(entry.pendingMatch?.appliedTo ?? []), ...attributed.map((it) => it.name)])];
    // The bundle that contains the entry's files has a new revision. If no change is attributed to the entry, it was for other
    // targets.
    const isInRevisedBundle = revised.some((it) => containing?.includes(it.facts.name));
    if (own.length === 0 && (mayMatchNone || isInRevisedBundle)) return { bundles: [] };
    const isOnlyPossible = attributed.length > 0 && attributed.every((it) => it.attribution.get(entry) === "possible");
    const isShared = (entries.length > 1 && isOnlyPossible) || undefined;
    // A match without `bundles` stands for all bundles, whereas the empty list above stands for none.
    if (own.length > matchedBundlesMax) return { isShared };
    const places = toPlaces(attributed.map((it) => [it.name, it.getChangedClusters(entry)]));
    if (isOnlyBundle) return { bundles: undefined, places, isShared };
    // If no change is attributed to the entry, it is matched to the bundles whose folders contain its files.
    return { bundles: own.length > 0 ? own : containing, places, isShared };
  };
  return new Map(located.map((it) => [it.entry, buildMatch(it)]));
}

/** The names of the bundles that were changed, added or removed. `names` has all bundles, before and after. */
function listChangedBundles(
  entries: readonly Entry[],
  comparison: BundleComparison,
  names: ReadonlySet<string>,
): readonly string[] {
  const { rollout, targetBundles, before, revised } = comparison;
  const matchedEarlier = new Set(entries.flatMap((it) => (it.introducedBy === rollout.key.commit ? [] : (it.bundles ?? []))));
  // An unhealthy bundle still shows the new deployment ids of an older change that never ran. Such ids count only if its
  // fleet.yaml may have changed, because no digest covers its `dependsOn`.
  const mayHaveNewFleetYaml = createFleetYamlTest(entries, { gitRepo: rollout.gitRepo.name, names });
  // An entry stays unmatched while it has a Job error, but the other changes of its commit were matched long ago.
  const commits = new Set([
    rollout.key.commit,
    ...entries.flatMap((it) => (it.state.jobError === undefined ? it.introducedBy : [])),
  ]);
  const hasNewIds = (it: TargetBundle) =>
    (it.isChanged && (mayHaveNewFleetYaml(it.facts.name) || commits.has(it.changedBy))) || matchedEarlier.has(it.facts.name);
  const changed = revised.filter((it) => hasChanged(it, before.get(it.facts.name), hasNewIds(it)));
  const removed = [...before.keys()].filter((it) => !targetBundles.byName.has(it));
  return [...changed.map((it) => it.facts.name), ...removed];
}

/** A bundle with a new revision counts as changed until its digest shows otherwise. */
function hasChanged(bundle: TargetBundle, before: SeenBundle | undefined, hasNewIds: boolean): boolean {
  if (before === undefined) return mayBeOnTarget(bundle);
  return compareBundleFacts(before, bundle.facts) === "unknown" || isBundleTouched(before, bundle, hasNewIds);
}

/** The value of `Entry.places`. It omits the bundles that may have changed on all their clusters. */
function toPlaces(clustersByBundle: readonly (readonly [string, ClusterSelection | undefined])[]): Entry["places"] {
  const partlyChanged = clustersByBundle.filter(([, clusters]) => clusters !== undefined);
  return partlyChanged.length > 0 ? Object.fromEntries(partlyChanged) : undefined;
}
