import { bundleNameOf } from "../fleet/bundle-name.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { type Version, isSameVersion, listedVersions } from "../fleet/version.ts";
import { partOf } from "../verdict/bundles/parts.ts";
import type { TargetBundle } from "../verdict/rollout.ts";
import { foldersAround } from "./bundle-folders.ts";
import { folderOf } from "./folders.ts";
import { stageOfFiles } from "./stage-files.ts";
import { type BundleTags, type Edits, type PlacedTag, type Tagged, type ValueTags, noEdits } from "./value-tags.ts";
import type { Part, Stage, StagedCluster } from "../verdict/stage.ts";

// A diff does not show which clusters its line is for. Fleet's ids do: a tag counts for some clusters of a bundle if their options
// all changed, and nothing but that tag can be the reason, or its file is named after their stage.

interface Target {
  readonly gitRepo: { readonly name: string; readonly app?: { readonly stage?: string | undefined } | undefined };
  readonly target?: string;
  readonly targetBundles?: { readonly byName: ReadonlyMap<string, Valued> } | undefined;
}

type Valued = Pick<TargetBundle, "facts" | "values"> & { readonly clusters?: () => readonly StagedCluster[] };

/** Records the tags once every cluster runs the ledger's commit. Returns `tags` itself if nothing has changed. */
export function tagsAfterSuccess(tags: ValueTags | undefined, target: Target): ValueTags | undefined {
  const ran = tagsOn(tags, target);
  if (ran.length === 0) return undefined;
  return isSameValue(ran, tags?.ran) ? tags : { before: ran, edits: noEdits, ...tags, ran };
}

/** The tags of the ledger's commit, for each bundle that has values from git. Fleet's objects must show all of that commit. */
export function tagsOn(known: ValueTags | undefined, { gitRepo, target, targetBundles }: Target): readonly BundleTags[] {
  const bundles = [...(targetBundles?.byName.values() ?? [])].filter((it) => it.values !== undefined);
  bundles.sort((one, other) => (one.facts.name < other.facts.name ? -1 : 1));
  const formers = new Map((known?.ran ?? known?.before)?.map((it) => [it.name, it]));
  const edits = known === undefined || known.ran !== undefined ? undefined : known.edits;
  return bundles.map((bundle) => {
    const { name } = bundle.facts;
    const { optionIds = [], parts, stage = target || gitRepo.app?.stage } = bundle.values ?? {};
    const reading = { bundle, former: formers.get(name), edits, gitRepo: gitRepo.name, stage };
    if (parts === undefined) return { name, optionIds, tags: tagsOfPart({ optionIds }, reading) };
    const tagged = parts.map((it) => ({ ...it, tags: tagsOfPart(it, reading) }));
    return { name, optionIds, tags: sharedTags(tagged), parts: tagged };
  });
}

function sharedTags(parts: readonly Tagged[]): readonly Version[] {
  return parts[0]?.tags.filter((tag) => parts.every(({ tags }) => tags.some((it) => isSameVersion(it, tag)))) ?? [];
}

/** The tags as one of the bundles' clusters has them. */
export function tagsOnCluster({ before, edits, ran }: ValueTags, cluster: StagedCluster): ValueTags {
  const narrowed = (it: BundleTags) => onCluster(it, cluster);
  return { before: before.map(narrowed), edits, ran: ran?.map(narrowed) };
}

function onCluster({ parts, ...whole }: BundleTags, cluster: StagedCluster): BundleTags {
  if (parts === undefined) return whole;
  const { optionIds = [], tags = [] } = partOf(parts, cluster) ?? {};
  return { name: whole.name, optionIds, tags };
}

