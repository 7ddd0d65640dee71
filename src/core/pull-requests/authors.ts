import { type Difference, differenceOf } from "../verdict/bundles/bundle-difference.ts";
import type { BundleFacts, TargetBundle } from "../verdict/rollout.ts";
import { filesBelow } from "./bundle-folders.ts";
import { type FilePlace, anyFolder, isCleared, mayConcern, nearest } from "./folders.ts";
import type { Entry } from "./entry.ts";
import { narrowed } from "./ledger.ts";
import { type Stages, isForAllStages, stageOfFiles } from "./stage-files.ts";
import { placesOf, placesOfChange, touchedSince } from "../verdict/bundles/places.ts";
import { factsOn } from "../verdict/bundles/parts.ts";
import { type Places, clusterStageIn } from "../verdict/stage.ts";

// Decides which landings have changed one bundle. If the files of some landings explain the change, the others do not count.

/** A landing that came with the change, and where its files lie for this bundle. */
export interface Candidate {
  readonly entry: Entry;
  readonly place: FilePlace;
  /** True if one of the landing's files lies in a bundle that has bundles below it. Such a nested bundle can have any name. */
  readonly isInParent: boolean;
}

export interface ChangedBundle {
  readonly gitRepo: string;
  readonly name: string;
  /** undefined if the bundle was removed. */
  readonly bundle: TargetBundle | undefined;
  readonly before: BundleFacts | undefined;
  readonly stages: Stages;
}

/** certain: the landing's own files explain the change · possible: another landing alone may have caused the change. */
export type Authors = ReadonlyMap<Entry, "certain" | "possible">;

export interface PlacedAuthors {
  readonly found: Authors;
  /** Where one of the authors has changed the bundle; undefined if that may be on all its clusters. */
  readonly placesOf: (entry: Entry) => Places | undefined;
}

/** Finds the authors for each part that the change has touched, because landings for two places can come in one rollout. */
export function placedAuthorsOf(changed: ChangedBundle, candidates: readonly Candidate[]): PlacedAuthors {
  const { bundle, before } = changed;
  const touched = bundle === undefined || candidates.length < 2 ? [] : touchedSince(before, bundle);
  if (bundle === undefined || touched.length === 0)
    return { found: authorsOf(withOnlyStage(changed), candidates), placesOf: () => placesOfChange(before, bundle) };
  const each = touched.map((clusters) => {
    const [cluster] = clusters;
    const own = clusterStageIn(cluster.stage);
    const others = bundle.facts.stages?.filter((it) => it !== own) ?? [];
    const names = { own: clusters.map((it) => it.name), all: bundle.clusters().map((it) => it.name) };
    const stages = { ...(own === cluster.stage.name ? { own, others } : changed.stages), clusters: names };
    const sides = { before: before && factsOn(before, cluster), bundle: { ...bundle, facts: factsOn(bundle.facts, cluster) } };
    return { clusters, found: authorsOf({ ...changed, ...sides, stages }, candidates) };
  });
  // An author is certain only if it is so in each of its places.
  const all = each
    .flatMap((it) => [...it.found])
    .sort(([, one], [, other]) => Number(one === "possible") - Number(other === "possible"));
  return {
    found: new Map(all),
    placesOf: (entry) =>
      placesOf(
        each.flatMap((it) => (it.found.has(entry) ? it.clusters : [])),
        bundle,
      ),
  };
}

/** If the bundle's clusters all give one stage, files count for that stage. A GitRepo of one cluster has no parts to show it. */
function withOnlyStage(changed: ChangedBundle): ChangedBundle {
  const { bundle, before } = changed;
  const [own, ...others] = new Set([before, bundle?.facts].flatMap((it) => it?.stages ?? []));
  if (own === undefined || others.length > 0 || bundle?.clusters().some((it) => it.stage.name !== own)) return changed;
  return { ...changed, stages: { own, others } };
}

function authorsOf(changed: ChangedBundle, candidates: readonly Candidate[]): Authors {
  const closest = nearest(candidates.map((it) => it.place));
  const explained = new Set(candidates.filter((it) => it.place === "inside").map((it) => it.entry.cameWith));
  const left = candidates.filter((it) => !isCleared(it.place, closest) && !isBystander(it, explained, changed));
  const inside = left.filter((it) => it.place === "inside").map((it) => it.entry);
  const others = left.filter((it) => it.place !== "inside").map((it) => [it.entry, "possible"] as const);
  return new Map([...others, ...amongOwnFiles(inside, changed)]);
}

/**
 * True if the landing only came at the same time as the bundle's change. `explained` has Fleet's commits that brought files in
 * the bundle's own folder.
 */
function isBystander(
  { entry, place, isInParent }: Candidate,
  explained: ReadonlySet<string>,
  { bundle }: ChangedBundle,
): boolean {
  // Any commit brings back a Bundle that was deleted by hand. So a new Bundle shows nothing about the files of other GitRepos.
  if (!mayConcern(entry.place) && bundle?.record.generation === 1) return true;
  if (entry.place !== "inside") return explained.has(entry.cameWith) && entry.matching?.folders.includes(anyFolder) !== true;
  // Fleet changes some bundles by itself, so a landing in another app's folder does not count. The exception is a bundle that has
  // just become unhealthy, because a symbolic link can reach into another app.
  return place === "elsewhere" && !isInParent && !isNewlyUnhealthy(bundle);
}

function isNewlyUnhealthy(bundle: TargetBundle | undefined): boolean {
  return (
    bundle?.trouble?.isStanding !== true &&
    bundle?.clusters().some((it) => it.symptom === "error" || it.symptom === "NotReady") === true
  );
}

/** Finds the authors among the landings with files in the bundle's folder. Some of these landings may be for other stages. */
function amongOwnFiles(entries: readonly Entry[], changed: ChangedBundle): Authors {
  const { gitRepo, name: bundle, stages } = changed;
  if (entries.length < 2 || !differsByTarget(changed)) return new Map(entries.map((it) => [it, "certain"]));
  const filesOf = (entry: Entry) => filesBelow(entry, { gitRepo, bundle }) ?? [];
  const here = narrowed(entries, (it) => stageOfFiles(filesOf(it), stages) !== "other");
  const isCertain = (entry: Entry) =>
    here.every((it) => it.hashes === entry.hashes) ||
    stageOfFiles(filesOf(entry), stages) === "own" ||
    (differenceIn(changed) === "files" && filesOf(entry).some(isForAllStages));
  return new Map(here.map((it) => [it, isCertain(it) ? "certain" : "possible"]));
}

function differenceIn({ bundle, before }: ChangedBundle): Difference {
  return bundle === undefined || before === undefined ? "unknown" : differenceOf(before, bundle.facts);
}

/** True if a file of the bundle may be meant for other clusters only. */
function differsByTarget(changed: ChangedBundle): boolean {
  const { digests, gitValues } = changed.bundle?.record ?? {};
  // If Helm values come from both a Secret and git, the Bundle's record does not say whether all targets have the same values.
  const hasOtherOptions = gitValues === undefined && differenceIn(changed) === "options";
  return digests !== undefined || gitValues === "byTarget" || hasOtherOptions;
}
