import { shortHashLength } from "../fleet/short-hash.ts";
import type { DiffBlock } from "../git/landing.ts";

// A file can have the same line under several YAML keys. Line numbers show whether a later diff touches the lines of a change, or
// only equal lines elsewhere. A change that edits line 3 has the range `3+1`. If a later diff inserts a line at the top, the
// range becomes `4+1`. update-trace.test.ts has examples with real lines.

/** By file hash: the file's changed blocks. null if they are not known, or several commits have changed the file. */
export type BlocksByFile = ReadonlyMap<string, readonly DiffBlock[] | null>;

/** Adjacent lines that a change added, or the lines that replaced them. Length 0 is a gap, where lines were only removed. */
interface LineRange {
  readonly file: string;
  readonly line: number;
  readonly length: number;
  /** True while the lines are known to be at `line`. Otherwise `line` is their last known position. */
  readonly isTracked: boolean;
}

/** A change with more ranges stores none, and its lines are only counted. */
const rangesMax = 12;

/** The line ranges of a change in its own commit, as text. Line numbers from another branch cannot be tracked. */
export function encodeLineRanges(blocks: BlocksByFile, { isTracked }: Pick<LineRange, "isTracked">): string | undefined {
  const ranges = [...blocks].flatMap(([file, fileBlocks]) =>
    (fileBlocks ?? []).map((block, index, all) => {
      // `block.line` refers to the file before the change, and the blocks above it have shifted it since.
      const line = block.line + countNetLines(all.slice(0, index));
      return { file, line, length: block.added, isTracked };
    }),
  );
  return ranges.length > rangesMax ? undefined : formatRanges(ranges);
}

/** How the blocks of a later diff overlap with the lines of a change. */
export interface RangeOverlap {
  /** The ranges after the diff. */
  readonly ranges: string | undefined;
  /** The files in which the diff is known not to touch the change. Equal lines in these files are not counted. */
  readonly untouchedFiles: ReadonlySet<string>;
  /**
   * A precondition for a revert: in each file that both change, the diff may touch a range. If the change edited line 3, and the
   * diff edits only line 40 of that file, this is false. Files that the diff does not change are not checked.
   */
  readonly touchesAllFiles: boolean;
  /** A precondition for restoring an undone change. Like `touchesAllFiles`, but an edit of a neighboring line is not enough. */
  readonly mayRestore: boolean;
  /** True if the diff is known to remove a line of the ranges. */
  readonly removesLine: boolean;
  /** True if the diff is known to insert lines where the change only removed some. */
  readonly fillsGap: boolean;
  /** True if the diff replaces lines at the change's last known position with other lines. */
  readonly replacesLine: boolean;
}

/** Compares encoded ranges with a later diff. `isNextCommit`: the diff's base is the commit that the ranges refer to. */
export function compareLineRanges(ranges: string | undefined, blocks: BlocksByFile, isNextCommit: boolean): RangeOverlap {
  const results = parseRanges(ranges).map((it) => compareRange(it, blocks.get(it.file), isNextCommit));
  const files = [...Map.groupBy(results, (it) => it.after.file)];
  const listFilesWhereAll = (test: (result: RangeResult) => boolean) =>
    files.filter(([, inFile]) => inFile.every(test)).map(([file]) => file);
  const missedFiles = listFilesWhereAll((it) => it.contact === "apart");
  const missedOrAdjacentFiles = listFilesWhereAll((it) => it.contact === "apart" || it.contact === "adjacent");
  return {
    ranges: formatRanges(results.map((it) => it.after)),
    untouchedFiles: new Set(listFilesWhereAll(isKnownUntouched)),
    touchesAllFiles: missedFiles.length === 0,
    mayRestore: missedOrAdjacentFiles.length === 0,
    removesLine: results.some((it) => it.removesLine),
    fillsGap: results.some((it) => it.fillsGap),
    replacesLine: results.some((it) => it.replacesLine),
  };
}

/**
 * Where a diff's blocks are, relative to one range.
 * - notCompared: the diff does not change the range's file, or its line numbers in that file are not known.
 * - apart: no block overlaps the range, or is directly above or below it.
 * - adjacent: blocks only edit or remove lines directly above or below the range.
 * - hit: a block overlaps the range or inserts lines next to it. If the line numbers are not exact, "adjacent" counts as a hit.
 */