/** The tags as the clusters of one stage have them. */
export function tagsInStage({ before, edits, ran }: ValueTags, stage: Stage): ValueTags {
  const narrowed = (all: BundleTags): BundleTags => {
    const parts = all.parts?.filter((it) => it.stage === stage.name) ?? [];
    if (parts.length < 2) return onCluster(all, { name: "", stage });
    return {
      name: all.name,
      optionIds: [...new Set(parts.flatMap((it) => it.optionIds))].sort(),
      tags: sharedTags(parts),
      parts,
    };
  };
  return { before: before.map(narrowed), edits, ran: ran?.map(narrowed) };
}

interface Reading {
  readonly bundle: Valued;
  readonly former: BundleTags | undefined;
  /** undefined if `former` is of the ledger's commit already. */
  readonly edits: Edits | undefined;
  readonly gitRepo: string;
  /** The stage of the parts whose clusters give none. */
  readonly stage: string | undefined;
}

type Optioned = Part & Pick<Tagged, "optionIds">;

function tagsOfPart(part: Optioned, reading: Reading): readonly Version[] {
  const { bundle, former, edits } = reading;
  // Equal options have equal values, on whichever clusters they were seen.
  const hasOptions = ({ optionIds }: Tagged) => part.optionIds.length > 0 && part.optionIds.every((it) => optionIds.includes(it));
  const same = former?.parts?.find((it) => it.tags.length > 0 && hasOptions(it));
  if (same !== undefined || edits === undefined) return (same ?? former)?.tags ?? [];
  if (former?.parts === undefined) return tagsAfter(former, part, { ...reading, edits });
  const { parts } = bundle.values ?? {};
  const clusters = (bundle.clusters?.() ?? []).filter((it) => parts === undefined || partOf(parts, it) === part);
  const formers = [...new Set(clusters.map((it) => partOf(former.parts, it)))];
  // Clusters that were apart, and have the same options now, have the same tags too.
  if (formers.length > 1 && part.optionIds.length > 1) return [];
  return formers.map((it) => tagsAfter(it, part, { ...reading, edits })).find((it) => it.length > 0) ?? [];
}

function tagsAfter(former: Tagged | undefined, part: Optioned, reading: Reading & { readonly edits: Edits }): readonly Version[] {
  const { bundle, edits, gitRepo } = reading;
  const { tags = [], optionIds = [] } = former ?? {};
  const kept = optionIds.filter((it) => part.optionIds.includes(it)).length;
  if (kept > 0 && kept === optionIds.length) return tags;
  if (edits.others === "unclear") return [];
  // A tag that is added without a removal overrides some other tag, and the diff may not show which.
  const isOverride = edits.added.length > edits.removed.length;
  const isTouched = (tag: Version) =>
    edits.removed.some((it) => it.version === tag.version) || edits.added.some((it) => it.name === tag.name && it.name !== "");
  const untouched = isOverride ? [] : tags.filter((it) => !isTouched(it));
  if (kept > 0) return untouched;
  const isSole = former !== undefined && edits.others === "none" && listedVersions(edits.added.map(unplaced)).length === 1;
  const place = { gitRepo, bundle: bundle.facts.name, stage: part.stage ?? reading.stage };
  const isShared = ({ folder }: PlacedTag) =>
    bundle.values?.from === "shared" && folder !== undefined && bundleNameOf(gitRepo, folder) === place.bundle;
  const added = edits.added.filter((it) => isSole || isShared(it) || isInFileOfStage(it, place));
  return listedVersions([...added.map(unplaced), ...untouched]);
}

function unplaced({ folder: _folder, file: _file, ...version }: PlacedTag): Version {
  return version;
}

/** True if the tag is in a file of the bundle that is named after the stage, such as values-prod.yaml. */
export function isInFileOfStage(
  { file }: PlacedTag,
  { gitRepo, bundle, stage = "" }: { gitRepo: string; bundle: string; stage: string | undefined },
): boolean {
  const home = file && foldersAround(folderOf(file)).find((it) => bundleNameOf(gitRepo, it) === bundle);
  if (file === undefined || home === undefined) return false;
  return stageOfFiles([file.slice(home.length)], { own: stage, others: [] }) === "own";
}
