import { computeBundleName } from "../fleet/bundle-name.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { type Version, isSameVersion, normalizeVersions } from "../fleet/version.ts";
import { findClusterPart } from "../verdict/bundles/parts.ts";
import type { TargetBundle } from "../verdict/rollout.ts";
import { listEnclosingFolders } from "./bundle-folders.ts";
import { getParentFolder } from "./folders.ts";
import { inferStageOfFiles } from "./stage-files.ts";
import {
  type BundleTags,
  type ValueEdits,
  type LocatedTag,
  type TaggedOptions,
  type ValueTags,
  noValueEdits,
} from "./value-tags.ts";
import type { BundlePart, Stage, StagedCluster } from "../verdict/stage.ts";

// Finds the clusters to which an image tag in Helm values applies. A diff does not show that, but the ids of Fleet's deployment
// options do. A tag is attributed to a part of a bundle (a group of its clusters) if all options of that part changed, and either
// only that tag can be the reason, or its file is named after the part's stage.

interface Target {
  readonly gitRepo: { readonly name: string; readonly app?: { readonly stage?: string | undefined } | undefined };
  readonly target?: string;
  readonly targetBundles?: { readonly byName: ReadonlyMap<string, BundleWithValues> } | undefined;
}

type BundleWithValues = Pick<TargetBundle, "facts" | "values"> & { readonly clusters?: () => readonly StagedCluster[] };

/** Records the tags once every cluster runs the ledger's commit. Returns `tags` itself if nothing has changed. */
export function recordDeployedTags(tags: ValueTags | undefined, target: Target): ValueTags | undefined {
  const ran = computeBundleTags(tags, target);
  if (ran.length === 0) return undefined;
  return isSameValue(ran, tags?.ran) ? tags : { before: ran, edits: noValueEdits, ...tags, ran };
}

/** The tags of the ledger's commit, for each bundle that has values from git. Fleet's objects must fully reflect that commit. */
export function computeBundleTags(
  stored: ValueTags | undefined,
  { gitRepo, target, targetBundles }: Target,
): readonly BundleTags[] {
  const bundles = [...(targetBundles?.byName.values() ?? [])].filter((it) => it.values !== undefined);
  bundles.sort((one, other) => (one.facts.name < other.facts.name ? -1 : 1));
  const previousByName = new Map((stored?.ran ?? stored?.before)?.map((it) => [it.name, it]));
  // Recorded tags (`ran`) include the edits already.
  const edits = stored?.ran === undefined ? stored?.edits : undefined;
  return bundles.map((bundle) => {
    const { name } = bundle.facts;
    const { optionIds = [], parts, stage = target || gitRepo.app?.stage } = bundle.values ?? {};
    const context = { bundle, previous: previousByName.get(name), edits, gitRepo: gitRepo.name, stage };
    if (parts === undefined) return { name, optionIds, tags: computePartTags({ optionIds }, context) };
    const tagged = parts.map((it) => ({ ...it, tags: computePartTags(it, context) }));
    return { name, optionIds, tags: findSharedTags(tagged), parts: tagged };
  });
}

function findSharedTags(parts: readonly TaggedOptions[]): readonly Version[] {
  return parts[0]?.tags.filter((tag) => parts.every(({ tags }) => tags.some((it) => isSameVersion(it, tag)))) ?? [];
}

export function filterTagsByCluster({ before, edits, ran }: ValueTags, cluster: StagedCluster): ValueTags {
  const narrow = (it: BundleTags) => selectClusterTags(it, cluster);
  return { before: before.map(narrow), edits, ran: ran?.map(narrow) };
}

function selectClusterTags({ parts, ...whole }: BundleTags, cluster: StagedCluster): BundleTags {
  if (parts === undefined) return whole;
  const { optionIds = [], tags = [] } = findClusterPart(parts, cluster) ?? {};
  return { name: whole.name, optionIds, tags };
}

export function filterTagsByStage({ before, edits, ran }: ValueTags, stage: Stage): ValueTags {
  const narrow = (all: BundleTags): BundleTags => {
    const parts = all.parts?.filter((it) => it.stage === stage.name) ?? [];
    if (parts.length < 2) return selectClusterTags(all, { name: "", stage });
    return {
      name: all.name,
      optionIds: [...new Set(parts.flatMap((it) => it.optionIds))].sort(),
      tags: findSharedTags(parts),
      parts,
    };
  };
  return { before: before.map(narrow), edits, ran: ran?.map(narrow) };
}

