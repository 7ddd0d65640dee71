import { bundleNameOf } from "../fleet/bundle-name.ts";
import { isSameValue } from "../fleet/same-record.ts";
import { type Version, isSameVersion, listedVersions, versionsMax } from "../fleet/version.ts";
import { type ChangedFile, type Landing, type LandingsBetween, mayHoldValues } from "../git/landing.ts";
import type { TagEdits } from "../git/tag-edits.ts";
import type { TargetBundle } from "../verdict/rollout.ts";
import { type Placing, folderOf, isFleetYaml, mayConcern } from "./folders.ts";

/*
 * Fleet keeps the Helm values of fleet.yaml in a Secret, so an image's tag in them is seen only in the diff that sets it. A diff does
 * not show which clusters its line is for. Fleet's ids do: a tag counts for a bundle if its options changed on every cluster of the
 * target, and nothing but that tag can be the reason.
 */

export interface ValueTags {
  /** The target's tags at the last success before the ledger's commit. */
  readonly before: readonly BundleTags[];
  /** The sum of the diffs since then. */
  readonly edits: Edits;
  /** The target's tags at the success of the ledger's commit. Absent until then. */
  readonly ran?: readonly BundleTags[] | undefined;
}

export interface BundleTags {
  readonly name: string;
  /** See `TargetBundle.values`. */
  readonly optionIds: readonly string[];
  readonly tags: readonly Version[];
}

export interface Edits {
  readonly removed: readonly PlacedTag[];
  readonly added: readonly PlacedTag[];
  readonly others: TagEdits["others"];
}

export interface PlacedTag extends Version {
  /** Set if the tag is in a fleet.yaml: the folder of that file. */
  readonly folder?: string | undefined;
}

const noEdits: Edits = { removed: [], added: [], others: "none" };
const unclear: Edits = { ...noEdits, others: "unclear" };

/** Adds the tag edits of the landings between the ledger's commit and another commit. */
export function tagsAfterMove(tags: ValueTags | undefined, way: LandingsBetween, place: Placing): ValueTags | undefined {
  if (tags === undefined) return undefined;
  const { before, edits } = tags.ran === undefined ? tags : { before: tags.ran, edits: noEdits };
  const { gained, lost, between, isExact } = way;
  if (!isExact || between !== undefined || [...gained, ...lost].some((it) => it.files === null))
    return { before, edits: unclear };
  const maySetTags = (it: ChangedFile) => mayHoldValues(it) && mayConcern(place(it));
  const of = (landings: readonly Landing[]) =>
    landings
      .flatMap((it) => it.files ?? [])
      .filter(maySetTags)
      .map(editsOf);
  const undone = of(lost).map((it) => ({ ...it, removed: it.added, added: it.removed }));
  return { before, edits: [...undone.reverse(), ...of(gained)].reduce(sum, edits) };
}

function editsOf({ path, tags = { ...noEdits, others: "harmless" } }: ChangedFile): Edits {
  const folder = isFleetYaml(path) ? folderOf(path) : undefined;
  const placed = (it: Version) => (folder === undefined ? it : { ...it, folder });
  return { removed: tags.removed.map(placed), added: tags.added.map(placed), others: tags.others };
}

function sum(earlier: Edits, later: Edits): Edits {
  const added = [...earlier.added];
  const removed = [...earlier.removed];
  for (const tag of later.removed) {
    const index = added.findIndex((it) => isSameVersion(it, tag) && it.folder === tag.folder);
    if (index === -1) removed.push(tag);
    else added.splice(index, 1);
  }
  added.push(...later.added);
  const others = new Set([earlier.others, later.others]);
  // An added line and an equal removed line have cancelled out, but they may belong to different stages. With "harmless", the
  // remaining tags count only where all clusters have the same values (`isOwn` in `tagsOf`).
  if (removed.length < earlier.removed.length + later.removed.length) others.add("harmless");
  if (others.has("unclear") || added.length + removed.length > 2 * versionsMax) return unclear;
  return { removed, added, others: others.has("harmless") ? "harmless" : "none" };
}

interface Target {
  readonly gitRepo: { readonly name: string };
  readonly targetBundles?: { readonly byName: ReadonlyMap<string, Valued> } | undefined;
}

type Valued = Pick<TargetBundle, "facts" | "values">;

/** Records the tags once every cluster runs the ledger's commit. Returns `tags` itself if nothing has changed. */
export function tagsAfterSuccess(tags: ValueTags | undefined, target: Target): ValueTags | undefined {
  const ran = tagsOn(tags, target);
  if (ran.length === 0) return undefined;
  return isSameValue(ran, tags?.ran) ? tags : { before: ran, edits: noEdits, ...tags, ran };
}

/** The tags of the ledger's commit, for each bundle that has values from git. Fleet's objects must show all of that commit. */
export function tagsOn(known: ValueTags | undefined, { gitRepo, targetBundles }: Target): readonly BundleTags[] {
  const bundles = [...(targetBundles?.byName.values() ?? [])].filter((it) => it.values !== undefined);
  bundles.sort((one, other) => (one.facts.name < other.facts.name ? -1 : 1));
  const formers = new Map((known?.ran ?? known?.before)?.map((it) => [it.name, it]));
  return bundles.map((bundle) => {
    const { name } = bundle.facts;
    const former = formers.get(name);
    const isSettled = known === undefined || known.ran !== undefined;
    const tags = isSettled ? (former?.tags ?? []) : tagsOf(bundle, { former, edits: known.edits, gitRepo: gitRepo.name });
    return { name, optionIds: bundle.values?.optionIds ?? [], tags };
  });
}

function tagsOf(
  { facts, values }: Valued,
  { former, edits, gitRepo }: { former: BundleTags | undefined; edits: Edits; gitRepo: string },
): readonly Version[] {
  const { tags = [], optionIds = [] } = former ?? {};
  const kept = optionIds.filter((it) => values?.optionIds.includes(it)).length;
  if (kept > 0 && kept === optionIds.length) return tags;
  if (edits.others === "unclear") return [];
  // A tag that is added without a removal overrides some other tag, and the diff may not show which.
  const isOverride = edits.added.length > edits.removed.length;
  const isTouched = (tag: Version) =>
    edits.removed.some((it) => it.version === tag.version) || edits.added.some((it) => it.name === tag.name && it.name !== "");
  const untouched = isOverride ? [] : tags.filter((it) => !isTouched(it));
  if (kept > 0) return untouched;
  const isSole = former !== undefined && edits.others === "none" && listedVersions(edits.added).length === 1;
  const isOwn = ({ folder }: PlacedTag) =>
    values?.from === "shared" && folder !== undefined && bundleNameOf(gitRepo, folder) === facts.name;
  const added = edits.added.filter((it) => isSole || isOwn(it));
  return listedVersions([...added.map(({ folder: _folder, ...it }) => it), ...untouched]);
}
