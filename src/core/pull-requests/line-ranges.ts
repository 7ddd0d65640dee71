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
   * True unless the diff changes a file of the change only away from the change's last known position. A file that the diff
   * leaves alone does not make this false.
   */
  readonly touchesAllFiles: boolean;
  /** Like `touchesAllFiles`, but also false if the diff is known to edit or remove only the lines next to that position. */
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
  const byFile = [...Map.groupBy(results, (it) => it.after.file)];
  const untouched = byFile.filter(([, inFile]) => inFile.every((it) => it.isUntouched));
  return {
    ranges: formatRanges(results.map((it) => it.after)),
    untouchedFiles: new Set(untouched.map(([file]) => file)),
    touchesAllFiles: byFile.every(([, inFile]) => inFile.some((it) => !it.isDisjoint)),
    mayRestore: byFile.every(([, inFile]) => inFile.some((it) => !it.isDisjoint && !it.isOnlyAdjacent)),
    removesLine: results.some((it) => it.removesLine),
    fillsGap: results.some((it) => it.fillsGap),
    replacesLine: results.some((it) => it.replacesLine),
  };
}

/** What a diff does to one range. A flag is absent if the line numbers cannot show it. */
interface RangeResult extends Partial<Pick<RangeOverlap, "removesLine" | "fillsGap" | "replacesLine">> {
  readonly after: LineRange;
  /** True if no block overlaps the range or is next to it. */
  readonly isDisjoint?: boolean;
  /** True if the diff cannot have changed what the change did in this range. */
  readonly isUntouched?: boolean;
  /** True if no block overlaps the range, and the blocks next to it insert no additional line. */
  readonly isOnlyAdjacent?: boolean;
}

/** `blocks` is undefined if the diff does not change the range's file, and null if its line numbers are not known. */
function compareRange(range: LineRange, blocks: readonly DiffBlock[] | null | undefined, isNextCommit: boolean): RangeResult {
  if (blocks === undefined) return { after: range };
  if (blocks === null) return { after: { ...range, isTracked: false } };

  const isGap = range.length === 0;
  const touching = blocks.filter((it) => touchesRange(it, range));
  const overlapping = isGap ? touching : touching.filter((it) => overlapsRange(it, range));
  const removing = overlapping.filter((it) => range.length > 0 && it.removed > 0);
  const isDisjoint = touching.length === 0;
  const replacesLine = removing.some((it) => it.added > 0);
  const hasSameLineNumbers = range.isTracked && isNextCommit;
  if (!hasSameLineNumbers) return { after: { ...range, isTracked: false }, isDisjoint, replacesLine };

  return {
    after: shiftRange(range, blocks, overlapping),
    isDisjoint,
    replacesLine,
    // A gap is never untouched. If a change removes `limit: 20`, and a later diff adds that line further down in the same YAML
    // map, the change is undone. Ignoring that line would report a false success.
    isUntouched: isDisjoint && range.length > 0,
    isOnlyAdjacent: overlapping.length === 0 && touching.every((it) => it.added <= it.removed),
    removesLine: removing.length > 0,
    fillsGap: isGap && overlapping.some((it) => it.added > it.removed),
  };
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
