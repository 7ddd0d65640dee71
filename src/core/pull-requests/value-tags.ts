import { type Version, isSameVersion, versionsMax } from "../fleet/version.ts";
import { type ChangedFile, type Landing, type LandingsDelta, mayHoldValues } from "../git/landing.ts";
import type { TagEdits } from "../git/tag-edits.ts";
import { type FileLocator, getParentFolder, isFleetYaml, mayAffectGitRepo } from "./folders.ts";
import type { BundlePart } from "../verdict/stage.ts";

/**
 * Fleet keeps the Helm values of fleet.yaml in a Secret, so an image tag in them is visible only in the diff that sets it. This
 * file accumulates those diffs, and bundle-tags.ts finds the clusters that they apply to.
 */

export interface ValueTags {
  /** The target's tags at the last success before the ledger's commit. */
  readonly before: readonly BundleTags[];
  /** The combined diffs since then. */
  readonly edits: ValueEdits;
  /** The target's tags at the success of the ledger's commit. Absent until then. */
  readonly ran?: readonly BundleTags[] | undefined;
}

export interface BundleTags extends TaggedOptions {
  readonly name: string;
  /** One for each of `BundleFacts.parts`. `tags` then has the tags that all of them share. */
  readonly parts?: readonly (BundlePart & TaggedOptions)[] | undefined;
}

export interface TaggedOptions {
  /** See `TargetBundle.values`. */
  readonly optionIds: readonly string[];
  readonly tags: readonly Version[];
}

export interface ValueEdits {
  readonly removed: readonly LocatedTag[];
  readonly added: readonly LocatedTag[];
  readonly others: TagEdits["others"];
}

export interface LocatedTag extends Version {
  /** Set if the tag is in a fleet.yaml: the folder of that file. */
  readonly folder?: string | undefined;
  /** Set if the tag is in any other file: its path. */
  readonly file?: string | undefined;
}

export const noValueEdits: ValueEdits = { removed: [], added: [], others: "none" };
const unclearEdits: ValueEdits = { ...noValueEdits, others: "unclear" };

/** Adds the tag edits of the landings between the ledger's commit and another commit. */
export function accumulateTagEdits(
  tags: ValueTags | undefined,
  delta: LandingsDelta,
  locate: FileLocator,
): ValueTags | undefined {
  if (tags === undefined) return undefined;
  const { before, edits } = tags.ran === undefined ? tags : { before: tags.ran, edits: noValueEdits };
  const { gained, lost, between, isExact } = delta;
  // The net edits are known only from one unbroken list of landings whose files are all listed.
  if (!isExact || between !== undefined || [...gained, ...lost].some((it) => it.files === null))
    return { before, edits: unclearEdits };
  const maySetTags = (it: ChangedFile) => mayHoldValues(it) && mayAffectGitRepo(locate(it));
  const collectEdits = (landings: readonly Landing[]) =>
    landings
      .flatMap((it) => it.files ?? [])
      .filter(maySetTags)
      .map(readFileEdits);
  const undone = collectEdits(lost).map((it) => ({ ...it, removed: it.added, added: it.removed }));
  return { before, edits: [...undone.reverse(), ...collectEdits(gained)].reduce(mergeEdits, edits) };
}

function readFileEdits({ path, tags = { ...noValueEdits, others: "harmless" } }: ChangedFile): ValueEdits {
  const addLocation = (it: Version) => (isFleetYaml(path) ? { ...it, folder: getParentFolder(path) } : { ...it, file: path });
  return { removed: tags.removed.map(addLocation), added: tags.added.map(addLocation), others: tags.others };
}

/** The net effect of two edits: v1 to v2, followed by v2 to v3, gives v1 as removed and v3 as added. */
function mergeEdits(earlier: ValueEdits, later: ValueEdits): ValueEdits {
  const added = [...earlier.added];
  const removed = [...earlier.removed];
  for (const tag of later.removed) {
    const index = added.findIndex((it) => isSameVersion(it, tag) && it.folder === tag.folder && it.file === tag.file);
    if (index === -1) removed.push(tag);
    else added.splice(index, 1);
  }
  added.push(...later.added);
  const others = new Set([earlier.others, later.others]);
  // An added line and an equal removed line have cancelled out, but they may belong to different stages. With "harmless", the
  // remaining tags count only where all clusters have the same values (`isShared` in bundle-tags.ts).
  if (removed.length < earlier.removed.length + later.removed.length) others.add("harmless");
  if (others.has("unclear") || added.length + removed.length > 2 * versionsMax) return unclearEdits;
  return { removed, added, others: others.has("harmless") ? "harmless" : "none" };
}
