import { shortHashLength } from "../fleet/short-hash.ts";
import type { DiffBlock } from "../git/landing.ts";

// A file can have the same line under several YAML keys. Line numbers show whether a later diff touches the lines of a change, or
// only equal lines elsewhere.

/** By file hash: the file's changed blocks. null if they are not known, or several commits have changed the file. */
export type BlocksByFile = ReadonlyMap<string, readonly DiffBlock[] | null>;

/** Adjacent lines that a change added, or the lines that have replaced them. The length is 0 where lines were only removed. */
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
    (fileBlocks ?? []).map((it, index, all) => ({
      file,
      line: it.line + countNetLines(all.slice(0, index)),
      length: it.added,
      isTracked,
    })),
  );
  return ranges.length > rangesMax ? undefined : formatRanges(ranges);
}

/** How the blocks of a later diff overlap with the lines of a change. */
export interface RangeOverlap {
  readonly ranges: string | undefined;
  /** The files in which the diff is known not to touch the change. */
  readonly untouchedFiles: ReadonlySet<string>;
  /** False if, in some file, the diff does not touch the last known position of the change. */
  readonly touchesAllFiles: boolean;
  /** Like `touchesAllFiles`, but also false if the diff is known to edit or remove only the lines next to that position. */
  readonly mayRestore: boolean;
  /** True if the diff is known to remove a line of the ranges. */
  readonly removesLine: boolean;
  /** True if the diff is known to insert lines where the change only removed some. */
  readonly fillsGap: boolean;
  /** True if the diff replaces the change's lines with other lines. */
  readonly replacesLine: boolean;
}

/** Compares the ranges in `text` with a later diff. `isNext`: the diff's base is the commit that the ranges refer to. */
export function compareLineRanges(text: string | undefined, blocks: BlocksByFile, isNext: boolean): RangeOverlap {
  const overlaps = parseRanges(text).map((range) => {
    const fileBlocks = blocks.get(range.file);
    const end = range.line + range.length;
    const touching = fileBlocks?.filter((it) => it.line <= end && it.line + it.removed >= range.line);
    const overlapping =
      touching?.filter((it) => range.length === 0 || (it.line < end && it.line + it.removed > range.line)) ?? [];
    const isExact = range.isTracked && isNext && fileBlocks !== null;
    const shifted =
      fileBlocks === undefined
        ? range
        : isExact
          ? shiftRange(range, { fileBlocks, overlapping })
          : { ...range, isTracked: false };
    const removing = overlapping.filter((it) => range.length > 0 && it.removed > 0);
    return {
      shifted,
      isExact,
      isDisjoint: touching?.length === 0,
      isOnlyAdjacent: isExact && overlapping.length === 0 && touching?.every((it) => it.added <= it.removed) === true,
      removing,
      isFilled: range.length === 0 && overlapping.some((it) => it.added > it.removed),
    };
  });
  const byFile = [...Map.groupBy(overlaps, (it) => it.shifted.file)];
  // A line that was only removed can come back anywhere.
  const untouched = byFile.filter(([, all]) => all.every((it) => it.isExact && it.isDisjoint && it.shifted.length > 0));
  return {
    ranges: formatRanges(overlaps.map((it) => it.shifted)),
    untouchedFiles: new Set(untouched.map(([file]) => file)),
    touchesAllFiles: byFile.every(([, all]) => all.some((it) => !it.isDisjoint)),
    mayRestore: byFile.every(([, all]) => all.some((it) => !it.isDisjoint && !it.isOnlyAdjacent)),
    removesLine: overlaps.some((it) => it.isExact && it.removing.length > 0),
    fillsGap: overlaps.some((it) => it.isExact && it.isFilled),
    replacesLine: overlaps.some((it) => it.removing.some((block) => block.added > 0)),
  };
}

/** The range after a diff. It grows to cover the blocks that overlap it. */
function shiftRange(
  range: LineRange,
  { fileBlocks, overlapping }: { fileBlocks: readonly DiffBlock[]; overlapping: readonly DiffBlock[] },
): LineRange {
  const start = Math.min(range.line, ...overlapping.map((it) => it.line));
  const end = Math.max(range.line + range.length, ...overlapping.map((it) => it.line + it.removed));
  const above = fileBlocks.filter((it) => it.line <= range.line && !overlapping.includes(it));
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
