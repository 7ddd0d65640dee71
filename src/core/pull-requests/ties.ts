import { bundleNameOf, isCutName } from "../fleet/bundle-name.ts";
import { isSameValue } from "../fleet/same-record.ts";
import type { Changes } from "../rollout/bundle-changes.ts";
import { differenceOf, isTouched } from "../rollout/bundle-difference.ts";
import type { BundleFacts, Rollout, TargetBundle, TargetBundles } from "../rollout/rollout.ts";
import { mayBeOnTarget } from "../rollout/target-bundles.ts";
import { type FilePlace, anyFolder, isCleared, isUndeployed, nearest, withParents } from "./folders.ts";
import { type Entry, type Ledger, type SeenBundle, hasLeft, withEntries } from "./ledger.ts";

// Fleet says which bundles have changed, and git says whose change that was. A lone landing gets every changed bundle. Among
// several, the names of their folders decide, by the same rule as for a whole GitRepo (impacts.ts).

/** A landing that changes more bundles counts for all. Each stream stores the names. */
const tiesMax = 200;

export interface Tying {
  readonly rollout: Rollout;
  /** Set if the entries are to keep what happened to their bundles. `before` has those that were there. */
  readonly describe?: ((names: readonly string[], before: readonly BundleFacts[]) => Changes) | undefined;
}

type Ties = Pick<Entry, "bundles" | "isShared">;

/** Ties the new entries to bundles. That is done again at each look, until Fleet has shown all that the commit does. */
export function withTies(ledger: Ledger, { rollout, describe }: Tying): Ledger {
  const { targetBundles, phase } = rollout;
  if (targetBundles?.isWritten !== true) return ledger;
  const before = new Map(ledger.bundles?.map((it) => [it.name, it]));
  const revised = [...targetBundles.byName.values()].filter((it) => it.facts.revision !== before.get(it.facts.name)?.revision);
  const isFinal = phase === "ready" || (targetBundles.isSettled && (phase === "failed" || revised.every((it) => it.isKnown)));
  const fresh = ledger.entries.filter((it) => it.folders !== undefined && it.impact !== "none" && !hasLeft(it));
  const ties = tiesOf(fresh, { rollout, targetBundles, before, revised: ledger.bundles === undefined ? [] : revised });
  const tied = withEntries(ledger, (entry) => {
    if (entry.folders === undefined) return entry;
    const { bundles, isShared } = ties.get(entry) ?? {};
    const isListed = bundles !== undefined && bundles.length > 0 && ledger.bundles !== undefined && entry.number !== 0;
    const changes = isListed
      ? describe?.(
          bundles,
          bundles.flatMap((it) => before.get(it) ?? []),
        )
      : undefined;
    if (!isFinal && isSameValue([bundles, isShared, changes], [entry.bundles, entry.isShared, entry.changes])) return entry;
    return { ...entry, bundles, isShared, changes, ...(isFinal && { folders: undefined }) };
  });
  const bundles = isFinal ? seenBundles(targetBundles, before) : ledger.bundles;
  if (isSameValue(bundles, ledger.bundles)) return tied;
  // Noting this only with other bundles saves a write of every stream after an upgrade.
  return { ...tied, bundles, ...(Math.max(targetBundles.byName.size, before.size) > 1 && { isDivided: true }) };
}

/** Each stream stores these. */
const cutFoldersMax = 200;

/** Notes the folders of the new entries that give a bundle a name which Fleet has cut. Nothing else shows what was cut off. */
export function withCutFolders(ledger: Ledger, { gitRepo, targetBundles }: Rollout): Ledger {
  const { entries, cutFolders: known = [], bundles = [] } = ledger;
  if (entries.every((it) => it.folders === undefined)) return ledger;
  const cutNames = new Set([...(targetBundles?.byName.keys() ?? []), ...bundles.map((it) => it.name)].filter(isCutName));
  if (cutNames.size === 0) return ledger;
  const seen = new Set(entries.flatMap(({ folders = [] }) => folders.flatMap(foldersAround)));
  const found = [...seen].filter((it) => !known.includes(it) && cutNames.has(bundleNameOf(gitRepo.name, it)));
  return found.length === 0 ? ledger : { ...ledger, cutFolders: [...known, ...found].slice(-cutFoldersMax) };
}

