import { toShortHash } from "../fleet/short-hash.ts";
import type { PullRequest } from "./relation.ts";
import { type TagEdits, parseTagEdits } from "./tag-edits.ts";

/** A change that reached a branch: a merged pull request, or a pushed commit. */
export interface Landing {
  /** Its last commit. A later commit contains the landing if it contains this one. */
  readonly commit: string;
  /** All its commits on the branch, oldest first, if it has more than one. */
  readonly rebased?: readonly string[] | undefined;
  /** null for a push. */
  readonly pullRequest: PullRequest | null;
  /** Set for a carried commit without a pull request. Its lines count as its carrier's, and it gets no ledger entry. */
  readonly isPartOfCarrier?: true | undefined;
  /** The diff against the previous commit on the branch. null if the host did not list every file. */
  readonly files: readonly ChangedFile[] | null;
  /** The landings that it brought from other branches, oldest first: by a promotion, in a stack, or as a cherry-pick. */
  readonly carries: readonly Landing[];
}

/** The landings of a range of commits, along the first parents of its newest commit. */
export interface Landings {
  /** Oldest first. */
  readonly landings: readonly Landing[];
  /** The base commit of the first landing; the range's newest commit if there are no landings. */
  readonly root: string;
}

/** How Fleet's commit differs from the ledger's. */
export interface LandingsDelta {
  /** `gained` are only in the new commit, and `lost` only in the ledger's commit. Oldest first. */
  readonly gained: readonly Landing[];
  readonly lost: readonly Landing[];
  /**
   * The delta from the base of `lost` to the base of `gained`, if those differ. Fleet's commit and the ledger's both contain
   * these landings, so only their lines count.
   */
  readonly between?: LandingsDelta | undefined;
  /** False if the lists have a gap, or the host did not return them. Their lines then prove nothing. */
  readonly isExact: boolean;
}

export interface ChangedFile {
  readonly path: string;
  /** Differs from `path` if the file was moved. */
  readonly oldPath: string;
  /** By line hash: how often the line was added (positive) or removed (negative). Empty if the change has no line diff. */
  readonly lines: Readonly<Record<string, number>>;
  /** The positions of the changed lines, in file order. Absent if they are not known, or there are too many blocks. */
  readonly blocks?: readonly DiffBlock[] | undefined;
  /** Set if every changed line specifies an image or a version. */
  readonly isBump?: true | undefined;
  /** The image tags that the patch changes, if the file may contain Helm values (`parseTagEdits`). */
  readonly tags?: TagEdits | undefined;
}

/** Adjacent changed lines. `line` is the number of the first one, in the file before the change. */
export interface DiffBlock {
  readonly line: number;
  readonly removed: number;
  readonly added: number;
}

const blocksMax = 50;
const versionLine = /^[+-][\s"-]{0,80}[\w.]{0,40}(?:image|tag|version|digest)"?:/i;

/** A longer patch is assumed to be a generated file. Like a binary file, it counts as changed as a whole. */
const linesMax = 5_000;

/**
 * Reduces a patch to line hashes and image references, so that no line of a repository is kept in memory or stored. Empty lines
 * are ignored.
 */
export function parseChangedFile(file: { path: string; oldPath: string; patch: string | null }): ChangedFile {
  const changed = (file.patch ?? "").split("\n").filter((it) => /^[+-]\s*\S/.test(it));
  const lines = new Map<string, number>();
  if (changed.length <= linesMax)
    for (const line of changed) addCount(lines, toShortHash(line.slice(1).trimEnd()), line.startsWith("+") ? 1 : -1);
  const tags = mayHoldValues(file) ? parseTagEdits(file.patch) : undefined;
  const blocks = parseBlocks(file.patch ?? "");
  return {
    path: file.path,
    oldPath: file.oldPath,
    lines: Object.fromEntries(lines),
    ...(blocks.length > 0 && blocks.length <= blocksMax && { blocks }),
    ...(changed.length > 0 && changed.every((it) => versionLine.test(it)) && { isBump: true }),
    ...(tags && { tags }),
  };
}

/** For example, "@@ -7,2 +7,2 @@" followed by " a", "-b" and "+c" gives `{ line: 8, removed: 1, added: 1 }`. */
function parseBlocks(patch: string): readonly DiffBlock[] {
  const blocks: DiffBlock[] = [];
  let line = 0;
  for (const text of patch.split("\n")) {
    const [, start, count] = /^@@ -(\d{1,9})(?:,(\d{1,9}))? /.exec(text) ?? [];
    // If a hunk has no old lines, its header has the number of the preceding line.
    if (start !== undefined) line = Number(start) + Number(count === "0");
    // The patch has no hunk header before this line, so the positions are unknown.
    if (line === 0) return [];
    if (text.startsWith("+") || text.startsWith("-")) {
      const last = blocks.at(-1);
      const continuesLast = last !== undefined && last.line + last.removed === line;
      if (continuesLast) blocks.pop();
      const block = continuesLast ? last : { line, removed: 0, added: 0 };
      blocks.push(text.startsWith("+") ? { ...block, added: block.added + 1 } : { ...block, removed: block.removed + 1 });
    }
    // Added lines, hunk headers and "\ No newline at end of file" are not lines of the old file.
    if (!/^[+@\\]/.test(text)) line += 1;
  }
  return blocks;
}

/**
 * Takes the files of a landing's commits, oldest first. Omits a file if one commit only added lines to it, and the next one
 * removed exactly those. A squash of the same commits would not include that file either.
 */
export function removeCancelledFiles(files: readonly ChangedFile[]): readonly ChangedFile[] {
  const byPath = Map.groupBy(files, (it) => it.path);
  return files.filter((it) => !isCancelledOut(byPath.get(it.path) ?? []));
}

function isCancelledOut(changes: readonly ChangedFile[]): boolean {
  if (changes.length !== 2 || changes.some((it) => it.path !== it.oldPath || it.blocks?.length !== 1)) return false;
  const [addition, removal] = changes.flatMap((it) => it.blocks ?? []) as [DiffBlock, DiffBlock];
  return addition.removed + removal.added === 0 && addition.line === removal.line && addition.added === removal.removed;
}

/** True for fleet.yaml, and for any file that it may list in `valuesFiles`. */
export function mayHoldValues({ path }: Pick<ChangedFile, "path">): boolean {
  return /\.(?:ya?ml|json)$/.test(path) && !/(?:^|\/)(?:Chart\.yaml$|templates\/)/.test(path);
}

/** Adds `count` to the key's sum, and deletes the key if the sum becomes 0. */
export function addCount(counts: Map<string, number>, key: string, count: number): void {
  const sum = (counts.get(key) ?? 0) + count;
  if (sum === 0) counts.delete(key);
  else counts.set(key, sum);
}

/** Each landing comes after the landings that it carries. */
export function flattenLandings(landings: readonly Landing[]): readonly Landing[] {
  return landings.flatMap((it) => [...flattenLandings(it.carries), it]);
}

/** Oldest first, without duplicates. */
export function listLandedPullRequests(landings: readonly Landing[]): readonly PullRequest[] {
  const all = flattenLandings(landings).flatMap((it) => it.pullRequest ?? []);
  return [...new Map(all.map((it) => [it.number, it])).values()];
}