interface TagContext {
  readonly bundle: BundleWithValues;
  readonly previous: BundleTags | undefined;
  /** undefined if `previous` already belongs to the ledger's commit. */
  readonly edits: ValueEdits | undefined;
  readonly gitRepo: string;
  /** The default for parts whose clusters have no stage. */
  readonly stage: string | undefined;
}

type PartWithOptions = BundlePart & Pick<TaggedOptions, "optionIds">;

/** The tags of one part of a bundle: those that its clusters had before, with the edits applied. Empty if they are not known. */
function computePartTags(part: PartWithOptions, context: TagContext): readonly Version[] {
  const { bundle, previous, edits } = context;
  // Equal options have equal values, on whichever clusters they were seen.
  const hasOptions = ({ optionIds }: TaggedOptions) =>
    part.optionIds.length > 0 && part.optionIds.every((it) => optionIds.includes(it));
  const same = previous?.parts?.find((it) => it.tags.length > 0 && hasOptions(it));
  if (same !== undefined) return same.tags;
  if (edits === undefined) return previous?.tags ?? [];
  // All clusters were in one part before, so the edits apply to the tags of the whole bundle.
  if (previous?.parts === undefined) return applyTagEdits(previous, part, { ...context, edits });
  // Otherwise they apply to the tags of the parts that this part's clusters were in before.
  const { parts } = bundle.values ?? {};
  const clusters = (bundle.clusters?.() ?? []).filter((it) => parts === undefined || findClusterPart(parts, it) === part);
  const previousParts = [...new Set(clusters.map((it) => findClusterPart(previous.parts, it)))];
  // Clusters that were in different parts are known to have the same tags only if they all have the same options now.
  if (previousParts.length > 1 && part.optionIds.length > 1) return [];
  return previousParts.map((it) => applyTagEdits(it, part, { ...context, edits })).find((it) => it.length > 0) ?? [];
}

/**
 * The tags of a part after the edits. If none of its options changed, it keeps all its tags. If only some changed, it keeps the
 * tags that no edit touches. If all changed, it also gets each added tag that is known to apply to it.
 */
function applyTagEdits(
  previous: TaggedOptions | undefined,
  part: PartWithOptions,
  context: TagContext & { readonly edits: ValueEdits },
): readonly Version[] {
  const { bundle, edits, gitRepo } = context;
  const { tags = [], optionIds = [] } = previous ?? {};
  const unchangedCount = optionIds.filter((it) => part.optionIds.includes(it)).length;
  if (unchangedCount > 0 && unchangedCount === optionIds.length) return tags;
  if (edits.others === "unclear") return [];
  // A tag that is added without a removal overrides some other tag, and the diff may not show which.
  const isOverride = edits.added.length > edits.removed.length;
  const isTouched = (tag: Version) =>
    edits.removed.some((it) => it.version === tag.version) || edits.added.some((it) => it.name === tag.name && it.name !== "");
  const untouched = isOverride ? [] : tags.filter((it) => !isTouched(it));
  if (unchangedCount > 0) return untouched;
  // An added tag applies to this part if it is the only edit that can have changed the options, if it is in the bundle's
  // fleet.yaml and all clusters share those values, or if its file is named after the part's stage.
  const isOnlyEdit =
    previous !== undefined && edits.others === "none" && normalizeVersions(edits.added.map(stripLocation)).length === 1;
  const location = { gitRepo, bundle: bundle.facts.name, stage: part.stage ?? context.stage };
  const isShared = ({ folder }: LocatedTag) =>
    bundle.values?.from === "shared" && folder !== undefined && computeBundleName(gitRepo, folder) === location.bundle;
  const added = edits.added.filter((it) => isOnlyEdit || isShared(it) || isInStageFile(it, location));
  return normalizeVersions([...added.map(stripLocation), ...untouched]);
}

function stripLocation({ folder: _folder, file: _file, ...version }: LocatedTag): Version {
  return version;
}

/** True if the tag is in a file of the bundle that is named after the stage, such as values-prod.yaml. */
export function isInStageFile(
  { file }: LocatedTag,
  { gitRepo, bundle, stage = "" }: { gitRepo: string; bundle: string; stage: string | undefined },
): boolean {
  const bundleFolder =
    file && listEnclosingFolders(getParentFolder(file)).find((it) => computeBundleName(gitRepo, it) === bundle);
  if (file === undefined || bundleFolder === undefined) return false;
  return inferStageOfFiles([file.slice(bundleFolder.length)], { own: stage, others: [] }) === "own";
}
