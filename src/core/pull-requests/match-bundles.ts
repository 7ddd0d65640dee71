import { bundleNameOf, isCutName } from "../fleet/bundle-name.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { Changes } from "../verdict/bundles/bundle-changes.ts";
import { differenceOf, isTouched } from "../verdict/bundles/bundle-difference.ts";
import type { BundleFacts, Rollout, TargetBundle, TargetBundles } from "../verdict/rollout.ts";
import { isPartlyApplied, mayBeOnTarget } from "../verdict/bundles/target-bundles.ts";
import { placesOfChange } from "../verdict/bundles/places.ts";
import { placedAuthorsOf } from "./authors.ts";
import { configuredAmong, foldersAround, placesAmong } from "./bundle-folders.ts";
import type { Entry } from "./entry.ts";
import { findBundlesByFiles } from "./evidence.ts";
import { type Ledger, type SeenBundle, bundlesOf, hasLeft, isOpen, withDetails, withEntries } from "./ledger.ts";
import type { Stages } from "./stage-files.ts";
import { faultyBundlesOf, unwrittenBundlesOf } from "./unwritten-bundles.ts";
import { asLost, hasLostItsPlaces } from "./own-clusters.ts";

// Matches each new entry to the bundles that it changed. Fleet shows which bundles have changed, and the landings' files show
// which landing caused each change (authors.ts).

/** A landing that changes more bundles than this counts as a change of all bundles, because each stream stores the names. */
const matchedBundlesMax = 200;

export interface MatchContext {
  readonly rollout: Rollout;
  readonly stages: Stages;
  /** True if the landings are those of an application's own repository, whose files say nothing about bundles. */
  readonly isOfApplication: boolean;
  /** Set if the entries should keep what happened to their bundles. `before` has those of the bundles that existed before. */
  readonly describe?:
    | ((change: { names: readonly string[]; before: readonly BundleFacts[] } & Pick<Entry, "places">) => Changes)
    | undefined;
}

type Match = Pick<Entry, "bundles" | "places" | "isShared">;

/** Matches the new entries to bundles. This is repeated in each pass, until Fleet has shown all that the commit does. */
export function withMatchedBundles(ledger: Ledger, { rollout, stages, isOfApplication, describe }: MatchContext): Ledger {
  const { targetBundles, phase } = rollout;
  if (targetBundles?.isWritten !== true) return ledger;
  const before = new Map(ledger.bundles?.map((it) => [it.name, it]));
  const revised = [...targetBundles.byName.values()].filter((it) => it.facts.revision !== before.get(it.facts.name)?.revision);
  const fresh = ledger.entries.filter((it) => it.matching !== undefined && it.impact !== "none" && !hasLeft(it));
  const matches = (isOfApplication ? matchesOfBump : matchesOf)(fresh, {
    rollout,
    stages,
    targetBundles,
    before,
    revised: ledger.bundles === undefined ? [] : revised,
  });
  // Without any cluster, Fleet shows nothing of a change. It has neither been deployed, nor removed an app, nor changed nothing.
  const isShown = rollout.clusters.total > 0 || (before.size > 0 && fresh.length === 0);
  const isFinal =
    phase === "ready" || (targetBundles.isSettled && isShown && (phase === "failed" || revised.every((it) => it.isKnown)));
  const present = { gitRepo: rollout.gitRepo.name, bundles: [...targetBundles.byName.keys()] };
  const linkedByFiles = new Map(isOfApplication ? [] : fresh.map((it) => [it, findBundlesByFiles(it, ledger, present)]));
  const matched = withEntries(ledger, (entry) => {
    if (entry.matching === undefined) return isFinal && hasLostItsPlaces(entry, targetBundles, before) ? asLost(entry) : entry;
    const byFiles = linkedByFiles.get(entry);
    const { places, isShared, bundles: compared } = matches.get(entry) ?? {};
    const bundles = compared?.filter((it) => byFiles?.includes(it) !== false);
    const unwritten = unwrittenBundlesOf(entry, rollout);
    if (unwritten !== undefined) return withPartialMatch(entry, { unwritten, written: bundles ?? [], isFinal });
    if (isFinal && byFiles?.length === 0 && isOpen(entry.state))
      return asLost({ ...entry, bundles: undefined, matching: undefined }, "noBundle");
    const names = bundlesOf({ bundles, places }) ?? [];
    const isListed = names.length > 0 && ledger.bundles !== undefined;
    const changes = isListed ? describe?.({ names, before: names.flatMap((it) => before.get(it) ?? []), places }) : undefined;
    const isSame = isSameValue(
      [bundles, places, isShared, changes],
      [entry.bundles, entry.places, entry.isShared, entry.details.changes],
    );
    if (!isFinal && isSame) return entry;
    return withDetails({ ...entry, bundles, places, isShared, matching: isFinal ? undefined : entry.matching }, { changes });
  });
  const bundles = isFinal ? seenBundles(targetBundles, before) : (ledger.bundles ?? emptyWithoutClusters(targetBundles));
  if (matched === ledger && isSameValue(bundles, ledger.bundles)) return ledger;
  // `isDivided` is set only together with another change. Otherwise an upgrade would cause a write of every stream.
  return { ...matched, bundles, ...(Math.max(targetBundles.byName.size, before.size) > 1 && { isDivided: true }) };
}