function seenBundles({ byName }: TargetBundles, before: ReadonlyMap<string, SeenBundle>): readonly SeenBundle[] {
  const seen = [...byName.values()].filter(mayBeOnTarget).map(({ facts, phase }) => {
    const formerDigest = phase === "ready" ? undefined : formerDigestOf(facts, before.get(facts.name));
    return formerDigest === undefined ? facts : { ...facts, formerDigest };
  });
  return seen.sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** undefined unless the bundle is known to have left that digest. */
export function formerDigestOf({ revision, digest }: BundleFacts, seen: SeenBundle | undefined): string | undefined {
  const former = seen?.revision === revision ? seen.formerDigest : seen?.digest;
  return digest === undefined || digest === former ? undefined : former;
}

interface Comparison {
  readonly rollout: Rollout;
  readonly targetBundles: TargetBundles;
  readonly before: ReadonlyMap<string, SeenBundle>;
  /** The Bundles that Fleet has written anew. A cluster that joins or leaves does not do that, and so changes no bundle. */
  readonly revised: readonly TargetBundle[];
}

function tiesOf(entries: readonly Entry[], comparison: Comparison): ReadonlyMap<Entry, Ties> {
  if (entries.length === 0) return new Map();
  const { rollout, targetBundles, before, revised } = comparison;
  const { byName } = targetBundles;
  const earlier = new Set(entries.flatMap((it) => (it.cameWith === rollout.key.commit ? [] : (it.bundles ?? []))));
  const changed = [
    ...revised.filter((it) => hasChanged(it, before.get(it.facts.name), earlier)).map((it) => it.facts.name),
    ...[...before.keys()].filter((it) => !byName.has(it)),
  ];
  const names = new Set([...byName.keys(), ...before.keys()]);
  const gitRepo = rollout.gitRepo.name;
  const seenFolders = new Set(entries.flatMap(({ folders = [] }) => folders.flatMap(foldersAround)));
  const homes = Map.groupBy(seenFolders, (it) => bundleNameOf(gitRepo, it));
  const files = entries.map((entry) => ({ entry, ...placesAmong(entry, { gitRepo, names, homes }) }));
  const closest = new Map(changed.map((name) => [name, nearest(files.map((it) => it.placeIn(name)))]));
  // A Bundle that is new only for other targets explains a landing too.
  // The fix of a Job that failed may change no bundle, and its author still waits for the outcome.
  const mayClear =
    (changed.length > 0 || revised.length > 0) && entries.every((it) => it.state.hasFailed !== true || it.bundles !== undefined);
  const tiesFor = ({ entry, named, placeIn }: (typeof files)[number]): Ties => {
    const own = changed.filter((it) => !isCleared(placeIn(it), closest.get(it) ?? "unclear"));
    const hasRival = (name: string) =>
      files.some((it) => it.entry.fingerprints !== entry.fingerprints && it.placeIn(name) === "inside");
    const isOwn = (name: string) => placeIn(name) === "inside" && !(differsByTarget(byName.get(name)) && hasRival(name));
    const isShared = (entries.length > 1 && own.length > 0 && !own.some(isOwn)) || undefined;
    if (own.length === 0 && mayClear) return { bundles: [] };
    return { bundles: names.size === 1 || own.length > tiesMax ? undefined : own.length > 0 ? own : named, isShared };
  };
  return new Map(files.map((it) => [it.entry, tiesFor(it)]));
}

/** A bundle counts until its digest shows otherwise. `earlier` has the bundles whose ids changed with former commits. */
function hasChanged(bundle: TargetBundle, before: SeenBundle | undefined, earlier: ReadonlySet<string>): boolean {
  const { facts, isChanged } = bundle;
  if (before === undefined) return mayBeOnTarget(bundle);
  return differenceOf(before, facts) === "unknown" || isTouched(before, bundle, isChanged || earlier.has(facts.name));
}

/** True if a file of the bundle may be meant for other clusters only. */
function differsByTarget(bundle: TargetBundle | undefined): boolean {
  return bundle?.record.digests !== undefined || bundle?.record.gitValues === "byTarget";
}

/** The bundles that have an entry's files. They name its apps while Fleet has not written the commit's Bundles, or cannot. */
export function bundlesWithFiles(entry: Entry, { gitRepo, targetBundles }: Rollout): readonly string[] | undefined {
  return placesAmong(entry, { gitRepo: gitRepo.name, names: new Set(targetBundles?.byName.keys()) }).named;
}

interface Bundles {
  readonly gitRepo: string;
  readonly names: ReadonlySet<string>;
  /** By a bundle's name, the folders that the landings have shown to give that name. */
  readonly homes?: ReadonlyMap<string, readonly string[]>;
}

/** The folder itself and those above it, from the root. */
function foldersAround(folder: string): readonly string[] {
  return folder === anyFolder ? [] : ["", ...withParents(folder)];
}

/** Where an entry's files lie for each bundle. `named`: the bundles that have its files, if each file is in one. */
function placesAmong({ folders = [], place }: Entry, { gitRepo, names, homes }: Bundles) {
  // A bundle also has the files of the bundles below it.
  const holdersOf = (folder: string) =>
    foldersAround(folder)
      .map((it) => ({ folder: it, name: bundleNameOf(gitRepo, it) }))
      .filter((it) => names.has(it.name));
  const holders = folders.flatMap((folder) => [holdersOf(folder)].filter((it) => it.length > 0 || !isUndeployed(folder)));
  const inside = new Set(holders.flat().map((it) => it.name));
  const innermost = holders.map((it) => it.at(-1));
  const isOutside = innermost.includes(undefined);
  // The folders `shop/admin` and `shop-admin` give the same name. Only a landing's files can show which of them it is.
  const mayLieBelow = (name: string, holder: { folder: string; name: string }) =>
    name.startsWith(`${holder.name}-`) && homes?.get(name)?.some((it) => foldersAround(it).includes(holder.folder)) !== false;
  const placeIn = (name: string): FilePlace => {
    if (names.size === 1) return place;
    if (inside.has(name)) return "inside";
    if (innermost.some((it) => it === undefined || mayLieBelow(name, it))) return "unclear";
    return holders.length > 0 || place === "elsewhere" ? "elsewhere" : "nowhere";
  };
  return { placeIn, named: inside.size === 0 || isOutside ? undefined : [...inside] };
}
