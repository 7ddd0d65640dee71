import { type Difference, differenceOf } from "../verdict/bundles/bundle-difference.ts";
import type { BundleFacts, TargetBundle } from "../verdict/rollout.ts";
import { filesBelow } from "./bundle-folders.ts";
import { type FilePlace, anyFolder, isCleared, nearest } from "./folders.ts";
import type { Entry } from "./entry.ts";
import { narrowed } from "./ledger.ts";
import { type Stages, isForAllStages, stageOfFiles } from "./stage-files.ts";

// Whose change of one bundle is it? Where files explain the change, no other landing gets it.

/** A landing that came with the change, and where its files lie for this bundle. */
export interface Candidate {
  readonly entry: Entry;
  readonly place: FilePlace;
  /** True if one of its files lies in a bundle with bundles below it. One of those can have any name. */
  readonly isInParent: boolean;
}

export interface ChangedBundle {
  readonly gitRepo: string;
  readonly name: string;
  /** undefined if it was removed. */
  readonly bundle: TargetBundle | undefined;
  readonly before: BundleFacts | undefined;
  readonly stages: Stages;
}

/** certain: the landing's own files explain the change · possible: it may be another landing's alone. */
export type Authors = ReadonlyMap<Entry, "certain" | "possible">;

export function authorsOf(changed: ChangedBundle, candidates: readonly Candidate[]): Authors {
  const closest = nearest(candidates.map((it) => it.place));
  const explained = new Set(candidates.filter((it) => it.place === "inside").map((it) => it.entry.cameWith));
  const left = candidates.filter((it) => !isCleared(it.place, closest) && !isBystander(it, explained, changed));
  const inside = left.filter((it) => it.place === "inside").map((it) => it.entry);
  const others = left.filter((it) => it.place !== "inside").map((it) => [it.entry, "possible"] as const);
  return new Map([...others, ...amongOwnFiles(inside, changed)]);
}

/** `explained` has Fleet's commits that brought files in the bundle's own folder. */
function isBystander(
  { entry, place, isInParent }: Candidate,
  explained: ReadonlySet<string>,
  { bundle }: ChangedBundle,
): boolean {
  if (entry.place !== "inside") return explained.has(entry.cameWith) && entry.matching?.folders.includes(anyFolder) !== true;
  // Fleet changes some bundles by itself. But a link can reach into another app, so a bundle that is newly unwell counts.
  return place === "elsewhere" && !isInParent && !isNewlyUnwell(bundle);
}

function isNewlyUnwell(bundle: TargetBundle | undefined): boolean {
  return (
    bundle?.trouble?.isStanding !== true &&
    bundle?.clusters().some((it) => it.symptom === "error" || it.symptom === "NotReady") === true
  );
}

/** Of several landings with files in the bundle's folder, some may be for other stages. */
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
  // With values from a Secret beside those from git, the Bundle's record does not say whether all targets have the same.
  const hasOtherOptions = gitValues === undefined && differenceIn(changed) === "options";
  return digests !== undefined || gitValues === "byTarget" || hasOtherOptions;
}