/** A ledger that begins without clusters notes that, because the first cluster makes every bundle look changed. */
function emptyWithoutClusters({ isSettled, byName }: TargetBundles): readonly SeenBundle[] | undefined {
  return isSettled && byName.size > 0 && ![...byName.values()].some(mayBeOnTarget) ? [] : undefined;
}

interface PartialMatch {
  readonly written: readonly string[];
  readonly unwritten: readonly string[];
  readonly isFinal: boolean;
}

/**
 * Matches an entry that a failed Job keeps from some bundles. The entry keeps its `matching`, so it cannot succeed, and is
 * matched again when Fleet has written those bundles.
 */
function withPartialMatch(entry: Entry, { written, unwritten, isFinal }: PartialMatch): Entry {
  const all = [...new Set([...written, ...unwritten])];
  const bundles = all.length > 0 ? all : undefined;
  const appliedTo = isFinal && written.length > 0 ? written : entry.matching?.appliedTo;
  return isSameValue([bundles, appliedTo], [entry.bundles, entry.matching?.appliedTo])
    ? entry
    : { ...entry, bundles, places: undefined, matching: entry.matching && { ...entry.matching, appliedTo } };
}

/** The list is limited because each stream stores it. */
const cutFoldersMax = 200;

/** Fleet cuts long Bundle names. This notes the folders of such Bundles, because only the landings' paths show the full name. */
export function withCutFolders(ledger: Ledger, { gitRepo, targetBundles }: Rollout): Ledger {
  const { entries, cutFolders: known = [], bundles = [] } = ledger;
  if (entries.every((it) => it.matching === undefined)) return ledger;
  const cutNames = new Set([...(targetBundles?.byName.keys() ?? []), ...bundles.map((it) => it.name)].filter(isCutName));
  if (cutNames.size === 0) return ledger;
  const seen = new Set(entries.flatMap((it) => it.matching?.folders.flatMap(foldersAround) ?? []));
  const found = [...seen].filter((it) => !known.includes(it) && cutNames.has(bundleNameOf(gitRepo.name, it)));
  return found.length === 0 ? ledger : { ...ledger, cutFolders: [...known, ...found].slice(-cutFoldersMax) };
}