type Contact = "notCompared" | "apart" | "adjacent" | "hit";

/** What a diff does to one range. */
interface RangeResult extends Pick<RangeOverlap, "removesLine" | "fillsGap" | "replacesLine"> {
  readonly after: LineRange;
  readonly contact: Contact;
}

const noKnownEdit = { removesLine: false, fillsGap: false, replacesLine: false };

/** `blocks` is undefined if the diff does not change the range's file, and null if its line numbers are not known. */
function compareRange(range: LineRange, blocks: readonly DiffBlock[] | null | undefined, isNextCommit: boolean): RangeResult {
  const untracked = { ...range, isTracked: false };
  if (blocks === undefined) return { ...noKnownEdit, after: range, contact: "notCompared" };
  if (blocks === null) return { ...noKnownEdit, after: untracked, contact: "notCompared" };

  const isGap = range.length === 0;
  const touching = blocks.filter((it) => touchesRange(it, range));
  // A gap has no lines, so every block that touches it counts as overlapping.
  const overlapping = isGap ? touching : touching.filter((it) => overlapsRange(it, range));
  const removing = isGap ? [] : overlapping.filter((it) => it.removed > 0);
  const replacesLine = removing.some((it) => it.added > 0);

  // Without exact line numbers, the blocks are compared with the range's last known position, and the range is not moved.
  const hasExactLineNumbers = range.isTracked && isNextCommit;
  if (!hasExactLineNumbers)
    return { ...noKnownEdit, after: untracked, contact: touching.length === 0 ? "apart" : "hit", replacesLine };

  return {
    after: shiftRange(range, blocks, overlapping),
    contact: classifyContact(touching, overlapping),
    replacesLine,
    removesLine: removing.length > 0,
    fillsGap: isGap && overlapping.some(insertsLines),
  };
}

function classifyContact(touching: readonly DiffBlock[], overlapping: readonly DiffBlock[]): Contact {
  if (touching.length === 0) return "apart";
  return overlapping.length > 0 || touching.some(insertsLines) ? "hit" : "adjacent";
}

/**
 * True if exact line numbers show that the diff is apart from the range. A gap never qualifies: if a change removes `limit: 20`,
 * and a later diff adds it further down in the same YAML map, the change is undone. Ignoring that would report a false success.
 */
function isKnownUntouched({ contact, after }: RangeResult): boolean {
  return contact === "apart" && after.isTracked && after.length > 0;
}

function insertsLines({ added, removed }: DiffBlock): boolean {
  return added > removed;
}

/** True if the block overlaps the range, or is directly above or below it. */
function touchesRange(block: DiffBlock, { line, length }: LineRange): boolean {
  return block.line <= line + length && block.line + block.removed >= line;
}

/** True if the block removes a line of the range, or inserts lines between two of them. */
function overlapsRange(block: DiffBlock, { line, length }: LineRange): boolean {
  return block.line < line + length && block.line + block.removed > line;
}

/** The range after a diff. The blocks above it move it, and it grows to cover the blocks that overlap it. */
function shiftRange(range: LineRange, blocks: readonly DiffBlock[], overlapping: readonly DiffBlock[]): LineRange {
  const start = Math.min(range.line, ...overlapping.map((it) => it.line));
  const end = Math.max(range.line + range.length, ...overlapping.map((it) => it.line + it.removed));
  const above = blocks.filter((it) => it.line <= range.line && !overlapping.includes(it));
  return { ...range, line: start + countNetLines(above), length: end - start + countNetLines(overlapping) };
}

function countNetLines(blocks: readonly DiffBlock[]): number {
  return blocks.reduce((sum, it) => sum + it.added - it.removed, 0);
}

/** `FILE` and `LINE+LENGTH` for each range, with `~` instead of `+` once it is no longer tracked. */
function formatRanges(ranges: readonly LineRange[]): string | undefined {
  return ranges.map((it) => `${it.file}${it.line}${it.isTracked ? "+" : "~"}${it.length}`).join(" ") || undefined;
}

function parseRanges(text: string | undefined): readonly LineRange[] {
  return (text?.split(" ") ?? []).map((token) => {
    const [line, length] = token.slice(shortHashLength).split(/[+~]/);
    return { file: token.slice(0, shortHashLength), line: Number(line), length: Number(length), isTracked: token.includes("+") };
  });
}