function seenBundles({ byName }: TargetBundles, before: ReadonlyMap<string, SeenBundle>): readonly SeenBundle[] {
  const seen = [...byName.values()].filter(mayBeOnTarget).map(({ facts, phase, isSkipped }) => {
    const former = before.get(facts.name);
    // A skipped bundle does not show its digest, which the next comparison needs.
    if (isSkipped && former?.revision === facts.revision) return former;
    const formerDigest = phase === "ready" ? undefined : formerDigestOf(facts, former);
    return formerDigest === undefined ? facts : { ...facts, formerDigest };
  });
  return seen.sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** The bundle's digest before its last change; undefined unless the present digest is known to differ. */
export function formerDigestOf({ revision, digest }: BundleFacts, seen: SeenBundle | undefined): string | undefined {
  const former = seen?.revision === revision ? seen.formerDigest : seen?.digest;
  return digest === undefined || digest === former ? undefined : former;
}

interface Comparison extends Pick<MatchContext, "rollout" | "stages"> {
  readonly targetBundles: TargetBundles;
  readonly before: ReadonlyMap<string, SeenBundle>;
  /** The Bundles that have a new revision. A cluster that joins or leaves causes none, and so changes no bundle. */
  readonly revised: readonly TargetBundle[];
}

/** All landings of an application arrive with its bump, and so on the clusters that the bump has changed. */
function matchesOfBump(entries: readonly Entry[], { targetBundles: { byName }, before }: Comparison): ReadonlyMap<Entry, Match> {
  if (entries.length === 0) return new Map();
  const placed = [...byName].map(([name, it]) => [name, placesOfChange(before.get(name), it)] as const);
  const places = placed.some(([, it]) => it !== undefined)
    ? Object.fromEntries(placed.filter(([, it]) => it !== undefined))
    : undefined;
  return new Map(entries.map((it) => [it, { bundles: byName.size > 1 ? [...byName.keys()] : undefined, places }]));
}

function matchesOf(entries: readonly Entry[], comparison: Comparison): ReadonlyMap<Entry, Match> {
  if (entries.length === 0) return new Map();
  const { rollout, stages, targetBundles, before, revised } = comparison;
  const { byName } = targetBundles;
  const earlier = new Set(entries.flatMap((it) => (it.cameWith === rollout.key.commit ? [] : (it.bundles ?? []))));
  const gitRepo = rollout.gitRepo.name;
  // A new folder that Fleet cannot read has no Bundle. It is counted as a bundle here, or its files would look like shared files.
  const names = new Set([...byName.keys(), ...before.keys(), ...faultyBundlesOf(rollout)]);
  // An unhealthy bundle still shows the new deployment ids of an older change that never ran. Such ids count only if its fleet.yaml
  // may have changed, because no digest covers its `dependsOn`.
  const isConfigured = configuredAmong(entries, { gitRepo, names });
  // An entry stays here while it fails a Job. The other changes of its commit were matched long ago.
  const commits = new Set([rollout.key.commit, ...entries.flatMap((it) => (it.state.jobError === undefined ? it.cameWith : []))]);
  const hasNewIds = (it: TargetBundle) =>
    (it.isChanged && (isConfigured(it.facts.name) || commits.has(it.changedBy))) || earlier.has(it.facts.name);
  const changed = [
    ...revised.filter((it) => hasChanged(it, before.get(it.facts.name), hasNewIds(it))).map((it) => it.facts.name),
    ...[...before.keys()].filter((it) => !byName.has(it)),
  ];
  const seenFolders = new Set(entries.flatMap((it) => it.matching?.folders.flatMap(foldersAround) ?? []));
  const homes = Map.groupBy(seenFolders, (it) => bundleNameOf(gitRepo, it));
  const files = entries.map((entry) => ({ entry, ...placesAmong(entry, { gitRepo, names, homes }) }));
  const isParent = (name: string) => byName.get(name)?.record.below !== undefined;
  const authors = changed.map((name) => {
    const candidates = files.map(({ entry, placeIn, innermost }) => ({
      entry,
      place: placeIn(name),
      isInParent: innermost.some(isParent),
    }));
    return {
      name,
      ...placedAuthorsOf({ gitRepo, name, bundle: byName.get(name), before: before.get(name), stages }, candidates),
    };
  });
  // An entry may be matched to no bundle only if some Bundle has changed, even if only for other targets. The exception is the
  // fix of a failed Job: it may change no bundle, and its author still waits for the outcome.
  const mayClear =
    (changed.length > 0 || revised.length > 0) && entries.every((it) => it.state.hasFailed !== true || it.bundles !== undefined);
  // If there is a new folder that Fleet cannot read, the only Bundle is not the whole GitRepo.
  const isOnlyBundle = names.size === 1 && !isPartlyApplied(rollout);
  const matchFor = ({ entry, named }: (typeof files)[number]): Match => {
    const authored = authors.filter((it) => it.found.has(entry));
    const own = [...new Set([...(entry.matching?.appliedTo ?? []), ...authored.map((it) => it.name)])];
    const isForOtherTargets = revised.some((it) => named?.includes(it.facts.name));
    if (own.length === 0 && (mayClear || isForOtherTargets)) return { bundles: [] };
    const isInDoubt = authored.length > 0 && authored.every((it) => it.found.get(entry) === "possible");
    const isShared = (entries.length > 1 && isInDoubt) || undefined;
    if (own.length > matchedBundlesMax) return { isShared };
    const placed = authored.map((it) => [it.name, it.placesOf(entry)] as const).filter(([, it]) => it !== undefined);
    const places = placed.length > 0 ? Object.fromEntries(placed) : undefined;
    return { bundles: isOnlyBundle ? undefined : own.length > 0 ? own : named, places, isShared };
  };
  return new Map(files.map((it) => [it.entry, matchFor(it)]));
}

/** A bundle with a new revision counts as changed until its digest shows otherwise. */
function hasChanged(bundle: TargetBundle, before: SeenBundle | undefined, hasNewIds: boolean): boolean {
  if (before === undefined) return mayBeOnTarget(bundle);
  return differenceOf(before, bundle.facts) === "unknown" || isTouched(before, bundle, hasNewIds);
}
